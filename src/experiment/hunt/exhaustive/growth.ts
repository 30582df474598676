/** Which bounds a search tries next. Each is searched once all smaller ones are finished. */

import { numbersFrom } from '../../../kernel/collect.js';
import type { Bounds } from './space.js';
import { Unsearchable } from './unsearchable.js';

const NAMES = ['operations', 'crashes', 'timeouts', 'duplicates', 'overtakes'] as const;

/** Unless the file states bounds, they grow to these at most. */
const USUAL_MAX: Bounds = { operations: 6, crashes: 3, timeouts: 8, duplicates: 2, overtakes: 2 };

export const includes = (outer: Bounds, inner: Bounds): boolean =>
  NAMES.every((name) => outer[name] >= inner[name]);

/** The largest of the bounds. */
export const maximal = <T extends Bounds>(all: readonly T[]): T[] =>
  all.filter((each, i) =>
    all.every((other, j) => !includes(other, each) || (includes(each, other) && i <= j)),
  );

/**
 * All bounds up to those that are stated, the smallest first.
 *
 * @param possible what the assumptions and the clients allow
 */
export function boundsUpTo(possible: Bounds, stated: Bounds | undefined): Bounds[] {
  const excluded = (['crashes', 'duplicates'] as const).find(
    (name) => stated && stated[name] > possible[name],
  );
  if (excluded)
    throw new Unsearchable(
      `the file asks for ${excluded}, which ${excluded === 'crashes' ? 'its assumptions exclude' : 'need a network with duplicate'}`,
    );
  let all: Bounds[] = [
    {
      operations: Math.min(1, possible.operations, stated?.operations ?? 1),
      crashes: 0,
      timeouts: 0,
      duplicates: 0,
      overtakes: 0,
    },
  ];
  for (const name of NAMES) {
    const most = Math.min(possible[name], (stated ?? USUAL_MAX)[name]);
    all = all.flatMap((each) =>
      (most === Infinity ? [0, most] : numbersFrom(each[name], most - each[name] + 1)).map((value) => ({
        ...each,
        [name]: value,
      })),
    );
  }
  // A second fault seldom matters before a second operation does.
  const isBalanced = ({ operations, crashes, duplicates }: Bounds) =>
    operations === 0 || Math.max(crashes, duplicates) <= operations;
  return stated ? all : all.filter(isBalanced);
}

/** The bounds that are not covered, although all smaller ones are. */
export function frontierOf(all: readonly Bounds[], covered: readonly Bounds[]): Bounds[] {
  const left = all.filter((each) => !covered.some((done) => includes(done, each)));
  return left.filter((each) => left.every((other) => other === each || !includes(each, other)));
}
