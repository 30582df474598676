/** Runs a system of `cases.ts` with a given start, and measures its hit ratio. */
import { builtinModels } from '../../models/index.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { AnyModel } from '../../src/model/index.js';
import type { System } from './cases.js';

export const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

/** Parses a system. `head` has the other top-level fields, and `start` is given to every cache. */
export function scenarioOf({ nodes, ...rest }: System, head: object, start: 'warm' | 'cold') {
  const started = Object.entries(nodes as Record<string, { model: string; params: object }>).map(
    ([name, group]) => [
      name,
      group.model.startsWith('caching/') && !('hitRatio' in group.params)
        ? { ...group, params: { start, ...group.params } }
        : group,
    ],
  );
  const file = { ...head, nodes: Object.fromEntries(started), network: { latency: '0.1ms' }, ...rest };
  const parsed = parseScenario(JSON.stringify(file), {
    file: 'case.yaml',
    models,
    readFile: () => undefined,
    charts: [],
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

/** The hit ratio of the group `cache` in percent, over several runs. */
export function hitRatio(
  system: System,
  start: 'warm' | 'cold',
  from: number,
  to: number,
  runs: number,
): number {
  const scenario = scenarioOf(system, { duration: `${to}s`, warmUp: `${from}s` }, start);
  let hits = 0;
  let reads = 0;
  for (let seed = 1; seed <= runs; seed++) {
    const { measures } = simulate(scenario, models, { seed: `${seed}` }).record;
    const { windows } = measures.find(({ group, key }) => group === 'cache' && key === 'hit')!;
    for (const { count, sum } of windows!.slice(Math.ceil((windows!.length * from) / to))) {
      hits += sum;
      reads += count;
    }
  }
  return (100 * hits) / reads;
}
