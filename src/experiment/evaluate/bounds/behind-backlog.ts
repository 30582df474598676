/** Prevents a bound from passing when its metric depends on a growing backlog. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { resourcesIn } from '../../../analysis/metrics/resource.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { reachedFrom, upstreamOf } from '../../../scenario/called-groups.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import {
  type Expectation,
  groupOf,
  keywordAndDataOf,
  withoutWindow,
} from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { BACKLOG } from '../../../sim/world/part-measures.js';
import { keyClassOf } from '../../run/key-classes.js';
import { behindQueues, isQueue } from '../steadiness/clients.js';
import { durationForRelease, growingBacklogOf, isHeldBack } from '../steadiness/result.js';
import { groupsOnClock } from '../steadiness/stages.js';
import type { Backlog, Steadiness, SteadinessTracker } from '../steadiness/types.js';
import type { Finding } from './finding.js';

/**
 * A metric that keeps growing exceeds any bound in a long enough run, so more runs of this length are pointless.
 *
 * A bound fails only if its clock is running for the work in a backlog. A bound on a model's own measure becomes
 * inconclusive, unless the model declares that the measure includes the time spent in the backlog. The backlog of one
 * class of keys fails the bounds that cover that class, and no others. A backlog that is held back fails no bound.
 */
export function behindBacklog(
  expectation: Expectation,
  found: Finding,
  { steadiness: tracker, merged }: { readonly steadiness: SteadinessTracker; readonly merged: Metrics },
  scenario: Scenario,
): Finding {
  const { steadiness } = tracker;
  if (steadiness.kind !== 'growing' || found.value === undefined) return found;
  const backlogs = backlogsBehind(expectation, steadiness);
  const counted = backlogs.find((each) => isCountedBy(each, expectation, found.value!, scenario));
  const delaying = counted ?? backlogs.find((each) => isDelayedBy(each, expectation, found.value!, scenario));
  const plain = withoutWindow(expectation);
  const grows =
    counted !== undefined ||
    found.qualifiers?.missing === 'growing' ||
    (plain.kind === 'measured' &&
      plain.measure === END_TO_END &&
      resourcesIn(merged).some(
        ({ group, name }) => tracker.grows(group, name) && upstreamOf(scenario, plain.group).has(group),
      )) ||
    (expectation.kind === 'measured' &&
      expectation.growsWith !== undefined &&
      tracker.grows(expectation.group, expectation.growsWith));
  if (!grows && delaying === undefined) return found;
  const backlog = delaying ?? backlogs[0] ?? steadiness;
  const reason = { kind: 'backlog', backlog: growingBacklogOf(backlog), observed: found.observed } as const;
  const final = { ...found, test: undefined };
  const bound = innerOf(expectation);
  if (found.verdict === 'fail') return final;
  const inTheEnd = expectation.kind === 'bound' && expectation.metric.kind === 'delayed' ? 1 : Infinity;
  if (holds(boundedBy(expectation)!, inTheEnd)) return final;
  if (isHeldBack(backlog)) {
    // Runs that have left the bound open already say what would decide it.
    if (found.verdict === 'inconclusive') return final;
    const durationNeeded_s = durationForRelease(scenario) / SECOND;
    const observed = `${found.observed} so far`;
    return { ...final, verdict: 'inconclusive', observed, reason: { ...reason, durationNeeded_s } };
  }
  if (grows) return { ...final, verdict: 'fail', observed: `${found.observed}, and growing`, reason };
  const verdict = bound.kind === 'measured' && backlog.keyClass === undefined ? 'inconclusive' : 'fail';
  return { ...final, verdict, observed: `${found.observed} so far`, reason };
}

const innerOf = (expectation: Expectation) =>
  expectation.kind === 'worst-key' ? expectation.inner : withoutWindow(expectation);

/**
 * Whether the expectation bounds a duration whose clock can be running while work waits in the backlog.
 *
 * @param value the value of the bounded metric, in ns
 */
function isDelayedBy(backlog: Backlog, expectation: Expectation, value: number, scenario: Scenario): boolean {
  const { nodes, clients } = scenario;
  const metric = boundedBy(expectation);
  if (expectation.kind === 'bound' || metric?.unit !== 'duration' || !isLowerBetter(metric)) return false;
  const bound = innerOf(expectation);
  if (bound.kind === 'measured') return bound.group === backlog.of;
  const [keyword, data] = keywordAndDataOf(bound) ?? [];
  const source = keyword?.countsFrom?.(data as never);
  if (source !== undefined || keyword?.isOfStage?.(data as never))
    return groupsOnClock(scenario, groupOf(bound), source).has(backlog.of) && !isTooShortFor(backlog, value);
  const client = bound.kind === 'bound' ? clients.find(({ name }) => name === bound.of) : undefined;
  // Clients do not wait for background work, or for the work behind a message queue.
  if (client !== undefined && (backlog.isAwaited === false || behindQueues(scenario, client).has(backlog.of)))
    return false;
  return reachedFrom(nodes, client?.target ?? groupOf(expectation)).has(backlog.of);
}

/** The rate at the end of a run can be several times the mean rate, so the age of a backlog is only a rough estimate. */
const AGE_SHARE_MIN = 0.1;

/**
 * Whether even the slowest message is too fast to have waited in the backlog. A group on the path of the messages can
 * also hold other work, such as another subscription, or the writes that a source has not yet confirmed.
 */
const isTooShortFor = ({ to, offered }: Backlog, longest: Duration): boolean =>
  offered > 0 && longest / SECOND < (AGE_SHARE_MIN * to) / offered;

/**
 * Whether the expectation bounds the length of this backlog, which is at its group or between a broker and its consumers.
 * A far smaller peak belongs to other work, such as another subscription.
 */
function isCountedBy(
  { of, to }: Backlog,
  expectation: Expectation,
  peak: number,
  scenario: Scenario,
): boolean {
  const bound = innerOf(expectation);
  if (bound.kind !== 'measured' || bound.measure !== BACKLOG || peak < AGE_SHARE_MIN * to) return false;
  const isOfMessages = isQueue(scenario, of) || isQueue(scenario, bound.group);
  return of === bound.group || (isOfMessages && groupsOnClock(scenario, bound.group).has(of));
}

type Growing = Extract<Steadiness, { kind: 'growing' }>;

/** The growing backlogs that can hold the keys which an expectation selects. The main backlog is the first. */
function backlogsBehind(expectation: Expectation, found: Growing): readonly Growing[] {
  const selected = keyClassOf(expectation);
  return [found, ...(found.others ?? [])]
    .filter(({ keyClass = selected }) => selected === undefined || keyClass === selected)
    .map((own) => ({ kind: 'growing', why: found.why, isAtPeak: found.isAtPeak, ...own }));
}
