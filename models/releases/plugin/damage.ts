/** Describes the work that failed during releases, and warns if its amount depends on the length of the run. */

import { formatCount } from '../../../src/analysis/toolkit.js';
import { formatRatio } from '../../../src/model/index.js';
import { type NodeGroup, type Row, sumOf } from '../../../src/plugin.js';
import { type Outcomes, type OutcomesByKind, type ReleaseTotals, WORK_KINDS } from '../channels.js';
import type { Observed } from './observed.js';

/** A failure ratio counts as increased if it exceeds the earlier ratio by this many standard errors. */
const SIGNIFICANT = 3;
/** Up to this many failures, the note lists their errors, because the rest of the summary does not explain so few. */
const FEW = 10;

type Kind = keyof OutcomesByKind;
type Period = 'before' | 'since' | 'afterwards';

const totalsOf = (all: Observed): ReleaseTotals[] => all.flatMap(({ totals }) => totals ?? []);
const shareOf = ({ failed, ended }: Outcomes): number => (ended === 0 ? 0 : failed / ended);
const sumIn = (all: readonly ReleaseTotals[], period: Period, kind: Kind): Outcomes => ({
  ended: sumOf(all, (each) => each[period][kind].ended),
  failed: sumOf(all, (each) => each[period][kind].failed),
});
const failedIn = (all: readonly ReleaseTotals[], period: Period): number =>
  sumOf(WORK_KINDS, (kind) => sumIn(all, period, kind).failed);
const kindsIn = (all: readonly ReleaseTotals[], period: Period): Kind[] =>
  WORK_KINDS.filter((kind) => sumIn(all, period, kind).ended > 0);
const amount = (mean: number): string =>
  mean < 10 && !Number.isInteger(mean) ? String(Number(mean.toPrecision(2))) : formatCount(Math.round(mean));

function nounOf(kind: Kind, count = ''): string {
  const plural = count === '1' ? '' : 's';
  return kind === 'clients' ? `request${plural}` : `attempt${plural} at messages, records or jobs`;
}

/** The share of each kind of work that failed, such as `2 % of the requests`. */
const sharesText = (all: readonly ReleaseTotals[], period: Period): string =>
  kindsIn(all, period)
    .map((kind) => `${formatRatio(shareOf(sumIn(all, period, kind)), 2)} of the ${nounOf(kind)}`)
    .join(' and ');

/** `all` holds the releases of one rollout in all runs, and `rows` holds the means of the rollout's measures. */
export function damageText(all: Observed, rows: readonly Row[]): string[] {
  const totals = totalsOf(all);
  const budget = rows.find(({ measured }) => measured === 'budget-spent')?.value;
  if (totals.length === 0 || budget == null) return [];
  const before = failedIn(totals, 'before');
  const since = failedIn(totals, 'since');
  const kinds = kindsIn(totals, 'since');
  const isOfRequests = !kinds.includes('unawaited');
  if (since === 0) return [`No ${isOfRequests ? 'request' : 'work'} failed after the release began`];
  // `isShort` omits the noun if requests are the only kind of work.
  const amountsText = (of: (kind: Kind) => number, isShort = false) =>
    kinds
      .map((kind) => amount(of(kind)))
      .map((count, i) => (isShort && isOfRequests ? count : `${count} ${nounOf(kinds[i]!, count)}`))
      .join(' and ');
  const meanOf = (some: readonly ReleaseTotals[]) => (kind: Kind) =>
    sumIn(some, 'since', kind).failed / some.length;
  const expected = (kind: Kind) =>
    (shareOf(sumIn(totals, 'before', kind)) * sumIn(totals, 'since', kind).ended) / totals.length;
  const stopped = totals.filter((each) => each.isAborted);
  const others = totals.filter((each) => !each.isAborted);
  const isMixed = stopped.length > 0 && others.length > 0;
  const soFar = others.some(({ isLast }) => isLast) ? ' so far' : '';
  const spent = `${formatRatio(budget, 2)} of the error budget of 30 days`;
  const when = totals.length > 1 ? 'per release, on average' : 'after the release began';
  const errors = [...new Set(all.flatMap((each) => each.errors))];
  // Compare with the time before the release only if each run has one release. Otherwise that time includes failures
  // from earlier releases.
  const isFirst = new Set(all.map(({ seed }) => seed)).size === all.length;
  const sentences = [
    isMixed
      ? `On average, ${amountsText(meanOf(stopped))} failed per release that was stopped, and ${amountsText(meanOf(others), true)}${soFar} per release that was not. The mean of all releases is ${spent}`
      : `${amountsText(meanOf(totals))} failed${soFar} ${when}, which is ${spent}`,
    isFirst &&
      before > 0 &&
      `Before the release, ${sharesText(totals, 'before')} failed; at that rate, ${amountsText(expected, true)} would have failed without it`,
    before === 0 && since <= FEW && errors.length > 0 && `Reason: ${errors.join('; ')}`,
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
  const hasIncreased = (kind: Kind) => {
    const before = sumIn(totalsOf(all), 'before', kind);
    const after = sumIn(complete, 'afterwards', kind);
    const error = before.failed === 0 ? 0 : Math.sqrt(shareOf(before) * (1 / before.ended + 1 / after.ended));
    return shareOf(after) > shareOf(before) + SIGNIFICANT * error;
  };
  if (!(canFail || Object.keys(params!).length > 0) || !WORK_KINDS.some(hasIncreased)) return [];
  const runs =
    all.length === 1
      ? 'The run ends'
      : `${formatCount(complete.length)} of ${formatCount(all.length, 'run')} end${complete.length === 1 ? 's' : ''}`;
  return [
    `${runs} with ${version} on all nodes of ${target.name}, and ${sharesText(complete, 'afterwards')} have failed since the release was complete. Nothing rolls it back, so failed requests, the budget spent and pages depend on the length of the run`,
  ];
}
