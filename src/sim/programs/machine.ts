/** The operating system of a node that runs a program. A restart creates a new one. */
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Failure, Message, NodeId, RequestSpec } from '../../model/message.js';
import type {
  Accept,
  Address,
  FileChange,
  LogLine,
  Machine,
  Origin,
  Outcome,
  Socket,
  SocketEvents,
} from '../../model/program.js';
import { tcpServer } from '../../model/tcp-server.js';
import { type Node, ownSession } from '../world/node.js';
import type { ProgramHooks, Usage } from '../world/program-hooks.js';
import { noteSlowed } from '../world/slowness.js';
import { failureOf } from '../world/work.js';
import type { World } from '../world/world.js';
import type { NodeFiles } from './files.js';
import type { End, Owner, Sockets } from './sockets.js';

/** A line of a node's log, with its place in the run. */
export interface Logged extends LogLine {
  readonly node: NodeId;
  readonly at: Instant;
  readonly origin: Origin | undefined;
}

/** The parts of a run that all machines share. */
export interface Platform {
  readonly world: World;
  readonly sockets: Sockets;
  readonly log: ((line: Logged) => void) | undefined;
  /** The machine that ran last. */
  active: NodeMachine | undefined;
  aborted: ProgramHooks['aborted'];
  /** Returns the nodes that a host name stands for. */
  lookUp(host: string): readonly NodeId[] | undefined;
  filesOf(node: Node): NodeFiles;
  exited(node: Node): void;
}

export const hostName = ({ name }: Node): string => name.replace('/', '-').toLowerCase();

const LOCAL = ['localhost', '127.0.0.1', '[::1]'];
const TIMERS_MAX = 16;
const FULL_DISK_PAUSE = SECOND / 10;
/** The disk keeps every write of a run in memory. */
const WRITTEN_MB_MAX = 256;
/** A long timeout, so that a call through a proxy ends when the program's own HTTP client gives up. */
const VIA_PROXY = { timeout: 300 * SECOND };

export class NodeMachine implements Machine, Owner {
  readonly host: string;
  readonly isDriver: boolean;
  readonly isLogging: boolean;
  readonly open = new Set<End>();
  origin: Origin | undefined;
  accept: Accept | undefined;
  isOpen: Owner['isOpen'];
  isAlive = true;
  /** Sessions without a call in progress. A session is not reused after an unknown outcome. */
  private readonly sessions: { readonly session: number; sequence: number }[] = [];

  constructor(
    private readonly platform: Platform,
    readonly node: Node,
    readonly env: Machine['env'],
    private readonly usage: Usage,
    /** Such a node exchanges ordinary messages, so its log belongs to the steps of the journal. */
    private readonly isOnStdio = false,
  ) {
    this.host = hostName(node);
    this.isDriver = node.group.model === undefined;
    this.isLogging = platform.log !== undefined;
  }

  wallClock(): Instant {
    return this.node.ctx.wallClock();
  }

  monotonicClock(): Duration {
    return this.node.ctx.monotonicClock();
  }

  random(): number {
    return this.node.ctx.random();
  }

  after(delay: Duration, run: () => void): void {
    this.platform.world.later(this.node, delay, this.enter.bind(this, this.origin, run));
  }

  noteTimer(length: Duration): void {
    if (this.usage.timers.size < TIMERS_MAX) this.usage.timers.add(length);
  }

  run(origin: Origin | undefined, event: () => void): void {
    if (this.isAlive) this.platform.world.callback(this.node, this.enter.bind(this, origin, event));
  }

  enter(origin: Origin | undefined, event: () => void): void {
    if (!this.isAlive) return;
    this.origin = origin;
    this.platform.active = this;
    event();
  }

  fileChanges(): readonly FileChange[] {
    return this.platform.filesOf(this.node).changes();
  }

  changeFile(change: FileChange): void {
    const files = this.platform.filesOf(this.node);
    if (this.isAlive) files.add(change);
    if (files.bytes > WRITTEN_MB_MAX * 1e6) this.giveUp(`writes more than ${WRITTEN_MB_MAX} MB to its disk`);
  }

  syncFile(file: number, isBlocking: boolean, done: () => void): void {
    if (!this.isAlive) return;
    const { node, platform } = this;
    const { now } = platform.world.kernel;
    const complete = platform.filesOf(node).startSync(file);
    const finish = () => {
      complete();
      done();
    };
    if (isBlocking) finish();
    else {
      this.usage.waitsForDisk = true;
      if (node.slowness !== 1) noteSlowed(node);
      const at = node.disk.startSync(now, node.slowness);
      if (at !== Infinity) this.after(at - now, finish);
      // The whole process may be waiting, so it must go on when the disk has room again.
      else if (this.isOnStdio) this.after(FULL_DISK_PAUSE, () => this.syncFile(file, false, done));
    }
  }

  nameOf(node: NodeId): string {
    return this.platform.world.nodes[node]!.name;
  }

  resolve(host: string): Address | undefined {
    const { world } = this.platform;
    const nodes = LOCAL.includes(host) ? [this.node.id] : this.platform.lookUp(host);
    if (nodes === undefined) return undefined;
    const { name, model, promotions } = world.nodes[nodes[0]!]!.group;
    this.usage.sendsTo.add(name);
    const port = tcpServer.of(model)?.port;
    if (port !== undefined) {
      const primary = promotions.at(-1)?.node;
      if (primary !== undefined && nodes.includes(primary)) return { kind: 'program', node: primary, port };
    } else if (model !== undefined && model.program === undefined)
      return { kind: 'model', nodes, operations: model.operations && Object.keys(model.operations) };
    const draw = nodes.length === 1 ? 0 : world.stream(`resolver/${this.node.name}`)();
    // If no node is listed, the first one refuses the connection.
    const listed = nodes.filter((id) => world.nodes[id]!.isListed);
    return { kind: 'program', node: listed[Math.floor(draw * listed.length)] ?? nodes[0]!, port };
  }

  send(to: NodeId, message: Message): void {
    this.usage.sendsTo.add(this.platform.world.nodes[to]!.group.name);
    this.node.ctx.send(to, message);
  }

  connect(node: NodeId, events: SocketEvents, port?: number): Socket {
    return this.platform.sockets.connect(this, this.node.id, node, this.origin, events, port);
  }

  listen(accept: Accept, isOpen?: (port: number) => boolean): void {
    this.isOpen = isOpen;
    this.accept = accept;
  }

  pipe(events: SocketEvents, accept: Accept): Socket {
    return this.platform.sockets.pipe(this, this.node.id, this.origin, events, accept);
  }

  call(
    to: Address & { kind: 'model' },
    request: RequestSpec,
    done: (outcome: Outcome, from?: NodeId) => void,
  ): void {
    const { node, origin } = this;
    const { callers } = this.platform.world;
    const policy = to.operations === undefined ? VIA_PROXY : undefined;
    // A client's call policy applies to whole operations, so do not apply it again to the calls of its driver.
    const edge = callers.edge(node, to.nodes, policy, this.isDriver);
    const own = this.sessions.pop() ?? { session: ownSession(node.id, node.taken.sessions++), sequence: 0 };
    own.sequence++;
    const identity = { ...own, operationSeed: Math.abs(own.session) + own.sequence };
    callers.call(edge, { to: to.nodes, request, policy }, identity, undefined, (response) => {
      if (response.status !== 'unknown') this.sessions.push(own);
      this.enter(origin, () => done(response, response.from));
    });
  }

  imposedFailure({ peer }: Socket): Failure | undefined {
    // A local peer means that a model's request came through a pipe. The world has already applied the fault to it.
    return peer === this.node.id ? undefined : failureOf(this.node, false)?.failure;
  }

  log(line: LogLine): void {
    const { log, world } = this.platform;
    if (this.isOnStdio) world.trace?.note?.(this.node.id, line.wholeText ?? line.text);
    else log?.({ origin: this.origin, ...line, node: this.node.id, at: world.kernel.now });
  }

  exit(exception?: string): void {
    if (exception !== undefined) this.fail(`threw ${exception}`);
    if (!this.isAlive) return;
    this.shutDown();
    this.platform.exited(this.node);
  }

  /** Fails the run, and ends the process. `what` follows the name of the node. */
  fail(what: string): void {
    if (!this.isAlive) return;
    this.platform.world.violate(this.node, 'no-exception', `${this.node.name} ${what}`);
    this.exit();
  }

  giveUp(what: string, how: Platform['aborted'] = 'unsimulated'): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    this.platform.aborted = how;
    this.platform.world.giveUp(`${this.node.group.name} ${what}`);
  }

  /** Closes all connections, as the operating system does when a process dies. */
  shutDown(): void {
    this.isAlive = false;
    this.accept = undefined;
    for (const end of this.open) end.close();
  }
}
