/**
 * Declares the settings under which the store matches the WARS model of quorum staleness, so that reports can compare
 * the simulation with theory.
 *
 * The model (Bailis et al., VLDB 2012, §5) assumes no repairs, no timeouts, and one message per write and replica.
 */
import type { Quorums } from '../quorums-trait.js';
import type { params } from './params.js';
import type { measures } from './types.js';

export const quorums: Quorums<typeof params, keyof typeof measures> = {
  replicas: 'replicas',
  r: 'r',
  w: 'w',
  write: 'writeDelay',
  ack: 'ackDelay',
  read: 'readDelay',
  response: 'responseDelay',
  probes: 'probeAfter',
  sees: 'visible',
  misses: 'stale',
  within: { 2: 'within-2', 3: 'within-3', 5: 'within-5', 10: 'within-10' },
  plain: ({ conflicts, sendTo, readRepair, hintedHandoff, sloppy, antiEntropy }) => {
    const spreads =
      readRepair !== 'none' || hintedHandoff === true || sloppy === true || antiEntropy !== Infinity;
    if (conflicts !== 'lww' || spreads || sendTo === 'quorum') return undefined;
    return sendTo === 'all' ? 'all' : 'random';
  },
};
