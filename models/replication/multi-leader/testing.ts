/** Assumptions of multi-leader replication, and the conditions that tests should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * The store's fault assumptions. Disk records must not be lost, because an operation number would then be reused.
 * Permanent failures must leave the topology connected, so a ring tolerates one and a star tolerates none.
 * Correctness does not depend on clocks.
 */
export const assumes = ({ topology, antiEntropy }: Settings): Assumptions => ({
  never: ['message-altered', 'record-lost'],
  ...(topology === 'ring' && { goneMax: 1 }),
  ...((topology === 'star' || antiEntropy === Number.POSITIVE_INFINITY) && { goneMax: 0 }),
});

/** The conditions that are possible with these parameters. */
export const sometimes = ({ topology, conflicts, timestamps }: Settings) =>
  [
    'two members write the same key concurrently',
    'a duplicate operation arrives',
    'an operation is sent again',
    'anti-entropy finds missing operations',
    'a member starts from its log',
    'a duplicate request is applied only once',
    'an operation waits for its dependencies',
    topology !== 'all-to-all' && 'an operation is forwarded',
    conflicts === 'lww' && 'a write is lost in a conflict',
    conflicts === 'lww' && timestamps === 'wall' && 'a write is lost to a causally earlier write',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
