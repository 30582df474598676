/**
 * Checks convergence: all replicas must become equal within a time limit after the last write and the last fault, and
 * must then stay equal.
 *
 * The check ignores members that have no replica, and members that are down, paused, partitioned or otherwise faulty at
 * the end of the run. A delayed write can take effect long after its client timed out. The time limit therefore starts
 * only when the last write has both arrived at a node and completed at its client.
 */

import { firstFew } from '../../kernel/text.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { formatCount, formatDuration, formatInstant } from '../format.js';
import type { Json } from '../history/history.js';
import type { ContentsRecord, RunRecord } from '../run-record.js';
import { type CheckedClients, type Evaluation, evaluation, nothingChecked } from './evaluation.js';
import { healingOf, overAt } from './healing.js';
import { isList, sameJson, showJson } from './objects/value.js';

type Member = ContentsRecord['members'][number];

export interface ConvergenceEvidence {
  readonly scenario: { readonly clients: readonly CheckedClients[] };
  readonly record: Pick<RunRecord, 'clients' | 'faults' | 'endedAt' | 'contents'>;
}

export function evaluateConvergence(
  { group, within }: { readonly group: string; readonly within: Duration },
  evidence: ConvergenceEvidence,
): Evaluation {
  const { record } = evidence;
  const contents = record.contents.find((each) => each.group === group);
  if (contents === undefined) return nothingChecked(`the contents of ${group} were not recorded`);
  const { at, after } = settled(group, evidence);
  if (at + within > record.endedAt) {
    const left = formatDuration(Math.max(0, record.endedAt - at));
    const unchecked = nothingChecked(
      `the run ends ${left} after ${after}, but convergence may take ${formatDuration(within)}; increase the duration, ` +
        'stop the clients earlier (until), or end the faults earlier',
    );
    return { ...unchecked, durationNeeded: at + within };
  }
  const running = contents.members.filter(({ out }) => out !== 'down');
  if (running.length > 0 && !running.some(hasReplica))
    return nothingChecked(
      `no running member of ${group} holds all of the data, so there are no replicas to compare`,
    );
  const members = contents.members.filter((each) => counts(each, record));
  if (members.length < 2 || 2 * members.length <= contents.members.filter(hasReplica).length)
    return nothingChecked(
      `only ${formatCount(members.length, 'member')} of ${group} could reach each other at the end`,
    );
  const snapshots = snapshotsFrom(at + within, contents, members, record.endedAt);
  const divergedAt = snapshots.find((snapshot) => differing(members, snapshot).length > 0);
  const compared = formatCount(members.length, 'member');
  if (divergedAt === undefined) {
    const value = equalSince(members) - at;
    const observed = `${compared} equal ${value <= 0 ? 'immediately' : `within ${formatDuration(value)}`}`;
    return evaluation('pass', observed, members.length, { opensWith: 'count', value: Math.max(0, value) });
  }
  const reason = explain(members, divergedAt, { at, after, within });
  return evaluation('fail', `${compared} not equal`, members.length, { reason, at: divergedAt });
}

/** Whether the member is compared with the others. It must be up and free of faults at the end of the run. */
function counts(member: Member, { faults, endedAt }: ConvergenceEvidence['record']): boolean {
  const hit = faults.some(
    (fault) =>
      overAt(fault) >= endedAt && !LINK_FAULTS.includes(fault.kind) && fault.nodes.includes(member.node),
  );
  return member.out === undefined && !hit && hasReplica(member);
}

/** Faults that affect links rather than nodes. */
const LINK_FAULTS: readonly string[] = ['partition', 'hold'];

const hasReplica = ({ last, out }: Member): boolean =>
  out === 'down' || (last !== undefined && out !== 'no replica');

/** Operations without side effects. */
const READS: readonly string[] = ['read', 'r', 'get', 'peek'];

/** Finds the time of the last write or the end of the last fault, whichever is later. */
function settled(
  group: string,
  { scenario, record }: ConvergenceEvidence,
): { readonly at: Instant; readonly after: string } {
  const callers = new Set(scenario.clients.filter(({ target }) => target === group).map(({ name }) => name));
  let written = record.contents.find((each) => each.group === group)?.requestedAt ?? 0;
  for (const { name, operations } of record.clients) {
    if (!callers.has(name)) continue;
    for (const { f, outcome, completedAt = record.endedAt } of operations)
      if (outcome !== 'fail' && !READS.includes(f)) written = Math.max(written, completedAt);
  }
  const healing = healingOf(record);
  if (healing.last !== undefined && healing.at >= written)
    return { at: healing.at, after: `the end of ${healing.sync ?? `the last fault, ${healing.last}`}` };
  return { at: written, after: written === 0 ? 'the start' : 'the last write' };
}

/** Selects the first sample at or after the given instant, and all samples in which the contents changed. */
function snapshotsFrom(
  from: Instant,
  { every }: ContentsRecord,
  members: readonly Member[],
  endedAt: Instant,
): Instant[] {
  const first = Math.min(Math.ceil(from / every) * every, endedAt);
  const changes = members.flatMap(({ series }) => series.map(({ at }) => at).filter((at) => at > first));
  return [...new Set([first, ...changes])].sort((a, b) => a - b);
}

const heldAt = ({ series }: Member, at: Instant): string | undefined =>
  series.findLast((each) => each.at <= at)?.digest;

/** Members whose contents differ from the majority; empty if all are equal. */
function differing(members: readonly Member[], at: Instant): readonly Member[] {
  const held = members.map((each) => heldAt(each, at));
  const common = held.reduce((a, b) => (countOf(held, b) > countOf(held, a) ? b : a));
  return members.filter((_, i) => held[i] !== common);
}

const countOf = <T>(items: readonly T[], item: T): number => items.filter((each) => each === item).length;

/** The time from which the contents stayed equal, as far as the samples show. */
const equalSince = (members: readonly Member[]): Instant =>
  Math.max(...members.map(({ series }) => series.at(-1)?.at ?? 0));

function explain(
  members: readonly Member[],
  divergedAt: Instant,
  { at, after, within }: { at: Instant; after: string; within: Duration },
): string {
  const outliers = differing(members, divergedAt);
  const others = members.filter((each) => !outliers.includes(each));
  const one = outliers[0]!;
  const other = others[0]!;
  const names = outliers.map(({ node }) => node);
  const who = firstFew(names, 3);
  const since = one.series.findLast((each) => each.at <= divergedAt)!;
  const now =
    isUnchangedSince(one, divergedAt) && isUnchangedSince(other, divergedAt)
      ? ` ${difference(one, other)}`
      : ' Their contents changed later.';
  return (
    `at ${formatInstant(divergedAt)}, ${formatDuration(divergedAt - at)} after ${after} (${formatInstant(at)}), ${who} still differed ` +
    `from ${other.node}${others.length > 1 ? ` and ${formatCount(others.length - 1, 'other')}` : ''}; ` +
    `the limit is ${formatDuration(within)}. No change of ${one.node} was observed after ${formatInstant(since.at)}.${now}`
  );
}

const isUnchangedSince = ({ series }: Member, at: Instant): boolean => series.at(-1)!.at <= at;

/** Describes the first difference between two contents. */
function difference(one: Member, other: Member): string {
  const [path, a, b] = firstDifference(one.last, other.last, '');
  const where = path === '' ? '' : ` at ${path.replace(/^\./, '')}`;
  return `${one.node} has ${shown(a)}${where}, but ${other.node} has ${shown(b)}.`;
}

const shown = (value: Json | undefined): string => (value === undefined ? 'nothing' : showJson(value));

type Value = Json | undefined;

function firstDifference(a: Value, b: Value, path: string): readonly [path: string, a: Value, b: Value] {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || isList(a) !== isList(b))
    return [path, a, b];
  const [left, right] = [a, b] as readonly { readonly [name: string]: Json }[];
  // A key-value pair is shown as a whole.
  const pair = isList(a) && a.length === 2 && typeof a[0] !== 'object';
  const name = Object.keys({ ...left, ...right }).find((key) => !same(left![key], right![key]));
  if (name === undefined || pair) return [path, a, b];
  return firstDifference(left![name], right![name], `${path}${isList(a) ? `[${name}]` : `.${name}`}`);
}

const same = (a: Value, b: Value): boolean => (a === undefined || b === undefined ? a === b : sameJson(a, b));
