/**
 * Restarts the processes of a group that are killed or crash, as the kubelet does.
 *
 * Source: "Pod Lifecycle" in the documentation of Kubernetes. The first restart is immediate. Further ones wait for 10 s,
 * 20 s, 40 s and so on, up to 5 minutes. A crash after 10 minutes of running counts as the first again.
 */
import type { Kill, PodUse } from '../../analysis/results/pods.js';
import { greatest } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import { crash, start } from '../world/lifecycle.js';
import type { GroupRestarts, Node } from '../world/node.js';
import type { World } from '../world/world.js';

const BACK_OFF_MIN = 10 * SECOND;
const BACK_OFF_MAX = 300 * SECOND;
const RESET_AFTER = 600 * SECOND;
/** The time until the callers of a group of fixed size learn of a change. It is the default of `lifecycle.discovery`. */
const DISCOVERY = SECOND;
const KILLS_MAX = 200;

const NO_MEMORY: NonNullable<Parameters<GroupRestarts['kill']>[2]> = {
  requests: 0,
  held_bytes: 0,
  leaked_bytes: 0,
};

const nextBackOff = (backOff: Duration): Duration =>
  Math.min(BACK_OFF_MAX, Math.max(BACK_OFF_MIN, 2 * backOff));

interface LeakKill {
  readonly at: Instant;
  readonly lifetime: Duration;
  readonly backOff: Duration;
  readonly version: Node['version'];
}

export class Restarts implements GroupRestarts {
  /** The back-off of each node's next restart. A node is absent until its instance has been killed. */
  private readonly backOffs = new Map<NodeId, Duration>();
  /** The last kill of each node that a leak has killed. */
  private readonly leakKills = new Map<Node, LeakKill>();
  private readonly counts = new Map<NodeId, number>();
  private readonly kills: Kill[] = [];
  private killCount = 0;
  private measured = 0;

  /** @param hasEndpoints whether callers stop using a node of a group of fixed size while it waits for its restart */
  constructor(
    private readonly world: World,
    readonly hasEndpoints: boolean,
  ) {}

  kill(node: Node, cause: Kill['cause'], memory = NO_MEMORY): void {
    const { world } = this;
    const { now } = world.kernel;
    const lifetime = now - node.startedAt;
    const backOff = lifetime >= RESET_AFTER ? 0 : (this.backOffs.get(node.id) ?? 0);
    this.backOffs.set(node.id, nextBackOff(backOff));
    if (memory.leaked_bytes > memory.held_bytes)
      this.leakKills.set(node, { at: now, lifetime, backOff, version: node.version });
    this.count(node);
    if (now < world.measures.timing!.duration && this.killCount++ < KILLS_MAX)
      this.kills.push({
        time_s: now / SECOND,
        node: node.name,
        cause,
        backOff_s: backOff / SECOND,
        ...memory,
      });
    crash(world, node, 0, cause === 'defect' ? 'crash' : 'out of memory');
    if (node.group.changes !== undefined) node.group.changes.restart(node, backOff);
    else this.restart(node, backOff);
  }

  count({ id }: Node): void {
    const { clock, warmUp, duration } = this.world.measures.timing!;
    this.counts.set(id, this.countOf(id) + 1);
    if (clock.now >= warmUp && clock.now < duration) this.measured++;
  }

  countOf(node: NodeId): number {
    return this.counts.get(node) ?? 0;
  }

  replaced({ id }: Node): void {
    this.backOffs.delete(id);
  }

  wasKilled({ id }: Node): boolean {
    return this.backOffs.has(id);
  }

  record(): Pick<PodUse, 'restarts' | 'kills' | 'killCount'> {
    return { restarts: this.measured, kills: [...this.kills], killCount: this.killCount };
  }

  /** The node that is nearest to the longest back-off, if a leak will take it there and has not done so yet. */
  crashLoop(): NonNullable<PodUse['memory']>['crashLoop'] {
    const looping = [...this.leakKills].filter(
      ([node, { lifetime, version }]) =>
        lifetime < RESET_AFTER && node.exists && node.version === version && this.wasKilled(node),
    );
    const [node, last] = greatest(looping, ([, { backOff }]) => backOff) ?? [];
    if (node === undefined || last === undefined || last.backOff === BACK_OFF_MAX) return undefined;
    let end = last.at + BACK_OFF_MAX;
    for (let backOff = last.backOff; backOff < BACK_OFF_MAX; backOff = nextBackOff(backOff))
      end += backOff + last.lifetime;
    return {
      node: node.name,
      lifetime_s: last.lifetime / SECOND,
      backOff_s: last.backOff / SECOND,
      needs_s: 60 * Math.ceil(end / SECOND / 60),
    };
  }

  private restart(node: Node, backOff: Duration): void {
    const { world } = this;
    const control = world.control!;
    const list = (isListed: boolean) => {
      if (backOff === 0 || !this.hasEndpoints) return;
      control.after(DISCOVERY, () => {
        node.isListed = isListed;
        control.listingChanged(node.group);
      });
    };
    const startIfReachable = (): void => {
      if (node.outages > 0) control.after(SECOND, startIfReachable);
      else {
        if (node.mode === 'down') start(world, node);
        list(true);
      }
    };
    list(false);
    control.after(backOff, startIfReachable);
  }
}
