/**
 * Clients, which are nodes that send operations under a call policy and record a history.
 *
 * An operation that times out is recorded as `info`, because its outcome is unknown. Latency is measured from the time
 * at which the operation was scheduled to start. Call policies are implemented in `src/sim/calls`.
 */

import type { Reported } from '../../analysis/history/history.js';
import { isOwnKeys } from '../../analysis/history/own-keys.js';
import {
  type Ending,
  isFailure,
  OK,
  type OpenOperation,
  type OperationRecorder,
} from '../../analysis/record/operations.js';
import type { ClientRecord } from '../../analysis/run-record.js';
import { cached } from '../../kernel/cached.js';
import { mapped, numbersFrom, sumOf } from '../../kernel/collect.js';
import { isAbort } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { openLoop } from '../../language/arrivals/index.js';
import type { Distribution } from '../../language/distributions/types.js';
import { ownKey } from '../../language/keys/own.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { Balance } from '../../model/monitor.js';
import { TXN } from '../../model/transaction.js';
import { policyOf } from '../calls/defaults.js';
import type { Edge } from '../calls/edge.js';
import { reasonOf } from '../calls/engine.js';
import { joinTokens } from '../calls/identity.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import { type Placement, regionsOf } from '../places/placement.js';
import type { SessionGroup } from '../sessions/group.js';
import { sessionsOf } from '../sessions/sessions.js';
import { ABSENT } from '../sessions/table.js';
import { compileDraw } from '../world/draw.js';
import { type Group, nodeName } from '../world/node.js';
import { measuresOfPart, partMeasures } from '../world/part-measures.js';
import type { World } from '../world/world.js';
import type { ClientGroup } from './client-group.js';
import { type FinalRead, type NodeReader, type SendFinalRead, takeFinalSteps } from './final-reads.js';
import { WORKLOADS } from './maelstrom/index.js';
import { type Ended, Speaker } from './maelstrom/speaker.js';
import { Mix } from './mix.js';
import type { Recorder } from './recorder.js';
import { type Session, Sessions, sessionOf } from './sessions.js';
import { type Keyspace, recordedRequest, type Transaction, Transactions } from './transactions.js';

/** Operation seeds are unique for up to this many client groups, with up to this many operations each. */
const OPERATIONS_MAX = 2 ** 26;

/** An operation in progress. */
interface PendingOperation extends OutgoingRequest {
  /** Number of the client in its group, from 0. */
  readonly client: number;
  readonly of: Session;
  /** The operation's number in the recorder. `ordinal` is its number within the client group. */
  readonly recorded: number;
  readonly ordinal: number;
  readonly transaction: Transaction | undefined;
  readonly open: OpenOperation;
  /** In a group with `sessions`, the number of the session on whose connection it travels. */
  readonly connection: number;
}

export interface Clients {
  /** Returns the counts for the audit that checks that no operation is lost. */
  balance(): Balance;
  /** The group's history so far. */
  record(): ClientRecord;
  /** What final reads need. Scripts and the compiled tier have none. */
  readonly ending?: {
    /** Lets no further operation start. */
    stop(): void;
    isBusy(): boolean;
    readonly read: SendFinalRead;
    /** Set for a workload with its own final reads. Reads each node that is not down, and then calls `done`. */
    readonly readNodes: ((done: () => void) => void) | undefined;
  };
}

/**
 * Adds the group's client nodes to the world and schedules their operations. `allocate` returns new session numbers.
 * `bounded` lists the group's measures that expectations refer to.
 */
export function addClients(
  world: World,
  group: ClientGroup,
  recorder: Recorder,
  allocate: () => number,
  keyspace?: Keyspace,
  bounded: readonly string[] = [],
): Clients {
  const driver = new Driver(world, group, recorder, allocate, keyspace, bounded);
  driver.start();
  return {
    balance: () => driver.balance(),
    ending: {
      stop: () => driver.stop(),
      isBusy: () => driver.isBusy(),
      read: driver.readFinally.bind(driver),
      readNodes: driver.speaker?.behaviour.finalReads && driver.readNodes.bind(driver),
    },
    record() {
      const own = withFinal(recorder.record(), driver.final?.operations);
      const record = {
        ...own,
        ...driver.speaker?.record(),
        clientOfProcess: new Map(driver.sessions.clients),
      };
      return driver.regions === undefined
        ? record
        : { ...record, sessionsByRegion: driver.regions.sessions() };
    },
  };
}

const withFinal = (record: ClientRecord, final: ReadonlySet<number> | undefined): ClientRecord =>
  final === undefined
    ? record
    : {
        ...record,
        operations: record.operations.map((each) => (final.has(each.id) ? { ...each, final: true } : each)),
      };

/** The state of a group's final reads. */
interface FinalReading {
  /** Their numbers in the recorder. */
  readonly operations: Set<number>;
  /** The session that each reader has left for its next read, with its client. */
  readonly sessions: Map<number, { readonly client: number; readonly session: Session }>;
  /** The senders of the keys that belong to a client or to a connection. */
  readonly owners: ReadonlyMap<Json, Sender>;
  readonly senders: readonly Sender[];
}

type Sender = Pick<PendingOperation, 'client' | 'connection'>;

/** The operations of sessions go wherever their connection leads, so no balancer must choose or refuse. */
const ON_SESSION = {
  balance: { kind: 'pinned' },
  reconnect: { kind: 'none' },
  prefer: { kind: 'none' },
} as const;

export const callsOf = cached((group: ClientGroup) => ({
  [group.target]: { ...policyOf(group), ...(group.sessions && ON_SESSION) },
}));

export const SHED = 'shed: too many operations in flight';

const nothing = () => undefined;

/** A benchmark may install this counter before Foretell is loaded: see `bench/questions/preload.ts`. */
export const countOperation: (() => void) | undefined = Reflect.get(
  globalThis,
  Symbol.for('foretell.countOperation'),
);

class Driver {
  /** A copy of the group's settings. The copy has the same V8 hidden class in every run, which keeps access fast. */
  private group: Pick<
    ClientGroup,
    'name' | 'count' | 'arrivals' | 'from' | 'until' | 'maxOperations' | 'maxInFlight' | 'priority'
  >;
  private readonly nodes: Group;
  private readonly isClosed: boolean;
  private readonly edges: readonly Edge[];
  private readonly mix: Mix;
  private readonly schedule: ClientGroup['schedule'];
  /** With `keys: own`, the key of each client. */
  private readonly ownKeys: readonly number[] | undefined;
  private readonly transactions: Transactions | undefined;
  readonly sessions: Sessions;
  private readonly operations: OperationRecorder;
  /** The seed of the group's first operation, minus one. The seed ranges of different groups do not overlap. */
  private readonly firstOperationSeed: number;
  private inFlight = 0;
  private started = 0;
  private ended = 0;
  private readonly event: { readonly arrive: number; readonly think: number };
  private readonly thinkTime: () => Duration;
  /** Returns the time of the next arrival in an open-loop workload. */
  private next: (previous: Instant) => Instant | undefined = nothing;
  private readonly pickClient: () => number;
  readonly regions: RegionMetrics | undefined;
  /** Set if the clients stay connected. An operation then belongs to a session that `pickConnection` draws. */
  private readonly connected: SessionGroup | undefined;
  private readonly pickConnection: Stream;
  final: FinalReading | undefined = undefined;
  /** Set if the group has a workload. */
  readonly speaker: Speaker | undefined;

  constructor(
    private readonly world: World,
    group: ClientGroup,
    private readonly recorder: Recorder,
    allocate: () => number,
    keyspace: Keyspace | undefined,
    bounded: readonly string[],
  ) {
    const stream = (purpose: string) => world.stream(`workload/${group.name}/${purpose}`);
    const { name, count, target, arrivals, from, until, maxOperations, maxInFlight, priority } = group;
    this.group = { name, count, arrivals, from, until, maxOperations, maxInFlight, priority };
    this.isClosed = arrivals.kind === 'closed';
    this.nodes = world.addGroup({ name, count, placement: group.placement, calls: callsOf(group) });
    this.operations = world.recorder.operations(name);
    this.regions = regionMetrics(world, this.nodes, group.placement, bounded);
    const { members } = this.nodes;
    const targets = world.groups.get(target)!.members;
    this.edges = mapped(members, (id) => world.callers.edge(world.nodes[id]!, targets, undefined));
    this.schedule = group.schedule;
    this.mix = new Mix(group, stream, world.kinds, () => world.nodes.length);
    this.mix.declareEpisodes((spec) => world.episodes.declare(name, spec), world.keyClasses);
    const firstClient = world.nodes.findIndex((node) => node.group.model === undefined);
    this.ownKeys = isOwnKeys(group.keys) ? members.map((id) => ownKey(id - firstClient)) : undefined;
    this.transactions = keyspace && new Transactions(group, keyspace, stream);
    this.speaker =
      group.workload &&
      new Speaker(world, WORKLOADS[group.workload], { uniform: stream('workload'), keyspace: keyspace! });
    this.sessions = new Sessions(group.count, allocate);
    this.firstOperationSeed = firstSeedOf(stream);
    const { kernel } = world;
    this.event = {
      arrive: kernel.handler((client, connection) => this.arrive(client, connection)),
      think: kernel.handler((client) => this.think(client)),
    };
    const clientName = (index: number) => nodeName(name, index + 1);
    kernel.describe(this.event.arrive, {
      describe: (index) => `an operation arrives at ${clientName(index)}`,
    });
    kernel.describe(this.event.think, { describe: (index) => `${clientName(index)} starts an operation` });
    this.pickClient = clientPicker(world, members, group.placement, stream('client'));
    this.connected = group.sessions && sessionsOf(world).add(group, this.nodes, this.pickClient);
    this.pickConnection = this.connected === undefined ? () => 0 : stream('session');
    if (this.connected !== undefined)
      for (const edge of this.edges) edge.useSessions(this.connected.transport);
    const think = group.arrivals.kind === 'closed' ? group.arrivals.think : undefined;
    this.thinkTime = think === undefined ? () => 0 : compileDraw(think).bind(() => stream('think'));
  }

  balance(): Balance {
    return balanceOf(this.operations, this.started, this.ended);
  }

  start(): void {
    const { group, world } = this;
    if (group.arrivals.kind === 'closed') {
      for (const [client, time] of firstThinkTimes(
        group.arrivals.think,
        group.count,
        this.thinkTime,
      ).entries())
        world.kernel.post(group.from + time, this.event.think, client, 0, undefined);
      return;
    }
    this.next = openLoop(group.arrivals, world.stream(`workload/${group.name}/arrivals`));
    this.nextArrival(group.from);
  }

  stop(): void {
    this.group = { ...this.group, until: this.world.kernel.now };
  }

  isBusy(): boolean {
    return this.inFlight > 0;
  }

  /**
   * The read has a session of its own, so that it changes no check of a session guarantee. It carries the tokens of its
   * client, on which the consistency of a private key may rest.
   */
  readFinally(
    { f, key, isTransaction }: FinalRead,
    reader: number,
    ended: (isAnswered: boolean) => void,
  ): void {
    const { sessions } = this;
    this.final ??= this.finalReading();
    const { sessions: free, owners, senders } = this.final;
    const sender = owners.get(key) ?? senders[reader % senders.length]!;
    const { client } = sender;
    const left = free.get(reader);
    const session = left?.client === client ? left.session : sessionOf(sessions.begin(client), 0);
    const request: RequestSpec = isTransaction
      ? { f: TXN, key, value: [['r', key, null]] }
      : { f, key, value: null };
    const listed = isTransaction ? { ...request, f, key: undefined } : request;
    this.sendFinally(request, listed, { ...sender, session }, (outcome) => {
      if (outcome === 'info' || outcome === 'degraded') free.delete(reader);
      else free.set(reader, { client, session });
      ended(outcome === 'ok' || (outcome === 'no' && !isTransaction));
    });
  }

  readNodes(done: () => void): void {
    const { world, edges, sessions, speaker } = this;
    this.final ??= this.finalReading();
    const readers = edges[0]!.members.flatMap((node, i) => {
      if (world.nodes[node]!.mode === 'down') return [];
      const client = i % edges.length;
      let session = sessionOf(sessions.begin(client), 0);
      const send: NodeReader['send'] = (request, ended) =>
        this.sendFinally(request, request, { client, connection: 0, session, node }, (outcome) => {
          if (outcome === 'info') session = sessionOf(sessions.begin(client), 0);
          ended(outcome === 'ok', session.number);
        });
      return { steps: speaker!.behaviour.finalReads!(), send };
    });
    takeFinalSteps(world.kernel, readers, done);
  }

  /** Sends an operation that is in the history as `listed`, and in no statistic. */
  private sendFinally(
    request: RequestSpec,
    listed: RequestSpec,
    { client, connection, session, node }: Sender & { readonly session: Session; readonly node?: NodeId },
    ended: (outcome: Reported) => void,
  ): void {
    const { world, recorder, sessions, speaker } = this;
    const { operations } = this.final!;
    const { now } = world.kernel;
    const recorded = recorder.invoke(session.number, listed, now, now);
    operations.add(recorded);
    const outgoing = {
      request,
      session: session.number,
      sequence: ++session.sequence,
      operationSeed: this.firstOperationSeed + this.started + operations.size,
      tokens: sessions.tokensOf(client),
      priority: this.group.priority,
      parent: undefined,
      depth: 0,
      until: Infinity,
      connection,
      ...(node !== undefined && { receivers: [node] }),
    };
    (speaker ?? world.callers.calls).call(this.edges[client]!, outgoing, (response) => {
      const { value, error, code, from = node } = response;
      const outcome = reportedOf(response);
      const name = from === undefined ? undefined : world.nodes[from]!.name;
      recorder.complete(recorded, outcome, value, world.kernel.now, name, error, code);
      ended(outcome);
    });
  }

  private finalReading(): FinalReading {
    const table = this.connected?.table;
    const all: readonly Sender[] = table
      ? Array.from(table.client, (client, connection) => ({ client, connection }))
      : this.edges.map((_, client) => ({ client, connection: 0 }));
    const present = all.filter(({ connection }) => table?.route[connection] !== ABSENT);
    const keyOf = ({ client, connection }: Sender) =>
      table?.key[connection] ?? this.ownKeys?.[client] ?? null;
    return {
      operations: new Set(),
      sessions: new Map(),
      owners: new Map(present.map((each) => [keyOf(each), each])),
      senders: present.length > 0 ? present : all,
    };
  }

  private nextArrival(previous: Instant): void {
    const { group, world } = this;
    const at = this.next(previous);
    if (at === undefined || at >= group.until || this.started >= group.maxOperations) return;
    if (this.connected !== undefined) {
      const { client, count } = this.connected.table;
      const connection = Math.floor(this.pickConnection() * count);
      world.kernel.post(
        Math.max(at, world.kernel.now),
        this.event.arrive,
        client[connection]!,
        connection,
        undefined,
      );
      return;
    }
    const drawn = group.count === 1 ? 0 : this.pickClient();
    const client = this.schedule === undefined ? drawn : this.schedule[this.started]!.client - 1;
    world.kernel.post(Math.max(at, world.kernel.now), this.event.arrive, client, 0, undefined);
  }

  private think(client: number): void {
    const { start, kernel } = this.world;
    if (start.isHeld) start.defer(this.event.think, client, 0);
    else this.startOperation(client, kernel.now, 0);
  }

  private arrive(client: number, connection: number): void {
    const { start, kernel } = this.world;
    const { now } = kernel;
    if (start.isHeld) {
      start.defer(this.event.arrive, client, connection);
      return;
    }
    if (this.connected?.table.route[connection] !== ABSENT) this.startOperation(client, now, connection);
    this.nextArrival(now);
  }

  private startOperation(client: number, intendedAt: Instant, connection: number): void {
    const { world, group, recorder } = this;
    const { now } = world.kernel;
    if (now >= group.until || this.started >= group.maxOperations) return;
    const ordinal = ++this.started;
    countOperation?.();
    const listed = this.schedule?.[ordinal - 1];
    const operationSeed = this.firstOperationSeed + ordinal;
    const session = this.sessions.take(client);
    const plain =
      listed === undefined
        ? this.draw(client, connection, operationSeed)
        : { f: listed.f, key: listed.key, value: listed.value };
    const drawn = this.speaker?.operationOf(plain, session.number, listed !== undefined) ?? plain;

    const transaction = this.transactions?.begin(drawn.f, intendedAt);
    const request = transaction === undefined ? drawn : this.transactions!.nextRequest(transaction);
    const recorded = recorder.invoke(session.number, recordedRequest(request, transaction), now, intendedAt);
    world.work.onArrival?.(world.nodes[world.groups.get(group.name)!.members[client]!]!, 1);
    this.regions?.began(client, session.number);

    world.lineage?.actionBegan(operationSeed, this.edges[client]!.group, drawn.f, intendedAt);
    const open = this.operations.begin(drawn.f, request.key, world.keyClasses.of(request.key), client);
    world.recorder.onArrival?.('client');
    if (this.inFlight >= group.maxInFlight) {
      this.operations.end(open, { outcome: 'fail', error: SHED });
      world.lineage?.actionEnded(operationSeed, false);
      world.spans?.calls.shed(this.edges[client]!, request.f);
      recorder.complete(recorded, 'fail', null, now, undefined, SHED);
      this.finish(client, session, true);
      return;
    }
    this.inFlight++;
    const pending: PendingOperation = {
      request,
      session: session.number,
      sequence: ++session.sequence,
      operationSeed,
      tokens: session.tokens,
      priority: group.priority,
      parent: undefined,
      depth: 0,
      until: Infinity,
      client,
      of: session,
      recorded,
      ordinal,
      transaction,
      open,
      connection,
    };
    const edge = this.edges[client]!;
    const receivers = listed?.to.map((number) => (edge.callee as typeof edge.members)[number - 1]!);
    const outgoing = receivers === undefined ? pending : { ...pending, receivers };
    (this.speaker ?? world.callers.calls).call(edge, outgoing, this.responseHandler);
  }

  private draw(client: number, connection: number, operationSeed: number): RequestSpec {
    const request = this.mix.next(this.connected?.table.key[connection] ?? this.ownKeys?.[client]);
    const { payloads, programs } = this.world;
    // A program may store its values as integers.
    return payloads === undefined || programs !== undefined || this.speaker !== undefined
      ? request
      : payloads.marked(this.group.name, request, operationSeed);
  }

  private readonly responseHandler = this.onResponse.bind(this);

  private onResponse(response: Response, { outgoing, unknownOutcome, edge }: Ended): void {
    const { request, of: session, client, recorded, transaction, open } = outgoing as PendingOperation;
    const { status, value, error, code, from, tokens } = response;
    const { world } = this;
    const node = from === undefined ? undefined : world.nodes[from]!.name;
    let outcome = reportedOf(response);
    if (transaction !== undefined && status === 'no' && isAbort(code)) {
      // An abort proves that the transaction failed only if no earlier attempt may have committed.
      outcome = unknownOutcome === undefined ? 'fail' : 'info';
      if (outcome === 'fail' && this.restart(outgoing as PendingOperation, node, response)) return;
    }
    this.inFlight--;
    this.operations.end(open, endingOf(outcome, response));
    world.lineage?.actionEnded(outgoing.operationSeed, outcome !== 'fail' && outcome !== 'info');
    this.nodes.responses?.ended(edge.caller, request.f, status, world.kernel.now - open.dueAt);
    this.recorder.complete(recorded, outcome, value, world.kernel.now, node, error, code);
    if (outcome === 'ok' && this.mix.compares) this.learn(request, value);
    if (tokens !== undefined) session.tokens = joinTokens(session.tokens, tokens);
    this.finish(client, session, outcome !== 'info' && outcome !== 'degraded');
  }

  /** Schedules the restart of an aborted transaction, if the policy allows one. */
  private restart(aborted: PendingOperation, node: string | undefined, { error, code }: Response): boolean {
    const {
      recorder,
      world: { kernel, callers },
    } = this;
    const { of: session, client } = aborted;
    const transactions = this.transactions!;
    const transaction = aborted.transaction!;
    const edge = this.edges[client]!;
    const at = transactions.restartAt(transaction, kernel.now);
    if (at === undefined) return false;
    this.operations.end(aborted.open, { outcome: 'restarted', code });
    recorder.complete(aborted.recorded, 'restarted', null, kernel.now, node, error, code);
    // Record the invocation before the pause, so that the restart is counted even if the run ends during the pause.
    const request = transactions.nextRequest(transaction);
    const recorded = recorder.invoke(
      session.number,
      recordedRequest(request, transaction),
      kernel.now,
      transaction.intendedAt,
    );
    const until = transactions.deadlineOf(transaction);
    const pending = { ...aborted, request, sequence: ++session.sequence, until, recorded };
    callers.calls.laterAt(edge, at, () => callers.calls.call(edge, pending, this.responseHandler));
    return true;
  }

  /** Ends an operation. Its session continues only if the outcome is known. */
  private finish(client: number, session: Session, known: boolean): void {
    this.ended++;
    if (known) this.sessions.release(client, session);
    if (!this.isClosed) return;
    const { kernel } = this.world;
    // Wait at least one nanosecond, so that virtual time advances even without think time.
    kernel.post(kernel.now + Math.max(1, this.thinkTime()), this.event.think, client, 0, undefined);
  }

  private learn(request: RequestSpec, value: Json): void {
    if (request.key === undefined) return;
    const f = this.world.kinds.kindOf(request.f);
    if (f === 'read') this.mix.saw(request.key, value);
    else if (f === 'write') this.mix.saw(request.key, request.value ?? null);
    else if (f === 'cas') this.mix.saw(request.key, (request.value as readonly Json[])[1]!);
  }
}

const reportedOf = ({ status, degraded }: Response): Reported =>
  degraded ? 'degraded' : status === 'unknown' ? 'info' : status;

export const firstSeedOf = (stream: (purpose: string) => Stream): number =>
  Math.floor(stream('operationSeed')() * OPERATIONS_MAX) * OPERATIONS_MAX;

/** With a constant think time, clients that began together would arrive as one batch in every round. */
export const firstThinkTimes = (
  { kind }: Distribution,
  count: number,
  draw: () => Duration,
): readonly Duration[] =>
  mapped(numbersFrom(1, count), (number) => Math.round(draw() * (kind === 'constant' ? number / count : 1)));

export function endingOf(outcome: Reported, response: Response): Ending {
  if (outcome === 'ok') return OK;
  const { code, error, from } = response;
  const isTimeout = outcome === 'info' && code === 'timeout' && from === undefined;
  return { outcome, code, error, isTimeout, reason: reasonOf(response, 'error') };
}

export const balanceOf = (operations: OperationRecorder, entered: number, ended: number): Balance => ({
  of: `operations of ${operations.group}`,
  entered,
  ended: { 'completed, rejected or timed out': ended },
  pending: operations.inProgress(),
});

/** Returns a function that draws the index of a client, so that each place has its share of the load. */
export function clientPicker(
  { nodes }: World,
  members: readonly NodeId[],
  placement: Placement | undefined,
  draw: Stream,
): () => number {
  if (placement === undefined || placement.places.length === 1)
    return () => Math.floor(draw() * members.length);
  const { places, shares } = placement;
  const nameOf = (id: NodeId) => nodes[id]!.site!.zone ?? nodes[id]!.site!.region;
  // A group that was shrunk may have fewer clients than places.
  const clients = places
    .slice(0, members.length)
    .map((place) => members.flatMap((id, i) => (nameOf(id) === place ? i : [])));
  const weights = clients.map((_, i) => shares?.[i] ?? 1);
  const total = sumOf(weights);
  return () => {
    let rest = draw() * total;
    let place = 0;
    for (; place < clients.length - 1 && rest >= weights[place]!; place++) rest -= weights[place]!;
    const own = clients[place]!;
    return own[Math.min(own.length - 1, Math.floor((rest / weights[place]!) * own.length))]!;
  };
}

interface RegionMetrics {
  /** The numbers of the sessions in each region. */
  sessions(): ReadonlyMap<string, ReadonlySet<number>>;
  /** It may be called again for the same session. */
  began(client: number, session: number): void;
}

/** Returns `undefined` unless the group is in several regions. `bounded` are the measures that expectations name. */
export function regionMetrics(
  { topology, measures, nodes, kernel, recorder }: World,
  { name: group, members }: Group,
  placement: Placement | undefined,
  bounded: readonly string[],
): RegionMetrics | undefined {
  const names = placement === undefined ? [] : regionsOf(placement, topology!.regions);
  if (names.length < 2) return undefined;
  measures.declare(group, partMeasures(names, bounded, 'clients in '));
  const regions = names.map((name) => {
    const { latency, errors, availability } = measuresOfPart(name);
    return {
      name,
      latency: measures.reporter(group, latency),
      errors: measures.reporter(group, errors),
      availability: bounded.includes(availability) ? measures.reporter(group, availability) : undefined,
      sessions: new Set<number>(),
    };
  });
  const ofClient = members.map((id) => regions.find(({ name }) => name === nodes[id]!.site!.region)!);
  recorder.operations(group).listeners.push(({ client, dueAt }, ending) => {
    if (ending.outcome === 'restarted') return;
    const { latency, errors, availability } = ofClient[client]!;
    const hasFailed = isFailure(ending);
    latency.noteSince(dueAt, hasFailed ? Infinity : kernel.now - dueAt);
    errors.noteSince(dueAt, Number(hasFailed));
    availability?.noteSince(dueAt, Number(!hasFailed));
  });
  return {
    sessions: () => new Map(regions.map(({ name, sessions }) => [name, new Set(sessions)])),
    began: (client, session) => ofClient[client]!.sessions.add(session),
  };
}
