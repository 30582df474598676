/**
 * Restarts the processes of a group that are killed or crash, as the kubelet does.
 *
 * Source: "Pod Lifecycle" in the documentation of Kubernetes. The first restart is immediate. Further ones wait for 10 s,
 * 20 s, 40 s and so on, up to 5 minutes. A crash after 10 minutes of running counts as the first again.
 */

import { killText } from '../../analysis/pod-text.js';
import { numbers, Track } from '../../analysis/record/track.js';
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
const COUNTS = numbers(() => ({ restarts: 0, killCount: 0 }));

const NO_MEMORY: NonNullable<Parameters<GroupRestarts['kill']>[2]> = {
  requests: 0,
  held_bytes: 0,
  leaked_bytes: 0,
};

const nextBackOff = (backOff: Duration): Duration =>
  Math.min(BACK_OFF_MAX, Math.max(BACK_OFF_MIN, 2 * backOff));

/** The longest time in which a back-off can grow to its maximum: six lives just short of a reset, and seven back-offs. */
const GROWTH_MAX = 6 * RESET_AFTER + 610 * SECOND;

type CrashLoop = NonNullable<PodUse['crashLoop']>;

interface LastKill extends Pick<CrashLoop, 'cause'> {
  readonly at: Instant;
  readonly lifetime: Duration;
  readonly backOff: Duration;
  readonly version: Node['version'];
}

export class Restarts implements GroupRestarts {
  /** The back-off of each node's next restart. A node is absent until its instance has been killed. */
  private readonly backOffs = new Map<NodeId, Duration>();
  private readonly lastKills = new Map<Node, LastKill>();
  /** When the first process of each version was killed. */
  private readonly firstKills = new Map<Node['version'], Instant>();
  private readonly counts = new Map<NodeId, number>();
  private readonly kills: Kill[] = [];
  private readonly track;

  /** @param hasEndpoints whether callers stop using a node of a group of fixed size while it waits for its restart */
  constructor(
    private readonly world: World,
    readonly hasEndpoints: boolean,
  ) {
    this.track = new Track(world.recorder, COUNTS);
  }

  kill(node: Node, cause: Kill['cause'], memory = NO_MEMORY): void {
    const { world } = this;
    const { now } = world.kernel;
    const lifetime = now - node.startedAt;
    const backOff = lifetime >= RESET_AFTER ? 0 : (this.backOffs.get(node.id) ?? 0);
    this.backOffs.set(node.id, nextBackOff(backOff));
    const { version } = node;
    const why = cause === 'defect' ? cause : memory.leaked_bytes > memory.held_bytes ? 'leak' : 'load';
    this.lastKills.set(node, { at: now, lifetime, backOff, version, cause: why });
    if (!this.firstKills.has(version)) this.firstKills.set(version, now);
    this.count(node);
    const kill = { time_s: now / SECOND, node: node.name, cause, backOff_s: backOff / SECOND, ...memory };
    this.track.at(now).killCount++;
    if (this.kills.length < KILLS_MAX) this.kills.push(kill);
    world.recorder.event('kill', node.name, 'process', killText(kill));
    crash(world, node, 0, cause === 'defect' ? 'crash' : 'out of memory');
    if (node.group.changes !== undefined) node.group.changes.restart(node, backOff);
    else this.restart(node, backOff);
  }

  count({ id }: Node): void {
    this.counts.set(id, this.countOf(id) + 1);
    this.track.at(this.world.kernel.now).restarts++;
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

  record(to = Infinity): Pick<PodUse, 'restarts' | 'kills' | 'killCount'> {
    // A kill in the warm-up counts too, because its back-off can outlast the run.
    return {
      ...this.track.total({ from: 0, to }),
      kills: this.kills.filter(({ time_s }) => time_s < to / SECOND),
    };
  }

  /** The node that is nearest to the longest back-off, if further kills would take it there and none has done so yet. */
  crashLoop(): CrashLoop | undefined {
    const { now } = this.world.kernel;
    const ageOf = (node: Node) => (node.mode === 'down' ? 0 : now - node.startedAt);
    const looping = [...this.lastKills].flatMap(([node, last]) => {
      const isSameInstance = node.exists && node.version === last.version && this.wasKilled(node);
      if (!isSameInstance || Math.max(last.lifetime, ageOf(node)) >= RESET_AFTER) return [];
      // A load that has passed kills no more, which a process shows by outliving the one before it.
      const recurs = last.cause !== 'load' || (last.backOff > 0 && ageOf(node) <= 2 * last.lifetime);
      return { ...last, node, recurs };
    });
    const last = greatest(looping, ({ backOff, recurs }) => backOff + Number(recurs) * BACK_OFF_MAX);
    if (last === undefined || last.backOff === BACK_OFF_MAX) return undefined;
    // Kills that are rare never reach the longest back-off.
    const settledAt = this.firstKills.get(last.version)! + GROWTH_MAX;
    if (now >= settledAt) return undefined;
    let end = Math.max(now, last.at + BACK_OFF_MAX);
    for (let backOff = last.backOff; backOff < BACK_OFF_MAX; backOff = nextBackOff(backOff))
      end += backOff + last.lifetime;
    return {
      node: last.node.name,
      cause: last.cause,
      recurs: last.recurs,
      lifetime_s: last.lifetime / SECOND,
      backOff_s: last.backOff / SECOND,
      needs_s: 60 * Math.ceil(Math.min(end, settledAt) / SECOND / 60),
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
