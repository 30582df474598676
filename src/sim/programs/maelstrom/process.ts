/**
 * One life of a node that speaks Maelstrom's protocol. It turns the simulator's messages into lines on the program's
 * standard input, and the lines on its standard output into messages.
 */
import { type Duration, MILLISECOND, SECOND } from '../../../kernel/time.js';
import {
  type Body,
  type Envelope,
  maelstromService,
  SERVER_MESSAGES,
  SERVICE_NAMES,
} from '../../../model/maelstrom.js';
import type { Received, Request } from '../../../model/message.js';
import type { StdioProgram, Streams } from '../../../model/program.js';
import { handlerOf } from '../../world/handlers.js';
import { HELLO } from '../../world/handshakes.js';
import type { Deployment } from '../deployment.js';
import type { NodeMachine } from '../machine.js';
import type { Cluster } from './cluster.js';
import { type Line, plainOf, readLine } from './lines.js';
import { topologyOf } from './topology.js';

/** Maelstrom waits this long for the response to `init`. */
const INIT_TIMEOUT = 10 * SECOND;
/** Nodes that start together would have timers in step, and equal random numbers if they seed them with the time. */
const START_DELAY_MAX = 20 * MILLISECOND;
const INITIALISER = 'c0';
const CLIENT = /^c\d+$/;
/** The simulator has messages of these kinds too. */
const RESERVED = ['request', 'reply', HELLO];
/** The further lines of a stack or an object belong to the same entry of a log. */
const ENTRY_END = /\n(?![\s}\]])/;
/** Computing takes no simulated time, so nothing else limits a storm of messages. A real node handles about this many a second. */
const RATE_MAX = 20_000;
const QUOTED_MAX = 200;
/** A failure quotes this much of what the program has printed to its standard error in its last event. */
const ERRORS_MAX = 1200;

export class MaelstromProcess implements Streams {
  readonly run: Cluster;
  readonly startDelay: Duration;
  private readonly id: string;
  private readonly program: StdioProgram;
  /** The messages that set the node up, and that it has not acknowledged. The first is on its way. */
  private readonly setUp: Body[];
  private readonly held: Request[] = [];
  /** The last line of the output, until it is complete. */
  private output = '';
  private errors = '';
  /** The messages of the current event, in a run with a log. */
  private exchanged: string[] = [];
  private hasSent = false;
  /** The messages that the node has received in one second of the run. */
  private readonly received = { second: 0, count: 0 };

  constructor(
    cluster: Cluster,
    private readonly machine: NodeMachine,
    { program, files, topology }: Deployment,
  ) {
    const { ids } = cluster;
    this.run = cluster;
    this.startDelay = Math.floor(machine.random() * START_DELAY_MAX);
    this.id = cluster.idOf(machine.node.id);
    this.setUp = [{ type: 'init', msg_id: 1, node_id: this.id, node_ids: ids as string[] }];
    if (topology) this.setUp.push({ type: 'topology', msg_id: 2, topology: topologyOf(topology, ids) });
    this.program = program.startOnStdio(machine, this, files);
    this.continueSetUp();
    machine.after(INIT_TIMEOUT, () => {
      // A program that has asked another node may only be waiting for a lost response.
      if (this.setUp.length > 0 && !this.hasSent)
        machine.giveUp(`has not responded to ${this.setUp[0]!.type} within 10 s`);
    });
  }

  request(request: Request): void {
    if (this.setUp.length > 0) this.held.push(request);
    else this.input(this.run.lineOf(request, this.id));
  }

  receive({ kind, from, src = this.run.idOf(from), dest = this.id, json: body }: Received<Envelope>): void {
    if (this.run.nodeOf(this.run.idOf(from)) === undefined) this.count();
    this.guardRate(kind);
    if (dest === this.id) this.input({ src, dest, body });
    else this.route({ src, dest, body }, JSON.stringify(body));
  }

  stop(): void {
    this.program.end();
  }

  // ---- Streams

  writeOutput(text: string): void {
    const lines = (this.output + text).split('\n');
    this.output = lines.pop()!;
    for (const each of lines) {
      if (!this.machine.isAlive || each.trim() === '') continue;
      if (this.machine.isLogging) this.exchanged.push(each);
      const line = readLine(each);
      if (typeof line !== 'string') this.route(line, each);
      else this.fail(`printed a line that ${line}: ${quoted(each)}; logs belong on standard error`);
    }
  }

  writeError(text: string): void {
    if (this.machine.isLogging || this.errors.length < 100 * ERRORS_MAX) this.errors += text;
  }

  paused(): void {
    const { machine, exchanged, errors } = this;
    this.errors = '';
    if (!machine.isLogging) return;
    this.exchanged = [];
    // Libraries log each message, which the step shows anyway.
    for (const line of errors.split(ENTRY_END))
      if (line.trim() !== '' && !exchanged.some((message) => line.includes(message)))
        machine.log({ text: `prints: ${quoted(line.trim().replace(/\s+/g, ' '))}`, level: 'output' });
  }

  ended(how: string): void {
    const last = this.errors.trim().replace(/\s*\n\s*/g, ' | ');
    const cause = last.slice(Math.max(0, last.search(/panic(ked at|:)|fatal error:/)));
    this.paused();
    this.fail(
      `${how}${cause && `: ${cause.length > ERRORS_MAX ? `${cause.slice(0, ERRORS_MAX)}…` : cause}`}`,
    );
  }

  private guardRate(kind: string): void {
    const second = Math.floor(this.run.world.kernel.now / SECOND);
    if (second !== this.received.second) Object.assign(this.received, { second, count: 0 });
    if (++this.received.count <= RATE_MAX) return;
    const hint = 'check that nodes do not respond to responses, or repeat a request without a pause';
    this.machine.giveUp(`receives over ${RATE_MAX} messages a second at one node, such as ${kind}; ${hint}`, 'hung');
  }

  private input(line: Line): void {
    if (this.machine.isLogging) this.exchanged.push(JSON.stringify(line.body));
    this.machine.enter(undefined, () => this.program.input(`${JSON.stringify(line)}\n`));
  }

  private continueSetUp(): void {
    const [body] = this.setUp;
    if (body === undefined) for (const request of this.held.splice(0)) this.request(request);
    else {
      this.machine.log({ text: `receives ${body.type} as ${this.id}`, level: 'normal' });
      this.input({ src: INITIALISER, dest: this.id, body });
    }
  }

  private acknowledged({ type, in_reply_to: id, ...more }: Body): void {
    const [asked] = this.setUp;
    if (asked === undefined || asked.msg_id !== id) return;
    if (type !== `${asked.type}_ok`)
      this.fail(`responded to ${asked.type} with ${quoted(JSON.stringify({ type, ...more }))}`);
    // The program is in the middle of writing.
    this.machine.after(0, () => {
      if (this.setUp[0] !== asked) return;
      this.setUp.shift();
      this.continueSetUp();
    });
  }

  private route({ src, dest, body }: Line, text: string): void {
    const { machine, run: cluster } = this;
    if (dest === INITIALISER) this.acknowledged(body);
    else if (CLIENT.test(dest)) cluster.respond(machine.node, dest, plainOf(text, body) as Body);
    else this.send({ src, dest, body });
  }

  private send({ src, dest, body }: Line): void {
    const { machine, run: cluster } = this;
    const type = String(body.type ?? 'message');
    const kind = RESERVED.includes(type) ? `${type} message` : type;
    const to = cluster.nodeOf(dest) ?? this.serviceOf(dest, kind);
    if (to === undefined) return;
    this.hasSent = true;
    this.count();
    const message: Envelope = { kind, json: body, src: src === this.id ? undefined : src };
    machine.send(to, message);
  }

  private serviceOf(name: string, kind: string): number | undefined {
    const group = this.run.world.groups.get(name);
    if (group !== undefined && maelstromService.of(group.model)) {
      if (handlerOf(group, kind) !== undefined) return group.members[0];
      this.fail(`sent ${name} a message of type ${kind}, which that service does not have`);
    } else if (SERVICE_NAMES.includes(name))
      this.machine.giveUp(`uses the service ${name}; add the group ${name}: { model: maelstrom/${name} }`);
    else this.fail(`sent a message to ${JSON.stringify(name)}, which is no node, client or service`);
    return undefined;
  }

  private count(): void {
    this.machine.node.ctx.count(SERVER_MESSAGES);
  }

  private fail(what: string): void {
    this.machine.fail(what);
    this.program.end();
  }
}

const quoted = (text: string): string => (text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text);
