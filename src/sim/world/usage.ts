/** Meters what the nodes of a group are billed for: requests, their execution time, and the bytes that they send. */

import type { Period } from '../../analysis/record/grid.js';
import { numbers, Track } from '../../analysis/record/track.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId, Reply } from '../../model/message.js';
import { CANCEL } from '../calls/request.js';
import { bytesOf } from './network-of.js';
import { defineObserver, type FamilyObserver, type ObservedNode } from './observed-run.js';
import type { World } from './world.js';

/** The usage of one group in the measured period. */
export interface Usage {
  requests: number;
  execution: Duration;
  bytes: number;
  /** The parts of `bytes` that went to nodes in other zones of the region, and in other regions. */
  betweenZones: number;
  betweenRegions: number;
}

export interface Metered {
  readonly group: string;
  readonly hasExecution: boolean;
  readonly hasTransfer: boolean;
}

interface Arrival {
  readonly at: Instant;
  readonly node: NodeId;
}

/** The maximum number of unanswered requests of a group. Beyond it, the older half is forgotten and not billed. */
const UNANSWERED_MAX = 1_000_000;

const USAGE = numbers(
  (): Usage => ({ requests: 0, execution: 0, bytes: 0, betweenZones: 0, betweenRegions: 0 }),
);

/**
 * Returns an observer whose result is the usage of each group in its period. The execution of a request ends when
 * the node answers or forwards it, when its sender cancels it, or when the node ends. One that a process is still working on when the
 * run ends counts until then. Any other has no execution time.
 */
export const usageObserver = (
  world: World,
  groups: readonly Metered[],
  periodOf: (group: string) => Period,
): FamilyObserver<ReadonlyMap<string, Usage>> =>
  defineObserver('usage', ({ now }) => {
    const { nodes } = world;
    const meters = new Map(
      groups.map((each) => [
        each.group,
        {
          ...each,
          usage: new Track(world.recorder, USAGE),
          arrivals: new Map<number, Arrival>(),
        },
      ]),
    );
    const byNode = nodes.map(({ group }) => meters.get(group.name));
    const bill = (usage: Track<Usage>, { at }: Arrival) =>
      usage.spread(at, now(), (cell, from, to) => {
        cell.execution += to - from;
      });
    const finish = (meter: ReturnType<typeof meters.get>, id: number) => {
      const arrival = meter?.arrivals.get(id);
      if (meter === undefined || arrival === undefined) return;
      meter.arrivals.delete(id);
      bill(meter.usage, arrival);
    };
    const begin = ({ id: node }: ObservedNode, id: number, count: number) => {
      const meter = byNode[node];
      if (meter === undefined) return;
      meter.usage.at(now()).requests += count;
      if (!meter.hasExecution || meter.arrivals.has(id)) return;
      if (meter.arrivals.size === UNANSWERED_MAX)
        meter.arrivals = new Map([...meter.arrivals].slice(UNANSWERED_MAX / 2));
      meter.arrivals.set(id, { at: now(), node });
    };
    return {
      received: (node, { id }) => begin(node, id, 1),
      beganOwn(node, { id, items = 1 }) {
        begin(node, id, items);
      },
      endedOwn: (node, { id }) => finish(byNode[node.id], id),
      changed({ id: node, mode }) {
        const meter = byNode[node];
        if (mode !== 'down' || meter === undefined) return;
        for (const [id, arrival] of meter.arrivals) if (arrival.node === node) finish(meter, id);
      },
      sent(from, to, message) {
        const { kind } = message;
        if (kind === CANCEL) finish(byNode[to], (message as Reply).id);
        const node = nodes[from]!;
        const meter = byNode[node.id];
        // A refusal on behalf of a node that is down is not billed to that node.
        if (meter === undefined || node.mode === 'down') return;
        if (meter.hasExecution && (kind === 'reply' || kind === 'request'))
          finish(meter, (message as Reply).id);
        if (!meter.hasTransfer || from === to) return;
        const bytes = bytesOf(world, node, nodes[to]!, message);
        const usage = meter.usage.at(now());
        usage.bytes += bytes;
        const here = node.site;
        const there = nodes[to]!.site;
        if (
          here === there ||
          here === undefined ||
          there === undefined ||
          nodes[to]!.group.model === undefined
        )
          return;
        if (here.region !== there.region) usage.betweenRegions += bytes;
        else if (here.zone !== undefined && there.zone !== undefined) usage.betweenZones += bytes;
      },
      finish() {
        for (const { usage, arrivals } of meters.values())
          for (const each of arrivals.values())
            if (nodes[each.node]!.processes?.requests || world.callers.calls.carrier?.tasksAt(each.node))
              bill(usage, each);
        return new Map(Array.from(meters, ([group, { usage }]) => [group, usage.total(periodOf(group))]));
      },
    };
  });
