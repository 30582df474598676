/** Computes the metrics of edges and node groups from their records. `time` is the measured time in ns. */

import type { EdgeMetrics, NodeMetrics } from '../../analysis/results/system.js';
import { groupedBy, sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { Node } from '../world/node.js';
import { SpanCounts } from './counts.js';
import { type Gauge, resourceMetrics } from './gauge.js';
import type { EdgeRecord, GroupRecord } from './ledger.js';
import { ratio } from './series.js';

const MEMBERS_MAX = 12;

/** `meanSize` is the mean number of callers, if their group changes size. */
export function edgeMetrics(edge: EdgeRecord, time: number, meanSize: number | undefined): EdgeMetrics {
  const { from, to, calls, counts, pools, breakers } = edge;
  const open = sumOf(breakers, ({ fullTime }) => fullTime) / SECOND;
  return {
    from,
    to,
    ...calls.metrics(time),
    oneWay_per_s: ratio(counts.oneWay, time / SECOND),
    attempts_per_s: ratio(counts.sent, time / SECOND),
    attemptsFailed: ratio(counts.failed, counts.attempts),
    retriesPerCall: ratio(counts.retries, Math.max(1, calls.began - counts.repeated)),
    hedgesPerCall: ratio(counts.hedges, calls.began),
    breakerOpen_s: breakers.length === 0 ? null : open / breakers.length,
    ...(pools.length > 0 && { pool: resourceMetrics(pools, time, meanSize) }),
  };
}

export function nodeMetrics(group: GroupRecord, nodes: readonly Node[], time: number): NodeMetrics {
  const meanSize = nodes[0]!.group.changes?.meanSize();
  const served = (name: string, counts: SpanCounts, gauges: readonly Gauge[]) => ({
    name,
    ...counts.metrics(time),
    abandoned: ratio(counts.abandoned, counts.times.working),
    resources: [...groupedBy(gauges, (gauge) => gauge.name).values()].map((all) =>
      resourceMetrics(all, time, meanSize),
    ),
  });
  const idle = new SpanCounts();
  const countsOf = (node: Node) => group.members.get(node) ?? idle;
  const gauges = groupedBy(group.resources, ({ node }) => node);
  // A node of a group that changes size hosts several instances in turn, so its own totals mean nothing.
  const members = (nodes.length > 1 && meanSize === undefined ? nodes : [])
    .toSorted((a, b) => countsOf(b).time - countsOf(a).time)
    .slice(0, MEMBERS_MAX)
    .sort((a, b) => a.id - b.id)
    .map((node) => served(node.name, countsOf(node), gauges.get(node.name) ?? []));
  return {
    ...served(group.name, group.visits, group.resources),
    count: meanSize === undefined ? nodes.length : Math.ceil(meanSize),
    members,
  };
}
