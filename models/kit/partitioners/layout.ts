/** Creates layouts, applies membership changes to them, and builds partitioners from them. */
import { invariant } from '../../../src/kernel/invariant.js';
import { ALGORITHMS } from './algorithms.js';
import { withMembers } from './change.js';
import type { Algorithm, Change, Layout, Member, Partitioner, Settings } from './types.js';

export const DEFAULTS: Settings = {
  hash: 'murmur3-128',
  raw: false,
  points: 100,
  probes: 21,
  tableSize: 65537,
  bound: 1.25,
  capacity: 0,
  slots: 1024,
  shardSize: 2,
};

export function algorithmOf(name: string): Algorithm {
  const found = ALGORITHMS.find((each) => each.name === name);
  invariant(found !== undefined, `a partitioning algorithm named ${name} exists`);
  return found;
}

/** A member, by default with weight 1 and without a zone. */
export const member = (id: string, weight = 1, zone = ''): Member => ({ id, weight, zone });

/** Creates the initial layout. The order of the members matters for the algorithms modulo, jump and range. */
export function layoutOf(
  algorithm: string,
  members: readonly Member[],
  settings: Partial<Settings> = {},
): Layout {
  invariant(new Set(members.map(({ id }) => id)).size === members.length, 'member ids are distinct');
  const { start, defaults } = algorithmOf(algorithm);
  const layout: Layout = {
    algorithm,
    members,
    settings: { ...DEFAULTS, ...defaults, ...settings },
    bounds: [],
    pinned: {},
    table: [],
    vacant: [],
  };
  return start?.(layout) ?? layout;
}

/** The layout after a change. New members are added at the end. */
export function changed(layout: Layout, change: Change): Layout {
  const { change: own = withMembers } = algorithmOf(layout.algorithm);
  return own(layout, change);
}

export const partitionerOf = (layout: Layout): Partitioner => algorithmOf(layout.algorithm).build(layout);
