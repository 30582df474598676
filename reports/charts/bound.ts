/** Draws the bound of an expectation as a dashed line, over the time in which it applies. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { joined } from '../../src/kernel/collect.js';
import { timeScale } from './axes.js';
import { type Fault, faultsWithin } from './fault-bands.js';
import { group } from './marks.js';

export interface DrawnBound {
  /** The bound in the unit of the axis. The scale must include it. */
  readonly value: number;
  /** The text above the line, such as `bound 500 ms`. */
  readonly label?: string;
}

/** The layers of a bound in a panel over `span`. `y` is the vertical axis of the panel. */
export function boundLine({ value, label }: DrawnBound, span: Span, y: Spec): Spec[] {
  const rows = [{ from_s: span[0], to_s: span[1], bound: value }];
  const encoding = { x: timeScale(span, 'from_s'), y: { ...y, field: 'bound' } };
  const text = { type: 'text', align: 'right', dx: -4, baseline: 'bottom', dy: -3 };
  const labels = label === undefined ? [] : rows.map((row) => ({ ...row, from_s: span[1], label }));
  return [
    ...group(rows, encoding, [
      { mark: { type: 'rule', style: 'bound' }, encoding: { x2: { field: 'to_s' } } },
    ]),
    ...group(labels, { ...encoding, text: { field: 'label' } }, [
      { mark: { ...text, style: 'halo' } },
      { mark: text },
    ]),
  ];
}

/** The parts of `span` in which a bound applies. */
export function periodsOf(
  during: 'always' | 'outside faults' | 'during faults',
  faults: readonly Fault[],
  span: Span,
): Span[] {
  if (during === 'always') return [span];
  const faulty = joined(faultsWithin(faults, span).map(({ from_s: from, to_s: to }) => ({ from, to })));
  const edges = faulty.flatMap(({ from, to }) => [from, to]);
  const all = during === 'during faults' ? edges : [span[0], ...edges, span[1]];
  return all.flatMap((from, i): Span[] => (i % 2 === 0 && all[i + 1]! > from ? [[from, all[i + 1]!]] : []));
}
