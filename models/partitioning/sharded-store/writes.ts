/** The committed writes, for `rpo`. */
import type { Writes } from '../../kit/stranded-writes.js';
import { isWhole, lengthOf, type State } from './state.js';

export const writes: Writes<State, { readonly of: number; readonly position: number }> = {
  follow: (state) => () =>
    state.events.flatMap((event) =>
      event.kind === 'applied' && event.operation.f !== 'read'
        ? { of: event.slot, position: event.position, slot: `${event.slot}/${event.position}` }
        : [],
    ),
  has({ slots }, { of, position }) {
    const held = slots.get(of);
    return isWhole(held) && lengthOf(held) >= position;
  },
  continuesWithout: false,
};
