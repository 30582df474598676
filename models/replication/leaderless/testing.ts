/** Assumptions of leaderless replication, and the conditions that tests should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * The store's fault assumptions. Messages must not be duplicated, because a duplicated request is executed twice.
 * Clocks must not jump if last-write-wins or tombstone expiry depends on them. Clock drift is allowed, because it is
 * negligible compared with `tombstoneTtl`.
 */
export const assumes = ({ conflicts, tombstoneTtl }: Settings): Assumptions => ({
  never: [
    'message-altered',
    'record-lost',
    'message-duplicated',
    ...(conflicts === 'lww' || tombstoneTtl !== Infinity ? (['clock-jump'] as const) : []),
  ],
});

/** The conditions that are possible with these parameters. */
export const sometimes = ({
  conflicts,
  readRepair,
  hintedHandoff,
  sloppy,
  antiEntropy,
  sendTo,
  r,
}: Settings) =>
  [
    'a read finds divergent replicas',
    'a quorum does not respond in time',
    conflicts === 'version-vector' && 'a read finds versions in conflict',
    readRepair !== 'none' && 'a read repairs a replica',
    sendTo === 'quorum' && r > 1 && 'a digest differs from the data',
    hintedHandoff && 'a hint is handed over',
    sloppy && 'a fallback node replaces a replica',
    antiEntropy !== Infinity && 'anti-entropy finds a difference',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
