/** The `ctx` of a node in an exhaustive search. Effects become data of its machine, and metrics are dropped. */

import { deepCopy } from '../../../kernel/deep-copy.js';
import type { Json } from '../../../kernel/json.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Disk } from '../../../model/context.js';
import type { Occupancy, ServeOptions } from '../../../model/job.js';
import type { Message, NodeId, Relayed, Reply, Request } from '../../../model/message.js';
import type { Resource } from '../../../model/model.js';
import { NodeContext } from '../../../sim/world/context.js';
import { signed } from '../../../sim/world/signed.js';
import { CLOCK_READ, type Habitat, Machine } from './machine.js';
import { Unsearchable } from './unsearchable.js';

/** These only describe the system, so the `ctx` of a run answers them. */
const QUERIES = ['name', 'groupName', 'address', 'token', 'draw', 'requestSize', 'retransmissionTimeout'];

/** These record what no check of the search reads, or ask about something that it does not have. */
const IGNORED =
  `count countUse countDeferred measure emit sometimes version waiting track guard recordRejection announcePrimary
  firstLeader holdClients releaseClients endHold fault connectionOf isSendingBulk`.split(/\s+/);

/** Stands for a meter or an episode. */
export const RECORDER: object = new Proxy(() => undefined, { get: () => () => undefined });

class SearchContext {
  readonly self: NodeId;
  readonly members: readonly NodeId[];
  readonly params: unknown;
  readonly kinds: NodeContext['kinds'];
  readonly keyClass: NodeContext['keyClass'];
  readonly keyClassNames: readonly string[];
  readonly disk: Disk<Message>;

  constructor(readonly machine: Machine) {
    const { node, params } = machine.habitat;
    this.self = node.id;
    this.members = node.group.members;
    this.params = params;
    this.kinds = node.ctx.kinds;
    this.keyClass = node.ctx.keyClass;
    this.keyClassNames = node.ctx.keyClassNames;
    this.disk = diskOf(machine);
  }

  send(to: NodeId, given: Message): void {
    const { machine } = this;
    const message = signed(given, this.self);
    if (to === this.self) machine.expect({ source: 'message', message, queue: 'own' });
    else if (machine.habitat.isClient(to) === (message.kind === 'reply'))
      if (message.kind === 'reply') machine.output.replies.push(message as Reply);
      else machine.output.sent.push({ to, message });
    else refuse(this, 'sends requests of its own, or messages to clients');
  }

  broadcast(message: Message): void {
    for (const member of this.members) if (member !== this.self) this.send(member, message);
  }

  randomPeer(): NodeId {
    return NodeContext.prototype.randomPeer.call(this);
  }

  random(): number {
    return this.machine.random();
  }

  ok(request: Request, value: Json, token?: Json): void {
    const tokens = token === undefined ? undefined : { [this.machine.habitat.node.group.name]: token };
    this.reply(request, 'ok', value, tokens);
  }

  no(request: Request): void {
    this.reply(request, 'no');
  }

  abort(request: Request): void {
    this.reply(request, 'no');
  }

  fail(request: Request): void {
    this.reply(request, 'fail');
  }

  /** The search also sends the operation to the other node in the first place. */
  redirect(request: Request): void {
    this.reply(request, 'fail');
  }

  unknown(request: Request): void {
    this.reply(request, 'unknown');
  }

  degraded(request: Request): void {
    this.reply(request, 'unknown');
  }

  respond(request: Request, result: Relayed): void {
    if (result.ok) this.reply(request, result.degraded ? 'unknown' : 'ok', result.value);
    else this.reply(request, result.status === 'unknown' || result.status === 'no' ? result.status : 'fail');
  }

  private reply(
    { from, id, duplicated }: Request,
    given: Reply['status'],
    value: Json = null,
    tokens?: Reply['tokens'],
  ): void {
    // The other copy of a duplicated request may still take effect.
    const status = duplicated && given === 'fail' ? 'unknown' : given;
    this.send(from, { kind: 'reply', id, status, value: deepCopy(value), tokens } as Reply);
  }

  setTimer(message: Message, delay: Duration): void {
    this.cancelTimer(message.kind);
    this.after(delay, message, message.kind);
  }

  cancelTimer(kind: string): void {
    this.machine.awaited = this.machine.awaited.filter(({ name }) => name !== kind);
  }

  after(delay: Duration, message: Message, name = ''): void {
    if (delay < Infinity)
      this.machine.expect({
        source: 'timer',
        message: signed(message, this.self),
        queue: undefined,
        name,
        delay,
      });
  }

  serve(
    resource: string,
    delay: Duration,
    done: Message | undefined,
    options?: ServeOptions<Message>,
  ): number {
    const { servers, queueLimit, discipline = 'fifo' } = this.resource(resource);
    if (
      options?.started ??
      options?.dropped ??
      (delay === Infinity || this.occupancy(resource).waiting >= queueLimit)
    )
      refuse(this, 'holds a resource, or may reject a job');
    const queue =
      servers === 1 && discipline === 'fifo' && options?.priority === undefined ? resource : undefined;
    if (done !== undefined)
      this.machine.expect({
        source: 'job',
        message: signed(done, this.self),
        queue,
        name: ` ${resource}`,
        delay,
      });
    return 0;
  }

  occupancy(resource: string): Occupancy {
    const jobs = this.machine.awaited.filter(({ name }) => name === ` ${resource}`).length;
    const inService = Math.min(jobs, this.resource(resource).servers);
    return { inService, waiting: jobs - inService };
  }

  private resource(name: string): Resource {
    return this.machine.habitat.node.group.model!.resources!(this.params as never)[name]!;
  }

  wallClock(): Instant {
    if (this.machine.habitat.clocks === 'unread') throw CLOCK_READ;
    return ++this.machine.wall;
  }

  monotonicClock(): Duration {
    const { machine } = this;
    if (machine.habitat.clocks === 'unread') throw CLOCK_READ;
    return machine.habitat.clocks === 'counting' ? ++machine.monotonic : machine.monotonic;
  }

  persist(value: unknown): void {
    this.machine.persisted = deepCopy(value);
  }

  /** No group changes its size. */
  controlPlane(): object {
    const queries = {
      deployment: () => undefined,
      placeOf: (node: NodeId) => this.machine.habitat.node.ctx.controlPlane().placeOf(node),
    };
    return new Proxy(queries, {
      get: (own, name) => Reflect.get(own, name) ?? refuse(this, 'uses the control plane'),
    });
  }

  meter(): object {
    return RECORDER;
  }

  episode(): object {
    return RECORDER;
  }
}

function refuse({ machine }: SearchContext, what: string): never {
  throw new Unsearchable(`${machine.habitat.node.group.name} ${what}`);
}

type Methods = Record<string, (this: SearchContext, ...args: never[]) => unknown>;

// Any other member is refused, so one that is added to `ctx` cannot be ignored by mistake.
for (const name of Object.getOwnPropertyNames(NodeContext.prototype))
  (SearchContext.prototype as unknown as Methods)[name] ??= IGNORED.includes(name)
    ? () => undefined
    : function (...args) {
        const { ctx } = this.machine.habitat.node;
        if (!QUERIES.includes(name)) refuse(this, `uses ctx.${name}`);
        return (ctx as unknown as Methods)[name]!.apply(ctx as never, args);
      };

export const createMachine = (habitat: Habitat): Machine =>
  new Machine(habitat, (machine) => new SearchContext(machine));

function diskOf(machine: Machine): Disk<Message> {
  const { disk, habitat } = machine;
  const kept = (value: unknown) => (habitat.node.group.copiesRecords ? deepCopy(value) : value);
  return {
    mayFree: false,
    write: (name, value) => disk.change({ kind: 'write', name, value: kept(value) }),
    read: (name) => kept(disk.current.values.get(name)),
    append: (name, value) => disk.change({ kind: 'append', name, value: kept(value) }),
    truncate: (name, value) => disk.change({ kind: 'truncate', name, value }),
    discard: (name, value) => disk.change({ kind: 'discard', name, value }),
    free: () => undefined,
    log: (name) => disk.current.logs.get(name) ?? [],
    sync(done) {
      const message = signed(done, habitat.node.id);
      machine.expect({ source: 'sync', message, queue: 'disk', writes: disk.unsynced.length });
    },
  };
}
