/**
 * Samples the entries that one node holds from before a run. They depend only on the seed and the key, so that variants
 * share random numbers.
 */
import { createStreams, drawFrom, hashOf, mix } from '../../../../src/plugin.js';
import type { Behaviour, Past } from '../../start.js';
import { sampleEntry } from './key.js';
import { pastUses, replaySpan } from './replay.js';
import { firstAbove, type SteadyStates } from './steady.js';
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
  const { characteristic } = steady;
  // The replicas of a key have the same history.
  const name = `warm start/${group.name}/${behaviour.sharding ? '' : node}`;
  const salt = hashOf(`${seed}/${name}`);
  const span = replaySpan(usage, states) ?? 0;
  const uses = pastUses(usage, behaviour, steady, states.ends, span, createStreams(seed).named(name));
  return {
    ...(span > 0 && { replay: { from: -span, uses } }),
    count: steady.count,
    recall({ space, key }, now, count, onEvicted) {
      const load = steady.loads.get(space)?.[firstAbove(states.ends, key)];
      if (load === undefined) return undefined;
      const base = mix(mix(salt, hashOf(space)), key);
      let draws = 0;
      const draw = () => drawFrom(base, draws++);
      const own = samples.get(space)!;
      const { value, ttl } = own[key % own.length]!;
      // Sampled entries are older than the entries stored during the run, so they are evicted first.
      const isEvicted = (idle: number) => {
        const isGone =
          characteristic < Infinity &&
          (idle >= characteristic || steady.occupancy(characteristic - idle) < count);
        if (isGone) onEvicted?.();
        return isGone;
      };
      const entry = sampleEntry(load, { ...steady.lifetime(space), ttl }, now + span, isEvicted, draw);
      if (entry === undefined) return undefined;
      return {
        value,
        storedAt: entry.storedAt - span,
        usedAt: entry.usedAt - span,
        expiresAt: entry.expiresAt - span,
      };
    },
  };
}
