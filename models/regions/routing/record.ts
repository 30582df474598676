/** Tracks the health of a name's addresses, and chooses an address for each query. */
import {
  CONNECT,
  type Context,
  type NameQuery,
  type NodeId,
  type Process,
  type Request,
} from '../../../src/model/index.js';
import { isRemovedBy, watchChecks } from '../../kit/failed-checks.js';
import { keyOf } from '../../kit/partitioners/key.js';
import type { routingParams } from './params.js';

interface Probe {
  readonly node: NodeId;
  passing: boolean;
  /**
   * `against` counts the checks whose result differed from `passing`. `agreed` counts the consecutive checks whose
   * result matched it.
   */
  against: number;
  agreed: number;
}

export interface Target {
  readonly group: string;
  readonly weight: number;
  readonly probes: readonly Probe[];
  healthy: boolean;
  /** Counts the changes of `healthy`, so that an outdated timer can be recognised. */
  changes: number;
  announced: boolean;
}

export interface State {
  readonly targets: readonly Target[];
  /** The number of consecutive passed checks after which earlier failures are forgotten. */
  readonly forgetAfter: number;
  /** The groups that an administrator has selected. They are used even if they are unhealthy. */
  forced: readonly Target[] | undefined;
}

export interface Routing {
  params: ReturnType<typeof routingParams>;
  state: State;
  messages:
    | Request
    | { readonly kind: 'check'; readonly target: number; readonly probe: number }
    | { readonly kind: 'settled'; readonly target: number; readonly changes: number };
}

type Ctx = Pick<
  Context<Routing>,
  | 'params'
  | 'after'
  | 'call'
  | 'controlPlane'
  | 'fail'
  | 'episode'
  | 'groupName'
  | 'address'
  | 'ok'
  | 'random'
  | 'track'
>;
type Message<K> = Extract<Routing['messages'], { kind: K }>;

export function createState(ctx: Ctx, forgetAfter = 1): State {
  const { upstream, weights, check, checkInterval } = ctx.params;
  const targets = [...new Set(upstream.map((node) => ctx.groupName(node)))].map((group, i) => ({
    group,
    weight: weights[i] ?? 1,
    healthy: true,
    changes: 0,
    announced: true,
    probes: upstream
      .filter((node) => ctx.groupName(node) === group)
      .map((node) => ({ node, passing: true, against: 0, agreed: 0 })),
  }));
  if (check !== 'none')
    for (const [target, { probes }] of targets.entries()) {
      const phase = Math.floor(ctx.random() * checkInterval);
      for (const [probe, own] of probes.entries()) {
        watchChecks(own, own.node, ctx, () => ctx.controlPlane().isListed(own.node), forgetAfter);
        ctx.after(phase, { kind: 'check', target, probe });
      }
    }
  return { targets, forgetAfter, forced: undefined };
}

export const handlers = {
  request(state: State, request: Request, ctx: Ctx): void {
    const { f, value } = request;
    if (f === 'remove-record') state.forced = [];
    else if (f === 'restore-record') {
      state.forced = undefined;
      for (const target of state.targets) announce(target, ctx);
    } else if (f === 'set-record') {
      const named = new Set([value].flat());
      const forced = state.targets.filter(({ group }) => named.has(group));
      if (forced.length === 0 || forced.length < named.size) {
        ctx.fail(
          request,
          `set-record needs a group in upstream, such as "value: ${state.targets[0]!.group}"`,
        );
        return;
      }
      state.forced = forced;
    } else {
      ctx.fail(request, NOT_A_SERVER);
      return;
    }
    ctx.ok(request, null);
  },
  *check(state: State, message: Message<'check'>, ctx: Ctx): Process {
    const { check, checkOperation, checkInterval, checkTimeout, rise } = ctx.params;
    const target = state.targets[message.target]!;
    const probe = target.probes[message.probe]!;
    const control = ctx.controlPlane();
    ctx.after(checkInterval, message);
    if (control.isListed(probe.node)) {
      const request = check === 'connect' ? CONNECT : { f: checkOperation[0] ?? 'health', key: 'health' };
      const { ok } = yield* ctx.call(probe.node, request, {
        timeout: checkTimeout,
        balance: { kind: 'pinned' },
      });
      probe.agreed = ok === probe.passing ? probe.agreed + 1 : 0;
      if (ok !== probe.passing) probe.against++;
      else if (!probe.passing || probe.agreed >= state.forgetAfter) probe.against = 0;
      if (probe.passing ? isRemovedBy(probe, ok, probe.against) : probe.against >= rise)
        Object.assign(probe, { passing: !probe.passing, against: 0 });
    }
    const healthy = target.probes.some(({ node, passing }) => passing && control.isListed(node));
    if (healthy === target.healthy) return;
    target.healthy = healthy;
    target.changes++;
    const delay = healthy ? ctx.params.failback : ctx.params.failoverDelay;
    if (delay < Infinity)
      ctx.after(delay, { kind: 'settled', target: message.target, changes: target.changes });
  },
  settled({ targets }: State, message: Message<'settled'>, ctx: Ctx): void {
    const target = targets[message.target]!;
    if (target.changes === message.changes) announce(target, ctx);
  },
};

function announce(target: Target, ctx: Ctx): void {
  if (target.announced !== target.healthy)
    ctx.track(`address of ${target.group}`, target.healthy ? 'announced' : 'withdrawn');
  target.announced = target.healthy;
}

export const NOT_A_SERVER = 'this group is a name, not a server; send the request to a group that it names';

/** Returns `undefined` if the name has no address. */
export function route(state: State, { caller, key }: NameQuery, ctx: Ctx): Target | undefined {
  const { routing } = ctx.params;
  if (routing === 'key') {
    const cells = state.forced ?? state.targets;
    return cells[keyOf(JSON.stringify(key ?? ctx.address(caller)), 'murmur3-32').low % cells.length];
  }
  const usable = usableOf(state, ctx);
  const control = ctx.controlPlane();
  if (routing === 'failover' || usable.length < 2) return usable[0];
  if (routing === 'weight') {
    let draw = ctx.random() * usable.reduce((sum, { weight }) => sum + weight, 0);
    for (const target of usable) {
      draw -= target.weight;
      if (draw < 0) return target;
    }
    return usable[0];
  }
  const region = control.placeOf(caller)?.region;
  const local = usable.find(({ probes }) =>
    probes.some(({ node }) => control.placeOf(node)?.region === region),
  );
  if (routing === 'geography' || local !== undefined) return local ?? usable[0];
  const distanceTo = ({ probes }: Target) =>
    Math.min(...probes.map(({ node }) => control.distance(caller, node)));
  return usable.reduce((best, each) => (distanceTo(each) < distanceTo(best) ? each : best));
}

function usableOf({ targets, forced }: State, { params }: Ctx): readonly Target[] {
  if (forced !== undefined) return forced;
  const announced = targets.filter((target) => target.announced);
  if (announced.length > 0) return announced;
  return params.allDown === 'all' ? targets : targets.slice(0, 1);
}
