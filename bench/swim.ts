/**
 * CPU time per probe and peak memory of SWIM, among 100 and among 1,000 members.
 *
 *     npm run bench -- swim [rounds]
 *
 * Both sizes make the same number of probes, and one member crashes in each run. The sizes are measured alternately,
 * and the median of the rounds is reported. The first round only warms up the compiler.
 * The time includes the misses of the processor's cache, which the number of events does not.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const PROBES = 100_000;
const SIZES = [100, 1000];
const models = new Map(builtinModels.map((model) => [model.name, model]));

function perProbe(members: number, network: string) {
  const text = `
duration: ${PROBES / members}s
nodes:
  cluster: { model: coordination/swim, count: ${members}, params: { like: serf@0.9 } }
network: { ${network} }
faults: [ { at: 10s, crash: cluster/1 } ]`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const before = usedMs();
  const { record } = simulate(parsed.scenario, models, { seed: '1' });
  if (record.stopped !== undefined) throw new Error(record.stopped);
  return { us: ((usedMs() - before) * 1000) / PROBES, events: record.events / PROBES };
}

for (const network of ['latency: 1ms', "latency: 'lognormal(p50=1ms, p99=5ms)', loss: 5%"]) {
  const rounds = Array.from({ length: 1 + Number(process.argv[2] ?? 5) }, () =>
    SIZES.map((members) => perProbe(members, network)),
  ).slice(1);
  console.log(`${network}: ratio ${median(rounds.map(([few, many]) => many!.us / few!.us)).toFixed(2)}`);
  for (const [i, members] of SIZES.entries()) {
    const us = median(rounds.map((round) => round[i]!.us)).toFixed(1);
    console.log(`  ${members} members: ${us} µs and ${rounds[0]![i]!.events.toFixed(2)} events per probe`);
  }
}
console.log(`peak memory of the process: ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MiB`);
