/**
 * When the parameters match the WARS model, so that theory can be shown beside the simulation.
 *
 * Bailis et al., VLDB 2012, §5: no repairs, no timeouts, and one message per write and replica.
 */
import type { Quorums } from '../api.js';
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
  sees: 'sees',
  misses: 'stale',
  within: { 2: 'within-2', 3: 'within-3', 5: 'within-5', 10: 'within-10' },
  plain: ({ versions, send, readRepair, hintedHandoff, sloppy, antiEntropy }) => {
    const spreads =
      readRepair !== 'none' || hintedHandoff === true || sloppy === true || antiEntropy !== Infinity;
    if (versions !== 'lww' || spreads || send === 'quorum') return undefined;
    return send === 'all' ? 'all' : 'random';
  },
};
