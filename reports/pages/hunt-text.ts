/** Texts about a hunt, shared by terminal, pages and CI. */

import { conditionName, formatCount, formatDuration, formatRatio } from '../../src/analysis/format.js';
import type { CaseSize, FailureGroup, HuntResult, Minimal } from '../../src/analysis/results/hunt.js';
import { isOfSearch } from '../../src/analysis/results/search-seed.js';
import { DISK_EVENTS } from '../../src/analysis/run-record.js';
import { sumOf } from '../../src/kernel/collect.js';
import { listed } from '../charts/text.js';
import { sqlErrorTexts } from '../sql-error-text.js';
import { uncontrolledTexts } from '../uncontrolled-text.js';

/** Summarises a hunt, for example `1,000 seeds, 213,452 operations, no failure`. */
export function totalsText(result: HuntResult): string {
  const { failures, inconclusive, operations, regressions } = result;
  const [first] = failures;
  const past = regressions.filter(({ verdict }) => verdict === 'fail').length;
  const failed =
    failures.length > 1
      ? `${failures.length} different failures`
      : first === undefined
        ? 'no failure'
        : `1 failure in ${formatCount(first.seeds.length, 'seed')}`;
  return [
    seedsText(result),
    formatCount(operations, 'operation'),
    first === undefined && past > 0 ? 'no new failure' : failed,
    ...(past > 0 ? [`${formatCount(past, 'past failure')} recurred`] : []),
    ...(inconclusive.length > 0 ? [`${formatCount(inconclusive.length, 'run')} inconclusive`] : []),
  ]
    .join(', ')
    .concat(scopeText(result));
}

/** Maximum number of checked expectations that a headline names. */
const CHECKED_MAX = 3;

/**
 * For a hunt that passed but ignored some expectations, returns a suffix for the headline that says what was checked.
 */
export function scopeText({ verdict, ignored, expectations }: HuntResult): string {
  if (verdict !== 'pass' || ignored === undefined) return '';
  const names = expectations.map(({ expectation }) => expectation);
  const checked = listed(names, CHECKED_MAX) || 'that the models run without errors';
  return `. The hunt checked only ${checked}, and ignored ${formatCount(ignored.length, 'performance expectation')}`;
}

/** Describes how many seeds were run, as in `1,000 seeds`, `812 of 1,000 seeds` or `shard 2 of 4: 250 seeds`. */
export function seedsText(result: Pick<HuntResult, 'seeds' | 'shard'>): string {
  const { seeds, shard } = result;
  const part = shard === null ? '' : `shard ${shard.index} of ${shard.of}: `;
  const share = shareOf(result) ?? seeds.done;
  const all = formatCount(share, 'seed');
  return `${part}${seeds.done === share ? all : `${formatCount(seeds.done)} of ${all}`}`;
}

/** Returns the number of seeds that this shard should run, or `undefined` if the hunt had only a time limit. */
function shareOf({ seeds, shard }: Pick<HuntResult, 'seeds' | 'shard'>): number | undefined {
  if (seeds.requested === null) return undefined;
  const { index, of } = shard ?? { index: 1, of: 1 };
  return Math.max(0, Math.ceil((seeds.requested - (index - 1)) / of));
}

/** Describes how often a failure occurred, for example `12 of 1,000 runs, first with seed 17`. */
export function howOften({ seeds }: FailureGroup, { done }: HuntResult['seeds']): string {
  const [first = ''] = seeds;
  if (isOfSearch(first)) return 'a case that the exhaustive search found';
  const of = `${formatCount(seeds.length)} of ${formatCount(done, 'run')}`;
  return seeds.length === 1 ? `${of}, with seed ${first}` : `${of}, first with seed ${first}`;
}

/**
 * Describes the effect of shrinking, as in `shrunk from 4 faults and 212 operations to 1 fault and 9 operations in 183
 * runs`.
 */
export function shrunkText({ before, after, tried, finished }: Minimal): string {
  const how =
    tried === 0
      ? 'not shrunk'
      : `shrunk from ${sizeText(before)} to ${sizeText(after)} in ${formatCount(tried, 'run')}`;
  const grown =
    after.faults > before.faults ? `${how}, with random losses and delays written as single faults` : how;
  return finished || tried === 0 ? grown : `${grown}; shrinking stopped at its limit`;
}

/** Says how the design differs from the original scenario. The list is empty if it does not differ. */
export function settingsTexts({ settings, removed, tried }: Minimal, max = Infinity): string[] {
  const sentences = [
    ...(removed ? [`omits ${listed(removed)}.`] : []),
    ...(settings ? [`changes ${listed(settings, max)}.`] : []),
  ];
  return sentences.length === 0
    ? []
    : [`The ${tried === 0 ? 'generated case' : 'minimal scenario'} ${sentences.join(' It ')}`];
}

export const NEEDS_NOTHING = 'The failure occurs on a reliable network without any injected fault';

/**
 * Describes the network conditions that a failure requires, as in `a network with 30% message loss`. The list is empty
 * if the failure also occurs on a reliable network.
 */
export const networkTexts = ({ network }: Minimal): string[] =>
  network.length === 0 ? [] : [`a network with ${listed(network, Infinity)}`];

const sizeText = ({ faults, operations }: CaseSize): string =>
  `${faults === 0 ? 'no fault' : formatCount(faults, 'fault')} and ${formatCount(operations, 'operation')}`;

/** Whether the hunt tests programs. If so, the overview omits the coverage of the models, which are not under test. */
export const testsPrograms = ({ activity }: HuntResult): boolean => activity.successes !== undefined;

/** Says whose conditions a hunt counts. Returns `undefined` if no model declares any, because they then measure nothing. */
export function conditionsOriginText({ conditions }: HuntResult): string | undefined {
  const declared = conditions.filter(({ condition }) => !DISK_EVENTS.some((event) => event === condition));
  const groups = [...new Set(declared.map(({ group }) => group))];
  if (groups.length === 0) return undefined;
  const models =
    groups.length === 1 ? `model of ${groups[0]} declares` : `models of ${listed(groups)} declare`;
  const disk = declared.length < conditions.length ? ', and the disk events that occurred' : '';
  return `This counts only the conditions that the ${models}${disk}.`;
}

/** Whether a failure is a violation of this expectation. The signature of a violated rule is `invariant(GROUP): RULE`. */
export const isFailureOf = ({ signature }: FailureGroup, expectation: string): boolean =>
  signature === expectation ||
  signature.startsWith(`${expectation}: `) ||
  `${signature.replace('): ', '.')})` === expectation;

export const neverReached = ({ conditions }: Pick<HuntResult, 'conditions'>): readonly string[] =>
  conditions.filter(({ seeds }) => seeds === 0).map(conditionName);

/**
 * Warnings about missing coverage. A required condition that was not reached affects the verdict instead.
 *
 * @param isBrief whether one warning names all conditions that were never reached
 */
export function warningsOf(result: HuntResult, isBrief = false): readonly string[] {
  const required = new Set(result.required.map(({ condition }) => condition));
  const missed =
    isBrief && testsPrograms(result)
      ? []
      : neverReached(result).filter((condition) => !required.has(condition));
  // A program's code takes no simulated time, so `slow` faults are expected to have no effect on it.
  const idle = result.faults.filter(
    ({ kind, drawn, hit }) => drawn > 0 && hit === 0 && !(kind === 'slow' && testsPrograms(result)),
  );
  const { done } = result.seeds;
  const share = shareOf(result) ?? done;
  // A hunt that stopped at its first failure has had no chance to reach the other conditions, so it gets no warnings.
  const ended = done < share && result.verdict === 'fail';
  const doubts = [
    ...sqlErrorTexts(result.sqlErrors),
    ...uncontrolledTexts(result.uncontrolled, result.failures[0]?.notRepeated),
  ];
  if (ended) return doubts;
  const short = done < share;
  // If no operation ever succeeds, the system is broken regardless of faults, so do not report it as stuck.
  const stuck = result.activity.progressing === 0 ? 0 : result.activity.stuck;
  const ignored = result.ignored?.join('; ');
  return [
    ...doubts,
    ...(ignored === undefined
      ? []
      : [`a hunt does not check performance, so it ignored ${ignored} (use foretell run)`]),
    ...(short ? [`only ${formatCount(done)} of ${formatCount(share, 'seed')} were run`] : []),
    ...(stuck >= STUCK_SHARE * done && stuck > 1 ? [stuckText(result)] : []),
    ...(isBrief && missed.length > 1
      ? [`${formatCount(missed.length)} conditions were never reached: ${missed.join('; ')}`]
      : missed.map((condition) => `never reached: ${condition}`)),
    ...(idle.length === 0 ? [] : [`faults that never hit a node: ${listed(idle.map(nameOfIdle))}`]),
  ];
}

/** A hunt warns if the system stays stuck in at least this share of the seeds. */
const STUCK_SHARE = 0.1;

function stuckText(result: HuntResult): string {
  const { stuck, firstStuck } = result.activity;
  const example = firstStuck === undefined ? '' : `, first with seed ${firstStuck}`;
  const advice = testsPrograms(result)
    ? 'Check that the programs reconnect and that their calls have timeouts, or'
    : 'If the protocol assumes that few nodes are down or recovering at once, declare downMax in its model; otherwise,';
  return `the system stayed stuck after the faults in ${formatRatio(stuck / result.seeds.done, 2)} of the seeds${example}, so the rest of those runs tested nothing. ${advice} look for a liveness bug with --progress`;
}

export const progressText = ({ activity: { periods, progressing } }: HuntResult): string =>
  `operations succeeded during ${formatRatio(progressing / periods, 2)} of the time in which clients tried them`;

/** Maximum number of model timeouts that the text names. */
const TIMES_MAX = 3;

/**
 * Compares the durations of the faults with the models' timeouts, because a fault that is shorter than a timeout cannot
 * trigger it. Example: `1,104 faults lasted long enough to reach locks.lease = 10 s.`
 */
export function lengthsText({
  faults,
  ownTimes,
}: Pick<HuntResult, 'faults' | 'ownTimes'>): string | undefined {
  const [longest] = ownTimes;
  if (longest === undefined || faults.every(({ longest_s }) => longest_s === 0)) return undefined;
  const sentences = ownTimes.slice(0, TIMES_MAX).map(({ name, length_s, outlasted }) => {
    const faultCount = outlasted > 0 ? formatCount(outlasted, 'fault') : 'No fault';
    return `${faultCount} lasted long enough to reach ${name} = ${lengthText(length_s)}.`;
  });
  if (longest.outlasted === 0)
    sentences.push('Increase the duration of the scenario to allow longer faults.');
  return sentences.join(' ');
}

/** States in how many runs a kind of fault hit anything, such as `60 of 69 runs`. */
export const hitText = ({ drawn, hit }: HuntResult['faults'][number]): string =>
  `${formatCount(hit)} of ${formatCount(drawn, 'run')}`;

/** Formats a fault's duration, such as `14 s`, or returns a dash if the fault has no duration. */
export const lengthText = (seconds: number): string =>
  seconds === 0 ? '–' : formatDuration(Math.round(seconds * 1e9));

/** The fault type, with what it needs to have an effect. A hunt does not record which of these needs was unmet. */
const nameOfIdle = ({ kind }: HuntResult['faults'][number]): string =>
  IDLE.has(kind) ? `${kind} (${IDLE.get(kind)})` : kind;

const IDLE: ReadonlyMap<string, string> = new Map([
  ['disk', 'they affect only ctx.disk.sync, and the logs of ctx.disk at a restart'],
  ['slow', 'the slowed nodes had no work during the fault'],
]);

/** Summarises the replay of past failures, for example `Replayed 12 past failures; all passed`. */
export function regressionsText({ regressions }: Pick<HuntResult, 'regressions'>): string | undefined {
  if (regressions.length === 0) return undefined;
  const bad = regressions.filter(({ verdict }) => verdict !== 'pass').length;
  const all = formatCount(regressions.length, 'past failure');
  const replayed = `Replayed ${all}; ${bad === 0 ? 'all passed' : `${formatCount(bad)} did not pass`}`;
  const nearby = sumOf(regressions, (each) => each.nearby ?? 0);
  return nearby === 0
    ? replayed
    : `${replayed}. This includes ${formatCount(nearby, 'nearby case')}, with other times and deliveries`;
}

/** Runs without a verdict, by cause. */
export function unchecked({
  inconclusive,
}: Pick<HuntResult, 'inconclusive'>): readonly { readonly why: string; readonly seeds: readonly string[] }[] {
  const causes = new Map<string, string[]>();
  for (const { seed, why } of inconclusive) {
    const seeds = causes.get(why);
    if (seeds === undefined) causes.set(why, [seed]);
    else seeds.push(seed);
  }
  return [...causes].map(([why, seeds]) => ({ why, seeds }));
}

const SEEDS_MAX = 20;

/** A list of seeds: `17, 93, 94`; at most twenty. */
export const seedList = (seeds: readonly string[]): string =>
  `${seeds.slice(0, SEEDS_MAX).join(', ')}${seeds.length > SEEDS_MAX ? ', …' : ''}`;
