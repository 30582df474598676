/**
 * Measures staleness (in time and in versions), repairs and lost writes.
 *
 * A read is stale if a version newer than its result was acknowledged before the read began. The measures correspond
 * to t-visibility and k-staleness in Bailis et al., VLDB 2012, §2 and §3.
 */
import type { Duration, Instant, MonitoredGroup, NodeId } from '../../../../src/model/index.js';
import type { Leaderless, Note } from '../types.js';
import { compareRank, idOf, type Rule, type Version } from '../versions.js';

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

export function measureNotes(measure: MonitoredGroup<Leaderless>['measure']) {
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
