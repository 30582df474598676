/**
 * Separates changes of protocol state from changes of clocks, heartbeat counters and other bookkeeping.
 *
 * A number is protocol state if messages carry it, either under a similar name or with the same value.
 */

import { groupedBy, put } from '../../../kernel/collect.js';
import { type Instant, MILLISECOND } from '../../../kernel/time.js';
import { type Change, messageOf } from '../../../sim/journal/step.js';
import { wordsOf } from '../../run/node-names.js';
import { isClock, isCount, leavesOf, shapeOf } from './leaves.js';
import { type Merged, placeOf } from './merge.js';
import { fieldOf } from './value-text.js';

/** `major` changes are always shown, `minor` changes only if a step has no major ones, and `noise` never. */
export type Weight = 'major' | 'minor' | 'noise';

/** A number is a heartbeat counter if periodic steps of one kind change it at least this often (count and share). */
const ROUTINE = { count: 6, share: 0.4 };
/** A number that appears in no message is treated as a statistic if this many kinds of steps change it. */
const KINDS_MIN = 3;
const CARRIED_SHARE_MIN = 0.8;
/** A collection is transient if at least this many entries, and this share of them, are soon removed again. */
const REMOVED = { count: 3, share: 0.7, within: 250 * MILLISECOND };
const STEM = 4;
const VAGUE = ['index', 'number', 'num', 'last', 'next', 'count', 'length', 'max', 'is', 'id', 'at', 'of'];

const stemsOf = (name: string): string[] =>
  wordsOf(name)
    .split(' ')
    .flatMap((word) => (VAGUE.includes(word) ? [] : word.slice(0, STEM)));

/** @param kindOf the node group of a step and the kind of its event */
export function weigher(
  steps: readonly Merged[],
  kindOf: (step: Merged) => string,
  isValue: (change: Change) => boolean,
) {
  const routine = new Map([...groupedBy(steps, kindOf)].map(([kind, alike]) => [kind, routineFields(alike)]));
  const internal = internalFields(steps, kindOf);
  return (change: Change, step: Merged): Weight => {
    if (isValue(change)) return 'major';
    if (isClock(change)) return 'noise';
    if (!isCount(change)) return 'major';
    const shape = shapeOf(change.path);
    if (!routine.get(kindOf(step))!.has(shape)) return internal.get(shape) ?? 'major';
    return onlyCounts(step) ? 'noise' : (internal.get(shape) ?? 'major');
  };
}

const onlyCounts = ({ changes }: Merged): boolean => changes.every((each) => isClock(each) || isCount(each));

/** The fields that heartbeats change. A periodic step is a timer, its message, or the response to that message. */
function routineFields(alike: readonly Merged[]): ReadonlySet<string> {
  const periodic = alike.filter((step) =>
    [step, step.source, step.source?.source].some((each) => each?.event.kind === 'timer'),
  );
  const shapes = periodic
    .filter(onlyCounts)
    .flatMap(({ changes }) => [...new Set(changes.map(({ path }) => shapeOf(path)))]);
  const least = Math.max(ROUTINE.count, ROUTINE.share * periodic.length);
  return new Set(
    [...groupedBy(shapes, (shape) => shape)].flatMap(([shape, all]) => (all.length >= least ? shape : [])),
  );
}

/** The numeric and boolean fields that appear in no message. */
function internalFields(
  steps: readonly Merged[],
  kindOf: (step: Merged) => string,
): ReadonlyMap<string, Weight> {
  const names = new Set<string>();
  for (const { event } of steps)
    if (event.kind === 'receive' && !['request', 'reply'].includes(event.flight.message.kind))
      for (const name of [event.flight.message.kind, ...Object.keys(event.flight.message)]) names.add(name);
  const stems = new Set([...names].flatMap(stemsOf));
  const counts = steps.flatMap((step) => {
    const own = step.changes.filter(isCount);
    const messages = own.length === 0 ? [] : [messageOf(step), ...step.sent.map(({ message }) => message)];
    const carried = new Set<unknown>(leavesOf([...new Set(messages)]).map(([, value]) => value));
    return own.map((change) => ({ change, kind: kindOf(step), isCarried: carried.has(change.after) }));
  });
  const internal = new Map<string, Weight>();
  for (const [shape, all] of groupedBy(counts, ({ change }) => shapeOf(change.path))) {
    const isNamed = stemsOf(fieldOf(all[0]!.change.path)).some((stem) => stems.has(stem));
    if (isNamed || all.filter(({ isCarried }) => isCarried).length >= CARRIED_SHARE_MIN * all.length)
      continue;
    const isStatistic =
      new Set(all.map(({ kind }) => kind)).size >= KINDS_MIN &&
      all.every(({ change }) => typeof change.after === 'number');
    // Keep flags such as `isLeader`, because they are as informative as a role.
    if (!/lead|prim|master|own|hold|recover/i.test(shape.split('.').at(-1)!))
      internal.set(shape, isStatistic ? 'noise' : 'minor');
  }
  return internal;
}

/** The collections that hold their entries only for a while, such as queues and pending requests. */
export function transientFields(steps: readonly Merged[]): ReadonlySet<string> {
  const counts = new Map<string, { added: number; removed: number }>();
  const addedAt = new Map<string, Instant>();
  for (const { node, at, event, changes } of steps)
    for (const { path, before, after } of event.kind === 'restart' ? [] : changes) {
      const last = path.at(-1);
      if (typeof last !== 'object') continue;
      const shape = shapeOf(path);
      const count = counts.get(shape) ?? put(counts, shape, { added: 0, removed: 0 });
      // The items of a queue change their index.
      const place = `${node} ${last.isIndex ? shape : placeOf(path)}`;
      if (before === undefined) {
        count.added++;
        addedAt.set(place, at);
      } else if (after === undefined && at - (addedAt.get(place) ?? at) <= REMOVED.within) count.removed++;
    }
  const transient = [...counts].filter(
    ([, { added, removed }]) => removed >= Math.max(REMOVED.count, REMOVED.share * added),
  );
  return new Set(transient.map(([shape]) => shape));
}
