/** Tests whether a value occurs anywhere in the replicas' final contents. */
import type { Json } from '../../history/history.js';
import type { ContentsRecord } from '../../run-record.js';
import { jsonKey } from '../objects/value.js';

/**
 * Returns a test of whether any node holds a value at the end. Returns `undefined` if contents were not recorded, or if
 * a node that is down may hold values.
 */
export function heldAtEnd(contents: ContentsRecord | undefined): ((value: Json) => boolean) | undefined {
  if (contents === undefined) return undefined;
  const { members } = contents;
  const isIncomplete = members.some(({ last, out }) => last === undefined && out !== 'no replica');
  if (isIncomplete || members.every(({ last }) => last === undefined)) return undefined;
  const held = new Set<string | number>();
  for (const { last } of members) if (last !== undefined) collect(last, held);
  return (value) => held.has(jsonKey(value));
}

function collect(value: Json, into: Set<string | number>): void {
  into.add(jsonKey(value));
  if (value === null || typeof value !== 'object') return;
  for (const each of Object.values(value as { readonly [name: string]: Json })) collect(each, into);
}
