/** The numbers and strings in messages and states. */
import type { RequestSpec } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import type { Change, PathPart } from '../../../sim/journal/step.js';
import { isOperation, mayBeTime } from './value-text.js';

/** A number or string, with the name of its field. */
export type Leaf = readonly [field: string, value: number | string];

const LEAVES_MAX = 200;
const DEPTH_MAX = 6;

/** A path without its keys and indexes. */
export const shapeOf = (path: readonly PathPart[]): string => path.filter(isName).join('.');

const isName = (part: PathPart): part is string => typeof part === 'string' && !/\d$/.test(part);

/** The numbers and strings in a value. For a long list, only the last items are included. */
export function leavesOf(value: unknown, field = '', leaves: Leaf[] = [], depth = 0): Leaf[] {
  if (typeof value === 'number' || typeof value === 'string') leaves.push([field, value]);
  else if (!isObject(value) || depth > DEPTH_MAX) return leaves;
  else if (isOperation(value)) leavesOf(tokenOf(value), 'value', leaves, depth + 1);
  else if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
    const items = Array.isArray(value) ? value : [...value.values()];
    for (let i = Math.max(0, items.length - LEAVES_MAX); i < items.length && leaves.length < LEAVES_MAX; i++)
      leavesOf(items[i], field, leaves, depth + 1);
  } else
    for (const name of Object.keys(value))
      if (leaves.length < LEAVES_MAX && name !== 'kind' && name !== 'from')
        leavesOf(value[name as keyof object], isName(name) ? name : field, leaves, depth + 1);
  return leaves;
}

/** The value that an operation writes. An operation that writes no value is identified by its sender instead. */
function tokenOf({
  f,
  key,
  value,
  sequence,
  client,
  session = client,
}: RequestSpec & Partial<Sender>): unknown {
  if (f === 'cas' && Array.isArray(value)) return value.at(-1);
  return value ?? `${f} ${JSON.stringify(key)} ${session} ${sequence}`;
}

type Sender = Readonly<Record<'client' | 'session' | 'sequence', unknown>>;

/** Whether a state change looks like an update of a timestamp. */
export const isClock = ({ before, after }: Change): boolean =>
  [before, after].flat().some(mayBeTime) && ![before, after].flat().some(isObject);

const isPlain = (value: unknown): boolean => typeof value === 'number' || typeof value === 'boolean';

/** Whether a state change affects only numbers or booleans. */
export const isCount = ({ before, after }: Change): boolean =>
  Array.isArray(before) && Array.isArray(after)
    ? before.length === after.length && [...before, ...after].every(isPlain)
    : isPlain(before) && isPlain(after);
