/**
 * Samples the entries that one node holds from before a run. They depend only on the seed and the key, so that variants
 * share random numbers.
 */

import { log } from '../../../../src/model/index.js';
import { createStreams, drawFrom, hashOf, mix } from '../../../../src/plugin-private.js';
import type { Behaviour, Past, Place, Recalled } from '../../start.js';
import { hottestOf } from './hottest.js';
import { type History, type KeyLoad, type Lifetime, sampleEntry } from './key.js';
import { isSampledAsRandom, pastUses, replaySpan } from './replay.js';
import { firstAbove, type Steady, type SteadyStates } from './steady.js';
import type { Usage } from './usage.js';

export function pastOf(
  usage: Usage,
  states: SteadyStates,
  node: number,
  seed: string,
  behaviour: Behaviour,
): Past {
  const { group, samples } = usage;
  const steady = states.nodes.get(group.name)![node]!;
  // The replicas of a key have the same history.
  const name = `warm start/${group.name}/${behaviour.sharding ? '' : node}`;
  const salt = hashOf(`${seed}/${name}`);
  const span = replaySpan(usage, states) ?? 0;
  const uses = pastUses(usage, behaviour, steady, states.ends, span, createStreams(seed).named(name));
  const spaces = new Map(
    Array.from(steady.loads, ([space, loads]) => {
      const { jitter, refreshAhead, idleMax } = steady.lifetime(space);
      const stored = samples
        .get(space)!
        .map(({ value, ttl }) => ({ value, ttl, jitter, refreshAhead, idleMax }));
      return [space, { loads, stored, salt: mix(salt, hashOf(space)) }];
    }),
  );
  const history = new KeyHistory(steady, isSampledAsRandom(usage, states) ? steady.residence() : undefined);
  return new SampledPast(
    steady,
    history,
    states.ends,
    spaces,
    span,
    span > 0 ? { from: -span, uses } : undefined,
    hottestOf(steady, states.ends, usage.keyShare),
  );
}

interface Space {
  readonly loads: readonly KeyLoad[];
  readonly stored: readonly (Lifetime & { readonly value: unknown })[];
  readonly salt: number;
}

class SampledPast implements Past {
  readonly count: () => number;

  /** @param span the time before the run that is replayed. The sample describes the instant at which that begins. */
  constructor(
    steady: Steady,
    private readonly history: KeyHistory,
    private readonly ends: readonly number[],
    private readonly spaces: ReadonlyMap<string, Space>,
    private readonly span: number,
    readonly replay: Past['replay'],
    readonly hottest: Past['hottest'],
  ) {
    this.count = steady.count;
  }

  recall({ space, key }: Place, now: number, count: number, onEvicted?: () => void): Recalled | undefined {
    const { history, span } = this;
    const own = this.spaces.get(space);
    const load = own?.loads[firstAbove(this.ends, key)];
    if (load === undefined) return undefined;
    const stored = own!.stored[key % own!.stored.length]!;
    history.begin(mix(own!.salt, key), now, count, onEvicted);
    if (!sampleEntry(load, stored, now + span, history)) return undefined;
    history.value = stored.value;
    history.storedAt -= span;
    history.usedAt -= span;
    history.expiresAt -= span;
    return history;
  }

  changedAt(place: Place, now: number): number {
    this.history.changedAt = -Infinity;
    this.recall(place, now, 0);
    return Math.floor(this.history.changedAt) - this.span;
  }
}

/** One object serves all keys of a node in turn. */
class KeyHistory implements History, Recalled {
  value: unknown = undefined;
  storedAt = -0;
  usedAt = -0;
  expiresAt = -0;
  changedAt = -0;
  private seed = -0;
  private draws = 0;
  private now = -0;
  private count = 0;
  private onEvicted: (() => void) | undefined = undefined;

  /** @param residence the mean time for which an entry stays, if entries are evicted at random */
  constructor(
    private readonly steady: Steady,
    private readonly residence: number | undefined,
  ) {}

  begin(seed: number, now: number, count: number, onEvicted: (() => void) | undefined): void {
    this.seed = seed;
    this.draws = 0;
    this.now = now;
    this.count = count;
    this.onEvicted = onEvicted;
  }

  draw(): number {
    return drawFrom(this.seed, this.draws++);
  }

  /** Sampled entries are older than the entries stored during the run, so they are evicted first. */
  isEvicted(idle: number): boolean {
    const { characteristic, occupancy } = this.steady;
    const isGone =
      this.residence !== undefined
        ? idle + this.now > -this.residence * log(1 - this.draw())
        : characteristic < Infinity &&
          (idle >= characteristic || occupancy(characteristic - idle) < this.count);
    if (isGone) this.onEvicted?.();
    return isGone;
  }
}
