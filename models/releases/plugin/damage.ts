/** Describes the requests that failed during releases, and warns if their number depends on the length of the run. */

import { formatCount } from '../../../src/analysis/toolkit.js';
import { formatRatio } from '../../../src/model/index.js';
import { type NodeGroup, type Row, sumOf } from '../../../src/plugin.js';
import type { Outcomes, ReleaseTotals } from '../channels.js';
import type { Observed } from './observed.js';

/** A failure ratio counts as increased if it exceeds the earlier ratio by this many standard errors. */
const SIGNIFICANT = 3;
/** Up to this many failures, the note lists their errors, because the rest of the summary does not explain so few. */
const FEW = 10;

const totalsOf = (all: Observed): ReleaseTotals[] => all.flatMap(({ totals }) => totals ?? []);
const shareOf = ({ failed, ended }: Outcomes): number => (ended === 0 ? 0 : failed / ended);
const sumIn = (all: readonly ReleaseTotals[], period: 'before' | 'since' | 'afterwards'): Outcomes => ({
  ended: sumOf(all, (each) => each[period].ended),
  failed: sumOf(all, (each) => each[period].failed),
});
const amount = (mean: number): string =>
  mean < 10 && !Number.isInteger(mean) ? String(Number(mean.toPrecision(2))) : formatCount(Math.round(mean));

/** `all` holds the releases of one rollout in all runs, and `rows` holds the means of the rollout's measures. */
export function damageText(all: Observed, rows: readonly Row[]): string[] {
  const totals = totalsOf(all);
  const budget = rows.find(({ measured }) => measured === 'budget-spent')?.value;
  if (totals.length === 0 || budget == null) return [];
  const [before, since] = [sumIn(totals, 'before'), sumIn(totals, 'since')];
  if (since.failed === 0) return ['No request failed after the release began'];
  const meanOf = (some: readonly ReleaseTotals[]) => amount(sumIn(some, 'since').failed / some.length);
  const [stopped, others] = [
    totals.filter((each) => each.isAborted),
    totals.filter((each) => !each.isAborted),
  ];
  const isMixed = stopped.length > 0 && others.length > 0;
  const soFar = others.some(({ isLast }) => isLast) ? ' so far' : '';
  const requests = (count: string) => `${count} request${count === '1' ? '' : 's'} failed`;
  const spent = `${formatRatio(budget, 2)} of the error budget of 30 days`;
  const when = totals.length > 1 ? 'per release, on average' : 'after the release began';
  const errors = [...new Set(all.flatMap((each) => each.errors))];
  // Compare with the time before the release only if each run has one release. Otherwise that time includes failures
  // from earlier releases.
  const isFirst = new Set(all.map(({ seed }) => seed)).size === all.length;
  const sentences = [
    isMixed
      ? `On average, ${requests(meanOf(stopped))} per release that was stopped, and ${meanOf(others)}${soFar} per release that was not. The mean of all releases is ${spent}`
      : `${requests(meanOf(totals))}${soFar} ${when}, which is ${spent}`,
    isFirst &&
      before.failed > 0 &&
      `Before the release, ${formatRatio(shareOf(before), 2)} of the requests failed; at that rate, ${amount((shareOf(before) * since.ended) / totals.length)} would have failed without it`,
    before.failed === 0 && since.failed <= FEW && errors.length > 0 && `Reason: ${errors.join('; ')}`,
  ];
  return [sentences.filter(Boolean).join('. ')];
}

/** Warns if runs end with a defective version on all nodes, and with a higher failure ratio than before the release. */
export function lastingDamage(target: NodeGroup, version: string, all: Observed): string[] {
  const { defects, params } = target.versions?.find(({ name }) => name === version) ?? {};
  if (defects === undefined) return [];
  const canFail =
    defects.errors > 0 || defects.slowdown > 1 || (defects.crashAfter ?? defects.leak) !== undefined;
  const complete = totalsOf(all).filter((each) => each.isLast && !each.isAborted && !each.isInProgress);
  const [before, after] = [sumIn(totalsOf(all), 'before'), sumIn(complete, 'afterwards')];
  if (after.failed === 0 || !(canFail || Object.keys(params!).length > 0)) return [];
  const error = before.failed === 0 ? 0 : Math.sqrt(shareOf(before) * (1 / before.ended + 1 / after.ended));
  if (shareOf(after) <= shareOf(before) + SIGNIFICANT * error) return [];
  const runs =
    all.length === 1
      ? 'The run ends'
      : `${formatCount(complete.length)} of ${formatCount(all.length, 'run')} end${complete.length === 1 ? 's' : ''}`;
  return [
    `${runs} with ${version} on all nodes of ${target.name}, and ${formatRatio(shareOf(after), 2)} of the requests have failed since the release was complete. Nothing rolls it back, so failed requests, the budget spent and pages depend on the length of the run`,
  ];
}
