/** The lost writes in a design document. Stores count them only if an expectation asks, so a study adds one that it observes. */

import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { DATA_LOSS, LOST_WRITES } from '../../model/data-loss.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { LoadedScenario } from '../../scenario/source.js';
import type { RunSummary } from '../run/summary.js';

/** The groups whose model can count lost writes. */
export const countingStoresOf = ({ scenario, models }: LoadedScenario): NodeGroup[] =>
  scenario.nodes.filter(({ model }) => models.get(model)?.measures?.[DATA_LOSS] !== undefined);

/** The expectations that make these stores count, unless one of the given ones does. */
export const lossChecksOf = (stores: readonly NodeGroup[], given: Scenario['expect']): string[] =>
  stores.flatMap(({ name }) =>
    given.some((each) => each.kind === 'rpo' && each.of === name) ? [] : `rpo(${name}) <= 0s`,
  );

/** The setting that adds expectations to those that the scenario observes. */
export const observing = ({ observe }: Scenario, texts: readonly string[]): Override[] =>
  texts.length === 0
    ? []
    : [{ path: 'observe', value: JSON.stringify([...observe.map(({ text }) => text), ...texts]) }];

/** What the stores lost in each run in which that is known. It is not if no write was acknowledged, or if no node survived. */
export const lossesIn = (
  runs: readonly Pick<RunSummary, 'measures'>[],
): { readonly writes: number; readonly rpo: Duration }[] =>
  runs.flatMap(({ measures }) => {
    const [writes, spans] = [LOST_WRITES, DATA_LOSS].map((wanted) =>
      measures.flatMap(({ key, values }) => (key === wanted ? [...values] : [])),
    ) as [number[], number[]];
    return writes.length + spans.length === 0 ? [] : { writes: sumOf(writes), rpo: Math.max(0, ...spans) };
  });
