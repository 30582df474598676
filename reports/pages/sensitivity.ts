/** The texts of `--sensitivity`: gains and spare capacity for a run, and the inputs that matter most for a decision. */
import type { Remedy } from '../../src/analysis/results/advice.js';
import type { Headroom, Sensitivity } from '../../src/analysis/results/sensitivity.js';
import { remedyText, setOptions } from '../advice-text.js';
import { testedAloneText } from '../charts/sensitivity.js';
import { remark } from './overview.js';
import type { Remark } from './page.js';
import { type Block, paragraph, titled } from './page.js';

/** Gains and savings take turns, so that the best of each remain if the list is cut. */
export function headroomRemarks(headroom: Headroom | undefined, shown?: readonly string[]): Remark[] {
  if (headroom === undefined) return [];
  const { metric, gains, savings, notes } = headroom;
  const line = (label: string, change: Remedy | undefined, caveat = '') =>
    change
      ? [{ ...remark(label, `${remedyText(change, shown)} ${caveat}`.trim()), options: setOptions(change) }]
      : [];
  return [
    ...(metric && gains.length === 0
      ? [remark('Gain', `No tested change clearly improves ${metric.name}`)]
      : []),
    ...[...gains, ...savings].flatMap((_, i) => [
      ...line('Gain', gains[i]),
      ...line('Spare', savings[i], i === 0 ? testedAloneText : ''),
    ]),
    ...(savings.length + notes.length === 0 ? [remark('Spare', 'No spare hardware was found')] : []),
    ...notes.map((text) => remark('Note', text)),
  ];
}

/** The inputs that change the answer most. */
export function sensitivityRemarks(sensitivity: Sensitivity | undefined, max = 3): Remark[] {
  if (sensitivity === undefined) return [];
  const { statistic, base, guesses, notes } = sensitivity;
  const endText = ({ to, text, verdict, shown }: (typeof guesses)[number]['ends'][number]) =>
    `${to} gives ${text}${verdict === base?.verdict ? '' : `, ${verdict}`}${shown || text === base?.text ? '' : ' (not significant)'}`;
  const named = guesses
    .filter(({ ends }) => ends.some(({ shown }) => shown))
    .map(({ label, ends }) => `${label}: ${ends.map(endText).join('; ')}`);
  if (named.length === 0 && guesses.length > 0) named.push(`No input clearly changes ${statistic}`);
  return [...named.slice(0, max), ...notes].map((text) => remark('Sensitivity', text));
}

export function sensitivityBlocks(sensitivity: Sensitivity | undefined): Block[] {
  if (!sensitivity?.base) return [];
  return titled('Sensitivity to inputs', [
    paragraph(
      `With the original inputs, ${sensitivity.statistic} is ${[sensitivity.base.text, sensitivity.base.verdict].filter(Boolean).join(', ')}.`,
    ),
    { kind: 'list', texts: sensitivityRemarks(sensitivity, Infinity).map(({ text }) => text) },
  ]);
}
