/** Small systems for tests. By default messages take 1 ms, and `users` call `a` ten times a second for ten seconds. */

import { seriesOf } from '../../../src/analysis/record/series.js';
import type { CriticalPath, System } from '../../../src/analysis/results/system.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { simulateAndFollow, systemOf } from '../../../src/experiment/run/span-tracing.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models } from '../../support/small-scenario.js';

export const service = (operations: unknown[], more: object = {}, params: object = {}) => ({
  model: 'service',
  params: { operations, ...params },
  ...more,
});
export const station = (params: object, more: object = {}) => ({
  model: 'queueing/station',
  params,
  ...more,
});
export const users = (more: object = {}) => ({
  target: 'a',
  arrivals: 'constant(10/s)',
  operations: { read: '100%' },
  history: false,
  ...more,
});

export function scenarioWith(nodes: object, client: object = {}, rest: object = {}) {
  const file = {
    duration: '10s',
    network: { latency: '1ms' },
    nodes,
    clients: { users: users(client) },
    ...rest,
  };
  const parsed = parseScenario(JSON.stringify(file), {
    file: 'test.yaml',
    models,
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

export function follow(scenario: Scenario, mode: 'system' | 'spans' = 'spans') {
  const run = simulateAndFollow(scenario, models, { seed: scenario.seed }, mode);
  return { ...systemOf(scenario, run), exported: run.traced?.exported ?? [], record: run.record };
}

export const followed = (...parts: Parameters<typeof scenarioWith>) => follow(scenarioWith(...parts));

/** Reads a series such as `users operations errors` from the record. Times are in seconds. */
export const recorded = ({ record }: { record: RunRecord }, series: string, from: number, to: number) =>
  seriesOf(record.timeSeries)
    .find(({ of, name, statistic }) => `${of} ${name} ${statistic}` === series)!
    .valueIn({ from: from * 1e9, to: to * 1e9 })?.value;

export const resourceAt = ({ nodes }: System, group: string, resource: string) =>
  nodes.find(({ name }) => name === group)!.resources.find(({ name }) => name === resource)!;

/** Returns the mean time of each hop on the critical path in ms, rounded to microseconds. */
export const hopsOf = ({ paths }: Pick<System, 'paths'>, among: CriticalPath['among'] = 'all') =>
  Object.fromEntries(
    paths
      .find((path) => path.among === among)!
      .hops.map(({ hop, mean_ms }) => [hop, Number(mean_ms.toFixed(3))]),
  );

export const edgeTo = ({ edges }: System, group: string) => edges.find(({ to }) => to === group)!;
