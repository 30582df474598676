/** The acknowledged writes, for `rpo`. A node has a write if it stores that version or one that replaces it, even as a hint. */
import type { MonitoredGroup } from '../../../src/model/index.js';
import type { Writes } from '../../kit/stranded-writes.js';
import { preference, replicasOf } from './ring.js';
import { lookUp } from './store.js';
import type { Leaderless, Slot, State } from './types.js';
import { covers, idOf, type Version } from './versions.js';

interface Write {
  readonly key: Slot;
  readonly version: Version;
}

export function writesOf({ params, members }: MonitoredGroup<Leaderless>): Writes<State, Write> {
  const { r, w, replicas, sloppy, tombstoneTtl } = params();
  /** The latest delete of each key, if tombstones expire. A replica without the key then reflects it. */
  const deletes = new Map<Slot, Version>();
  return {
    follow: (state) => () =>
      state.notes.flatMap((note) => {
        if (note.kind === 'issued' && note.version.deleted && tombstoneTtl < Infinity)
          deletes.set(note.slot, note.version);
        if (note.kind !== 'acknowledged') return [];
        const { slot: key, version } = note;
        return { key, version, slot: `${idOf(version)} ${version.at}` };
      }),
    has(state, { key, version }) {
      const held = lookUp(state, key);
      if (held.length > 0) return held.some((each) => covers(state.rule, each, version));
      return (
        deletes.has(key) && preference(key, members, state.replicas, state.zones).owners.includes(state.id)
      );
    },
    // If the quorums overlap, no read succeeds without one of the nodes that have the write.
    continuesWithout: sloppy || r + w <= replicasOf(members.length, replicas),
  };
}
