/** Records the periods in which too few replicas of a group are up and connected to form its quorum. */

import type { TimelineEvent } from '../../analysis/results/system.js';
import { greatest } from '../../kernel/collect.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import { isUpOrCollecting } from '../world/node.js';
import type { WorldView } from '../world/options.js';

/** A period without a quorum, in which the number of connected replicas is constant. */
interface Loss {
  readonly group: string;
  readonly connected: number;
  readonly replicas: number;
  readonly needed: number;
  readonly from: Instant;
  to: Instant;
}

export class Quorums {
  /** For each group, the longest period that has ended, and the one that has not. */
  private readonly longest = new Map<string, Loss>();
  private readonly open = new Map<string, Loss>();
  /** The replicas as last known. A model cannot name them while all of them are down. */
  private readonly replicas = new Map<string, readonly NodeId[]>();

  constructor(private readonly world: WorldView) {}

  check(): void {
    const { kernel, groups, nodes } = this.world;
    for (const { name: group, model, members } of groups.values()) {
      if (model?.quorum === undefined || members.length === 0) continue;
      const named = model.replicas?.(members.map((id) => ({ id, state: nodes[id]!.state }))) ?? members;
      if (named.length > 0) this.replicas.set(group, named);
      const replicas = this.replicas.get(group) ?? members;
      const needed = model.quorum(nodes[members[0]!]!.ctx.params, replicas.length);
      const connected = this.connectedAmong(replicas, needed);
      if (this.open.get(group)?.connected === connected) continue;
      this.close(group, kernel.now);
      if (connected < needed)
        this.open.set(group, {
          group,
          connected,
          replicas: replicas.length,
          needed,
          from: kernel.now,
          to: Infinity,
        });
    }
  }

  /** Adds the longest period of each group to a timeline, after the faults that began at the same time. */
  addedTo(timeline: readonly TimelineEvent[], end: Instant): readonly TimelineEvent[] {
    for (const group of [...this.open.keys()]) this.close(group, end);
    let all = timeline;
    for (const loss of this.longest.values()) {
      const event = eventOf(loss, end);
      const before = all.findLastIndex(
        ({ time_s, kind }) => time_s < event.time_s || (time_s === event.time_s && kind === 'fault'),
      );
      all = all.toSpliced(before + 1, 0, event);
    }
    return all;
  }

  private close(group: string, at: Instant): void {
    const loss = this.open.get(group);
    this.open.delete(group);
    if (loss === undefined || at <= loss.from) return;
    loss.to = at;
    this.longest.set(group, greatest([this.longest.get(group) ?? loss, loss], ({ from, to }) => to - from)!);
  }

  /** The most running replicas that one of them can exchange messages with, including itself. It stops at `enough`. */
  private connectedAmong(replicas: readonly NodeId[], enough: number): number {
    const { nodes, network } = this.world;
    const up = replicas.filter((id) => isUpOrCollecting(nodes[id]!));
    const isCut = (a: NodeId, b: NodeId) =>
      network.rules.some((rule) => rule.action !== 'copy' && (rule.blocks(a, b) || rule.blocks(b, a)));
    let most = 0;
    for (const a of up) {
      most = Math.max(most, up.filter((b) => a === b || !isCut(a, b)).length);
      if (most >= Math.min(enough, up.length)) break;
    }
    return most;
  }
}

function eventOf({ group, connected, replicas, needed, from, to }: Loss, end: Instant): TimelineEvent {
  const count = connected === 0 ? 'none' : `only ${connected}`;
  const state = connected > 1 ? 'are up and connected' : 'is up and connected';
  return {
    time_s: from / SECOND,
    ...(to < end && { until_s: to / SECOND }),
    kind: 'no quorum',
    at: group,
    text: `A quorum of ${group} needs ${needed} of its ${replicas} nodes, but ${count} ${state}.`,
  };
}
