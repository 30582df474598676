/**
 * Runs the programs of a world: nodes with `code`, and clients with a `driver`.
 *
 * A driver takes the place of the network for its client. The call engine chooses the node, and applies timeouts and
 * retries as usual. The driver then performs each attempt with its own requests.
 */
import { put } from '../../kernel/collect.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { Envelope } from '../../model/maelstrom.js';
import type { Message, NodeId, Received, Reply, Request } from '../../model/message.js';
import type { AnyModel } from '../../model/model.js';
import type { Machine, RunningProgram } from '../../model/program.js';
import { type ServerHost, type TcpServer, tcpServer } from '../../model/tcp-server.js';
import { CANCEL } from '../calls/request.js';
import { exitIn } from '../world/exit.js';
import type { Node } from '../world/node.js';
import type { ProgramHooks, Usage } from '../world/program-hooks.js';
import type { World } from '../world/world.js';
import type { Deployment } from './deployment.js';
import { NodeFiles } from './files.js';
import { hostName, type Logged, NodeMachine, type Platform } from './machine.js';
import { Cluster } from './maelstrom/cluster.js';
import { MaelstromProcess } from './maelstrom/process.js';
import { connectionOf, Sockets } from './sockets.js';

/** The time after which a supervisor restarts a program that has exited. */
const RESTART_DELAY = SECOND;
/** The number of events that must finish within the time limit of `Program.watch`. */
const EVENTS_PER_WATCH = 500;

interface Started {
  readonly machine: NodeMachine;
  readonly running: RunningProgram;
}

export class Programs implements ProgramHooks, Platform {
  readonly sockets: Sockets;
  readonly hasSockets: boolean;
  readonly usage = new Map<string, Usage>();
  readonly uncontrolled = new Set<string>();
  active: NodeMachine | undefined;
  aborted: ProgramHooks['aborted'];
  private readonly errorLists: ProgramHooks['sqlErrors'][] = [];
  private seed: number | undefined;
  private readonly started = new Map<NodeId, Started>();
  private readonly servers = new Map<NodeId, NodeMachine>();
  private readonly onStdio = new Map<NodeId, MaelstromProcess>();
  private cluster: Cluster | undefined;
  private readonly files = new Map<NodeId, NodeFiles>();
  private readonly hosts = new Map<string, readonly NodeId[]>();
  private readonly exit: ReturnType<typeof exitIn>;

  /** @param deployments the programs by the name of their node or client group */
  constructor(
    readonly world: World,
    private readonly deployments: ReadonlyMap<string, Deployment>,
    readonly log: ((line: Logged) => void) | undefined,
  ) {
    this.sockets = new Sockets(world, (node) => this.machineOf(node));
    this.hasSockets = deployments.values().some(({ protocol }) => protocol === undefined);
    this.exit = exitIn(world);
    world.programs = world.network.losses = world.callers.drivers = this;
  }

  get resetSeed(): number {
    this.seed ??= Math.floor(this.world.stream('resets')() * 0x7fffffff);
    return this.seed;
  }

  get resets(): Sockets['resets'] {
    return this.sockets.resets;
  }

  sqlErrors(): ReturnType<ProgramHooks['sqlErrors']> {
    return this.errorLists.flatMap((list) => list());
  }

  /** Completes the model of a program with the handlers that run it in this world. */
  hosting(model: AnyModel, group: string): AnyModel {
    if (model.program === undefined) return this.serving(model);
    if (this.deployments.get(group)!.protocol !== undefined) return this.hostingOnStdio(model);
    const { nodes, callers } = this.world;
    const request = (_: unknown, received: Request, { self }: { readonly self: NodeId }) => {
      const node = nodes[self]!;
      this.perform(this.started.get(self)!, received, node, (outcome) =>
        callers.respond(
          node,
          received,
          outcome.status,
          outcome.value,
          outcome.error,
          undefined,
          undefined,
          outcome,
        ),
      );
    };
    return { ...model, init: (_, { self }) => void this.start(nodes[self]!), on: { request } };
  }

  /** The nodes exchange ordinary messages, so the rest of the simulator treats them as those of a model. */
  private hostingOnStdio({ program: _, ...model }: AnyModel): AnyModel {
    const { world, deployments, onStdio } = this;
    const init: AnyModel['init'] = (_durable, { self }) => {
      const node = world.nodes[self]!;
      const deployment = deployments.get(node.group.name)!;
      const groups = [...deployments].flatMap(([name, { protocol }]) => (protocol ? name : []));
      this.cluster ??= new Cluster(world, groups);
      const machine = put(this.servers, self, this.boot(node, deployment.env, true));
      onStdio.set(self, new MaelstromProcess(this.cluster, machine, deployment));
      // The journal takes a node without a state to be down.
      return {};
    };
    const request = (_state: unknown, received: Request, { self }: { readonly self: NodeId }) =>
      onStdio.get(self)!.request(received);
    return { ...model, init, on: { request } };
  }

  handle({ id }: Node, message: Message): boolean {
    const process = 'json' in message ? this.onStdio.get(id) : undefined;
    process?.receive(message as Received<Envelope>);
    return process !== undefined;
  }

  /** Makes a model with the trait `tcpServer` listen whenever one of its nodes starts. */
  private serving(model: AnyModel): AnyModel {
    const server: TcpServer<unknown, unknown> | undefined = tcpServer.of(model);
    if (server === undefined) return model;
    const { library } = this.deployments.values().next().value!.program;
    const init: AnyModel['init'] = (durable, ctx, prepared) => {
      const state = model.init(durable, ctx, prepared);
      const machine = this.boot(this.world.nodes[ctx.self]!, {});
      const host: ServerHost = {
        library,
        isLogging: machine.isLogging,
        log: (line) => machine.log(line),
        giveUp: (what) => machine.giveUp(what),
        after: (delay, run) => machine.after(delay, run),
        uncontrolled: (what) => void this.uncontrolled.add(what),
        reportErrors: (list) => void this.errorLists.push(list),
        deferred(work) {
          const { origin } = machine;
          return () => {
            const current = machine.origin;
            machine.origin = origin;
            work();
            machine.origin = current;
          };
        },
      };
      server.start?.(state, ctx, host);
      machine.listen(
        (socket) => server.accept(state, socket, ctx, host),
        (port) => port === server.port,
      );
      this.servers.set(ctx.self, machine);
      return state;
    };
    return { ...model, init };
  }

  private machineOf(node: NodeId): NodeMachine | undefined {
    return this.started.get(node)?.machine ?? this.servers.get(node);
  }

  private start(node: Node): Started {
    const { program, env, files } = this.deployments.get(node.group.name)!;
    const machine = this.boot(node, env);
    return put(this.started, node.id, { machine, running: program.start!(machine, files) });
  }

  private boot(node: Node, env: Machine['env'], isOnStdio = false): NodeMachine {
    const { name } = node.group;
    const usage = this.usage.get(name) ?? put(this.usage, name, { timers: new Set(), sendsTo: new Set() });
    const machine = new NodeMachine(this, node, env, usage, isOnStdio);
    if (node.incarnation > 0 && !isOnStdio)
      machine.log({ text: 'restarts with empty memory', level: 'lifecycle' });
    if (machine.isLogging)
      for (const loss of this.files.get(node.id)?.losses() ?? [])
        machine.log({ text: `has lost ${loss}`, level: 'lifecycle' });
    return machine;
  }

  private perform(
    started: Started,
    request: Request,
    at: Node,
    respond: Parameters<RunningProgram['request']>[2],
  ) {
    const origin = { session: request.session, key: request.key ?? null, at: this.world.kernel.now };
    started.machine.enter(origin, () => started.running.request(request, hostName(at), respond));
  }

  drives(from: NodeId, to: NodeId, message: Message): boolean {
    const { nodes, callers } = this.world;
    const node = nodes[from]!;
    if (node.group.model !== undefined || !this.deployments.has(node.group.name)) return false;
    if (message.kind === CANCEL) return true;
    const { id } = message as Request;
    // Intercept only the client's attempts. The driver's own calls to models have other edges, and use the network.
    if (callers.calls.attemptOf(from, id)?.operation.edge.callee !== nodes[to]!.group.members) return false;
    // The call engine is in the middle of sending, so the driver runs in an event of its own.
    this.world.later(node, 0, () =>
      this.perform(this.started.get(from) ?? this.start(node), message as Request, nodes[to]!, (outcome) => {
        const reply: Reply = { kind: 'reply', id, ...outcome };
        this.world.later(node, 0, () => callers.calls.reply(from, { ...reply, from: to } as Reply));
      }),
    );
    return true;
  }

  lookUp(host: string): readonly NodeId[] | undefined {
    if (this.hosts.size === 0)
      for (const node of this.world.nodes) {
        const { name, members, model } = node.group;
        if (model === undefined) continue;
        // The list is a copy, so that calls to it do not share the state of a client's own calls.
        if (node.id === members[0]) this.hosts.set(name.toLowerCase(), [...members]);
        if (!this.hosts.has(hostName(node))) this.hosts.set(hostName(node), [node.id]);
      }
    return this.hosts.get(host);
  }

  filesOf({ id, disk }: Node): NodeFiles {
    return this.files.get(id) ?? put(this.files, id, new NodeFiles(disk));
  }

  exited(node: Node): void {
    // The operating system outlives the process, and writes its files to the disk.
    this.files.get(node.id)?.startSync()();
    if (node.group.model === undefined) this.started.delete(node.id);
    else this.exit(node.id, RESTART_DELAY);
  }

  crashed({ id, name }: Node, isTorn: boolean): void {
    this.files.get(id)?.crash(isTorn ? this.world.stream(`files/${name}`) : undefined);
    const machine = this.machineOf(id);
    if (machine === undefined) return;
    if (machine.isAlive) machine.origin = undefined;
    machine.log({ text: 'crashes', level: 'lifecycle' });
    machine.shutDown();
    this.started.delete(id);
    this.servers.delete(id);
    this.onStdio.get(id)?.stop();
  }

  receive(message: Message): boolean {
    return this.sockets.receive(message);
  }

  retransmits(message: Message): boolean {
    return connectionOf(message) !== undefined;
  }

  lost(to: NodeId, message: Message): void {
    this.sockets.lost(to, message);
  }

  run(until: Instant, eventsMax: number): ReturnType<ProgramHooks['run']> {
    const { kernel } = this.world;
    const { program } = this.deployments.values().next().value!;
    const last = kernel.events + eventsMax;
    for (;;) {
      const ended = program.watch(() => kernel.run(until, Math.min(EVENTS_PER_WATCH, last - kernel.events)));
      if (ended === undefined) return this.hung();
      if (ended !== 'event limit' || kernel.events >= last) return ended;
    }
  }

  private hung(): 'stopped' {
    const { world, active } = this;
    const key =
      active?.origin === undefined ? '' : ` for an operation on key ${JSON.stringify(active.origin.key)}`;
    this.aborted = 'hung';
    world.stations.isInconsistent = true;
    world.giveUp(`${active?.node.group.name} is in an endless loop${key}, or computes for seconds`);
    return 'stopped';
  }
}
