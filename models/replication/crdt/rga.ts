/**
 * RGA, a replicated growable array: a list with concurrent insertions and deletions (H.-G. Roh et al., "Replicated
 * abstract data types: building blocks for collaborative applications", JPDC 71(3), 2011, §5; RR-7506, specification
 * 19).
 *
 * An insertion names the element that it follows. Among insertions after one element, the latest comes first. So timestamps
 * must respect causality, and operations must arrive in causal order. Deleted elements stay as tombstones, because a
 * concurrent insertion may name them. Pure functions over plain data.
 */
import type { Json } from '../../../src/model/index.js';
import { isLater, type Stamp } from './lww-register.js';

interface Cell {
  readonly id: Stamp;
  readonly element: Json;
  readonly deleted: boolean;
}

/** All cells in list order, tombstones included. */
export type Rga = readonly Cell[];

/** An operation on the list. `after` is the cell to insert after, or `null` for the start of the list. */
export type RgaOperation =
  | { readonly kind: 'insert'; readonly id: Stamp; readonly after: Stamp | null; readonly element: Json }
  | { readonly kind: 'delete'; readonly id: Stamp };

export const EMPTY_RGA: Rga = [];

/** Returns the operation that inserts an element at index `place`, or at the end if the list is shorter. */
export function insertionInto(list: Rga, place: number, element: Json, id: Stamp): RgaOperation {
  const visible = list.filter(({ deleted }) => !deleted);
  const after = place <= 0 ? null : (visible[Math.min(place, visible.length) - 1]?.id ?? null);
  return { kind: 'insert', id, after, element };
}

/** The operation that deletes the first equal element; `undefined` if there is none. */
export function deletionFrom(list: Rga, element: Json): RgaOperation | undefined {
  const text = JSON.stringify(element);
  const cell = list.find((each) => !each.deleted && JSON.stringify(each.element) === text);
  return cell && { kind: 'delete', id: cell.id };
}

/** Applies an operation of any replica. Each must be applied once, in causal order. */
export function applyToRga(list: Rga, operation: RgaOperation): Rga {
  if (operation.kind === 'delete') {
    const at = placeOf(list, operation.id);
    return [...list.slice(0, at), { ...list[at]!, deleted: true }, ...list.slice(at + 1)];
  }
  const { id, after, element } = operation;
  let at = after === null ? 0 : placeOf(list, after) + 1;
  // Skips later insertions after the same cell, and the cells that follow them.
  while (at < list.length && isLater(list[at]!.id, id)) at += 1;
  return [...list.slice(0, at), { id, element, deleted: false }, ...list.slice(at)];
}

export const elementsOfRga = (list: Rga): readonly Json[] =>
  list.filter(({ deleted }) => !deleted).map(({ element }) => element);

/**
 * Returns the index of the cell with the given id. It searches backwards, because most operations are near the end.
 */
function placeOf(list: Rga, { time, origin, number }: Stamp): number {
  const at = list.findLastIndex(({ id }) => id.time === time && id.origin === origin && id.number === number);
  if (at === -1) throw new RangeError(`no cell ${time}/${origin}/${number}: operations out of causal order`);
  return at;
}
