/** Computes the steady state of every cache node: the load on each key, and the characteristic time of the node. */
import { exp, log } from '../../../../src/model/index.js';
import { put, sumOf } from '../../../../src/plugin-private.js';
import { entriesMax, policyOf } from '../../../kit/cache.js';
import {
  type KeyLoad,
  type Lifetime,
  type Lookups,
  lookupRate,
  meanLife,
  missRatio,
  storedWithin,
  usedWithin,
} from './key.js';
import type { Flow } from './load.js';
import type { Usage, Use } from './usage.js';

export interface Steady {
  /** For each space, the load on one key of each band. */
  readonly loads: ReadonlyMap<string, readonly KeyLoad[]>;
  lifetime(space: string): Lifetime;
  /** The idle time at which an entry is evicted for lack of space, or `Infinity` if the node never becomes full. */
  readonly characteristic: number;
  /** The mean time for which an entry stays, if the policy ignores its uses. */
  residence(): number;
  /** The mean number of entries. */
  count(): number;
  /** The number of entries that were used within `time`. */
  occupancy(time: number): number;
}

export interface SteadyStates {
  /** The ends of the bands of keys. Within a band, the keys are about equally popular in every flow. */
  readonly ends: readonly number[];
  /** The state of each node, by group. Nodes with the same load share one object. */
  readonly nodes: ReadonlyMap<string, readonly Steady[]>;
}

/** The misses of more nodes than this are treated as one Poisson process. */
const STREAMS_MAX = 16;
/** The range of the characteristic time in ns, and the number of bisections and table rows that cover it. */
const TIME_MIN = 1e3;
const TIME_MAX = 1e21;
const BISECTIONS = 24;
const ROWS = 128;

export function steadyStates(usages: readonly Usage[], flows: readonly Flow[]): SteadyStates {
  const ends = bandEndsOf(flows);
  const keyRates = flows.map(({ rate, bands }) =>
    ends.map((end) => rate * (bands?.find((band) => band.end >= end)?.each ?? 0)),
  );
  const nodes = new Map<string, readonly Steady[]>();

  /** Returns the caches that a flow passes before this use, and how the flow uses each. The nearest comes last. */
  const frontsOf = ({ behind, flow }: Use) =>
    usages
      .filter(({ group }) => behind.includes(group.name) && nodes.has(group.name))
      .flatMap((usage) => {
        const use = usage.uses.find((each) => each.flow === flow && each.lookups.some((share) => share > 0));
        return use === undefined ? [] : [{ usage, use, states: nodes.get(usage.group.name)! }];
      });

  /** The share of a flow's lookups that the caches in front let through. */
  const passing = (use: Use, band: number) =>
    frontsOf(use).reduce((share, { use: { lookups, space }, states }) => {
      const missing = states.map(
        (at, node) => lookups[node]! * missRatio(at.loads.get(space)![band]!, at.lifetime(space)),
      );
      return (share * sumOf(missing)) / sumOf(lookups);
    }, 1);

  function streamsOf(uses: readonly Use[], node: number, band: number): Lookups[] {
    const rate = sumOf(uses, (use) => keyRates[use.flow]![band]! * use.lookups[node]! * passing(use, band));
    if (rate === 0) return [];
    const poisson = [{ rate, dead: 0, wait: 1 / rate, cutShort: 0 }];
    const front = frontsOf(uses[0]!).at(-1);
    if (front === undefined) return poisson;
    const { usage, use, states } = front;
    const sources = usage.keyShare < 1 ? 1 : use.lookups.filter((share) => share > 0).length;
    const first = use.lookups.findIndex((share) => share > 0);
    const load = states[first]!.loads.get(use.space)![band]!;
    const lifetime = states[first]!.lifetime(use.space);
    const { ttl, jitter, refreshAhead, idleMax } = lifetime;
    const dead = Math.min(ttl * (1 - jitter / 2) - refreshAhead, idleMax);
    // The dead time matters only if this node receives all misses of the cache in front of it.
    const misses = lookupRate(load) * missRatio(load, lifetime);
    if (sources > STREAMS_MAX || dead === Infinity || rate < 0.9 * sources * misses) return poisson;
    const wait = Math.max(
      sources / rate - meanLife(load, { ...lifetime, ttl: dead, jitter: 0, refreshAhead: 0 }),
      1 / lookupRate(load),
    );
    return new Array<Lookups>(sources).fill({ rate: rate / sources, dead, wait, cutShort: load.deletes });
  }

  function loadsOf(uses: readonly Use[], node: number, holdOff: number): KeyLoad[] {
    const sources = [...Map.groupBy(uses, ({ behind }) => behind.join()).values()];
    return ends.map((_, band) => ({
      lookups: sources.flatMap((own) => streamsOf(own, node, band)),
      deletes: sumOf(uses, ({ flow, deletes }) => keyRates[flow]![band]! * deletes[node]!),
      writes: sumOf(uses, ({ flow, writes }) => keyRates[flow]![band]! * writes[node]!),
      holdOff,
    }));
  }

  for (const usage of usages) {
    const spaces = [...Map.groupBy(usage.uses, ({ space }) => space)].filter(([space]) =>
      usage.samples.has(space),
    );
    const { holdOff = 0 } = usage.behaviour;
    const alike = new Map<string, Steady>();
    const stateOf = (node: number) => {
      const id = usage.uses
        .map(({ lookups, deletes, writes }) => [lookups[node], deletes[node], writes[node]])
        .join();
      const loads = () => new Map(spaces.map(([space, uses]) => [space, loadsOf(uses, node, holdOff)]));
      return alike.get(id) ?? put(alike, id, steadyOf(usage, loads(), ends));
    };
    nodes.set(
      usage.group.name,
      Array.from({ length: usage.group.count }, (_, node) => stateOf(node)),
    );
  }
  return { ends, nodes };
}

const bandEndsOf = (flows: readonly Flow[]): number[] =>
  [...new Set(flows.flatMap(({ bands = [] }) => bands.map(({ end }) => end)))].sort((a, b) => a - b);

function steadyOf(
  { behaviour, samples, keyShare }: Usage,
  loads: Steady['loads'],
  ends: readonly number[],
): Steady {
  const { settings, refreshAhead, idleMax } = behaviour;
  const ttls = new Map(
    [...samples].map(([space, own]) => [
      space,
      own.map(({ ttl }) => ttl).sort((a, b) => a - b)[own.length >> 1]!,
    ]),
  );
  const lifetimeAt = (space: string, time: number): Lifetime => ({
    ttl: ttls.get(space)!,
    jitter: settings.jitter ?? 0,
    refreshAhead,
    idleMax: Math.min(idleMax, time),
  });
  // Redis frees the memory of an expired entry. Other caches keep the entry until it is evicted.
  const freesExpired = policyOf(settings).startsWith('redis');
  const occupancy = (time: number, isKept = usedWithin) =>
    keyShare *
    sumOf([...loads], ([space, own]) => {
      const lifetime = lifetimeAt(space, time);
      let entries = 0;
      own.forEach((load, band) => {
        const cached = Math.min(isKept(load, time), freesExpired ? 1 - missRatio(load, lifetime) : 1);
        entries += cached * (ends[band]! - (ends[band - 1] ?? 0));
      });
      return entries;
    });
  const characteristic = solve(occupancy, entriesMax(settings));
  const rows = new Float64Array(ROWS + 2).fill(-1);
  let count: number | undefined;
  let residence: number | undefined;
  const rowAt = (row: number) => {
    if (rows[row]! < 0) rows[row] = occupancy(characteristic * (row / ROWS) * (row / ROWS));
    return rows[row]!;
  };
  return {
    loads,
    lifetime: (space) => lifetimeAt(space, characteristic),
    characteristic,
    residence: () => (residence ??= solve((time) => occupancy(time, storedWithin), entriesMax(settings))),
    count: () => (count ??= Math.round(occupancy(Math.min(characteristic, TIME_MAX)))),
    occupancy(time) {
      const at = ROWS * Math.sqrt(time / characteristic);
      const row = Math.floor(at);
      return rowAt(row) + (at - row) * (rowAt(row + 1) - rowAt(row));
    },
  };
}

/** Finds the time at which the occupancy reaches the capacity. */
function solve(occupancy: (time: number) => number, capacity: number): number {
  if (occupancy(TIME_MAX) <= capacity * (1 + 1e-9)) return Infinity;
  let low = log(TIME_MIN);
  let high = log(TIME_MAX);
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = (low + high) / 2;
    if (occupancy(exp(middle)) > capacity) high = middle;
    else low = middle;
  }
  return exp(low);
}

/** The index of the first number in an ascending list that exceeds `value`, or the length of the list. */
export function firstAbove(ascending: readonly number[], value: number): number {
  let first = 0;
  for (let length = ascending.length; length > 0; length >>= 1)
    first += ((length + 1) >> 1) * +(ascending[first + ((length - 1) >> 1)]! <= value);
  return first;
}
