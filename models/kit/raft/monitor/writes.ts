/** The committed writes, for `rpo`. The term of an entry is unknown once a snapshot has replaced it. */
import { inLog, type Writes } from '../../stranded-writes.js';
import { isWrite } from '../apply.js';
import type { State } from '../state.js';
import { termIn } from './tracker.js';

export const writes: Writes<State, { readonly slot: number; readonly term: number | undefined }> = {
  follow: inLog(
    ({ commitIndex }) => commitIndex,
    (state, slot) => (isWrite(state, slot) ? { slot, term: termIn(state, slot) } : undefined),
  ),
  has(state, { slot, term }) {
    const held = termIn(state, slot);
    return held !== -1 && (held === undefined || term === undefined || held === term);
  },
  continuesWithout: false,
};
