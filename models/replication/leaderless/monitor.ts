/**
 * Checks the invariants of a leaderless store, and measures staleness and repairs. The invariants hold for all quorum
 * sizes.
 *
 * For speed, the monitor reads the events that handlers record in `state.notes` instead of scanning the whole state.
 */
import type { Monitor, MonitoredGroup, NodeId, Violation } from '../../../src/model/index.js';
import { measuresLag } from '../../kit/replay.js';
import { measureAgreement } from './monitor/agreement.js';
import { measureLag } from './monitor/lag.js';
import { measureNotes } from './monitor/measures.js';
import type { Leaderless, Note, Place, RULES, State, Versions } from './types.js';
import { covers, idOf, merge, type Version } from './versions.js';

type Found = Violation<(typeof RULES)[number]> | undefined;

export function monitor(group: MonitoredGroup<Leaderless>): Monitor<Leaderless> {
  const lag = measuresLag(group) ? measureLag(group) : undefined;
  const measures = measureNotes(group.measure);
  const agreement = measureAgreement(group.measure);
  const checkNote = createNoteCheck(group);
  return {
    after(node, state, now) {
      agreement.saw(node, state);
      lag?.after(node, state, now);
      let broken: Found;
      for (const note of state.notes) {
        measures.saw(note, node, state.rule, now);
        broken ??= checkNote(note, node, state);
      }
      return broken;
    },
    crashed: (node) => lag?.crashed(node),
    ended(now) {
      agreement.ended();
      lag?.ended(now);
    },
  };
}

function createNoteCheck({ name, check }: MonitoredGroup<Leaderless>) {
  /** A description of each write, by version. */
  const issued = new Map<string, string>();
  /** Nodes that have stored a version that is not acknowledged yet. */
  const holders = new Map<string, Set<NodeId>>();
  /** For each node and key, the tombstones that the node has stored at any time. */
  const deletes = new Map<string, Versions>();

  function kept(node: NodeId, state: State, place: Place, versions: Versions): Found {
    for (const version of versions) {
      const id = idOf(version);
      holders.get(id)?.add(node);
      const broken = check(
        'only-what-was-written',
        issued.get(id) === writtenAs(place.slot, version),
        () =>
          `${name(node)} holds ${textOf(version)} under ${place.slot}, although no client wrote it to that key`,
      );
      if (broken !== undefined) return broken;
    }
    return place.owner === node ? staysDeleted(node, state, place, versions) : undefined;
  }

  function staysDeleted(node: NodeId, state: State, { slot }: Place, versions: Versions): Found {
    const at = `${node} ${slot}`;
    const tombstones = versions.filter(({ deleted }) => deleted);
    const known = merge(state.rule, deletes.get(at) ?? [], tombstones);
    if (known.length === 0) return undefined;
    deletes.set(at, known);
    const back = (state.entries.get(slot) ?? []).find(
      (version) => !version.deleted && known.some((each) => covers(state.rule, each, version)),
    );
    return check(
      'deleted-stays-deleted',
      back === undefined,
      () =>
        `${name(node)} had deleted ${slot} but now stores ${textOf(back!)}, which is older than the delete`,
    );
  }

  function acknowledged(node: NodeId, version: Version, need: number): Found {
    const holding = holders.get(idOf(version))!.size;
    holders.delete(idOf(version));
    return check(
      'acknowledged-is-stored',
      holding >= need,
      () =>
        `${name(node)} acknowledged ${textOf(version)}, which only ${holding} of the required ${need} nodes had stored`,
    );
  }

  function reconciled(node: NodeId, { entries, rule }: State, slot: string, sent: Versions): Found {
    const held = [...(entries.get(slot) ?? []), ...(deletes.get(`${node} ${slot}`) ?? [])];
    const lacking = sent.find((version) => !held.some((each) => covers(rule, each, version)));
    return check(
      'reconciled',
      lacking === undefined,
      () =>
        `${name(node)} was sent ${textOf(lacking!)} of ${slot} by anti-entropy, but stores neither that version nor a newer one`,
    );
  }

  return (note: Note, node: NodeId, state: State): Found => {
    if (note.kind === 'issued') {
      issued.set(idOf(note.version), writtenAs(note.slot, note.version));
      holders.set(idOf(note.version), new Set());
    } else if (note.kind === 'kept') {
      const broken = kept(node, state, note.place, note.versions);
      if (broken !== undefined || !note.reconciles) return broken;
      return reconciled(node, state, note.place.slot, note.versions);
    } else if (note.kind === 'acknowledged') return acknowledged(node, note.version, note.need);
    return undefined;
  };
}

const writtenAs = (slot: string, { value, deleted }: Version): string =>
  JSON.stringify([slot, value, deleted]);

const textOf = (version: Version): string =>
  `${version.deleted ? 'a delete' : JSON.stringify(version.value)} (version ${idOf(version)})`;
