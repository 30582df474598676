/** The acknowledged writes, for `rpo`. A member acknowledges each of its own operations when it is on disk. */
import type { Writes } from '../../kit/stranded-writes.js';
import type { Stamp } from '../crdt/lww-register.js';
import type { State } from './types.js';
import { seenOf } from './version-vector.js';

export const writes: Writes<State, Stamp> = {
  acknowledged: ({ durableSeen, self }) => seenOf(durableSeen, self),
  at: ({ byOrigin, self }, number) => ({ ...byOrigin[self]![number - 1]!.stamp, slot: `${self}/${number}` }),
  has: ({ byOrigin }, { origin, number, time }) => byOrigin[origin]![number - 1]?.stamp.time === time,
  continuesWithout: true,
};
