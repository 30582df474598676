/** Small systems for tests. By default messages take 1 ms, and `users` call `a` ten times a second for ten seconds. */

import type { CriticalPath, System } from '../../../src/analysis/results/system.js';
import { simulateAndFollow } from '../../../src/experiment/run/follow.js';
import { parseScenario } from '../../../src/host/builtin.js';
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

export function followed(...parts: Parameters<typeof scenarioWith>) {
  const scenario = scenarioWith(...parts);
  const { system, traces, record } = simulateAndFollow(scenario, models, { seed: scenario.seed }, 'spans');
  return { ...system!, exported: traces!, record };
}

/** Returns the mean time of each hop on the critical path in ms, rounded to microseconds. */
export const hopsOf = ({ paths }: System, among: CriticalPath['among'] = 'all') =>
  Object.fromEntries(
    paths
      .find((path) => path.among === among)!
      .hops.map(({ hop, mean_ms }) => [hop, Number(mean_ms.toFixed(3))]),
  );

export const edgeTo = ({ edges }: System, group: string) => edges.find(({ to }) => to === group)!;
