/**
 * Periodically samples the data that the members of a group store. Samples are taken between events.
 *
 * A group is sampled only if an expectation refers to its data. Sampling schedules nothing and changes nothing, so it
 * does not affect events or the digest.
 */

import type { ContentsRecord } from '../../analysis/run-record.js';
import { createDigest } from '../../kernel/digest.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId, Request } from '../../model/message.js';
import { handlerOf } from './handlers.js';
import { type Group, isUpOrCollecting, type Node } from './node.js';
import type { World } from './world.js';

export interface ContentsSampler {
  /** Takes a sample. */
  sample(): void;
  /** Returns the samples so far and one of the present. `every` is the interval between samples. */
  record(every: Duration): ContentsRecord;
}

export function createCheckpoints(world: World, group: Group): ContentsSampler {
  const members = group.members.map((id) => ({
    id,
    series: [] as { at: Instant; digest: string | undefined }[],
  }));
  const requested = { at: 0 };
  noteRequests(world, group, requested);
  const sampled = ({ id, series }: (typeof members)[number]) => {
    const digest = digestOf(contentsOf(world, world.nodes[id]!));
    return series.length > 0 && series.at(-1)!.digest === digest ? [] : [{ at: world.kernel.now, digest }];
  };
  return {
    sample() {
      for (const member of members) member.series.push(...sampled(member));
    },
    record(every) {
      const cutOff = cutOffFromOthers(world, group.members);
      const replicas = replicasOf(world, group);
      return {
        group: group.name,
        every,
        requestedAt: requested.at,
        members: members
          .filter(({ id }) => world.nodes[id]!.isHonest)
          .map(({ id, series }) => {
            const node = world.nodes[id]!;
            const cut = cutOff.has(id) ? 'cut off' : undefined;
            const out =
              node.mode !== 'up' && !isUpOrCollecting(node)
                ? node.mode
                : replicas.has(id)
                  ? cut
                  : 'no replica';
            return {
              node: node.name,
              series: series.concat(sampled({ id, series })),
              out,
              last: contentsOf(world, node),
            };
          }),
      };
    },
  };
}

/** Wraps the group's handlers to record when nodes start processing a request that may change something. */
function noteRequests(world: World, group: Group, requested: { at: Instant }): void {
  const handler = handlerOf(group, 'request');
  if (handler === undefined) return;
  group.handlers[handler.id] = {
    ...handler,
    run(state, message, ctx) {
      if (!world.kinds.isRead((message as Request).f)) requested.at = world.kernel.now;
      return handler.run(state, message, ctx);
    },
  };
}

/** Members that should hold a copy, according to the model. */
function replicasOf(world: World, { members, model }: Group): ReadonlySet<NodeId> {
  const views = members.map((id) => ({ id, state: world.nodes[id]!.state }));
  return new Set(model?.replicas?.(views) ?? members);
}

/**
 * Returns the node's data, or `undefined` if the node is down or holds no copy. An exception is attributed to the model
 * and fails the run.
 */
function contentsOf(world: World, node: Node): Json | undefined {
  const { model } = node.group;
  if (node.state === undefined || model?.contents === undefined) return undefined;
  try {
    const contents = model.contents(node.state) as unknown;
    if (contents === undefined || isJson(contents)) return contents;
    reportUnreadable(world, node, 'are not JSON: they contain a Map, a Set or a class instance');
  } catch (error) {
    reportUnreadable(
      world,
      node,
      `could not be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  return undefined;
}

function reportUnreadable(world: World, node: Node, what: string): void {
  const explanation = `the contents of ${node.name} ${what}`;
  if (world.violations.some((each) => each.explanation === explanation)) return;
  world.violations.push({
    group: node.group.name,
    rule: 'contents',
    at: world.kernel.now,
    node: node.name,
    explanation,
  });
}

function isJson(value: unknown): value is Json {
  if (value === null || ['string', 'number', 'boolean'].includes(typeof value)) return true;
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.every(isJson);
  const proto: unknown = Object.getPrototypeOf(value);
  return (proto === Object.prototype || proto === null) && Object.values(value as object).every(isJson);
}

function digestOf(contents: Json | undefined): string | undefined {
  if (contents === undefined) return undefined;
  const digest = createDigest();
  digest.json(contents);
  return digest.hex();
}

/**
 * Returns the members that a fault still separates from the others at the end of the run. Repeatedly removes the
 * members that reach the fewest others, until the remaining members all reach each other in both directions.
 */
function cutOffFromOthers({ network, nodes }: World, members: readonly NodeId[]): ReadonlySet<NodeId> {
  const cutOff = new Set<NodeId>();
  const { rules } = network;
  if (rules.length === 0) return cutOff;
  const apart = (a: NodeId, b: NodeId) => rules.some((rule) => rule.blocks(a, b) || rule.blocks(b, a));
  const left = members.filter((id) => isUpOrCollecting(nodes[id]!));
  for (;;) {
    const kept = left.filter((id) => !cutOff.has(id));
    const unreached = kept.map((id) => kept.filter((other) => other !== id && apart(id, other)).length);
    const most = Math.max(0, ...unreached);
    if (most === 0) return cutOff;
    cutOff.add(kept[unreached.lastIndexOf(most)]!);
  }
}
