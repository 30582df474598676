/**
 * Checks the invariants of a leaderless store, and measures staleness and repairs. The invariants hold for all quorum
 * sizes.
 *
 * For speed, the monitor reads the events that handlers record in `state.notes` instead of scanning the whole state.
 */
import type {
  Duration,
  Instant,
  Monitor,
  MonitoredGroup,
  NodeId,
  RecordMeasure,
  Violation,
} from '../../../src/model/index.js';
import { measuresLag } from '../../kit/replay.js';
import { preference } from './ring.js';
import type { Leaderless, Note, Place, RULES, Slot, State, Versions } from './types.js';
import { compareRank, covers, idOf, merge, type Rule, type Version } from './versions.js';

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

/**
 * Measures whether the replicas of each key are equal at the end of a run. This works even if each node stores only
 * some of the keys.
 */
function measureAgreement(measure: RecordMeasure<Leaderless['measures']>) {
  const states = new Map<NodeId, State>();
  return {
    saw: (node: NodeId, state: State) => void states.set(node, state),
    ended(): void {
      const copies = new Map<string, Set<string>>();
      const holders = new Map<string, number>();
      let replicas = 0;
      for (const { entries, replicas: n } of states.values()) {
        replicas = n;
        for (const [slot, versions] of entries) {
          const copy = versions.map(idOf).join(' ');
          copies.set(slot, (copies.get(slot) ?? new Set()).add(copy));
          holders.set(slot, (holders.get(slot) ?? 0) + 1);
        }
      }
      for (const [slot, different] of copies)
        measure('divergent-keys', different.size > 1 || holders.get(slot)! < replicas);
    },
  };
}

interface Lacking {
  readonly version: Version;
  readonly since: Instant;
}

/** Measures the time from the acknowledgement of a write until each replica of its key has that write or a newer one. */
function measureLag({ members, measure }: MonitoredGroup<Leaderless>) {
  const states = new Map<NodeId, State>();
  const down = new Set<NodeId>();
  /** The acknowledged writes that each replica lacks. */
  const lacking = new Map(members.map((node) => [node, new Map<Slot, Lacking[]>()]));
  const has = (state: State | undefined, slot: Slot, version: Version) =>
    state?.entries.get(slot)?.some((each) => covers(state.rule, each, version)) === true;

  function saw(note: Note, node: NodeId, state: State, now: Instant): void {
    if (note.kind === 'acknowledged') {
      const { slot, version } = note;
      for (const owner of preference(slot, members, state.replicas, state.zones).owners) {
        const slots = lacking.get(owner)!;
        if (has(states.get(owner), slot, version)) measure('replication-lag', 0);
        else slots.set(slot, [...(slots.get(slot) ?? []), { version, since: now }]);
      }
    } else if (note.kind === 'kept') {
      const { slot } = note.place;
      const slots = lacking.get(node)!;
      const left = (slots.get(slot) ?? []).filter(({ version, since }) => {
        if (!has(state, slot, version)) return true;
        measure('replication-lag', now - since);
        return false;
      });
      if (left.length > 0) slots.set(slot, left);
      else slots.delete(slot);
    }
  }

  return {
    after(node: NodeId, state: State, now: Instant): void {
      states.set(node, state);
      down.delete(node);
      for (const note of state.notes) saw(note, node, state, now);
    },
    crashed: (node: NodeId): void => void down.add(node),
    /** Counts the writes that running replicas still lack, with their lag so far. */
    ended(now: Instant): void {
      for (const [node, slots] of lacking)
        if (!down.has(node))
          for (const { since } of [...slots.values()].flat()) measure('replication-lag', now - since);
    },
  };
}

interface Commit {
  readonly version: Version;
  readonly at: Instant;
}

/** The maximum number of recent writes kept per key. A read that misses more writes counts as missing this number. */
const COMMITS_MAX = 1000;
/**
 * The values of k for k-staleness, the probability that a read returns one of the last k versions. The measure `stale`
 * covers k = 1.
 */
const LAST = [2, 3, 5, 10] as const;

/**
 * Measures staleness (in time and in versions), repairs and lost writes.
 *
 * A read is stale if a version newer than its result was acknowledged before the read began. The measures correspond
 * to t-visibility and k-staleness in Bailis et al., VLDB 2012, §2 and §3.
 */
function measureNotes(measure: RecordMeasure<Leaderless['measures']>) {
  /** Per key: acknowledged writes, sorted by rank. */
  const commits = new Map<string, Commit[]>();
  const issuedAt = new Map<string, Instant>();
  const began = new Map<string, Instant>();

  /** Writes acknowledged no later than `by` that rank higher than the version read. */
  function missedBy(slot: string, read: Version | undefined, by: Instant, rule: Rule): readonly Commit[] {
    const missed: Commit[] = [];
    const known = commits.get(slot) ?? [];
    // An empty result is not stale if the last write was a delete, whose tombstone may have expired.
    if (read === undefined && known.findLast(({ at }) => at <= by)?.version.deleted === true) return missed;
    for (let i = known.length - 1; i >= 0; i--) {
      const commit = known[i]!;
      if (read !== undefined && compareRank(rule, commit.version, read) <= 0) break;
      if (commit.at <= by) missed.push(commit);
    }
    return missed;
  }

  function acknowledged(slot: string, version: Version, rule: Rule, at: Instant): void {
    const known = commits.get(slot) ?? [];
    commits.set(slot, known);
    let place = known.length;
    while (place > 0 && compareRank(rule, known[place - 1]!.version, version) > 0) place--;
    const since = issuedAt.get(idOf(version))!;
    issuedAt.delete(idOf(version));
    measure(
      'lost',
      known.slice(place).some((commit) => commit.at <= since),
    );
    known.splice(place, 0, { version, at });
    if (known.length > COMMITS_MAX) known.shift();
  }

  function read(
    slot: string,
    version: Version | undefined,
    since: Instant,
    probedAfter: Duration | undefined,
    rule: Rule,
  ): void {
    const missed = missedBy(slot, version, since, rule);
    if (probedAfter !== undefined) {
      measure('visible', missed.length === 0, { after: probedAfter });
      return;
    }
    if (!commits.has(slot)) return; // a read cannot be stale before the key's first write
    measure('behind', missed.length);
    for (const k of LAST) measure(`within-${k}`, missed.length < k);
    measure('stale', missed.length > 0);
    if (missed.length === 0) return;
    measure('missed', missed.length);
    measure('staleness', since - Math.min(...missed.map(({ at }) => at)));
  }

  return {
    saw(note: Note, node: NodeId, rule: Rule, now: Instant): void {
      if (note.kind === 'issued') issuedAt.set(idOf(note.version), now);
      else if (note.kind === 'acknowledged') acknowledged(note.slot, note.version, rule, now);
      else if (note.kind === 'began') began.set(`${node}/${note.id}`, now);
      else if (note.kind === 'gave up') began.delete(`${node}/${note.id}`);
      else if (note.kind === 'compared') measure('divergent-reads', note.differed);
      else if (note.kind === 'handed over') measure('hint-wait', note.waited);
      else if (note.kind === 'read') {
        const since = began.get(`${node}/${note.id}`)!;
        began.delete(`${node}/${note.id}`);
        read(note.slot, note.versions[0], since, note.probedAfter, rule);
      }
    },
  };
}
