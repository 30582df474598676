/**
 * OR-set: an addition wins over a concurrent removal (RR-7506, specification 15), without tombstones (Bieniusa et al.,
 * "An optimized conflict-free replicated set", INRIA RR-8083, 2012).
 *
 * Each addition has a unique id (a dot), and a removal lists the dots it has seen. Operations need causal delivery: a
 * removal that arrived before an addition it names would have no effect. Pure functions over plain data.
 */
import type { Json } from '../../../src/model/index.js';

/** The `number`th operation of the replica `origin`, from 1. */
export interface Dot {
  readonly origin: number;
  readonly number: number;
}

interface Member {
  readonly element: Json;
  /** The ids (dots) of the element's additions that have not been removed, in order. The list is never empty. */
  readonly dots: readonly Dot[];
}

/** The members of the set, sorted by element name so that equal sets have the same JSON. */
export type OrSet = readonly Member[];

/**
 * An operation as it is sent to other replicas. `add` is the new id (dot) of an addition, and `seen` lists the dots to
 * remove.
 */
export interface OrSetOperation {
  readonly element: Json;
  readonly add: Dot | null;
  readonly seen: readonly Dot[];
}

export const EMPTY_OR_SET: OrSet = [];

/** Returns the operation that adds an element. The new dot replaces the element's existing dots. */
export const additionTo = (set: OrSet, element: Json, dot: Dot): OrSetOperation => ({
  element,
  add: dot,
  seen: dotsOf(set, element),
});

/** The operation that removes an element. */
export const removalFrom = (set: OrSet, element: Json): OrSetOperation => ({
  element,
  add: null,
  seen: dotsOf(set, element),
});

/** Applies an operation of any replica. Each must be applied once, in causal order. */
export function applyToOrSet(set: OrSet, { element, add, seen }: OrSetOperation): OrSet {
  const left = dotsOf(set, element).filter((dot) => !includes(seen, dot));
  return withDots(set, element, add === null ? left : sorted([...left, add]));
}

export const dotsOf = (set: OrSet, element: Json): readonly Dot[] => {
  const name = nameOf(element);
  return set.find((member) => nameOf(member.element) === name)?.dots ?? [];
};

export const elementsOf = (set: OrSet): readonly Json[] => set.map(({ element }) => element);

function withDots(set: OrSet, element: Json, dots: readonly Dot[]): OrSet {
  const name = nameOf(element);
  const before = set.filter((member) => nameOf(member.element) < name);
  const after = set.filter((member) => nameOf(member.element) > name);
  return dots.length === 0 ? [...before, ...after] : [...before, { element, dots }, ...after];
}

/** A unique name of an element: numbers and strings as they are, others as JSON text. */
const nameOf = (element: Json): string =>
  typeof element === 'number' ? String(element) : JSON.stringify(element);

const includes = (dots: readonly Dot[], { origin, number }: Dot): boolean =>
  dots.some((each) => each.origin === origin && each.number === number);

const sorted = (dots: readonly Dot[]): readonly Dot[] =>
  [...dots].sort((a, b) => a.origin - b.origin || a.number - b.number);
