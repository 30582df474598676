/** Propagates requests along the calls of the graph, which gives each visit its ratio to the requests of its source. */
import { trafficEquations } from '../../../analysis/stats/theory/jackson.js';
import type { Visit } from './visit.js';

/**
 * Sets the ratios of one source's visits, listed with the root first and callers before callees. Returns false if
 * requests never leave a cycle. The ratios then grow with every pass.
 */
export function propagateRatios(visits: readonly Visit[]): boolean {
  const order = new Map(visits.map((visit, i) => [visit, i]));
  const calls = visits.flatMap(({ tally }, from) =>
    tally.calls.map(({ to, times }) => ({ from, to: order.get(to)!, times })),
  );
  const ratios = visits.map((_, i): number => (i === 0 ? 1 : 0));
  const backward = calls.filter(({ from, to }) => to <= from);
  const solved = backward.length > 0 ? trafficEquations(ratios, calls) : undefined;
  if (solved === undefined) {
    for (const { from, to, times } of backward) ratios[to]! += visits[from]!.ratio * times;
    for (const { from, to, times } of calls) if (to > from) ratios[to]! += ratios[from]! * times;
  }
  for (const [visit, i] of order) visit.ratio = (solved ?? ratios)[i]!;
  return backward.length === 0 || solved !== undefined;
}
