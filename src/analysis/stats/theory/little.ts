/**
 * Little's law, L = lambda W, for any system in a steady state.
 *
 * Source: J. D. C. Little, "A proof for the queuing formula L = lambda W", Operations Research 9 (1961).
 */
import { invariant } from '../../../kernel/invariant.js';
import { count, perSecond, type Theory, time } from './prediction.js';

export interface Little {
  readonly arrivals?: number | undefined;
  readonly inSystem?: number | undefined;
  /** In seconds. */
  readonly sojourn?: number | undefined;
}

/** Computes the missing one of L, lambda and W from the other two. */
export function little(known: Little): Theory {
  const { arrivals, inSystem, sojourn } = known;
  const given = [arrivals, inSystem, sojourn].filter((value) => value !== undefined);
  invariant(given.length === 2, "Little's law takes two of its three quantities");
  const rate = arrivals ?? inSystem! / sojourn!;
  const number = inSystem ?? arrivals! * sojourn!;
  const stay = sojourn ?? inSystem! / arrivals!;
  return {
    name: 'Little’s law',
    exact: true,
    source: 'Little, Operations Research 9 (1961)',
    assumes: 'a steady state in which all customers eventually leave',
    predictions: [perSecond('throughput', rate), count('in system', number), time('sojourn', stay)],
  };
}
