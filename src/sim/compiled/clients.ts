/** The clients of a compiled run. They equal `workload/clients.ts` without transactions, sessions and schedules. */

import type { Reported } from '../../analysis/history/history.js';
import {
  type Ending,
  OpenOperation,
  type OperationRecorder,
  type Part,
  OK as SUCCESS,
} from '../../analysis/record/operations.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { openLoop } from '../../language/arrivals/index.js';
import type { NextArrival } from '../../language/arrivals/process.js';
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
import { type Kind, Mix } from '../workload/mix.js';
import type { Recorder } from '../workload/recorder.js';
import { type Session, Sessions, sessionOf } from '../workload/sessions.js';
import { compileDraw } from '../world/draw.js';
import type { Group, Node } from '../world/node.js';
import { type ByIndex, byIndex, itemAt, putAt } from './by-index.js';
import { Action, type Loop } from './loop.js';
import type { Event } from './queues.js';
import { type Caller, OK, type Op, Request } from './request.js';
import { Route } from './route.js';
import type { Tier } from './tier.js';

interface Client {
  readonly number: number;
  readonly node: Node;
  readonly edge: Edge;
  /** By the index of the operation. */
  readonly routes: ByIndex<Route>;
  /** The end of its think time. */
  readonly wake: Action;
}

/** What the operations of one name share. */
interface Named {
  readonly op: Op;
  /** Where they are recorded, unless that depends on the key. */
  readonly part: Part | undefined;
  readonly needsIdentity: boolean;
}

/** An operation in progress. The object is used again. */
class Pending extends OpenOperation implements Caller {
  /** A new session is only a number, because in an overload most sessions end with their first operation. */
  session: Session | number = 0;
  recorded = 0;

  constructor(private readonly group: CompiledClients) {
    super();
  }

  get source(): Request {
    return this.group.source;
  }

  answered(request: Request): void {
    if (request.outcome === OK) this.group.complete(this, SUCCESS, request.result, request.server.id, 'ok');
    else this.ended(request.reply() as Response);
  }

  ended(response: Response): void {
    const { degraded, status, value, from } = response;
    this.group.complete(
      this,
      endingOf(degraded ? 'degraded' : status === 'unknown' ? 'info' : status, response),
      value,
      from,
      status,
    );
  }
}

const newPending = (group: CompiledClients) => new Pending(group);

const ARRIVALS_MAX = 64;

/** The event of the next arrival. It computes them in batches, which keeps their code out of the processor's cache in between. */
class Arrivals implements Event {
  at: Instant = -0;
  seq = 0;
  next: Event | undefined = undefined;

  private readonly batch = [Number.NaN];
  private taken = 1;
  private readonly group: CompiledClients;
  private readonly after: NextArrival;

  constructor(group: CompiledClients, after: NextArrival, from: Instant) {
    this.group = group;
    this.after = after;
    this.batch[0] = from;
  }

  get isMessage(): false {
    return false;
  }

  run(): void {
    this.group.start(undefined);
    this.schedule();
  }

  schedule(): void {
    const { group } = this;
    if (this.taken === this.batch.length) this.refill();
    const at = this.batch[this.taken++]!;
    if (group.isOpenAt(at)) group.loop.after(at - group.loop.now, this);
  }

  /** All arrivals after the last one are at `Infinity`. */
  private refill(): void {
    const { batch, after } = this;
    let previous = batch[batch.length - 1]!;
    if (batch.length < ARRIVALS_MAX) batch.push(Number.NaN);
    for (let i = 0; i < batch.length; i++) {
      if (previous < Infinity) previous = Math.max(previous, after(previous) ?? Infinity);
      batch[i] = previous;
    }
    this.taken = 0;
  }
}

export class CompiledClients implements Clients {
  readonly loop: Loop;
  /** Set if the group has any. */
  private readonly limits: Pick<ClientGroup, 'until' | 'maxOperations' | 'maxInFlight'> | undefined;
  /** Chooses the client of an arrival. */
  private readonly pick: (() => number) | undefined = undefined;

  private readonly clients: readonly Client[];
  private readonly nodes: Group;
  private readonly regions: ReturnType<typeof regionMetrics>;
  private readonly target: NodeId;
  private readonly mix: Mix;
  private readonly sessions: Sessions;
  private readonly operations: OperationRecorder;
  private readonly named = byIndex<Named>();
  /** The operation that is beginning. */
  private readonly spec: { f: string; key: Json; value: Json } = { f: '', key: null, value: null };
  /** Stands for the request on whose behalf a server would call. */
  readonly source: Request;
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
    this.loop = loop;
    this.limits =
      Math.min(until, maxOperations, maxInFlight) < Infinity
        ? { until, maxOperations, maxInFlight }
        : undefined;
    this.target = targets[0]!;
    this.source = new Request(undefined as never, undefined as never, undefined as never);
    this.source.depth = -1;
    if (world.spans !== undefined) this.source.withExtras().isTraced = true;
    this.hasFallbackCall = group.fallback.kind === 'call';
    this.nodes = world.addGroup({ name, count, placement: group.placement, calls: callsOf(group) });
    this.clients = this.nodes.members.map((id, number) => ({
      number,
      node: world.nodes[id]!,
      routes: byIndex(),
      edge: world.callers.edge(world.nodes[id]!, targets, undefined),
      wake: new Action(() => this.start(this.clients[number]!)),
    }));
    this.operations = world.recorder.operations(name);
    this.operations.create = newPending.bind(undefined, this);
    this.regions = regionMetrics(world, this.nodes, group.placement, bounded);
    this.mix = new Mix(group, stream, world.kinds, () => world.nodes.length);
    this.mix.declareEpisodes((spec) => world.episodes.declare(name, spec), world.keyClasses);
    this.sessions = new Sessions(count, allocate);
    this.firstSeed = firstSeedOf(stream);
    if (arrivals.kind !== 'closed') {
      if (count > 1) this.pick = clientPicker(world, this.nodes.members, group.placement, stream('client'));
      new Arrivals(this, openLoop(arrivals, stream('arrivals')), group.from).schedule();
      return;
    }
    this.thinkTime = compileDraw(arrivals.think).bind(() => stream('think'));
    for (const [i, time] of firstThinkTimes(arrivals.think, count, this.thinkTime).entries())
      loop.after(group.from + time, this.clients[i]!.wake);
  }

  isOpenAt(at: Instant): boolean {
    const { limits } = this;
    return limits === undefined ? at < Infinity : at < limits.until && this.started < limits.maxOperations;
  }

  /** Begins an operation of this client, or of any. */
  start(own: Client | undefined): void {
    const { limits, mix, spec, source, operations, loop } = this;
    if (own !== undefined && !this.isOpenAt(loop.now)) return;
    const { world } = this.tier;
    const client = own ?? this.clients[this.pick === undefined ? 0 : this.pick()]!;
    const kind = mix.nextKind();
    const key = mix.nextKey(kind);
    const value = mix.valueFor(kind, key);
    const { op, part, needsIdentity } = itemAt(this.named, kind.index) ?? this.addNamed(kind);
    spec.f = op.name;
    spec.key = key;
    spec.value = value;
    this.started++;
    countOperation?.();
    const session = this.sessions.takeFree(client.number);
    const number = session === undefined ? this.sessions.begin(client.number) : session.number;
    const pending = operations.beginIn(
      part ?? operations.partOf(op.name, world.keyClasses.of(key)),
      key,
      client.number,
    ) as Pending;
    pending.session = session ?? number;

    // The record.
    pending.recorded = this.recorder.invoke(number, spec, loop.now, loop.now);
    world.work.onArrival?.(client.node, 1);
    if (session === undefined) this.regions?.began(client.number, number);
    world.recorder.onArrival?.('client');

    if (limits !== undefined && this.started - this.ended > limits.maxInFlight) {
      this.shed(client, pending);
      return;
    }
    // A session sends no tokens, because that of a cache is valid for one operation only.
    const sequence = session === undefined ? 1 : ++session.sequence;
    source.key = key;
    source.sequence = sequence;
    source.seen = undefined;
    const identity =
      needsIdentity === true
        ? { session: number, sequence, operationSeed: this.firstSeed + this.started }
        : undefined;
    const route = itemAt(client.routes, op.index) ?? this.addRoute(client, op);
    route.call(pending, source, value, identity);
  }

  private addNamed({ f, index }: Kind): Named {
    const { tier } = this;
    const op = tier.op(f);
    return putAt(this.named, index, {
      op,
      part: tier.world.keyClasses.names.length === 0 ? this.operations.partOf(f, undefined) : undefined,
      needsIdentity: this.hasFallbackCall || tier.needsIdentity(this.target, op),
    });
  }

  private shed(client: Client, pending: Pending): void {
    this.tier.world.spans?.calls.shed(client.edge, this.spec.f);
    this.complete(pending, { outcome: 'fail', error: SHED }, null);
  }

  private addRoute({ routes, node, edge }: Client, op: Op): Route {
    return putAt(routes, op.index, new Route(this.tier, node, op, edge));
  }

  /** `status` is that of the call. An operation that is shed has none. */
  complete(pending: Pending, ending: Ending, value: Json, from?: NodeId, status?: Response['status']): void {
    const { world, loop } = this.tier;
    const { outcome, error, code } = ending;
    const { client, session } = pending;
    const node = from === undefined ? undefined : world.nodes[from]!.name;
    this.ended++;
    if (status !== undefined)
      this.nodes.responses?.ended(
        this.nodes.members[client]!,
        pending.part!.name,
        status,
        loop.now - pending.dueAt,
      );
    // The latency and the outcome go into the record, and the value into the history.
    this.operations.end(pending, ending);
    this.recorder.complete(pending.recorded, outcome as Reported, value, loop.now, node, error, code);
    if (outcome !== 'info' && outcome !== 'degraded')
      this.sessions.release(
        client,
        typeof session === 'number' ? sessionOf(session, status === undefined ? 0 : 1) : session,
      );
    if (this.thinkTime !== undefined) loop.after(Math.max(1, this.thinkTime()), this.clients[client]!.wake);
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
