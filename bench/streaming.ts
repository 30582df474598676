/**
 * CPU time to simulate one message through `streaming/log` with batches of 100, and through `messaging/queue`.
 *
 * Each broker has the same producers and the same consumer steps. The row `no broker` sends the requests straight to a
 * service, which shows the cost that no broker model can avoid. Run with `npm run bench -- streaming [row]`.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { runOne } from '../src/experiment/run-one.js';
import { parseScenario } from '../src/host/builtin.js';
import type { AnyModel } from '../src/model/index.js';
import { median, usedMs } from './measure.js';

const MESSAGES = 20_000;
const ROUNDS = 7;
const STEPS = 'operations: [ compute 10us ]';

const queue = (count: number) => `
  broker: { model: messaging/queue, count: ${count}, params: { consumers: workers, prefetch: 100 } }
  workers: { model: service, params: { ${STEPS} } }`;
const log = (count: number) => `
  broker: { model: streaming/log, count: ${count}, params: { batchSize: 100KB, recordSize: 1KB, linger: 1s } }
  workers: { model: streaming/consumer, params: { log: broker, maxPollRecords: 100, ${STEPS} } }`;

const SYSTEMS: Record<string, string> = {
  'no broker': `\n  broker: { model: service, params: { ${STEPS} } }`,
  'queue, 1 node': queue(1),
  'log, 1 node': log(1),
  'queue, 3 nodes': queue(3),
  'log, 3 nodes': log(3),
};

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

function scenarioOf(nodes: string, expectations: readonly string[] = []) {
  const text = `
duration: 8s
nodes:${nodes}
clients:
  producers: { target: broker, from: 4s, arrivals: constant(10000/s), maxOperations: ${MESSAGES}, operations: { publish: 100% }, keys: uniform(1000) }
expect: ${JSON.stringify(expectations)}`;
  const parsed = parseScenario(text, { file: 'streaming', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const rows = Object.entries(SYSTEMS)
  .filter(([name]) => name === (process.argv[2] ?? name))
  .map(([name, nodes]) => ({ name, scenario: scenarioOf(nodes), us: [] as number[], events: 0 }));

// The first round warms up the engine. Systems take turns, so that they see the same load on the machine.
for (let round = 0; round <= ROUNDS; round++)
  for (const row of rows) {
    const before = usedMs();
    row.events = simulate(row.scenario, models, { seed: '1' }).record.events;
    if (round > 0) row.us.push(((usedMs() - before) * 1000) / MESSAGES);
  }

// A system that leaves work undone would look cheap.
for (const { name } of rows.filter((row) => row.name !== 'no broker')) {
  const batches = name.startsWith('log')
    ? ['mean(broker.batch-size) > 99', 'max(broker.batch-size) <= 100']
    : [];
  const scenario = scenarioOf(SYSTEMS[name]!, [
    'availability(producers) > 99.9%',
    'lag(workers) < 100ms',
    ...batches,
  ]);
  const missed = runOne(scenario, models, '1').summary.evaluations.filter(
    ({ verdict }, i) => verdict === 'fail' || (verdict !== 'pass' && i < scenario.expect.length),
  );
  if (missed.length > 0)
    throw new Error(`${name}: ${JSON.stringify(missed.map(({ reason, observed }) => reason ?? observed))}`);
}

for (const [i, { name, us, events }] of rows.entries()) {
  const ratio =
    name.startsWith('log') && i > 0
      ? `, ${(median(us) / median(rows[i - 1]!.us)).toFixed(2)} of the queue`
      : '';
  console.log(
    `${name.padEnd(15)} ${median(us).toFixed(1)} µs and ${(events / MESSAGES).toFixed(1)} events per message${ratio}`,
  );
}
