/** Clients in several places: which client starts an operation, and the metrics of each region, such as `p99(users.eu)`. */
import type { Stream } from '../../kernel/random.js';
import type { Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import { type Placement, regionsOf } from '../places/placement.js';
import type { Group } from '../world/node.js';
import { measuresOfPart, partMeasures } from '../world/part-measures.js';
import type { World } from '../world/world.js';

/** Returns a function that draws the index of a client, so that each place has its share of the load. */
export function clientPicker(
  { nodes }: World,
  members: readonly NodeId[],
  placement: Placement | undefined,
  draw: Stream,
): () => number {
  if (placement === undefined || placement.places.length === 1)
    return () => Math.floor(draw() * members.length);
  const { places, shares } = placement;
  const nameOf = (id: NodeId) => nodes[id]!.site!.zone ?? nodes[id]!.site!.region;
  // A group that was shrunk may have fewer clients than places.
  const clients = places
    .slice(0, members.length)
    .map((place) => members.flatMap((id, i) => (nameOf(id) === place ? i : [])));
  const weights = clients.map((_, i) => shares?.[i] ?? 1);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return () => {
    let [rest, place] = [draw() * total, 0];
    for (; place < clients.length - 1 && rest >= weights[place]!; place++) rest -= weights[place]!;
    const own = clients[place]!;
    return own[Math.min(own.length - 1, Math.floor((rest / weights[place]!) * own.length))]!;
  };
}

export interface RegionMetrics {
  /** The numbers of the sessions in each region. */
  readonly sessions: ReadonlyMap<string, ReadonlySet<number>>;
  began(client: number, session: number, intendedAt: Instant): void;
  ended(client: number, intendedAt: Instant, isSuccess: boolean): void;
  /** Counts the operations that are still in progress as failed. */
  finish(): void;
}

/** Returns `undefined` unless the group is in several regions. `bounded` are the measures that expectations name. */
export function regionMetrics(
  { topology, measures, nodes, kernel }: World,
  { name: group, members }: Group,
  placement: Placement | undefined,
  bounded: readonly string[],
): RegionMetrics | undefined {
  const names = placement === undefined ? [] : regionsOf(placement, topology!.regions);
  if (names.length < 2) return undefined;
  measures.declare(group, partMeasures(names, bounded, 'clients in '));
  const { warmUp, duration } = measures.timing!;
  const regions = names.map((name) => ({
    ...measuresOfPart(name),
    name,
    pending: 0,
    sessions: new Set<number>(),
  }));
  const ofClient = members.map((id) => regions.find(({ name }) => name === nodes[id]!.site!.region)!);
  const isMeasured = (at: Instant) => at >= warmUp && at < duration;
  const record = (region: (typeof regions)[number], latency: number): void => {
    region.pending--;
    measures.note(group, region.latency, latency);
    measures.note(group, region.errors, latency === Infinity);
    if (bounded.includes(region.availability)) measures.note(group, region.availability, latency < Infinity);
  };
  return {
    sessions: new Map(regions.map(({ name, sessions }) => [name, sessions])),
    began(client, session, intendedAt) {
      ofClient[client]!.sessions.add(session);
      if (isMeasured(intendedAt)) ofClient[client]!.pending++;
    },
    ended(client, intendedAt, isSuccess) {
      if (isMeasured(intendedAt)) record(ofClient[client]!, isSuccess ? kernel.now - intendedAt : Infinity);
    },
    finish() {
      for (const region of regions) while (region.pending > 0) record(region, Infinity);
    },
  };
}
