/** One instance of a group that changes size. */
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { FIRST_VERSION, type Instance, type Phase } from '../../model/control-plane.js';
import type { NodeId } from '../../model/message.js';
import type { Amounts } from '../pods/resources.js';
import type { CpuHost, FailBy, MemoryHost, Node, SlowBy } from '../world/node.js';
import type { Lifecycle } from './lifecycle.js';

export class Pod implements Instance {
  phase: Phase = 'pending';
  version = FIRST_VERSION;
  /** Whether callers should send requests to the pod. They learn of a change after a delay. */
  isEndpoint = false;
  startedAt: Instant = Infinity;
  changedAt: Instant;
  /** When it first became ready. */
  readyAt: Instant = Infinity;
  /** A counter that is incremented whenever the pod's scheduled steps become obsolete. */
  epoch = 0;
  /** The machine on which it runs. */
  host: Pod | undefined;
  /** For a machine, the pods that run on it. */
  readonly guests = new Set<Pod>();
  /** For a machine with limited CPU, the cores for which its pods compete. */
  cores: CpuHost | undefined;
  /** For a machine with limited memory, what its pods use. */
  memory: MemoryHost | undefined;
  site: Node['site'];
  isReachable = true;
  slowBy: SlowBy | undefined;
  refusal: FailBy | undefined;

  constructor(
    public node: NodeId,
    readonly createdAt: Instant,
    readonly requests: Amounts,
    /** Only the CPU use that is not simulated as work. */
    private readonly startup: Pick<Lifecycle, 'startCpu' | 'warmUpCpu' | 'warmUp'>,
    private readonly clock: { readonly now: Instant },
  ) {
    this.changedAt = createdAt;
  }

  startupCpu(): number {
    if (this.createdAt === -Infinity) return 0;
    const { startCpu, warmUpCpu, warmUp } = this.startup;
    const { now } = this.clock;
    const starting = Math.max(0, Math.min(now, this.readyAt) - this.startedAt);
    return startCpu * starting + warmUpCpu * Math.min(warmUp, Math.max(0, now - this.readyAt));
  }
}

export const RANKS: Readonly<Record<Phase, number>> = {
  pending: 0,
  starting: 1,
  unready: 1,
  ready: 2,
  terminating: 3,
};

const requestedOf = ({ guests }: Pod, key: keyof Amounts): number =>
  sumOf([...guests], ({ requests }) => requests[key] ?? 0);

/** Orders machines by the CPU that their pods request, then by the memory, and then by the number of pods. */
export const byLoad = (a: Pod, b: Pod): number =>
  a.guests.size + b.guests.size === 0
    ? 0
    : Math.round(1000 * (requestedOf(a, 'cpu') - requestedOf(b, 'cpu'))) ||
      requestedOf(a, 'memory') - requestedOf(b, 'memory') ||
      a.guests.size - b.guests.size;

/**
 * Orders pods for removal, as Kubernetes does when it scales down. Pods without a machine go first, then pending pods,
 * unready pods, pods on fuller machines, and pods that became ready more recently. Among machines, the emptiest goes
 * first.
 */
export const inOrderOfRemoval = (a: Pod, b: Pod): number =>
  RANKS[a.phase] - RANKS[b.phase] ||
  Number(a.host !== undefined) - Number(b.host !== undefined) ||
  byLoad(a, b) ||
  (b.host?.guests.size ?? 0) - (a.host?.guests.size ?? 0) ||
  (a.changedAt === b.changedAt ? b.node - a.node : b.changedAt - a.changedAt);
