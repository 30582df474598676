/** Encodes multi-key reads as bit strings, and finds pairs of reads that saw writes in opposite orders. */
import { pushTo } from '../../../../kernel/collect.js';
import type { Json, Operation } from '../../../history/history.js';
import { compareJson, jsonKey } from '../../objects/value.js';

export interface Read {
  readonly operation: Operation;
  /** The keys that were read, sorted. */
  readonly keys: readonly Json[];
  /** One character per key: `1` if the read saw the write to that key, otherwise `0`. */
  readonly seen: string;
}

export type Groups =
  | { readonly kind: 'groups'; readonly groups: readonly (readonly Read[])[] }
  | { readonly kind: 'illegal'; readonly msg: string; readonly operations: readonly Operation[] };

/** Limits on the number of conflicting pairs to list, and on the comparisons made to find them. */
const FORKS_MAX = 1000;
const COMPARISONS_MAX = 5_000_000;

/** The operations `[f, key, value]` of a transaction, with their results if known. */
export const stepsOf = ({ input, output }: Operation): readonly (readonly Json[])[] =>
  (output ?? input ?? []) as readonly (readonly Json[])[];

/** Groups reads of the same keys. */
export function groupsOf(reads: readonly Operation[], groupSize: number | undefined): Groups {
  const groups = new Map<string, Read[]>();
  const values = new Map<string | number, { readonly value: string | number; readonly by: Operation }>();
  let size = groupSize;
  for (const operation of reads) {
    const steps = new Map(
      stepsOf(operation).map(([, key = null, value = null]) => [jsonKey(key), { key, value }]),
    );
    size ??= steps.size;
    if (steps.size !== size) {
      const msg = `every read should have observed exactly ${size} keys, but this one observed ${steps.size}`;
      return { kind: 'illegal', msg, operations: [operation] };
    }
    const inOrder = [...steps.values()].sort((a, b) => compareJson(a.key, b.key));
    for (const { key, value } of inOrder) {
      if (value === null) continue;
      const first = values.get(jsonKey(key));
      if (first === undefined) values.set(jsonKey(key), { value: jsonKey(value), by: operation });
      else if (first.value !== jsonKey(value)) {
        const msg = 'two reads saw distinct values of the same key, which is assumed to be written once';
        return { kind: 'illegal', msg, operations: [first.by, operation] };
      }
    }
    const keys = inOrder.map(({ key }) => key);
    const name = keys.map(jsonKey).join(' ');
    const read = { operation, keys, seen: inOrder.map(({ value }) => (value === null ? '0' : '1')).join('') };
    pushTo(groups, name, read);
  }
  return { kind: 'groups', groups: [...groups.values()] };
}

/**
 * Finds pairs of reads in which each read saw a write that the other missed. The list is empty only if no pair exists.
 */
export function forksOf(group: readonly Read[]): (readonly [Read, Read])[] {
  const alike = Map.groupBy(group, ({ seen }) => seen);
  const states = [...alike.keys()].sort((a, b) => sizeOf(a) - sizeOf(b) || (a < b ? -1 : 1));
  const breaks = states.slice(1).filter((state, at) => !includes(state, states[at]!));
  if (breaks.length === 0) return [];
  const forks: (readonly [Read, Read])[] = [];
  let comparisons = 0;
  for (const [at, larger] of states.entries())
    for (let below = at - 1; below >= 0; below--) {
      if (++comparisons > COMPARISONS_MAX || forks.length >= FORKS_MAX) return forks;
      const smaller = states[below]!;
      if (includes(larger, smaller)) continue;
      for (const a of alike.get(smaller)!)
        for (const b of alike.get(larger)!) {
          if (forks.length >= FORKS_MAX) break;
          forks.push(a.operation.end < b.operation.end ? [a, b] : [b, a]);
        }
    }
  return forks;
}

const sizeOf = (seen: string): number => seen.split('1').length;

function includes(larger: string, smaller: string): boolean {
  for (let at = 0; at < smaller.length; at++) if (smaller[at] === '1' && larger[at] === '0') return false;
  return true;
}
