/** The figures of edges and nodes, from their records. `time` is the measured time in ns. */

import type { EdgeFigures, NodeFigures } from '../../analysis/results/system.js';
import { groupedBy, sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { Node } from '../world/node.js';
import { type Gauge, resourceFigures } from './gauge.js';
import type { EdgeRecord, GroupRecord } from './ledger.js';
import { ratio } from './series.js';
import { Tally } from './tally.js';

const MEMBERS_MAX = 12;

export function edgeFigures(edge: EdgeRecord, time: number): EdgeFigures {
  const { from, to, calls, counts, pools, breakers } = edge;
  const open = sumOf(breakers, ({ fullTime }) => fullTime) / SECOND;
  return {
    from,
    to,
    ...calls.figures(time),
    oneWay_per_s: ratio(counts.oneWay, time / SECOND),
    attempts_per_s: ratio(counts.sent, time / SECOND),
    attemptsFailed: ratio(counts.failed, counts.attempts),
    retriesPerCall: ratio(counts.retries, Math.max(1, calls.began - counts.repeated)),
    hedgesPerCall: ratio(counts.hedges, calls.began),
    breakerOpen_s: breakers.length === 0 ? null : open / breakers.length,
    ...(pools.length > 0 && { pool: resourceFigures(pools, time) }),
  };
}

export function nodeFigures(group: GroupRecord, nodes: readonly Node[], time: number): NodeFigures {
  const served = (name: string, tally: Tally, gauges: readonly Gauge[]) => ({
    name,
    ...tally.figures(time),
    abandoned: ratio(tally.abandoned, tally.times.working),
    resources: [...groupedBy(gauges, (gauge) => gauge.name).values()].map((all) =>
      resourceFigures(all, time),
    ),
  });
  const idle = new Tally();
  const tallyOf = (node: Node) => group.members.get(node) ?? idle;
  const gauges = groupedBy(group.resources, ({ node }) => node);
  const members = (nodes.length > 1 ? nodes : [])
    .toSorted((a, b) => tallyOf(b).time - tallyOf(a).time)
    .slice(0, MEMBERS_MAX)
    .sort((a, b) => a.id - b.id)
    .map((node) => served(node.name, tallyOf(node), gauges.get(node.name) ?? []));
  return { ...served(group.name, group.visits, group.resources), count: nodes.length, members };
}
