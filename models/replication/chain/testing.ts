/** Assumptions of chain replication, and the conditions that tests should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/** Leases are safe only while clock drift stays within the bound. */
export const assumes = ({ driftBound }: Settings): Assumptions => ({
  never: ['message-altered', 'record-lost'],
  clockDriftMax: driftBound,
  goneMax: 0, // the first node is the master, which is not replicated
});

/** The conditions that are possible with these parameters. */
export const sometimes = ({ reads }: Settings) =>
  [
    'an unresponsive node is removed from the chain',
    'a node has joined the chain',
    'entries are cut from a log',
    reads === 'any' && 'a node other than the tail serves a read of a clean key',
    reads === 'any' && 'a read of a dirty key waits for the tail',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
