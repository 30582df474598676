/** Selects what the overview of a run says about cause, bottleneck and recovery. */

import { formatBytes, formatDuration, formatNumber, formatRatio } from '../../src/analysis/format.js';
import { killsText } from '../../src/analysis/pod-text.js';
import type { ReportData, Result } from '../../src/analysis/results/result.js';
import type { TimelineEvent } from '../../src/analysis/results/system.js';
import { greatest } from '../../src/kernel/collect.js';
import { firstFew } from '../../src/kernel/text.js';
import { isBottleneck } from '../advice-text.js';
import { sizeText } from '../charts/autoscaling.js';
import { isViolation } from '../charts/expectation.js';
import { impactOf, saturationsOf } from '../charts/focus.js';
import { seconds } from '../charts/text.js';
import { causeRemarks } from './advice.js';
import { costRemarks } from './cost.js';
import { remark } from './overview.js';
import type { Remark } from './page.js';
import { clientNames } from './stations.js';

const FAULTS_MAX = 3;
const PLACES_MAX = 3;
/** A resource is named only if it is at least this busy. */
const BUSY_MIN = 0.1;
/** The smallest share of rejected work that is mentioned. */
const REJECTED_MIN = 0.01;

/** @param evidence further details about the failure named in the answer */
export function findingsOf(data: ReportData, evidence: string): Remark[] {
  const { result } = data;
  const { verdict, cause, faults, yearly } = result;
  const timeline = result.system?.timeline ?? [];
  const firstOf = (kind: TimelineEvent['kind']) => timeline.find((event) => event.kind === kind);
  const saturations = saturationsOf(result);
  const [confirmed] = result.diagnosis?.causes ?? [];
  const impact = impactOf(result);
  const recovery = timeline.find(({ kind }) => kind === 'recovered' || kind === 'not recovered');
  const isFailed = verdict === 'fail';

  // Utilisation and latency do not explain a violation of correctness.
  const isOfLoad = !isFailed || !isViolation(data);
  const planned = firstFew(
    faults.map(({ text }) => text),
    FAULTS_MAX,
  );
  const ofOneRun = (text: string | undefined) => withSeed(text, result);
  const recovered = isOfLoad && ofOneRun(recovery?.text);
  // Findings are truncated from the end. If a delay violates no bound, list the recovery before it.
  const isMinor = verdict === 'pass' && impact?.kind === 'delayed';
  // Other busy resources would compete with a confirmed cause.
  const showsUsage = isOfLoad && confirmed === undefined;
  const restarts = restartsText(result);
  const episode = confirmed && isBottleneck(confirmed) ? saturations[0] : undefined;
  const causes = [
    // If the cause is known, omit the remark that no fault caused the failure.
    ...(cause && (confirmed === undefined || cause.faults.length + cause.network.length > 0)
      ? [remark('Cause', cause.text)]
      : []),
    ...causeRemarks(result, ofOneRun(episode && since(episode))),
  ];
  // A lost quorum that nobody noticed is left to the timeline.
  const quorum = (isFailed || impact !== undefined) && firstOf('no quorum');
  const all: readonly (readonly [string, string | false | undefined])[] = [
    ['Evidence', evidence],
    ['Quorum', quorum && ofOneRun(since(quorum, quorum.until_s))],
    ['Restarts', restarts],
    ['Per year', yearly && yearlyText(yearly)],
    [faults.length === 1 ? 'Fault' : 'Faults', !(isFailed && cause) && planned],
    ['Load', isOfLoad && firstOf('load')?.text],
    ['Size', isOfLoad && result.sizes?.map(sizeText).join('; ')],
    ['Saturated', isOfLoad && episode === undefined && ofOneRun(saturatedText(saturations))],
    ['Recovery', isMinor && recovered],
    ['Impact', isOfLoad && impact && ofOneRun(since(impact, impact.until_s))],

    ['Recovery', !isMinor && recovered],
    ['Memory', isOfLoad && !restarts && memoryText(result)],
    ['Busiest', showsUsage && !restarts && saturations.length === 0 && busiestText(result)],
  ];
  const showsBreakdown =
    showsUsage && saturations.length === 0 && impact?.kind !== 'failed' && isOfLatency(result);
  const slowest = showsBreakdown && ofOneRun(slowestText(result));
  const found = [
    ...causes,
    ...all.flatMap(([label, text]) => (text ? [remark(label, text)] : [])),
    ...(slowest ? [{ ...remark('Slowest', slowest), isExplanation: true }] : []),
  ];
  return withInputsAndCost(found, isFailed ? Math.max(1, causes.length) : 0, result);
}

/** Name the seed, because the timeline and the critical paths come from one run, while other numbers cover all runs. */
const withSeed = (text: string | undefined, result: Result) =>
  text && result.seeds.length > 1
    ? `${text.replace(/\.$/, '')} (seed ${result.system!.seed}).`.replace(') (seed', '; seed')
    : text;

/** Describes the group whose processes are killed first, and names the others. */
function restartsText({ pods = [], seeds }: Result): string | undefined {
  const [first, ...later] = pods
    .filter(({ killCount }) => killCount > 0)
    .sort((a, b) => a.kills[0]!.time_s - b.kills[0]!.time_s);
  if (first === undefined) return undefined;
  const when = `At ${seconds(first.kills[0]!.time_s, 1)}${seeds.length > 1 ? ` (seed ${first.seed})` : ''}`;
  const others = firstFew(
    later.map(({ group }) => group),
    PLACES_MAX,
  );
  return `${when}, ${killsText(first)}${others && ` Nodes of ${others} restart too.`}`;
}

/** Describes the group that comes nearest to its memory limit, unless an expectation states its peak. */
function memoryText({ pods = [], seeds, expectations }: Result): string | undefined {
  const limited = pods.flatMap(({ group, seed, memory }) =>
    memory?.limit_bytes ? { group, seed, peak: memory.peak_bytes, limit: memory.limit_bytes } : [],
  );
  const most = greatest(limited, ({ peak, limit }) => peak / limit);
  if (!most || expectations.some(({ metric }) => metric?.unit === 'MiB' && metric.row.of === most.group))
    return undefined;
  const seed = seeds.length > 1 ? ` (seed ${most.seed})` : '';
  return `a node of ${most.group} uses up to ${formatBytes(most.peak)} of its ${formatBytes(most.limit)}${seed}`;
}

function isOfLatency({ expectations, rows, system }: Result): boolean {
  const journeys = (system?.paths ?? []).flatMap(({ isEndToEnd, client }) => (isEndToEnd ? client : []));
  const subjects = [...clientNames(rows), ...journeys];
  return (
    expectations.length === 0 ||
    expectations.some(({ metric }) => metric?.unit === 'ms' && subjects.includes(metric.row.of))
  );
}

const yearlyText = (yearly: NonNullable<Result['yearly']>): string =>
  `the faults cost ${yearly.total.atLeast ? 'at least ' : ''}${formatNumber(yearly.total.minutes)} minutes a year`;

/** Show input uncertainty and the cost early, but never in place of the cause of a failure. */
function withInputsAndCost(found: readonly Remark[], at: number, result: Result): Remark[] {
  return found.toSpliced(
    at,
    0,
    ...(result.uncertainty
      ? [remark('Inputs', `${result.uncertainty.text} ${result.uncertainty.advice ?? ''}`.trim())]
      : []),
    ...costRemarks(result.rows),
  );
}

/** Describes the first saturation, and lists the other places. It does not say which of them matters. */
function saturatedText([first, ...later]: readonly TimelineEvent[]): string | undefined {
  const others = [...new Set(later.map(({ at }) => at))].filter((at) => at !== first?.at);
  return (
    first &&
    `${since(first)}${others.length === 0 ? '' : ` Work also waits at ${firstFew(others, PLACES_MAX)}.`}`
  );
}

function since({ time_s, text }: TimelineEvent, until_s = time_s): string {
  const from = seconds(time_s, 1);
  const to = seconds(Math.max(time_s, until_s), 1);
  const what = text.replace(/^(The|A|An|Requests) /, (word) => word.toLowerCase());
  return `From ${from}${to === from ? '' : ` to ${to}`}, ${what}`;
}

function busiestText({ resources = [], traffic }: Result): string | false {
  const most = resources.find(({ isMostlyBase }) => !isMostlyBase);
  const utilisation = most?.utilisation ?? 0;
  const { peakUtilisation = 0, jobUtilisation = 0 } = most ?? {};
  const peak = Math.max(peakUtilisation, jobUtilisation);
  const when = peak === jobUtilisation ? 'during the fault' : `at the ${traffic ? 'daily ' : ''}peak`;
  const atPeak = peak === 0 ? '' : ` on average and ${formatRatio(peak, 2)} ${when}`;
  // Rejected work adds nothing to the utilisation, so a resource can look sufficient although it was full for a while.
  const rejected = most ? most.rejected_per_s / most.offered_per_s : 0;
  const loss = rejected >= REJECTED_MIN ? `. It rejected ${formatRatio(rejected, 2)} of its work` : '';
  return (
    Math.max(peak, utilisation) >= BUSY_MIN &&
    `${most!.resource} of ${most!.node ?? most!.group}, at ${formatRatio(utilisation, 2)} utilisation${atPeak}${loss}`
  );
}

/** Describes the first client group that has a bound, or else the first one. */
function slowestText({ system, expectations }: Result): string | undefined {
  const paths = system?.paths.filter(({ among, operation }) => among === 'slowest' && operation === 'all');
  const path =
    paths?.find(({ client }) => expectations.some(({ metric }) => metric?.row.of === client)) ?? paths?.[0];
  const [hop] = path?.hops ?? [];
  return (
    hop &&
    `the slowest 1 % of the ${path!.isEndToEnd ? 'messages' : 'operations'} of ${path!.client} take ${formatDuration(path!.mean_ms * 1e6)}${path!.isEndToEnd ? ' from end to end' : ''}, of which ${formatRatio(hop.mean_ms / path!.mean_ms, 2)} is ${hop.hop}`
  );
}
