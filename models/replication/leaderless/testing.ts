/** Assumptions of leaderless replication, and the conditions that tests should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * Requests are not deduplicated, so a duplicated one is executed twice. Clocks matter for last-write-wins and for
 * the expiry of tombstones. The drift within a run is negligible compared with `tombstoneTtl`.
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
export const sometimes = ({ conflicts, readRepair, hintedHandoff, sloppy, antiEntropy }: Settings) =>
  [
    'a read finds divergent replicas',
    'a quorum does not respond in time',
    conflicts === 'version-vector' && 'a read finds versions in conflict',
    readRepair !== 'none' && 'a read repairs a replica',
    hintedHandoff && 'a hint is handed over',
    sloppy && 'a fallback node replaces a replica',
    antiEntropy !== Infinity && 'anti-entropy finds a difference',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
