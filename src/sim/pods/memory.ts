/**
 * The memory of one node's process, which is killed when it exceeds its limit.
 *
 * Between two changes the memory grows linearly, if at all, so the instant of the kill is computed and nothing polls.
 */
import type { Gauge } from '../../analysis/record/gauge.js';
import type { Kill } from '../../analysis/results/pods.js';
import type { Kernel } from '../../kernel/kernel.js';
import type { Instant } from '../../kernel/time.js';
import type { MemoryHost, Node, NodeMemory } from '../world/node.js';
import { type Headroom, NEAR } from './headroom.js';
import { leakPerRequest, leakRate, type MemoryUse } from './memory-use.js';
import { THREADS } from './resources.js';

export interface MemoryPort {
  readonly kernel: Kernel;
  /** The timer that calls {@link Memory.onTimer}. */
  readonly timer: number;
  readonly gauge: Gauge;
  /** Set if work needs memory under a limit. */
  readonly headroom: Headroom | undefined;
}

export interface MemorySettings extends MemoryUse {
  /** `Infinity` for no limit. */
  readonly limit: number;
  /** `Infinity` without a garbage collector. */
  readonly heapLimit: number;
  /** Whether the node has a limited number of threads. */
  readonly limitsThreads: boolean;
}

/** The rate of a leak in bytes per ns at the mean load so far, and the instant at which it alone fills the limit. */
interface Forecast {
  readonly version: Node['version'];
  readonly rate: number;
  readonly exhaustedAt: Instant;
}

export class Memory implements NodeMemory {
  readonly resource: string | undefined;
  /** The most work that has waited at one time. */
  private waitingMax = 0;
  private isRunning = false;
  /** The requests, records and jobs that the node has begun or queued, and those that its model has only fetched. */
  private open = 0;
  private buffered = 0;
  private busyThreads = 0;
  /** When the last pieces of work left the node, as a ring, and how many have left it. */
  private readonly departures = Array.from({ length: NEAR }, () => -Infinity);
  private departed = 0;
  private leaked = 0;
  /** What lies outside the heap: the sum of the runtime's own memory and that of the connections. */
  private overhead = 0;
  private connections = { count: 0, bytes: 0 };
  private entries = { count: 0, bytes: 0 };
  private residentHeap = 0;
  private leakPerNs = 0;
  private leakPerRequest = 0;
  private received = 0;
  /** The instant up to which `leaked` and the usage are up to date. */
  private at: Instant = 0;
  private timerAt: Instant = Infinity;
  private host: MemoryHost | undefined = undefined;
  /** The bytes that `host` counts for this process. */
  private hosted = 0;
  /** Set when the process must end, with the work that it held at that moment. */
  private end:
    | { readonly cause: Kill['cause']; readonly requests: number; readonly bytes: number }
    | undefined = undefined;
  /** The forecast of the last process that leaked, at the instant when it ended. */
  private interrupted: { readonly at: Instant; readonly forecast: Forecast } | undefined = undefined;

  constructor(
    private readonly port: MemoryPort,
    private readonly node: Node,
    private readonly settings: MemorySettings,
  ) {
    this.resource = settings.limitsThreads ? THREADS : undefined;
  }

  live(): number {
    if (!this.isRunning) return 0;
    const since = this.port.kernel.now - this.at;
    return this.settings.base + this.entries.bytes + this.heldBytes() + this.leaked + this.leakPerNs * since;
  }

  private waiting(): number {
    return this.buffered + (this.settings.limitsThreads ? Math.max(0, this.open - this.busyThreads) : 0);
  }

  private heldBytes(): number {
    const { perRequest, perWaiting } = this.settings;
    const all = perRequest * (this.open + this.buffered);
    return perWaiting === undefined ? all : all - (perRequest - perWaiting) * this.waiting();
  }

  /** The work that the node holds, in whole multiples of `perRequest`. */
  private pieces(): number {
    return Math.floor(this.heldBytes() / this.settings.perRequest);
  }

  used(): number {
    return Math.max(this.live(), this.residentHeap) + this.overhead;
  }

  start(): void {
    this.at = this.port.kernel.now;
    this.isRunning = true;
    this.setLeak(0, 0);
  }

  stop(): void {
    this.advance();
    const forecast = this.forecast();
    if (forecast !== undefined) this.interrupted = { at: this.at, forecast };
    this.isRunning = false;
    this.open = this.buffered = this.leaked = this.overhead = this.residentHeap = this.received = 0;
    this.connections = { count: 0, bytes: 0 };
    this.entries = { count: 0, bytes: 0 };
    this.end = undefined;
    this.wakeAt(Infinity);
    this.updateHost();
  }

  moveTo(host: MemoryHost): void {
    this.host = host;
    this.hosted = 0;
    this.updateHost();
  }

  private updateHost(): void {
    const { host } = this;
    if (host === undefined) return;
    const used = this.used();
    host.used += used - this.hosted;
    host.pool.peak = Math.max(host.pool.peak, host.used);
    this.hosted = used;
  }

  setLeak(perNs: number, perRequest: number): void {
    this.advance();
    const { leak } = this.settings;
    this.leakPerNs = leakRate(leak, 0) + perNs;
    this.leakPerRequest = leakPerRequest(leak) + perRequest;
    this.check();
  }

  setOverhead(bytes: number, residentHeap: number): void {
    if (!this.isRunning) return;
    this.advance();
    this.overhead = bytes + this.connections.bytes;
    this.residentHeap = residentHeap;
    this.check();
  }

  setConnections(count: number, bytes: number): void {
    if (!this.isRunning) return;
    this.advance();
    this.overhead += bytes - this.connections.bytes;
    this.connections = { count, bytes };
    this.check();
  }

  setEntries(count: number, bytesEach: number): void {
    if (!this.isRunning || count === this.entries.count) return;
    this.advance();
    this.entries = { count, bytes: count * bytesEach };
    this.check();
  }

  exhaust(): void {
    if (this.isRunning) this.doom('heap');
  }

  setBusyThreads(count: number): void {
    if (this.settings.perWaiting === undefined || !this.isRunning) {
      this.advance();
      this.busyThreads = count;
    } else this.change(0, 0, count);
  }

  change(open: number, received: number, busyThreads = this.busyThreads): void {
    const { node } = this;
    this.advance();
    const before = this.pieces();
    this.busyThreads = busyThreads;
    this.open += open;
    this.received += received;
    this.leaked += received * this.leakPerRequest;
    const { buffered } = node.group.model!;
    if (buffered !== undefined && node.state !== undefined) this.buffered = buffered(node.state);
    if (this.port.headroom !== undefined) this.noteRoom(this.port.headroom, before);
    if (this.end?.cause === 'limit' && this.used() <= this.settings.limit) this.end = undefined;
    this.check();
  }

  private noteRoom(headroom: Headroom, before: number): void {
    const { departures, at } = this;
    const held = this.pieces();
    for (let left = Math.min(NEAR, before - held); left > 0; left--) departures[this.departed++ % NEAR] = at;
    if (held <= before || !this.isRunning) return;
    const { limit, heapLimit, perRequest } = this.settings;
    const spare = Math.floor((Math.min(limit - this.overhead, heapLimit) - this.live()) / perRequest);
    // One fetch can bring any number of records, however long ago the previous ones were finished.
    const hasMargin = spare >= 0 && spare < NEAR && this.node.group.model!.buffered === undefined;
    headroom.arrived(
      held,
      spare,
      hasMargin ? at - departures[(this.departed + NEAR - 1 - spare) % NEAR]! : 0,
    );
  }

  onTimer(): void {
    this.timerAt = Infinity;
    this.advance();
    this.check();
    if (this.end === undefined) return;
    const { cause, requests, bytes: held_bytes } = this.end;
    const memory = {
      requests: held_bytes > 0 ? requests : 0,
      held_bytes,
      leaked_bytes: Math.round(this.leaked),
      ...(this.entries.bytes > 0 && { entries: this.entries }),
      ...(this.connections.bytes > 0 && { connections: this.connections }),
      ...(cause === 'limit' &&
        this.settings.heapLimit < Infinity && {
          runtime: {
            heap_bytes: Math.round(this.used() - this.overhead),
            overhead_bytes: Math.round(this.overhead - this.connections.bytes),
          },
        }),
    };
    this.node.group.restarts!.kill(this.node, cause, memory);
  }

  /** Returns `undefined` if nothing leaks. */
  forecast(): Forecast | undefined {
    const { node, settings } = this;
    const at = this.port.kernel.now;
    const leaked = this.leaked + this.leakPerNs * (at - this.at);
    const rate = this.leakPerNs + (this.leakPerRequest * this.received) / Math.max(1, at - node.startedAt);
    if (!this.isRunning || rate === 0) return undefined;
    const limit = Math.min(settings.limit - this.overhead, settings.heapLimit) - this.entries.bytes;
    return { version: node.version, rate, exhaustedAt: at + (limit - settings.base - leaked) / rate };
  }

  /** The forecast of the last process that ended while it leaked, as if it continued now. */
  interruptedForecast(): Forecast | undefined {
    if (this.interrupted === undefined) return undefined;
    const { at, forecast } = this.interrupted;
    return { ...forecast, exhaustedAt: forecast.exhaustedAt + this.port.kernel.now - at };
  }

  writeUntilNow(): void {
    if (!this.isRunning) return;
    const { now } = this.port.kernel;
    const grown = this.leakPerNs * (now - this.at);
    const before = Math.max(this.live() - grown, this.residentHeap) + this.overhead;
    const slope = grown === 0 ? 0 : (this.used() - before) / (now - this.at);
    this.port.gauge.add(this.at, now, before, slope);
    if (now > this.at) this.port.headroom?.holds(this.pieces());
  }

  mostWaiting(): number {
    return this.isRunning && this.port.kernel.now > this.at
      ? Math.max(this.waitingMax, this.waiting())
      : this.waitingMax;
  }

  /** Accounts for the time since the last change. */
  advance(): void {
    if (!this.isRunning) return;
    const { now } = this.port.kernel;
    const grown = this.leakPerNs * (now - this.at);
    this.writeUntilNow();
    this.waitingMax = this.mostWaiting();
    this.leaked += grown;
    this.at = now;
    if (grown > 0) this.updateHost();
  }

  private check(): void {
    if (!this.isRunning) return;
    this.updateHost();
    const room = this.settings.limit - this.overhead - this.live();
    if (this.used() > this.settings.limit) this.doom('limit');
    else if (this.leakPerNs > 0) {
      // The timer only moves forward when it fires, because requests would otherwise move it back and forth.
      const due = this.at + Math.floor(room / this.leakPerNs) + 1;
      if (due < this.timerAt && Number.isSafeInteger(due)) this.wakeAt(due);
    }
  }

  /** The kill comes 1 ns later, so that requests which the node rejects as they arrive do not count. */
  private doom(cause: Kill['cause']): void {
    this.end ??= { cause, requests: this.open + this.buffered, bytes: this.heldBytes() };
    this.wakeAt(Math.min(this.timerAt, this.port.kernel.now + 1));
  }

  private wakeAt(at: Instant): void {
    this.timerAt = at;
    this.port.kernel.setTimer(this.port.timer, at);
  }
}
