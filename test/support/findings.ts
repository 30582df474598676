/** Reads the warnings, events and values of a result. */
import type { Result } from '../../src/analysis/results/result.js';

export const warningKinds = ({ warnings = [] }: Pick<Result, 'warnings'>) => warnings.map(({ kind }) => kind);

/** The events of the shown run that have this name. */
export const eventsNamed = ({ phases }: Result, name: string) =>
  phases!.events.filter((each) => each.name === name);

/** The mean of a measure, or the total of a counter. */
export const meanIn = ({ rows }: Result, name: string): number =>
  rows.find(({ metric, measured = metric, quantile }) => measured === name && quantile === undefined)
    ?.value ?? 0;
