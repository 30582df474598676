/** Which bounds a search tries next. Each is searched once all smaller ones are finished. */

import { numbersFrom } from '../../../kernel/collect.js';
import { Unsearchable } from './unsearchable.js';

export interface Bounds {
  readonly operations: number;
  readonly crashes: number;
  readonly timeouts: number;
  readonly duplicates: number;
  /** The events that come before an earlier message on their link, or before a sync, a job or a message that their node awaits from itself. */
  readonly overtakes: number;
}

const NAMES = ['operations', 'crashes', 'timeouts', 'duplicates', 'overtakes'] as const;

/** Unless the file states bounds, they grow to these at most. */
const USUAL_MAX: Bounds = { operations: 6, crashes: 3, timeouts: 8, duplicates: 2, overtakes: 2 };

const includes = (outer: Bounds, inner: Bounds): boolean => NAMES.every((name) => outer[name] >= inner[name]);

/** The largest of the bounds. */
export const maximal = <T extends Bounds>(all: readonly T[]): T[] =>
  all.filter((each, i) =>
    all.every((other, j) => !includes(other, each) || (includes(each, other) && i <= j)),
  );

/**
 * All bounds that a search may reach by itself, the smallest first.
 *
 * @param possible what the assumptions and the clients allow
 */
export function growingBounds(possible: Bounds): Bounds[] {
  const operations = Math.min(1, possible.operations);
  let all: Bounds[] = [{ operations, crashes: 0, timeouts: 0, duplicates: 0, overtakes: 0 }];
  for (const name of NAMES) {
    const most = Math.min(possible[name], USUAL_MAX[name]);
    all = all.flatMap((each) =>
      numbersFrom(each[name], most - each[name] + 1).map((value) => ({ ...each, [name]: value })),
    );
  }
  // A second fault seldom matters before a second operation does.
  return all.filter((each) => operations === 0 || Math.max(each.crashes, each.duplicates) <= each.operations);
}

/** The stated bounds, after some far smaller ones, in which a violation is found sooner. */
export function boundsUpTo(stated: Bounds, possible: Bounds): Bounds[] {
  if (stated.crashes > possible.crashes)
    throw new Unsearchable('the file asks for crashes, which its assumptions exclude');
  if (stated.duplicates > possible.duplicates)
    throw new Unsearchable(
      'the file asks for duplicates, which need a network with duplicate and a model that tolerates them',
    );
  const most = Math.min(stated.operations, possible.operations);
  const smaller = numbersFrom(1, most).map((operations) => ({ ...stated, operations, overtakes: 0 }));
  return stated.overtakes > 0 || most === 0 ? [...smaller, { ...stated, operations: most }] : smaller;
}

/** The bounds that are not covered, although all smaller ones are. */
export function frontierOf(all: readonly Bounds[], covered: readonly Bounds[]): Bounds[] {
  const left = all.filter((each) => !covered.some((done) => includes(done, each)));
  return left.filter((each) => left.every((other) => other === each || !includes(each, other)));
}
