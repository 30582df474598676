/**
 * Sampled histories assume LRU eviction. For other policies, a node first replays random uses of keys against its own
 * eviction structure. The replay starts from the sampled histories and sends no messages.
 */

import { log } from '../../../../src/model/index.js';
import type { Stream } from '../../../../src/plugin.js';
import { cached, sumOf } from '../../../../src/plugin-private.js';
import { policyOf } from '../../../kit/cache.js';
import type { Behaviour, PastUse } from '../../start.js';
import { lookupRate } from './key.js';
import { firstAbove, type Steady, type SteadyStates } from './steady.js';
import type { Usage } from './usage.js';

const LIKE_LRU = ['lru', 'redis-lru', 'redis-volatile-lru'];
const LIKE_RANDOM = [
  'fifo',
  'random',
  'random-uniform',
  'redis-random',
  'redis-volatile-random',
  'redis-volatile-ttl',
];
/** The length of a replay, as a multiple of the time for which an unused entry stays cached. */
const TURNOVERS = 20;
/** W-TinyLFU replaces the entries of its main segment much more slowly. */
const TURNOVERS_TINYLFU = 50;
export const TURNOVERS_MIN = 3;
/** The maximum number of uses that the nodes of a group replay in one run. */
const USES_MAX = 3_000_000;

/** The length of a group's replay: 0 if it needs none, and `undefined` if a replay is impossible or takes too long. */
export const replaySpan = cached(spanOf);

/** Whether the histories must assume random eviction, because LRU would overstate the hit ratio and no replay corrects that. */
export const isSampledAsRandom = (usage: Usage, states: SteadyStates): boolean =>
  LIKE_RANDOM.includes(policyOf(usage.behaviour.settings)) && replaySpan(usage, states) === undefined;

function spanOf({ group, behaviour, keyShare }: Usage, { ends, nodes }: SteadyStates): number | undefined {
  const { settings, sharding } = behaviour;
  const states = nodes.get(group.name)!;
  const admitsAll = (settings.admitAfter ?? 1) === 1 && (settings.admitShare ?? 1) === 1;
  if (admitsAll && LIKE_LRU.includes(policyOf(settings))) return 0;
  const stays = states.flatMap(({ characteristic, loads, lifetime }) =>
    characteristic < Infinity || admitsAll
      ? characteristic
      : [...loads.keys()].map((space) => lifetime(space).ttl),
  );
  const turnover = Math.max(0, ...stays.filter((time) => time < Infinity));
  if (turnover === 0) return 0;
  // A node does not know which keys its callers route to it.
  if (keyShare < 1 && sharding === undefined) return undefined;
  const rate = sumOf(states, (steady) => sumOf(sourcesOf(steady, ends), (source) => source.rate));
  const turnovers = policyOf(settings) === 'w-tinylfu' ? TURNOVERS_TINYLFU : TURNOVERS;
  const span = Math.floor(Math.min(turnovers * turnover, USES_MAX / rate));
  return span >= TURNOVERS_MIN * turnover && Number.isSafeInteger(span) ? span : undefined;
}

/** Generates the uses of one node from the time `-span` until 0. */
export function* pastUses(
  { samples }: Usage,
  { sharding }: Behaviour,
  steady: Steady,
  ends: readonly number[],
  span: number,
  draw: Stream,
): Iterable<PastUse> {
  const sources = sourcesOf(steady, ends);
  let total = 0;
  const cumulative = sources.map(({ rate }) => (total += rate));
  const isHeld = new Map<number, boolean>();
  for (let at = -span; ;) {
    at -= log(1 - draw()) / total;
    if (!(at < 0)) return;
    const { kind, space, from, keys } = sources[firstAbove(cumulative, draw() * total)]!;
    const key = from + Math.floor(draw() * keys);
    if (sharding !== undefined && !isHeld.has(key)) isHeld.set(key, sharding.holds(key));
    const own = samples.get(space)!;
    if (isHeld.get(key) !== false)
      yield { kind, space, key, at: Math.floor(at), sample: own[key % own.length]! };
  }
}

/** The total rate of each kind of use in each band of keys. */
const sourcesOf = ({ loads }: Steady, ends: readonly number[]) =>
  [...loads].flatMap(([space, own]) =>
    own.flatMap((load, band) => {
      const from = ends[band - 1] ?? 0;
      const keys = ends[band]! - from;
      const rates = [
        ['lookup', lookupRate(load)],
        ['store', load.writes],
        ['delete', load.deletes],
      ] as const;
      return rates.flatMap(([kind, rate]) =>
        rate > 0 ? { kind, space, from, keys, rate: rate * keys } : [],
      );
    }),
  );
