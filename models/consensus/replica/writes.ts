/** The decided writes, for `rpo`. */
import { inLog, type Writes } from '../../kit/stranded-writes.js';
import { type Command, isSameCommand, isWrite, type Replica } from './replica.js';

/** @param accepted the command that a node holds for a slot, whether or not it knows that the slot is decided */
export const decidedWrites = <State extends Pick<Replica, 'decided'>>(
  accepted: (state: State, slot: number) => Command | undefined,
): Writes<State, { readonly slot: number; readonly command: Command }> => ({
  follow: inLog(
    ({ decided }) => decided.length,
    (state, slot) => (isWrite(state, slot) ? { slot, command: state.decided[slot - 1]! } : undefined),
  ),
  has(state, { slot, command }) {
    const held = state.decided[slot - 1] ?? accepted(state, slot);
    return held !== undefined && isSameCommand(held, command);
  },
  continuesWithout: false,
});
