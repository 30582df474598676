/**
 * Implements the `ctx` of one node.
 *
 * Each call becomes a message, an event or a record in the world. One object per node, created once.
 */

import { reportVersion } from '../../analysis/history/version-order.js';
import { IN_CHARGE } from '../../analysis/results/roles.js';
import { deepCopy } from '../../kernel/deep-copy.js';
import { drawFrom, hashOf } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { CallerConnection, OwnPool, PoolLimits } from '../../model/connections.js';
import type { Disk, MeasureOptions } from '../../model/context.js';
import type { ControlPlane } from '../../model/control-plane.js';
import type { Episode, EpisodeSpec } from '../../model/episode.js';
import type { Channel, FaultEffect } from '../../model/extensions.js';
import type { Occupancy, ServeOptions, Ticket, WorkOptions } from '../../model/job.js';
import type {
  CallResult,
  Failure,
  Message,
  NodeId,
  Relayed,
  Reply,
  Request,
  RequestSpec,
  UnknownOutcome,
} from '../../model/message.js';
import type { Meter, MeterSpec } from '../../model/meter.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Callee, Policy } from '../../model/policy.js';
import type { Call, Process, Resumed, Wait } from '../../model/process.js';
import { retransmissionTimeout, type TcpPhase } from '../../model/retransmission.js';
import { ConnectionPool } from '../calls/connection/pool.js';
import { POSTGRES_CONNECTION } from '../calls/connection.js';
import type { Callers } from './callers.js';
import type { WorldCore } from './core.js';
import type { NodeDisk } from './disk.js';
import { BACKLOG_MAX } from './guards.js';
import { type ContextWithTimers, deepFreeze, type Node, releaseHeld } from './node.js';
import { NodeTimers } from './node-timers.js';
import { NO_REQUEST } from './observer.js';
import { Pipes } from './pipes.js';
import type { Quorums } from './quorums.js';
import type { NodeResource } from './resource/node-resource.js';
import { signed, signedIn } from './signed.js';
import type { Start } from './start.js';
import { count, track } from './track.js';
import { payloadOf } from './wire/payloads.js';
import type { Work } from './work.js';

/** What a `ctx` needs from the world. */
export interface ContextPort extends WorldCore {
  readonly callers: Callers;
  readonly work: Work;
  readonly start: Start;
  readonly quorums: Quorums;
  /** Created by the first `ctx.connect`. */
  pipes: Pipes | undefined;
  readonly control: ControlPlane | undefined;
}

export class NodeContext implements ContextWithTimers {
  readonly self: NodeId;
  readonly members: readonly NodeId[];
  readonly disk: Disk<Message>;
  // biome-ignore lint/suspicious/noExplicitAny: each group has its own model's parameters
  params: any = undefined;
  readonly kinds: OperationKinds;
  readonly keyClass: WorldCore['keyClasses']['of'];
  readonly keyClassNames: readonly string[];
  readonly timers: NodeTimers;
  private uniform: Stream | undefined = undefined;
  private lastStation: NodeResource | undefined = undefined;
  private node!: Node;

  constructor(
    private readonly world: ContextPort,
    private readonly id: NodeId,
    members: readonly NodeId[],
    identity: NodeId,
  ) {
    this.self = identity;
    this.members = members;
    this.kinds = world.kinds;
    this.keyClass = world.keyClasses.of;
    this.keyClassNames = world.keyClasses.names;
    this.timers = new NodeTimers(world, id, identity);
    this.disk = new ContextDisk(world, id, identity);
  }

  /** Called by the world after it has added the node. */
  attach(): void {
    this.node = this.world.nodes[this.id]!;
  }

  name(node: NodeId): string {
    return this.world.nodes[node]?.name ?? `node ${node}`;
  }

  groupName(node: NodeId): string {
    return this.world.nodes[node]!.group.name;
  }

  address(node: NodeId): string {
    return this.world.addressOf(node);
  }

  send(to: NodeId, message: Message): void {
    this.world.send(this.id, to, signed(message, this.self));
    if (message.kind === 'request')
      this.world.work.sent(this.node, this.world.nodes[to]!, message as Request);
  }

  isSendingBulk(to: NodeId): boolean {
    return this.world.network.transfers?.hasBulk(this.id, to) === true;
  }

  broadcast(message: Message): void {
    const sent = signed(message, this.self);
    for (let i = 0; i < this.members.length; i++) {
      const member = this.members[i]!;
      if (member !== this.self) this.world.send(this.id, member, sent);
    }
  }

  retransmissionTimeout(phase: TcpPhase, count: number): Duration {
    return retransmissionTimeout(this.world.network.behaviour[phase], count);
  }

  connect(peer: NodeId): void {
    this.world.pipes ??= new Pipes(this.world);
    this.world.pipes.connect(this.id, this.world.nodes[peer]!);
  }

  firstLeader(members: readonly NodeId[]): NodeId | undefined {
    return this.world.start.firstLeader(this.node, members);
  }

  holdClients(atMost: Duration): void {
    this.world.start.hold(this.node, atMost);
  }

  releaseClients(): void {
    if (this.world.start.isHeld) this.world.start.release(this.node);
  }

  randomPeer(): NodeId {
    const others = this.members.length - 1;
    if (others <= 0) return this.self;
    // Member ids are consecutive, so the node can skip itself by adding 1.
    const drawn = this.members[0]! + Math.floor(this.random() * others);
    return drawn >= this.self ? drawn + 1 : drawn;
  }

  ok(request: Request, value: Json, token?: Json): void {
    this.reply(request, 'ok', value, undefined, token);
  }

  degraded(request: Request, value: Json): void {
    this.world.callers.respond(this.node, request, 'ok', value, undefined, undefined, true);
  }

  no(request: Request, why: string): void {
    this.reply(request, 'no', null, why);
  }

  abort(request: Request, why: string, code: 'aborted' | 'deadlock' = 'aborted'): void {
    this.respond(request, { ok: false, status: 'no', error: `aborted: ${why}`, code });
  }

  fail(request: Request, error: string, failure?: Failure): void {
    if (typeof error !== 'string')
      throw new Error(
        'ctx.fail cannot report an unknown outcome, because the request may have taken effect; use ctx.respond or ctx.unknown',
      );
    const details = failure && { failure };
    this.world.callers.respond(this.node, request, 'fail', null, error, undefined, undefined, details);
  }

  unknown(request: Request, error: string | UnknownOutcome, failure?: Failure): void {
    const details = failure && { failure };
    const { callers } = this.world;
    callers.respond(this.node, request, 'unknown', null, String(error), undefined, undefined, details);
  }

  respond(request: Request, result: Relayed): void {
    const { callers } = this.world;
    const { failure, meta } = result;
    const code = result.ok ? undefined : result.code;
    const details = (failure ?? meta ?? code) && { failure, meta, code };
    if (result.ok)
      callers.respond(
        this.node,
        request,
        'ok',
        result.value,
        undefined,
        undefined,
        result.degraded || undefined,
        details,
      );
    else {
      const status = result.status === 'unknown' || result.status === 'no' ? result.status : 'fail';
      callers.respond(this.node, request, status, null, String(result.error), undefined, undefined, details);
    }
  }

  redirect(request: Request, to: NodeId | undefined, routing?: Json): void {
    this.world.callers.respond(this.node, request, 'redirect', null, undefined, undefined, undefined, {
      to,
      routing,
    });
  }

  begin(request: Request): CallResult | undefined {
    return this.world.work.beginOwn(this.node, request);
  }

  end(request: Request, result: CallResult): CallResult {
    this.world.callers.seen.delete(request.id);
    return this.world.work.endOwn(this.node, request, result);
  }

  announcePrimary(term = 0): void {
    const { promotions } = this.node.group;
    if (term >= (promotions.at(-1)?.term ?? term))
      promotions.push({ node: this.self, term, at: this.world.kernel.now });
  }

  private reply(request: Request, status: Reply['status'], value: Json, error?: string, token?: Json): void {
    this.world.callers.respond(this.node, request, status, value, error, token);
  }

  forward(request: Request, to: Callee, policy?: Partial<Policy>): void {
    this.world.callers.forward(this.node, request, to, policy);
  }

  token({ tokens }: Request): Json | undefined {
    return tokens?.[this.node.group.name];
  }

  draw({ operationSeed }: Request, purpose: string): number {
    return drawFrom(operationSeed, hashOf(purpose));
  }

  connectionOf(request: Request): CallerConnection | undefined {
    return this.node.listener && this.world.callers.handshakes.watch(request);
  }

  timeLeft({ until }: Request): Duration {
    if (until === undefined) return Infinity;
    return Math.max(0, this.node.clock.onClock(until - this.world.kernel.now));
  }

  fault<Value>({ name }: FaultEffect<Value>): Value | undefined {
    const effect = this.node.effects?.findLast((each) => each.name === name);
    if (effect !== undefined) effect.affected++;
    return effect?.value as Value | undefined;
  }

  notify(to: Callee, request: RequestSpec): void {
    this.world.callers.notify(this.node, to, request);
  }

  pool(to: Callee, policy: Partial<Policy>, { max, ...limits }: PoolLimits): OwnPool {
    const connection = { ...POSTGRES_CONNECTION, ...limits };
    const { transport } = this.world.callers.edge(this.node, to, { ...policy, connection });
    if (!(transport instanceof ConnectionPool))
      throw new Error('ctx.pool must precede the first call to its callee');
    return transport.own(max);
  }

  isAwaited({ from, id }: Request): boolean {
    const { callers, network } = this.world;
    return callers.calls.attemptOf(from, id) !== undefined || network.isBlocked(from, this.self);
  }

  setTimer(message: Message, after: Duration): void {
    this.timers.set(message, after);
  }

  cancelTimer(kind: string): void {
    this.timers.cancel(kind);
  }

  after(delay: Duration, message: Message): void {
    this.world.sendToSelfLater(this.id, delay, signed(message, this.self));
  }

  serve(
    resource: string,
    service: Duration,
    message: Message | undefined,
    options?: ServeOptions<Message>,
  ): Ticket | undefined {
    const done = message && signed(message, this.self);
    const request = (done as { readonly request?: Request } | undefined)?.request;
    this.world.spans?.requests.serves(this.node, done === undefined ? NO_REQUEST : request);
    const { operation, freeze } = this.world;
    return options === undefined && operation === undefined && !freeze && request?.revocable === undefined
      ? this.station(resource).serve(service, done, undefined, undefined)
      : this.serveWith(resource, service, done, options, request);
  }

  private serveWith(
    resource: string,
    service: Duration,
    done: Message | undefined,
    options: ServeOptions<Message> | undefined,
    request: Request | undefined,
  ): Ticket | undefined {
    const signedToo =
      options && (options.dropped || options.started || options.retry)
        ? signedIn(options, this.self)
        : options;
    if (this.world.freeze) deepFreeze([done, signedToo?.dropped, signedToo?.started]);
    const { operation, callers } = this.world;
    const all = operation === undefined ? signedToo : { class: operation, ...signedToo };
    if (request?.revocable === undefined) return this.station(resource).serve(service, done, all);
    const begun = () => callers.begun(this.node, request);
    const ticket = this.station(resource).serve(service, done, all, begun);
    if (ticket !== undefined)
      callers.mayStop(this.node, request, () => this.release(resource, ticket, 'cancelled'));
    return ticket;
  }

  release(resource: string, ticket: Ticket, how: 'finished' | 'cancelled'): boolean {
    return this.station(resource).release(ticket, how);
  }

  holdUntilResponse(resource: string, request: Request, started?: Message): boolean {
    const { node } = this;
    const { id } = request;
    this.world.spans?.requests.serves(node, request);
    const station = this.station(resource);
    const ticket = station.serve(Infinity, undefined, undefined, started && signed(started, this.self));
    if (ticket === undefined) return false;
    node.held ??= new Map();
    node.held.set(id, { station, ticket, next: node.held.get(id) });
    if (request.revocable !== undefined)
      this.world.callers.mayStop(node, request, () => releaseHeld(node, id, 'cancelled'));
    return true;
  }

  endHold({ id }: Request): void {
    releaseHeld(this.node, id, 'finished');
  }

  requestSize(request: Request): number {
    return payloadOf(request);
  }

  recordRejection(resource: string, why: string): void {
    this.station(resource).recordRejection(why);
  }

  occupancy(resource: string): Occupancy {
    return this.station(resource).occupancy();
  }

  meter(spec: MeterSpec): Meter {
    return this.world.meters.of(this.node, spec);
  }

  episode(spec: EpisodeSpec): Episode {
    return this.world.episodes.declare(this.node.group.name, spec, this.node);
  }

  controlPlane(): ControlPlane {
    return this.world.control!;
  }

  wallClock(): Instant {
    this.node.clock.isWallRead = true;
    return this.node.clock.wall(this.world.kernel.now);
  }

  monotonicClock(): Duration {
    return this.node.clock.monotonic(this.world.kernel.now);
  }

  random(): number {
    this.uniform ??= this.world.stream(`node/${this.node.name}`);
    return this.uniform();
  }

  persist(value: unknown): void {
    this.node.persisted = value;
  }

  count(name: string, by = 1): void {
    count(this.world, this.node, name, by);
  }

  countDeferred(node: NodeId, operation: string, delay: Duration): void {
    this.world.recorder.deferred.add(this.world.nodes[node]!.group.name, operation, delay);
  }

  countUse(name: string, by: number): void {
    this.world.recorder.countUse(this.node.group.name, name, by);
  }

  measure(measure: string, value: number | boolean, options?: MeasureOptions): void {
    this.world.measures.report(this.node.group.name, measure, value, options);
  }

  emit<Event>(channel: Channel<Event>, event: Event): void {
    this.world.observers?.emitted(this.node, channel, event);
  }

  guard(count: number, what: string): void {
    if (count > BACKLOG_MAX) this.world.guard(count, `${what} at ${this.node.name}`);
  }

  sometimes(condition: string): void {
    this.world.conditions.reached(this.node.group.name, condition);
  }

  version(key: Json, value: Json, rank: readonly number[]): void {
    const order = this.world.orders.get(this.node.group.name);
    if (order !== undefined) reportVersion(order, key, value, rank);
    this.world.storedValues?.of(this.node.group.name)?.ranked(key, value, rank);
  }

  storedValue(key: Json): Json {
    return this.world.storedValues?.read(this.node.group.name, key) ?? null;
  }

  waiting(id: number, what?: string): void {
    this.world.spans?.requests.waiting(this.node, id, what);
  }

  track(name: string, value: number | string): void {
    const isElected =
      name === 'role' &&
      this.world.nodes[this.id]!.tracked.get(name) !== value &&
      IN_CHARGE.includes(String(value));
    track(this.world, this.id, name, value);
    if (isElected) this.world.quorums.elected();
  }

  sleep(duration: Duration): Process {
    return waitFor({ kind: 'sleep', duration });
  }

  call(to: Callee, request: RequestSpec, policy?: Partial<Policy>): Process<CallResult> {
    return waitFor({ kind: 'call', to, request, policy });
  }

  relay(request: Request, to: Callee, policy?: Partial<Policy>): Process<Relayed> {
    return waitFor({ kind: 'relay', to, request, policy });
  }

  callAll(calls: readonly Call[]): Process<readonly CallResult[]> {
    return waitFor({ kind: 'calls', calls, need: undefined });
  }

  firstOf(need: number, calls: readonly Call[]): Process<readonly CallResult[]> {
    return waitFor({ kind: 'calls', calls, need });
  }

  together(work: readonly Process<CallResult>[], need?: number): Process<readonly CallResult[]> {
    return waitFor({ kind: 'together', work, need });
  }

  share<R>(key: string, work: () => Process<R>): Process<R> {
    return waitFor({ kind: 'share', key, work });
  }

  work(resource: string, service: Duration, options?: WorkOptions): Process<boolean> {
    return waitFor({ kind: 'serve', resource, duration: service, options });
  }

  acquire(resource: string, options?: WorkOptions): Process<Ticket | undefined> {
    return waitFor({ kind: 'acquire', resource, options });
  }

  /** Looks up a resource by name. Caches the last result, because most models use one resource repeatedly. */
  private station(resource: string): NodeResource {
    const { lastStation } = this;
    if (lastStation?.name === resource) return lastStation;
    this.lastStation = this.world.stations.of(this.node, resource);
    return this.lastStation;
  }
}

/** Implements `ctx.disk`: the part of a node's disk that its model may use. */
export class ContextDisk implements Disk<Message> {
  constructor(
    private readonly world: Pick<WorldCore, 'nodes' | 'freeze' | 'sync'>,
    private readonly id: NodeId,
    private readonly identity: NodeId,
  ) {}

  write(name: string, value: unknown): void {
    this.disk().write(name, this.kept(value));
  }

  read(name: string): unknown {
    return this.copied(this.disk().read(name));
  }

  append(name: string, record: unknown): void {
    this.disk().append(name, this.kept(record));
  }

  truncate(name: string, length: number): void {
    this.disk().truncate(name, length);
  }

  discard(name: string, records: number): void {
    this.disk().discard(name, records);
  }

  free(name: string, records: number): void {
    this.disk().free(name, records);
  }

  get mayFree(): boolean {
    return this.disk().mayFree;
  }

  log(name: string): readonly unknown[] {
    return this.disk().log(name);
  }

  sync(done: Message, isGroupCommit = false): void {
    this.world.sync(this.id, signed(done, this.identity), isGroupCommit);
  }

  private disk(): NodeDisk {
    return this.world.nodes[this.id]!.disk;
  }

  private kept(value: unknown): unknown {
    return this.world.freeze === true ? deepFreeze(this.copied(value)) : this.copied(value);
  }

  private copied(value: unknown): unknown {
    return this.world.nodes[this.id]!.group.copiesRecords ? deepCopy(value) : value;
  }
}

/** The process is its own iterator result, so it allocates nothing else. */
class SingleWait {
  done = false;
  private isWaiting = false;

  constructor(public value: unknown) {}

  next(result?: Resumed): this {
    if (this.isWaiting) return this.return(result);
    this.isWaiting = true;
    return this;
  }

  return(value: unknown): this {
    this.done = true;
    this.value = value;
    return this;
  }

  throw(error: unknown): never {
    throw error;
  }

  [Symbol.iterator](): this {
    return this;
  }
}

/** A process that waits once and returns what it is resumed with. It costs a fraction of a generator. */
const waitFor = <Result>(wait: Wait): Process<Result> => new SingleWait(wait) as Process<Result>;
