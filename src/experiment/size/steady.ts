/** Corrects the judgement of values whose backlog grows, or whose runs end before queues are in a steady state. */

import { formatDuration } from '../../analysis/format.js';
import type { Duration } from '../../kernel/time.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import type { Scenario } from '../../scenario/scenario.js';
import { isOfQueues } from '../aggregate/trust.js';
import { LONGER_RUNS } from '../steadiness/length.js';
import { roundUp, type Steadiness, type SteadinessWatch } from '../steadiness.js';
import type { BoundFigure } from './figure.js';

/** Confidence with which a growing queue is detected; see `stats/growth.ts`. */
const SURE_OF_GROWTH = 0.995;

/** The judgement of a value whose backlog grows: the bound is violated, because latencies grow with the duration. */
export function whileGrowing(
  figure: BoundFigure,
  { of, certain }: Extract<Steadiness, { kind: 'growing' }>,
): BoundFigure {
  const why = `the backlog of ${of} grows without end`;
  const sureness = certain ? 1 : SURE_OF_GROWTH;
  if (!dependsOnQueues(figure) && boundedBy(figure.bound)!.unit !== 'duration')
    return { ...figure, verdict: 'fail', sureness, observed: `${figure.observed}, but ${why}` };
  return {
    ...figure,
    ...NO_FIGURE,
    ...{ beside: { missing: 'growing' }, verdict: 'fail', sureness, observed: why },
  };
}

/** The judgement if longer runs would give another value, with the duration they need. */
export function whileSettling(figure: BoundFigure, longer: Duration): BoundFigure {
  if (!dependsOnQueues(figure)) return figure;
  const observed =
    longer === Infinity
      ? 'as much comes as can be served, and no run would be long enough'
      : `runs are too short, each would have to last ${formatDuration(longer)}`;
  return { ...figure, ...NO_FIGURE, beside: { missing: 'too short' }, verdict: 'inconclusive', observed };
}

function dependsOnQueues({ bound }: BoundFigure): boolean {
  if (bound.kind === 'bound') return isOfQueues(bound);
  const { unit, isMaximum } = boundedBy(bound)!;
  return unit === 'duration' && !isMaximum;
}

const NO_FIGURE = { value: null, low: null, high: null, sureness: null } as const;

/** The duration that each run needs if starting with empty queues distorts the figures; `undefined` if it does not. */
export function longerRuns(
  { duration, warmUp }: Scenario,
  runs: number,
  { spans }: SteadinessWatch,
): Duration | undefined {
  const span = duration - warmUp;
  if (spans(runs).start <= span) return undefined;
  // Uses fewer but longer runs, with the same total duration.
  return roundUp(warmUp + Math.max((runs * span) / LONGER_RUNS, spans(LONGER_RUNS).start));
}
