/** Merges a step with the work that continues it on the same node, such as a job or a disk sync. */

import { type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import type { Change, PathPart, Step } from '../../../sim/journal/step.js';
import { isClock, isCount } from './leaves.js';

export interface Merged extends Step {
  /** The time of the last step that it includes. */
  until: Instant;
  /** The step that sent the message or started the work. */
  readonly source: Merged | undefined;
}

/** Work that continues after a longer time is a step of its own. */
const GAP_MAX = 20 * MILLISECOND;

const DEPTH_MAX = 6;

/** Returns the merged steps in time order, and the merged step for the number of each original step. */
export function merged(steps: readonly Step[]): { all: Merged[]; byId: ReadonlyMap<number, Merged> } {
  const all: Merged[] = [];
  const byId = new Map<number, Merged>();
  /** For each node, the last merged step that changed its state. Merging must not reorder changes. */
  const changedAt = new Map<NodeId, number>();
  for (const step of steps) {
    const { id, node, at, event, cause = -1, changes, sent, marks, notes, violated } = step;
    const source = byId.get(cause);
    const isWork =
      ['local', 'resume', 'timer'].includes(event.kind) &&
      source?.event.kind !== 'start' &&
      at - (source?.until ?? at) <= GAP_MAX &&
      (event.kind !== 'timer' || source?.event.kind !== 'timer') &&
      !onlyExpires(step);
    if (isWork && source?.node === node && source.id >= (changedAt.get(node) ?? 0)) {
      if (changes.length > 0) changedAt.set(node, source.id);
      for (const change of changes) compose(source.changes, change);
      source.sent.push(...sent);
      source.marks.push(...marks);
      source.notes.push(...notes);
      source.violated.push(...violated);
      source.until = at;
      source.state = step.state ?? source.state;
      byId.set(id, source);
    } else if (event.kind !== 'miss' && event.kind !== 'fault') {
      const own = {
        ...step,
        changes: [...changes],
        sent: [...sent],
        marks: [...marks],
        notes: [...notes],
        violated: [...violated],
        until: at,
        source,
      };
      all.push(own);
      byId.set(id, own);
      const isTick = (change: Change) => isClock(change) || (event.kind === 'timer' && isCount(change));
      if (!changes.every(isTick) || event.kind === 'crash') changedAt.set(node, id);
    }
  }
  return { all, byId };
}

/** Whether a timer does nothing but delete entries. Merging would cancel this against the step that added them. */
const onlyExpires = ({ event, changes, sent }: Step): boolean =>
  event.kind === 'timer' && sent.length === 0 && changes.length > 0 && changes.every(isDeletion);

function isDeletion({ path, before, after }: Change): boolean {
  const last = path.at(-1);
  if (before instanceof Set && after instanceof Set) return after.size < before.size;
  return after === undefined && !(typeof last === 'object' && last.isIndex);
}

/** Identifies a place in a state. */
export const placeOf = (path: readonly PathPart[]): string =>
  path
    .map((part) =>
      typeof part === 'string' ? `.${part}` : `[${isObject(part.key) ? '…' : String(part.key)}]`,
    )
    .join('');

/** Adds a change. Two changes at one place become one, or none if the second undoes the first. */
export function compose(changes: Change[], change: Change): void {
  const place = placeOf(change.path);
  const i = changes.findIndex(({ path }) => path.length === change.path.length && placeOf(path) === place);
  const before = changes[i]?.before;
  if (i < 0) changes.push(change);
  else if (isEqual(before, change.after)) changes.splice(i, 1);
  else changes[i] = { ...change, before };
}

/** Compares the contents of two values. Parts below a maximum depth count as equal, because values may have cycles. */
export function isEqual(a: unknown, b: unknown, depth = 0): boolean {
  if (Object.is(a, b) || !isObject(a) || !isObject(b)) return Object.is(a, b);
  if (depth > DEPTH_MAX) return true;
  const left = entriesOf(a);
  const right = entriesOf(b);
  return (
    left.length === right.length &&
    left.every(([key, value], i) => key === right[i]![0] && isEqual(value, right[i]![1], depth + 1))
  );
}

const entriesOf = (value: object): (readonly [unknown, unknown])[] =>
  value instanceof Map || value instanceof Set ? [...value.entries()] : Object.entries(value);
