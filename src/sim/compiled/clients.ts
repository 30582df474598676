/** The clients of a compiled run. They equal `workload/clients.ts` without transactions, sessions and schedules. */

import type { Reported } from '../../analysis/history/history.js';
import {
  type Ending,
  type OpenOperation,
  type OperationRecorder,
  OK as SUCCESS,
} from '../../analysis/record/operations.js';
import { objectList } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { openLoop } from '../../language/arrivals/index.js';
import type { RequestSpec } from '../../model/index.js';
import type { NodeId } from '../../model/message.js';
import type { Edge } from '../calls/edge.js';
import type { Response } from '../calls/outgoing.js';
import type { ClientGroup } from '../workload/client-group.js';
import {
  balanceOf,
  type Clients,
  callsOf,
  clientPicker,
  countOperation,
  endingOf,
  firstSeedOf,
  firstThinkTimes,
  regionMetrics,
  SHED,
} from '../workload/clients.js';
import { Mix } from '../workload/mix.js';
import type { Recorder } from '../workload/recorder.js';
import { type Session, Sessions } from '../workload/sessions.js';
import { compileDraw } from '../world/draw.js';
import type { Group, Node } from '../world/node.js';
import { Action } from './loop.js';
import { type Caller, OK, type Op, Request } from './request.js';
import { Route } from './route.js';
import type { Tier } from './tier.js';

interface Client {
  readonly group: CompiledClients;
  readonly number: number;
  readonly node: Node;
  readonly edge: Edge;
  /** By the index of the operation. */
  readonly routes: Route[];
  /** The end of its think time. */
  readonly wake: Action;
}

/** An operation in progress. The object is used again. */
class Pending implements Caller {
  recorded = 0;

  constructor(
    public client: Client,
    public session: Session,
    public open: OpenOperation,
  ) {}

  answered(request: Request): void {
    if (request.outcome === OK)
      this.client.group.complete(this, SUCCESS, request.result, request.server.id, 'ok');
    else this.ended(request.source!, request.op, request.reply() as Response);
  }

  ended(_source: Request, _op: Op, response: Response): void {
    const { degraded, status, value, from } = response;
    this.client.group.complete(
      this,
      endingOf(degraded ? 'degraded' : status === 'unknown' ? 'info' : status, response),
      value,
      from,
      status,
    );
  }
}

export class CompiledClients implements Clients {
  private readonly limits: Pick<ClientGroup, 'until' | 'maxOperations' | 'maxInFlight'>;
  private readonly clients: readonly Client[];
  private readonly nodes: Group;
  private readonly regions: ReturnType<typeof regionMetrics>;
  private readonly target: NodeId;
  private readonly mix: Mix;
  private readonly sessions: Sessions;
  private readonly operations: OperationRecorder;
  private readonly free = objectList<Pending>();
  /** Stands for the request on whose behalf a server would call. */
  private readonly source: Request;
  private readonly firstSeed: number;
  private readonly hasFallbackCall: boolean;
  private readonly thinkTime: (() => Duration) | undefined = undefined;
  private started = 0;
  private ended = 0;

  constructor(
    private readonly tier: Tier,
    group: ClientGroup,
    private readonly recorder: Recorder,
    allocate: () => number,
    bounded: readonly string[] = [],
  ) {
    const { world, loop } = tier;
    const { name, count, arrivals, until, maxOperations, maxInFlight } = group;
    const stream = (purpose: string) => world.stream(`workload/${name}/${purpose}`);
    const targets = world.groups.get(group.target)!.members;
    this.limits = { until, maxOperations, maxInFlight };
    this.target = targets[0]!;
    this.source = new Request(tier, undefined as never, undefined as never);
    this.source.depth = -1;
    if (world.spans !== undefined) this.source.withExtras().isTraced = true;
    this.hasFallbackCall = group.fallback.kind === 'call';
    this.nodes = world.addGroup({ name, count, placement: group.placement, calls: callsOf(group) });
    this.clients = this.nodes.members.map((id, number) => ({
      group: this,
      number,
      node: world.nodes[id]!,
      routes: [],
      edge: world.callers.edge(world.nodes[id]!, targets, undefined),
      wake: new Action(() => this.start(this.clients[number]!)),
    }));
    this.operations = world.recorder.operations(name);
    this.regions = regionMetrics(world, this.nodes, group.placement, bounded);
    this.mix = new Mix(group, stream, world.kinds, () => world.nodes.length);
    this.sessions = new Sessions(count, allocate);
    this.firstSeed = firstSeedOf(stream);
    if (arrivals.kind !== 'closed') {
      const pick = clientPicker(world, this.nodes.members, group.placement, stream('client'));
      this.arriveFrom(group.from, openLoop(arrivals, stream('arrivals')), pick);
      return;
    }
    this.thinkTime = compileDraw(arrivals.think).bind(() => stream('think'));
    for (const [i, time] of firstThinkTimes(arrivals.think, count, this.thinkTime).entries())
      loop.after(group.from + time, this.clients[i]!.wake);
  }

  private arriveFrom(
    from: Instant,
    next: (previous: Instant) => Instant | undefined,
    pick: () => number,
  ): void {
    const {
      clients,
      limits,
      tier: { loop },
    } = this;
    const schedule = (at: Instant | undefined) => {
      if (at !== undefined && at < limits.until && this.started < limits.maxOperations)
        loop.after(Math.max(0, at - loop.now), arrival);
    };
    const arrival = new Action(() => {
      this.start(clients[clients.length === 1 ? 0 : pick()]!);
      schedule(next(loop.now));
    });
    schedule(next(from));
  }

  private start(client: Client): void {
    const { tier, limits } = this;
    const { world } = tier;
    const { now } = tier.loop;
    if (now >= limits.until || this.started >= limits.maxOperations) return;
    const spec = this.mix.next();
    this.started++;
    const op = tier.op(spec.f);
    countOperation?.();
    const session = this.sessions.take(client.number);
    const open = this.operations.begin(op.name, spec.key, world.keyClasses.of(spec.key), client.number);
    const pending = this.free.pop() ?? new Pending(client, session, open);
    pending.client = client;
    pending.session = session;
    pending.open = open;
    pending.recorded = this.recorder.invoke(session.number, spec, now, now);
    world.work.onArrival?.(client.node, 1);
    this.regions?.began(client.number, session.number);
    world.recorder.onArrival?.('client');
    if (this.started - this.ended > limits.maxInFlight) {
      world.spans?.calls.shed(client.edge, op.name);
      this.complete(pending, { outcome: 'fail', error: SHED }, null);
    } else this.send(pending, op, spec);
  }

  /** A session sends no tokens, because that of a cache is valid for one operation only. */
  private send(pending: Pending, op: Op, { key, value = null }: RequestSpec): void {
    const { source } = this;
    const { session, client } = pending;
    const sequence = ++session.sequence;
    source.key = key;
    source.sequence = sequence;
    source.seen = undefined;

    const identity =
      this.hasFallbackCall || this.tier.needsIdentity(this.target, op)
        ? { session: session.number, sequence, operationSeed: this.firstSeed + this.started }
        : undefined;
    client.routes[op.index] ??= new Route(this.tier, client.node, op, client.edge);
    client.routes[op.index]!.call(pending, source, value, identity);
  }

  /** `status` is that of the call. An operation that is shed has none. */
  complete(pending: Pending, ending: Ending, value: Json, from?: NodeId, status?: Response['status']): void {
    const { world, loop } = this.tier;
    const { outcome, error, code } = ending;
    const node = from === undefined ? undefined : world.nodes[from]!.name;
    this.ended++;
    if (status !== undefined)
      this.nodes.responses?.ended(
        pending.client.node.id,
        pending.open.part!.name,
        status,
        loop.now - pending.open.dueAt,
      );
    this.operations.end(pending.open, ending);
    this.recorder.complete(pending.recorded, outcome as Reported, value, loop.now, node, error, code);
    if (outcome !== 'info' && outcome !== 'degraded')
      this.sessions.release(pending.client.number, pending.session);
    if (this.thinkTime !== undefined) loop.after(Math.max(1, this.thinkTime()), pending.client.wake);
    this.free.push(pending);
  }

  balance() {
    return balanceOf(this.operations, this.started, this.ended);
  }

  record() {
    return {
      ...this.recorder.record(),
      clientOfProcess: new Map(this.sessions.clients),
      ...(this.regions && { sessionsByRegion: this.regions.sessions() }),
    };
  }
}
