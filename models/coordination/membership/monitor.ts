/**
 * Compares the views of all members with the truth, so that every failure detector is measured in the same way.
 *
 * A verdict is right if the member is crashed or paused, or if a partition separates it from the observer in either
 * direction. Any other verdict is a false positive. Overlapping false verdicts on one member count once.
 */
import { type Instant, type NodeId, SECOND } from '../../../src/model/index.js';
import { Outages, type Recorder } from './outages.js';
import type { View } from './view.js';

interface Group extends Recorder {
  readonly members: readonly NodeId[];
  reaches(from: NodeId, to: NodeId): boolean;
  peerMessages(): number;
}

/** The verdict of an observer on a member, and whether it was right when it was given. */
const NONE = 0;
const RIGHT = 1;
const FALSE = 2;

export class MembershipMonitor {
  private readonly size: number;
  private readonly modes: ('up' | 'paused' | 'crashed')[];
  private readonly verdicts: Uint8Array;
  /** For each member, the number of observers that hold a false verdict on it. */
  private readonly accusers: Uint16Array;
  private readonly outages: Outages;
  /** For each pair, whether a partition separates it. `undefined` before the first partition. */
  private cuts: Uint8Array | undefined = undefined;
  /** The number of verdicts that running observers hold on members that are healthy now. */
  private outdated = 0;
  /** The end times of the outages after which some verdicts are still outdated. */
  private repairs: Instant[] = [];
  private falsePositives = 0;
  /** The user events that have not reached all running members yet. */
  private readonly events = new Map<number, { readonly since: Instant; readonly missing: Set<number> }>();
  private readonly seenEvents = new Set<number>();

  constructor(private readonly group: Group) {
    this.size = group.members.length;
    this.modes = group.members.map(() => 'up');
    this.verdicts = new Uint8Array(this.size * this.size);
    this.accusers = new Uint16Array(this.size);
    this.outages = new Outages(group, this.size);
  }

  after(node: NodeId, { changes }: View, now: Instant): undefined {
    const observer = this.indexOf(node);
    if (this.modes[observer] === 'crashed') this.resumed(node, now);
    if (changes.length === 0) return;
    for (const change of changes) {
      if (change.kind === 'event') this.received(observer, change.id, now);
      else if (change.kind === 'suspected') this.outages.suspected(observer * this.size + change.member, now);
      else if (change.kind === 'failed') this.accuse(observer, change.member, now);
      else this.acquit(observer, change.member);
    }
    this.noteRejoins(now);
  }

  crashed(node: NodeId, now: Instant): void {
    const index = this.indexOf(node);
    for (let member = 0; member < this.size; member++) this.acquit(index, member);
    if (this.modes[index] === 'up') this.paused(node, now);
    this.modes[index] = 'crashed';
  }

  paused(node: NodeId, now: Instant): void {
    const { modes, size, verdicts } = this;
    const member = this.indexOf(node);
    modes[member] = 'paused';
    this.outages.excuse(member, now);
    for (const id of this.events.keys()) this.received(member, id, now);
    const pairs = this.running()
      .map((observer) => observer * size + member)
      .filter((pair) => verdicts[pair] === NONE);
    this.outages.begin(
      now,
      pairs,
      () => modes[member] === 'up',
      () => modes[member] === 'crashed',
    );
    this.recount(now);
  }

  resumed(node: NodeId, now: Instant): void {
    this.modes[this.indexOf(node)] = 'up';
    this.recount(now);
  }

  partitionsChanged(now: Instant): void {
    const { size, group, cuts: before } = this;
    const cuts = new Uint8Array(size * size);
    const lost = group.members.map(() => 0);
    for (const [i, from] of group.members.entries())
      for (const [j, to] of group.members.entries()) {
        if (i === j || (group.reaches(from, to) && group.reaches(to, from))) continue;
        cuts[i * size + j] = 1;
        lost[i]!++;
      }
    this.cuts = cuts;
    // Do not wait for verdicts from the smaller side: an isolated member takes minutes to declare all others failed.
    const running = this.running();
    const pairs = running.flatMap((i) =>
      running
        .filter((j) => lost[i]! <= lost[j]!)
        .map((j) => i * size + j)
        .filter((pair) => cuts[pair] === 1 && before?.[pair] !== 1 && this.verdicts[pair] === NONE),
    );
    this.outages.begin(now, pairs, () => pairs.some((pair) => this.cuts![pair] === 0));
    this.recount(now);
  }

  ended(now: Instant): void {
    const { group } = this;
    this.outages.ended(now);
    for (const since of this.repairs) group.measure('rejoin', now - since, { isUndecided: true });
    for (const { since } of this.events.values())
      group.measure('event-spread', now - since, { isUndecided: true });
    group.measure('false-positives', this.falsePositives);
    if (now > 0) group.measure('message-rate', group.peerMessages() / this.size / (now / SECOND));
  }

  private indexOf(node: NodeId): number {
    return node - this.group.members[0]!;
  }

  private running(): number[] {
    return [...this.modes.keys()].filter((index) => this.modes[index] === 'up');
  }

  private isHealthy(observer: number, member: number): boolean {
    const { modes } = this;
    return (
      modes[observer] === 'up' && modes[member] === 'up' && this.cuts?.[observer * this.size + member] !== 1
    );
  }

  private accuse(observer: number, member: number, now: Instant): void {
    const pair = observer * this.size + member;
    if (this.verdicts[pair] !== NONE) return;
    const isFalse = this.isHealthy(observer, member);
    this.verdicts[pair] = isFalse ? FALSE : RIGHT;
    if (isFalse) this.outdated++;
    if (isFalse && this.accusers[member]!++ === 0) this.falsePositives++;
    this.outages.failed(pair, now);
  }

  private acquit(observer: number, member: number): void {
    const pair = observer * this.size + member;
    if (this.verdicts[pair] === NONE) return;
    if (this.verdicts[pair] === FALSE) this.accusers[member]!--;
    if (this.isHealthy(observer, member)) this.outdated--;
    this.verdicts[pair] = NONE;
  }

  /**
   * Recounts the outdated verdicts after the members' true health has changed. An increase means that an outage ended.
   */
  private recount(now: Instant): void {
    const { size, verdicts, outdated } = this;
    this.outages.closeFinished();
    this.outdated = 0;
    for (let pair = 0; pair < verdicts.length; pair++)
      if (verdicts[pair] !== NONE && this.isHealthy(Math.floor(pair / size), pair % size)) this.outdated++;
    if (this.outdated > outdated && this.repairs.at(-1) !== now) this.repairs.push(now);
    this.noteRejoins(now);
  }

  private noteRejoins(now: Instant): void {
    if (this.outdated > 0 || this.repairs.length === 0) return;
    for (const since of this.repairs) this.group.measure('rejoin', now - since);
    this.repairs = [];
  }

  private received(member: number, id: number, now: Instant): void {
    if (!this.seenEvents.has(id)) this.events.set(id, { since: now, missing: new Set(this.running()) });
    this.seenEvents.add(id);
    const event = this.events.get(id);
    if (!event?.missing.delete(member) || event.missing.size > 0) return;
    this.events.delete(id);
    this.group.measure('event-spread', now - event.since);
  }
}
