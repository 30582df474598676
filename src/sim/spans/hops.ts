/** The hops of each node group and each edge (a pair of calling and called groups). */

import { edgeName } from '../../analysis/format.js';
import type { Part } from '../../analysis/results/system.js';
import { put } from '../../kernel/collect.js';
import { enqueues } from '../../model/extensions.js';
import type { Node } from '../world/node.js';
import type { Hop } from './span.js';

export type EdgeHops = ReturnType<typeof edgeHops>;
export type GroupHops = ReturnType<typeof groupHops>;

const waitFor = (what: string, at: string): Hop => ({
  hop: `wait for ${what} at ${at}`,
  at,
  part: 'blocked',
});

export class Hops {
  private readonly groups = new Map<string, GroupHops>();

  group({ group: { name } }: Node): GroupHops {
    return this.groups.get(name) ?? put(this.groups, name, groupHops(name));
  }

  edge(from: Node, to: string): EdgeHops {
    const { name, edges } = this.group(from);
    return edges.get(to) ?? put(edges, to, edgeHops(name, to));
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

/**
 * The hop for the time that a request spends at a node outside its queues and calls. A store with resources does its work
 * in their jobs, so a request spends the rest of its time there waiting.
 */
export function remainderAt({ group: { model } }: Node, group: GroupHops): Hop {
  if (enqueues.of(model) === true) return group.confirm;
  return model?.kind === 'store' && model.resources !== undefined ? group.commit : group.work;
}

function edgeHops(from: string, to: string) {
  const name = edgeName({ from, to });
  const hop = (what: string, part: Part): Hop => ({ hop: `${what} ${name}`, at: name, part });
  return {
    network: hop('network', 'network'),
    redirects: hop('redirects', 'network'),
    pool: hop('wait for a connection', 'pool'),
    handshake: hop('handshake', 'pool'),
    backoff: hop('backoff', 'backoff'),
    silence: hop('no response', 'silence'),
  };
}

function groupHops(name: string) {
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
    edges: new Map<string, EdgeHops>(),
  };
}
