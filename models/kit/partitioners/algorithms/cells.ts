/**
 * Cells: each member is a complete copy of the system, and each tenant is assigned to exactly one.
 *
 * Peter Vosshall, "How AWS Minimizes the Blast Radius of Failures", re:Invent 2018; "Reducing the Scope of Impact with
 * Cell-Based Architecture", AWS Well-Architected, 2023. A tenant is pinned to a cell, or else assigned by rendezvous
 * hashing, which keeps the router simple.
 */
import type { Algorithm, Key, Layout, Partitioner } from '../types.js';
import { rendezvous } from './rendezvous.js';

export const cells: Algorithm = {
  name: 'cells',
  about: 'complete copies of the system; each tenant is assigned to one',
  source: 'Vosshall, re:Invent 2018; AWS Well-Architected, Cell-Based Architecture, 2023',
  weighted: true,
  reads: ['hash'],
  movesLeast: true,
  probesAll: true,
  confines: true,
  build(layout: Layout): Partitioner {
    const { members, owner } = rendezvous.build(layout);
    const places = pinnedPlaces(layout);
    const cellOf = (key: Key) => places.get(key.text) ?? owner(key);
    return { members, owner: cellOf, order: (key) => [cellOf(key)] };
  },
};

/** The layout with a key pinned to a member. */
export const pin = (layout: Layout, key: string, id: string): Layout => ({
  ...layout,
  pinned: { ...layout.pinned, [key]: id },
});

/** Indices of the members of pinned keys, if those members exist. */
export function pinnedPlaces({ members, pinned }: Layout): ReadonlyMap<string, number> {
  const places = new Map(members.map(({ id }, place) => [id, place]));
  return new Map(
    Object.entries(pinned).flatMap(([key, id]) => {
      const place = places.get(id);
      return place === undefined ? [] : [[key, place] as const];
    }),
  );
}
