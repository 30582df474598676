/**
 * A client library's map of slots to owners: initially the first configuration, later updated by redirects, as in Redis
 * Cluster. Older updates are ignored.
 */
import type { Json, NodeId, Router } from '../../../src/model/index.js';
import { firstConfig, slotOfKey } from './assignment.js';
import type { Config } from './messages.js';
import type { Group } from './types.js';

/** Owners by slot. */
interface Owners {
  readonly version: number;
  readonly owners: readonly NodeId[];
}

/** All callers that know a configuration share one map. */
const byConfig = new WeakMap<Config, Json>();

export const ownersKnown = (config: Config): Json =>
  byConfig.getOrInsertComputed(config, ({ version, views }) => ({
    version,
    owners: views.map(({ owner }) => owner),
  }));

export const router = (group: Group): Router =>
  routerOf(ownersKnown(firstConfig(group).config) as unknown as Owners, group);

const routerOf = (known: Owners, group: Group): Router => ({
  nodeFor: ({ key = null }) => known.owners[slotOfKey(key, group.params)]!,
  learn(routing) {
    const received = routing as unknown as Owners;
    return received.version > known.version ? routerOf(received, group) : routerOf(known, group);
  },
});
