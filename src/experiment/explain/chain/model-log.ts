/**
 * Adds the actions of models to the log of programs, and traces each operation through the models.
 *
 * A program that is called by a balancer, a cache or a queue does not know which client operation it is serving. The
 * journal has that information.
 */
import { put } from '../../../kernel/collect.js';
import { CONNECT, type NodeId, type Reply, type Request } from '../../../model/message.js';
import type { Origin } from '../../../model/program.js';
import type { Flight, Step } from '../../../sim/journal/step.js';
import type { Logged } from '../../../sim/programs/machine.js';
import type { World } from '../../../sim/world/world.js';
import { nodeNames } from '../../run/node-names.js';
import { changesText } from './changes-text.js';
import { lostText } from './losses.js';
import { eventText } from './step-text.js';

/** A line of a program or of a model. */
export type Line = Logged;

/** A request of a program to a model. */
interface Call {
  readonly origin: Origin | undefined;
  /** The requests that models have sent to programs on behalf of this call; see `passageOf`. */
  readonly passages: Set<string>;
}

type Run = Pick<World, 'nodes' | 'programs'>;

const VALUE_LENGTH_MAX = 100;

export class ModelLog {
  private readonly byIdentity = new Map<string, Call>();
  private readonly byId = new Map<number, Call>();
  private readonly byContent = new Map<string, Call[]>();
  /** For each request from a model to a program: the origin of the call that caused it, and the model's node. */
  private readonly askers = new Map<Origin | undefined, { origin: Origin | undefined; node: NodeId }>();

  constructor(private readonly log: (line: Line) => void) {}

  add(step: Step, run: Run): void {
    if (!run.programs?.hasSockets) return;
    const { model } = run.nodes[step.node]!.group;
    const { active } = run.programs;
    const isModel = model !== undefined && model.program === undefined;
    if (isModel && ['crash', 'restart'].includes(step.event.kind)) this.ofLifecycle(step, run);
    else if (isModel) this.ofModel(step, run);
    else if (active?.node.id === step.node) this.ofProgram(step, active.origin);
  }

  /** Attributes a line to the client's operation, and names the model whose request it receives. */
  attributed(line: Line): Line {
    let { origin } = line;
    const asker = this.askers.get(origin);
    if (asker === undefined) return line;
    while (this.askers.has(origin)) origin = this.askers.get(origin)!.origin;
    const isAsked = line.from === line.node && line.at === line.origin!.at;
    // The client addressed only the model, so show this line: it names the node that does the work.
    return { ...line, origin, ...(isAsked && { from: asker.node, level: 'normal' }) };
  }

  private ofProgram({ event, sent, at }: Step, origin: Origin | undefined): void {
    const asked = event.kind === 'receive' ? requestOf(event.flight) : undefined;
    const cause = asked && this.byId.get(asked.id);
    if (cause && origin?.session === asked.session && origin.at === at && origin !== cause.origin)
      this.askers.set(origin, { origin: cause.origin, node: (event as { flight: Flight }).flight.from });
    for (const request of sent.flatMap((flight) => requestOf(flight) ?? [])) {
      const known = this.byIdentity.get(identityOf(request));
      const call = known ?? put(this.byIdentity, identityOf(request), { origin, passages: new Set() });
      this.byId.set(request.id, call);
      if (known !== undefined || (request.value ?? null) === null) continue;
      const content = contentOf(request);
      (this.byContent.get(content) ?? put(this.byContent, content, [])).push(call);
    }
  }

  private ofLifecycle(step: Step, { nodes }: Run): void {
    const { node, at } = step;
    const names = nodeNames({ nodes }, node);
    const loss = lostText(step, names) || changesText(step.changes, names);
    const text = `${eventText(step, { nodes })}${loss && `:\n${loss}`}`;
    this.log({ node, at, text, origin: undefined, level: 'lifecycle' });
  }

  private ofModel({ node, at, event, sent }: Step, { nodes }: Run): void {
    const isProgram = (id: NodeId) => nodes[id]!.group.model?.program !== undefined;
    const log = ({ origin }: Call, text: string, more: Pick<Line, 'from' | 'to'>) =>
      this.log({ node, at, text, origin, level: 'detail', isMessage: true, ...more });
    const received = event.kind === 'receive' ? event.flight : undefined;
    const asked = received && requestOf(received);
    const own = asked && this.byIdentity.get(identityOf(asked));
    const replies = sent.filter(({ message }) => message.kind === 'reply');
    const isRelayed = (flight: Flight) =>
      own !== undefined &&
      isProgram(flight.to) &&
      identityOf(flight.message as Request) === identityOf(asked!);
    // Detect refused requests, because a client's search for the leader would crowd out the other lines.
    const isRefused = replies.some(({ message }) => ['redirect', 'fail'].includes((message as Reply).status));
    if (own && !isRefused && !sent.some(isRelayed))
      log(own, `receives ${requestText(asked)}`, { from: received.from, to: received.from });
    for (const flight of sent) {
      const { to } = flight;
      const request = requestOf(flight);
      const route = `${nodes[node]!.group.name} ${nodes[to]!.group.name}`;
      const call = request && this.callOf(request, route);
      if (call === undefined) continue;
      this.byId.set(request!.id, call);
      // A handshake does not reach the program.
      if (!isProgram(to) || request!.f === CONNECT.f) continue;
      // A cache may make several different calls for one request.
      const passage = passageOf(request!, route);
      const isRepeated = call.passages.has(passage);
      call.passages.add(passage);
      log(call, `passes ${requestText(request!)} to ${nodes[to]!.name}${isRepeated ? ' again' : ''}`, {
        from: isRelayed(flight) ? received!.from : undefined,
        to,
      });
    }
    if (received?.message.kind !== 'reply' || !isProgram(received.from)) return;
    const answered = this.byId.get((received.message as Reply).id);
    for (const { to, message } of replies)
      if (answered !== undefined && answered === this.byId.get((message as Reply).id)) {
        const text = `passes the response of ${nodes[received.from]!.name} to ${nodes[to]!.name}`;
        log(answered, text, { from: received.from, to });
      }
  }

  /**
   * Finds the call behind a request: by its id (from a proxy), its parent (from a cache) or its content (from a queue).
   */
  private callOf(request: Request, route: string): Call | undefined {
    const same = this.byIdentity.get(identityOf(request));
    if (same !== undefined) return same;
    const parent = this.byId.get(request.parent ?? -1);
    const alike = this.byContent.get(contentOf(request));
    if (alike === undefined || (parent && alike.includes(parent))) return parent;
    const passage = passageOf(request, route);
    return alike.find(({ passages }) => !passages.has(passage)) ?? alike.at(-1);
  }
}

const requestOf = ({ message }: Flight) => (message.kind === 'request' ? (message as Request) : undefined);
const identityOf = ({ session, sequence }: Request) => `${session} ${sequence}`;
const contentOf = ({ key, value }: Request) => JSON.stringify([key, value]);
const passageOf = (request: Request, route: string) => `${route} ${request.f} ${contentOf(request)}`;

function requestText({ f, key = null, value = null }: Request): string {
  const shown = value === null ? '' : `, ${JSON.stringify(value)}`;
  const cut = shown.length > VALUE_LENGTH_MAX ? `${shown.slice(0, VALUE_LENGTH_MAX)}…` : shown;
  return `${f}(key ${JSON.stringify(key)}${cut})`;
}
