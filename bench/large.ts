/**
 * The CPU time of the verdict of a steady system, as its load and its nodes grow together.
 *
 *     npm run bench -- large [ROUNDS]
 */
import { fileURLToPath } from 'node:url';
import type { Result } from '../src/analysis/results/result.js';
import { median } from './measure.js';
import { measureNode } from './process.js';

const CLI = fileURLToPath(new URL('../bundle/cli.js', import.meta.url));
const RATES_PER_S = [3000, 30_000, 300_000];
const ROUNDS = Number(process.argv[2] ?? 3);

/** The servers are half busy. */
const scenarioOf = (ratePerS: number): string => `
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: ${ratePerS / 500}, params: { cores: 4, operations: [ "compute lognormal(mean=4ms, sd=3ms)" ] } }
clients: { users: { target: lb, arrivals: poisson(${ratePerS}/s) } }
expect: [ p99(users) < 50ms, availability(users) > 99.9% ]`;

function measure(ratePerS: number): { readonly cpuMs: number; readonly result: Result } {
  const args = [CLI, 'run', 'scenario.yaml', '--jobs', '1', '--no-report', '--json'];
  const { cpuMs, stdout } = measureNode(args, { scenario: scenarioOf(ratePerS) });
  return { cpuMs, result: JSON.parse(stdout) as Result };
}

const rounds = Array.from({ length: ROUNDS }, () => RATES_PER_S.map(measure));
console.table(
  RATES_PER_S.map((ratePerS, i) => {
    const { verdict, period, expectations } = rounds[0]![i]!.result;
    return {
      'requests/s': ratePerS,
      verdict,
      'p99 (ms)': expectations[0]!.metric!.value,
      'simulated time of a run (s)': period?.duration_s,
      'relative CPU time': Number(median(rounds.map((each) => each[i]!.cpuMs / each[0]!.cpuMs)).toFixed(2)),
    };
  }),
);
