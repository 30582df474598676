/**
 * Cells: each member is a complete copy of the system, and each tenant is assigned to exactly one.
 *
 * Peter Vosshall, "How AWS Minimizes the Blast Radius of Failures", re:Invent 2018; "Reducing the Scope of Impact with
 * Cell-Based Architecture", AWS Well-Architected, 2023. A tenant can be pinned to a cell. All other tenants are assigned
 * by rendezvous hashing.
 */
import type { Algorithm, Key, Layout, Partitioner } from '../types.js';
import { rendezvous } from './rendezvous.js';

export const cells: Algorithm = {
  name: 'cells',
  about: 'each tenant is assigned to one cell, which is a complete copy of the system',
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

/** Returns a copy of the layout in which the key is pinned to the member `id`. */
export const pin = (layout: Layout, key: string, id: string): Layout => ({
  ...layout,
  pinned: { ...layout.pinned, [key]: id },
});

/** Maps each pinned key to the index of its member. Keys that are pinned to a removed member are left out. */
export function pinnedPlaces({ members, pinned }: Layout): ReadonlyMap<string, number> {
  const places = new Map(members.map(({ id }, place) => [id, place]));
  return new Map(
    Object.entries(pinned).flatMap(([key, id]) => {
      const place = places.get(id);
      return place === undefined ? [] : [[key, place] as const];
    }),
  );
}
