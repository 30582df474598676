/**
 * Topologies: which members a member sends operations to, and whether it forwards those of others (Kleppmann,
 * "Designing Data-Intensive Applications", 2017, chapter 5, "Multi-Leader Replication Topologies").
 *
 * In a ring, operations travel in one direction. Members are identified by their index.
 */
import type { Params } from './types.js';

export interface Links {
  /** Members that new operations are sent to. */
  readonly downstream: readonly number[];
  /** Members to compare with in anti-entropy, which uses links in both directions. */
  readonly neighbours: readonly number[];
  /** Whether this member forwards the operations of other members. */
  readonly relays: boolean;
}

export function linksOf(topology: Params['topology'], self: number, count: number): Links {
  const others = Array.from({ length: count }, (_, index) => index).filter((index) => index !== self);
  if (topology === 'all-to-all') return { downstream: others, neighbours: others, relays: false };
  if (topology === 'star') {
    const spokes = self === 0 ? others : others.slice(0, 1);
    return { downstream: spokes, neighbours: spokes, relays: self === 0 };
  }
  const next = (self + 1) % count;
  const previous = (self + count - 1) % count;
  return {
    downstream: others.filter((index) => index === next),
    neighbours: others.filter((index) => index === next || index === previous),
    relays: true,
  };
}
