/** Records when too few replicas of a group are up and connected to form its quorum, and when the quorum returns. */

import type { NodeId } from '../../model/message.js';
import type { WorldCore } from './core.js';
import { isUpOrCollecting } from './node.js';

export class Quorums {
  private readonly lost = new Set<string>();
  /** The replicas as last known. A model cannot name them while all of them are down. */
  private readonly replicas = new Map<string, readonly NodeId[]>();

  constructor(private readonly world: Pick<WorldCore, 'groups' | 'nodes' | 'network' | 'recorder'>) {}

  /** Called when a node has started, crashed, paused or resumed, or a partition has begun or ended. */
  check(): void {
    const { recorder, groups, nodes } = this.world;
    for (const { name: group, model, members } of groups.values()) {
      if (model?.quorum === undefined || members.length === 0) continue;
      const named = model.replicas?.(members.map((id) => ({ id, state: nodes[id]!.state }))) ?? members;
      if (named.length > 0) this.replicas.set(group, named);
      const replicas = this.replicas.get(group) ?? members;
      const needed = model.quorum(nodes[members[0]!]!.ctx.params, replicas.length);
      const isLost = !this.areConnected(replicas, needed);
      if (isLost === this.lost.has(group)) continue;
      if (isLost) this.lost.add(group);
      else this.lost.delete(group);
      const state = isLost ? `lost (needs ${needed} of ${replicas.length} nodes)` : 'restored';
      recorder.event('state', group, 'quorum', state);
    }
  }

  /** Whether a running replica can exchange messages with enough running replicas, including itself. */
  private areConnected(replicas: readonly NodeId[], enough: number): boolean {
    const { nodes, network } = this.world;
    const up = replicas.filter((id) => isUpOrCollecting(nodes[id]!));
    const isCut = (a: NodeId, b: NodeId) =>
      network.rules.some((rule) => rule.action !== 'copy' && (rule.blocks(a, b) || rule.blocks(b, a)));
    return up.length >= enough && up.some((a) => up.filter((b) => a === b || !isCut(a, b)).length >= enough);
  }
}
