/** The title of the system diagram, which is one of its measured values. */

import type { Diagram } from '../../../src/analysis/results/diagram.js';
import { greatest } from '../../../src/kernel/collect.js';
import { joinedRange, number, percent, seconds } from '../text.js';
import { barOf, time, wholePercent } from './labels.js';

/** Formats the period of the values, as in `from 15 to 19.2 s`. */
export function periodText({ phase: { from_s, to_s } }: Diagram): string {
  const digits = to_s - from_s < 1 ? 3 : 1;
  return `from ${joinedRange(seconds(from_s, digits), seconds(to_s, digits))}`;
}

/** States the highest share of failed attempts of clients, or else the highest utilisation, or else the busiest edge. */
export function titleOf(diagram: Diagram): string {
  const { groups, edges, phase } = diagram;
  const when = phase.kind === 'whole run' ? '' : ` ${periodText(diagram)}`;
  const entries = edges.filter(({ from }) =>
    groups.some(({ name, kind }) => name === from && kind === 'client'),
  );
  const failing = greatest(entries, ({ failed }) => failed);
  if (failing?.failed)
    return `${percent(failing.failed)} of the attempts of ${failing.from} to call ${failing.to} fail${when}`;
  const bars = groups.flatMap((group) => {
    const bar = barOf(group, undefined);
    return bar ? { group: group.name, ...bar } : [];
  });
  const most = greatest(bars, ({ utilisation }) => utilisation);
  if (most !== undefined)
    return `The highest utilisation${when} is ${wholePercent(most.utilisation)}, at ${most.group} (${most.name})`;
  const edge = greatest(entries.length > 0 ? entries : edges, ({ rate_per_s }) => rate_per_s);
  if (edge === undefined) return `No requests are sent${when}`;
  const latency = edge.p99_ms === null ? '' : `, with a p99 latency of ${time(edge.p99_ms)}`;
  return `The request rate of ${edge.from} is ${number(edge.rate_per_s)}/s${when}${latency}`;
}
