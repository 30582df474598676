/**
 * One process of a program, from start to exit. It connects the runtime in the program's context to the simulated
 * machine.
 */
import { format, inspect } from 'node:util';
import type { Script } from 'node:vm';
import type { Json } from '../../kernel/json.js';
import { withoutOuterFrames } from '../../kernel/thrown.js';
import { MILLISECOND } from '../../kernel/time.js';
import type { Request } from '../../model/message.js';
import {
  type Accept,
  EPOCH_MS,
  HTTP_PORT,
  type Machine,
  type Outcome,
  type ProgramFiles,
  type RunningProgram,
  type StdioProgram,
  type Streams,
} from '../../model/program.js';
import { type Bundle, isOwn } from './bundle.js';
import { Creations, stopWatchingPromises } from './creations.js';
import { diskOf } from './disk.js';
import { FileView } from './file-view.js';
import { Gaps } from './gaps.js';
import { HttpClient } from './http/client.js';
import { askProgram } from './http/models.js';
import { HttpServer } from './http/server.js';
import { clipped } from './http/wire.js';
import { native } from './native.js';
import { Network } from './network.js';
import { type LookUp, viewPathOf } from './packages.js';
import { Realm } from './realm.js';
import type { Guest, Host, HostDisk } from './runtime/host.js';
import type { Stacks } from './stacks.js';
import { stores } from './stores.js';
import { Timers } from './timers.js';

export interface Code {
  readonly bundle: Bundle;
  readonly script: Script;
  readonly stacks: Stacks;
  readonly packages: LookUp;
  readonly namesTemporal: boolean;
}

/** The time that Node takes to start. Some libraries treat a `performance.now()` of 0 as missing. */
const STARTUP_MS = 30;
/** A single callback that calls the runtime this often is taken to be an endless loop. */
const CALLS_MAX = 1_000_000;

export class Process implements RunningProgram, StdioProgram, Host {
  readonly native = native;
  readonly isOnStdio: boolean;
  readonly hostname: string;
  readonly env: string;
  readonly entry: string;
  readonly missing: readonly string[];
  readonly located: readonly string[];
  readonly namesTemporal: boolean;
  readonly files: FileView;
  readonly disk: HostDisk;
  readonly client: HttpClient;
  readonly server: HttpServer;
  readonly network: Network;
  readonly creations: Creations | undefined;
  private readonly gaps = new Gaps();
  private readonly timers: Timers;
  private readonly operations = new Map<
    number,
    { readonly request: Request; respond(outcome: Outcome): void }
  >();
  private readonly realm: Realm;
  /** `undefined` while the program starts. */
  private hasHandler: boolean | undefined;
  private mayListen = false;
  private calls = 0;
  isAlive = true;

  constructor(
    readonly machine: Machine,
    private readonly code: Code,
    files: ProgramFiles,
    private readonly streams?: Streams,
  ) {
    this.isOnStdio = streams !== undefined;
    this.hostname = machine.host;
    this.env = JSON.stringify({ HOSTNAME: machine.host, ...machine.env });
    this.entry = code.bundle.entry;
    this.missing = code.bundle.missing;
    this.located = code.bundle.located;
    this.namesTemporal = code.namesTemporal;
    this.files = new FileView(files, code.packages);
    const fire = (id: number) => this.turn((guest) => guest.fire(id));
    this.timers = new Timers(machine, fire);
    this.disk = diskOf(machine, fire);
    this.client = new HttpClient(this);
    this.server = new HttpServer(this);
    this.network = new Network(this, () => this.startAccepting());
    this.creations = machine.isLogging ? new Creations() : undefined;
    this.realm = new Realm(this);
    const start = () => {
      const main = this.realm.evaluate(code.script);
      this.turn((guest) => guest.start(main, machine.isDriver));
    };
    // Nodes start before the first event, and only events are watched for endless loops.
    if (machine.isDriver) start();
    else machine.after(streams?.startDelay ?? 0, start);
  }

  turn(callback: (guest: Guest) => void): void {
    this.calls = 0;
    this.creations?.watchPromises();
    this.gaps.recent = undefined;
    if (this.isAlive) this.realm.turn(callback);
    stopWatchingPromises();
    this.streams?.paused();
  }

  input(text: string): void {
    this.turn((guest) => guest.input(text));
  }

  end(): void {
    this.isAlive = false;
  }

  request(request: Request, host: string, respond: (outcome: Outcome) => void): void {
    if (!this.machine.isDriver) {
      askProgram(this.machine, this.isOpen(HTTP_PORT) ? this.accept : undefined, request, respond);
      return;
    }
    const { id, f, key = null, value = null, session, sequence } = request;
    const call = JSON.stringify([key, value, `http://${host}`, `${session}-${sequence}`]);
    this.operations.set(id, { request, respond });
    if (this.machine.isLogging) this.machine.log({ text: `starts ${callText(request)}`, level: 'normal' });
    this.turn((guest) => guest.drive(id, f, call));
  }

  // ---- Host

  performed(id: number, status: Outcome['status'], result: string, thrown?: unknown): void {
    const { request, respond } = this.operations.get(id)!;
    this.operations.delete(id);
    if (!this.isAlive) return;
    if (this.machine.isLogging)
      this.machine.log({
        text: `ends ${callText(request)}: ${OUTCOMES[status]} ${clipped(result)}${placeText(thrown)}`,
        level: 'normal',
      });
    respond(
      status === 'ok'
        ? { status, value: JSON.parse(result) as Json }
        : { status, value: null, error: result },
    );
  }

  listen(hasHandler: boolean): void {
    this.hasHandler = hasHandler;
    this.startAccepting();
  }

  expectListener(): void {
    this.mayListen = true;
  }

  private startAccepting(): void {
    if (this.isAlive) this.machine.listen(this.accept, (port) => this.isOpen(port));
  }

  /** The exports of a program that has called `listen` are ignored. */
  private isOpen(port: number): boolean {
    const { network, hasHandler } = this;
    if (network.hasListened) return network.listenerOf(port) !== undefined;
    return hasHandler === true || (hasHandler === false && !this.mayListen);
  }

  private readonly accept: Accept = (socket) => {
    if (this.network.hasListened) return this.network.accept(socket);
    if (!this.hasHandler) this.giveUp(`received a request, but ${this.entry} exports no fetch handler`);
    return this.server.accept(socket);
  };

  isLooping(): boolean {
    return ++this.calls > CALLS_MAX;
  }

  now(): number {
    return EPOCH_MS + Math.floor(this.machine.wallClock() / MILLISECOND);
  }

  uptime(): number {
    return STARTUP_MS * MILLISECOND + this.machine.monotonicClock();
  }

  random(): number {
    return this.machine.random();
  }

  setTimer(id: number, ms: number): void {
    this.timers.set(id, ms);
  }

  clearTimer(id: number): void {
    this.timers.clear(id);
  }

  setImmediate(id: number): void {
    this.timers.setImmediate(id);
  }

  store(): unknown {
    return stores.current;
  }

  withStore<T>(store: unknown, run: (() => T) | undefined): T | undefined {
    const outer = stores.current;
    stores.follow();
    stores.current = store;
    try {
      return run?.();
    } finally {
      if (run !== undefined) stores.current = outer;
    }
  }

  print(args: readonly unknown[]): void {
    const gap = this.gaps.isEmpty ? undefined : this.gaps.printed(args.map(textOrStack).join(' '));
    if (gap !== undefined && this.machine.origin !== undefined) this.giveUp(gap);
    if (!this.isAlive || !this.machine.isLogging) return;
    const text = format(...args);
    // Web frameworks catch what a handler throws, and print it.
    const level = args.some(hasStack) ? 'failure' : 'output';
    if (this.streams) this.streams.writeError(`${text}\n`);
    else this.machine.log({ text: `prints: ${tidy(text)}`, level });
  }

  output(content: string | readonly unknown[]): void {
    const isText = typeof content === 'string';
    if (this.streams === undefined) this.print(isText ? ['%s', content] : content);
    else if (this.isAlive) this.streams.writeOutput(isText ? content : `${format(...content)}\n`);
  }

  frames(sites: readonly NodeJS.CallSite[]): string[] {
    return this.code.stacks.frames(sites);
  }

  fileOf(sites: readonly NodeJS.CallSite[]): string {
    return viewPathOf(this.code.stacks.fileOf(sites));
  }

  hasSources(folder: string): boolean {
    return this.code.bundle.sources.some((path) => isOwn(path) && viewPathOf(path).startsWith(`${folder}/`));
  }

  lacksFile(path: string, message: string): void {
    this.gaps.add(message, `needs ${path}, which the scenario does not list under files`);
  }

  lacksAddon(name: string, message: string, sites: readonly NodeJS.CallSite[]): void {
    // Loaders often replace this error with one of their own.
    this.gaps.recent = this.placed(`uses the native addon ${name}, which is not simulated`, sites);
    this.gaps.add(message, this.gaps.recent);
  }

  stop(what: string, sites: readonly NodeJS.CallSite[]): void {
    this.giveUp(this.placed(what, sites));
  }

  private placed(what: string, sites: readonly NodeJS.CallSite[]): string {
    const place = this.code.stacks.callSite(sites);
    return place === undefined ? what : `${what} (at ${place})`;
  }

  private giveUp(what: string): void {
    if (this.isAlive) this.machine.giveUp(what);
    this.isAlive = false;
  }

  exit(code: number): void {
    if (this.gaps.recent !== undefined) this.giveUp(`${this.gaps.recent}, and then exits`);
    if (!this.isAlive) return;
    this.isAlive = false;
    this.streams?.ended(`exited with code ${code}`);
    this.machine.log({ text: `exits with code ${code}`, level: 'lifecycle' });
    this.machine.exit();
  }

  die(error: unknown): void {
    const { gaps } = this;
    const thrown = inspect(error);
    const gap =
      gaps.quotedIn(thrown) ?? (gaps.recent && `${gaps.recent}, and then throws ${clipped(thrown)}`);
    if (gap !== undefined) this.giveUp(gap);
    if (!this.isAlive) return;
    const text = errorText(error);
    const stacks = ownFramesIn(text) === '' ? (this.creations?.stacksOf(error) ?? []) : [];
    const created = stacks.map((sites) => ownFramesIn(this.frames(sites).join('\n'))).find(Boolean);
    const origin = created ? `; its promise or emitter was created\n${created}` : '';
    this.isAlive = false;
    this.machine.log({ text: `throws, and nothing catches it: ${text}${origin}`, level: 'exception' });
    this.machine.exit(text.replaceAll('\n', ' '));
  }
}

const OUTCOMES = { ok: 'returns', no: 'declined:', fail: 'failed:', unknown: 'outcome unknown:' };

const callText = ({ f, key = null, value = null }: Request): string =>
  `${f}(key ${JSON.stringify(key)}${value === null ? '' : `, ${JSON.stringify(value)}`})`;

const hasStack = (value: unknown): value is { readonly stack: unknown } =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, 'stack');

const textOrStack = (value: unknown): string =>
  typeof value === 'string' ? value : hasStack(value) ? String(value.stack) : '';

/** The innermost frame of an error outside packages, as in ` at read (driver.ts:3:9)`. Empty if it has none. */
function placeText(thrown: unknown): string {
  const frames: readonly string[] =
    (hasStack(thrown) && String(thrown.stack).match(/^ +at .*:\d+:\d+\)?$/gm)) || [];
  const frame = frames.find((each) => !each.includes('node_modules/')) ?? frames[0];
  return frame === undefined ? '' : ` ${frame.trim()}`;
}

const ownFramesIn = (text: string): string =>
  (text.match(/^at .*:\d+:\d+\)?$/gm) ?? []).filter((frame) => !frame.includes('node_modules/')).join('\n');

const MESSAGE_MAX = 300;
const CAUSES_MAX = 3;

/** The message, the code and the stack of an error and its causes. Its other properties can hold a whole client. */
function errorText(error: unknown, causes = CAUSES_MAX): string {
  const text = inspect(error, { breakLength: Infinity });
  if (!hasStack(error)) return tidy(text);
  const { code, cause } = error as { readonly code?: unknown; readonly cause?: unknown };
  const stack = /(?:\n +at .*?:\d+:\d+\)?)+/.exec(String(error.stack))?.[0] ?? '';
  const [whole = ''] = text.split(/\n +at /, 1);
  const message = whole.length > MESSAGE_MAX ? `${whole.slice(0, MESSAGE_MAX)}…` : whole;
  const ofCode = typeof code === 'string' && !message.includes(code) ? ` (code ${code})` : '';
  const own = tidy(withoutOuterFrames(message + ofCode + stack));
  return cause === undefined || causes === 0 ? own : `${own}\ncaused by ${errorText(cause, causes - 1)}`;
}

const LOG_MAX = 2000;

const tidy = (text: string): string =>
  text
    .slice(0, LOG_MAX)
    .trim()
    .replace(/\s*\n\s*/g, '\n');
