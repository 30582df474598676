/** The statistics that tracing collects for each node group and each edge (a pair of calling and called groups). */

import { edgeName } from '../../analysis/format.js';
import type { Part } from '../../analysis/results/system.js';
import { put } from '../../kernel/collect.js';
import { enqueues } from '../../model/extensions.js';
import type { Node } from '../world/node.js';
import { SpanCounts } from './counts.js';
import type { Gauge } from './gauge.js';
import { Sampler } from './sampler.js';
import { createSeries, type Period } from './series.js';
import type { Hop } from './span.js';

export type EdgeRecord = ReturnType<typeof edgeRecord>;
export type GroupRecord = ReturnType<typeof groupRecord>;

/** The statistics to which the requests at one node are added. */
export interface NodeRecord {
  readonly group: GroupRecord;
  /** The node's own counts, or `undefined` if it is the only member of its group. */
  readonly member: SpanCounts | undefined;
  /** The hop for the time that a request spends at the node outside its queues and calls. */
  readonly hop: Hop;
}

const waitFor = (what: string, at: string): Hop => ({
  hop: `wait for ${what} at ${at}`,
  at,
  part: 'blocked',
});

export class Ledger {
  /** The records of all edges, in the order in which the edges were first used. */
  readonly edges: EdgeRecord[] = [];
  readonly groups = new Map<string, GroupRecord>();
  /** Indexed by node id. */
  private readonly nodes: (NodeRecord | undefined)[] = [];

  constructor(readonly period: Period) {}

  group({ group: { name } }: Node): GroupRecord {
    return this.groups.get(name) ?? put(this.groups, name, groupRecord(name, this.period));
  }

  edge(from: Node, to: string): EdgeRecord {
    const { name, edges } = this.group(from);
    if (!edges.has(to)) this.edges.push(put(edges, to, edgeRecord(name, to, this.period)));
    return edges.get(to)!;
  }

  node(node: Node): NodeRecord {
    return this.nodes[node.id] ?? this.addNode(node);
  }

  private addNode(node: Node): NodeRecord {
    const group = this.group(node);
    const member = node.group.members.length === 1 ? undefined : put(group.members, node, new SpanCounts());
    const record = { group, member, hop: remainderAt(node, group) };
    while (this.nodes.length < node.id) this.nodes.push(undefined);
    this.nodes[node.id] = record;
    return record;
  }

  /** Returns the critical-path entry (hop) for the time that requests wait for a resource of the node's group. */
  queue(node: Node, resource: string, isOwnQueue: boolean): Hop {
    const { name: at, queues } = this.group(node);
    const hop = isOwnQueue ? `${resource} at ${at}` : `queue for ${resource} at ${at}`;
    return queues.get(resource) ?? put(queues, resource, { hop, at, part: 'queue' });
  }

  /** Returns the hop for a wait that a model reports. `what` is a text such as `a lock`. */
  wait(node: Node, what: string): Hop {
    const { name, waits } = this.group(node);
    return waits.get(what) ?? put(waits, what, waitFor(what, name));
  }
}

/** A store with resources does its work in their jobs, so a request spends the rest of its time there waiting. */
function remainderAt({ group: { model } }: Node, group: GroupRecord): Hop {
  if (enqueues.of(model) === true) return group.confirm;
  return model?.kind === 'store' && model.resources !== undefined ? group.commit : group.work;
}

function edgeRecord(from: string, to: string, period: Period) {
  const name = edgeName({ from, to });
  const hop = (what: string, part: Part): Hop => ({ hop: `${what} ${name}`, at: name, part });
  return {
    from,
    to,
    name,
    hops: {
      network: hop('network', 'network'),
      redirects: hop('redirects', 'network'),
      pool: hop('wait for a connection', 'pool'),
      handshake: hop('handshake', 'pool'),
      backoff: hop('backoff', 'backoff'),
      silence: hop('no response', 'silence'),
    },
    calls: new SpanCounts(),
    sampler: new Sampler(period),
    counts: { oneWay: 0, attempts: 0, sent: 0, failed: 0, retries: 0, repeated: 0, hedges: 0 },
    /** One gauge for each pair of caller and callee. */
    pools: [] as Gauge[],
    breakers: [] as Gauge[],
    /** Time series with one value per attempt: whether it failed, and whether it was a retry. */
    failing: createSeries(period),
    retrying: createSeries(period),
    /** Time series with one value per one-way or forwarded request. */
    passing: createSeries(period),
  };
}

function groupRecord(name: string, period: Period) {
  return {
    name,
    work: { hop: `work at ${name}`, at: name, part: 'work' } satisfies Hop,
    /** At a message broker, a publisher waits for the disk, replicas or free space. */
    confirm: waitFor('a confirm', name),
    commit: waitFor('a commit or replicas', name),
    inbox: { hop: `pause or delay of ${name}`, at: name, part: 'queue' } satisfies Hop,
    throttling: { hop: `CPU throttling at ${name}`, at: name, part: 'queue' } satisfies Hop,
    collection: { hop: `garbage collection at ${name}`, at: name, part: 'queue' } satisfies Hop,
    queues: new Map<string, Hop>(),
    waits: new Map<string, Hop>(),
    edges: new Map<string, EdgeRecord>(),
    visits: new SpanCounts(),
    sampler: new Sampler(period),
    members: new Map<Node, SpanCounts>(),
    resources: [] as Gauge[],
    /** The working time of each request. In long runs, it comes from a sample. */
    working: createSeries(period),
  };
}
