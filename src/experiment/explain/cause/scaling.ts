/** Explains why a group had too few nodes, after a rerun with more nodes has confirmed the shortage. */

import { formatCount } from '../../../analysis/format.js';
import { windowStep } from '../../../analysis/metrics/windows.js';
import type { SizeCause, SizeCourse } from '../../../analysis/results/sizes.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import { greatest, joined, sumOf } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';

type Finding = Omit<SizeCause, 'groups'>;

interface Evidence {
  readonly level: Pick<SizeCourse, 'metrics' | 'missed'>;
  /** Whether the bound holds if the group always has the largest size that was desired. */
  readonly isPeakEnough: boolean;
  readonly isAtMaximum: boolean;
  readonly oscillates: boolean;
}

/** The longest period in which the service was bad, and the length of the windows in which that was measured. */
interface Period {
  readonly from: Instant;
  readonly to: Instant;
  readonly step: Duration;
}

/** Windows longer than this do not show when a shortage began, so the first request for more nodes marks its start. */
const STEP_MAX = 30 * SECOND;

export const peakOf = ({ changes }: DeploymentRecord): number =>
  changes.reduce((most, { desired }) => Math.max(most, desired), 0);

const seconds = (time: Instant): string => `${Number((time / SECOND).toFixed(time < 10 * SECOND ? 1 : 0))} s`;

export function diagnose(deployment: DeploymentRecord, scenario: Scenario, evidence: Evidence): Finding {
  const { group, changes } = deployment;
  const period = worstPeriod(evidence.level, scenario);
  const peak = peakOf(deployment);
  const nodes = formatCount(peak, 'node');
  const machines = scenario.nodes.find(({ name }) => name === group)!.lifecycle!.machines;
  const unplaced = machines === undefined ? undefined : withoutMachine(deployment, period, machines);
  const tooFew: Finding = {
    kind: 'too few',
    text: `No more than ${nodes} of ${group} ${peak === 1 ? 'was' : 'were'} requested, which is too few.`,
  };
  if (!evidence.isPeakEnough && evidence.isAtMaximum) {
    const { at } = changes.find(({ desired }) => desired === peak)!;
    const text = `The maximum size of ${group}, ${nodes}, was reached at ${seconds(at)} and is too small.`;
    return { kind: 'maximum', text: unplaced ? `${text} ${unplaced.text}` : text };
  }
  if (unplaced !== undefined) return unplaced;
  const removal = scaledIn(deployment, period);
  if (!evidence.isPeakEnough) return removal ?? tooFew;
  if (evidence.oscillates)
    return {
      kind: 'oscillation',
      text: `The size of ${group} oscillates, so nodes are removed and then return too late.`,
    };
  return removal ?? late(deployment, period) ?? tooFew;
}

/** Without a bound in each window, the service counts as bad while the metric is above half of its peak. */
function worstPeriod({ missed, metrics }: Evidence['level'], { duration, warmUp }: Scenario): Period {
  const { values = [], step_s = 0 } = metrics[0] ?? {};
  const top = Math.max(...values.map((value) => value ?? 0));
  const high = values.flatMap((value, i) =>
    (value ?? 0) > top / 2 ? { from: i * step_s, to: (i + 1) * step_s } : [],
  );
  const periods =
    missed.length > 0 ? missed.map(({ from_s, to_s }) => ({ from: from_s, to: to_s })) : joined(high);
  const { from = warmUp / SECOND, to = duration / SECOND } =
    greatest(periods, (each) => each.to - each.from) ?? {};
  return { from: from * SECOND, to: to * SECOND, step: windowStep(duration) };
}

/** Applies if the missing nodes spent at least half of their time waiting for a machine. */
function withoutMachine(
  { group, windows }: DeploymentRecord,
  { from, to, step }: Period,
  machines: string,
): Finding | undefined {
  const first = Math.floor(from / step);
  const within = windows.slice(first, Math.ceil(to / step));
  const pending = within.map(({ desired, billed }) => Math.max(0, desired - billed));
  const missing = sumOf(within, ({ desired, ready }) => Math.max(0, desired - ready));
  if (missing === 0 || 2 * sumOf(pending, (each) => each) < missing) return undefined;
  const most = formatCount(Math.ceil(Math.max(...pending) / step), 'node');
  const since = (first + pending.findIndex((each) => each > 0)) * step;
  const until = (first + pending.findLastIndex((each) => each > 0) + 1) * step;
  return {
    kind: 'no machine',
    text: `No machine of ${machines} had room: up to ${most} of ${group} waited between ${seconds(since)} and ${seconds(until)}.`,
  };
}

/** Applies if the group was smaller for at least half of the period than just before it. */
function scaledIn(
  { group, changes, windows }: DeploymentRecord,
  { from, to, step }: Period,
): Finding | undefined {
  const before = changes.findLast(({ at }) => at <= Math.max(0, from - 2 * step))!;
  const within = windows.slice(Math.floor(from / step), Math.ceil(to / step));
  const smaller = within.filter(({ desired }) => desired < (before.desired - 0.5) * step);
  const lowest = greatest(
    changes.filter(({ at }) => at > before.at && at <= to),
    ({ desired }) => -desired,
  );
  if (lowest === undefined || lowest.desired >= before.desired || 2 * smaller.length < within.length)
    return undefined;
  return {
    kind: 'scaled in',
    text: `The group ${group} was scaled in while the service got worse, from ${formatCount(before.desired, 'node')} to ${lowest.desired} at ${seconds(lowest.at)}.`,
  };
}

/**
 * Capacity counts as having arrived when the last node became ready within the period, or else the next node after it.
 */
function late(deployment: DeploymentRecord, { from, to, step }: Period): Finding | undefined {
  const { group, changes, readiness } = deployment;
  const rises = readiness.filter(
    ({ at, ready }, i) => at > from && ready > (readiness[i - 1]?.ready ?? Infinity),
  );
  const first = rises.findLast(({ at }) => at <= to) ?? rises[0];
  const arrived = rises.findLast(({ at }) => at === first!.at);
  const asked = changes.find(
    ({ at, desired }, i) => at > from && desired > (changes[i - 1]?.desired ?? Infinity),
  );
  const isAsked = asked !== undefined && asked.at <= (arrived?.at ?? Infinity);
  if (arrived === undefined) return neverReady(deployment, from);
  const delay = arrived.at - (isAsked && step > STEP_MAX ? asked.at : from);
  const events = [
    ...(step > STEP_MAX ? [] : [`the shortage began at ${seconds(from)}`]),
    ...(isAsked ? [`more nodes were first requested at ${seconds(asked.at)}`] : []),
    `${group} had ${arrived.ready} ready at ${seconds(arrived.at)}`,
  ];
  return {
    kind: 'late',
    late_s: delay / SECOND,
    text: `Capacity arrived about ${seconds(delay)} late: ${listed(events)}.`,
  };
}

/**
 * Applies if no node became ready after `from`. The nodes may have been requested before `from`, following a scale-in.
 */
function neverReady({ group, changes, readiness }: DeploymentRecord, from: Instant): Finding | undefined {
  const ready = readiness.findLast(({ at }) => at <= from)?.ready ?? 0;
  const met = changes.findLastIndex(({ at, desired }) => at <= from && desired <= ready);
  const asked = changes.find(({ desired }, i) => i > met && desired > (changes[i - 1]?.desired ?? Infinity));
  if (asked === undefined) return undefined;
  const [lowest, most] = [changes[met], Math.max(...changes.slice(0, met + 1).map(({ desired }) => desired))];
  const removal =
    lowest !== undefined && lowest.desired < most
      ? ` The group had been scaled in from ${formatCount(most, 'node')} to ${lowest.desired} by ${seconds(lowest.at)}.`
      : '';
  return {
    kind: 'late',
    text: `Capacity arrived too late: the nodes of ${group} that were requested at ${seconds(asked.at)} were not ready by the end of the run.${removal}`,
  };
}
