/**
 * One process of a WASI module. The library serves arguments, the environment and files. The calls here are those that a
 * simulator must answer itself: time, randomness, the standard streams, and everything that waits.
 *
 * The layouts and numbers are those of WASI preview 1.
 */
import { StringDecoder } from 'node:string_decoder';
import { WASI } from '@tybys/wasm-util';
import { invariant } from '../../../kernel/invariant.js';
import type { Machine, ProgramFiles, StdioProgram, Streams } from '../../../model/program.js';
import { FOLDER } from '../runtime/host.js';
import { Clock } from './clock.js';
import { type Files, filesOf } from './files.js';
import { type BlockingCall, type Call, createThread, type Thread } from './thread.js';
import { type Memory, type Module, wasm } from './webassembly.js';

const [SUCCESS, EAGAIN] = [0, 6];
const [STDIN, STDERR] = [0, 2];
const [CLOCK, FD_READ] = [0, 1];
const [SEEK_CURRENT, SEEK_END] = [1, 2];
const ABSOLUTE = 1;
const NONBLOCK = 4;
/** A program that makes this many calls without waiting is taken to be in an endless loop. */
const CALLS_MAX = 2_000_000;
const UNSUPPORTED = ['sock_accept', 'sock_recv', 'sock_send', 'sock_shutdown', 'proc_raise'];

export interface Compiled {
  readonly module: Module;
  /** A blocking read would stop all goroutines, whereas other languages expect one. */
  readonly isGo: boolean;
}

/** The processes of this thread that have not ended, and their run. */
const living = new Set<WasiProcess>();
let latestRun: object | undefined;

export class WasiProcess implements StdioProgram {
  private readonly thread: Thread;
  private readonly memory: Memory;
  private readonly clock: Clock;
  private readonly files: Files;
  private readonly decoders = [new StringDecoder(), new StringDecoder()] as const;
  private view = new DataView<ArrayBufferLike>(new ArrayBuffer(0));
  private bytes: Buffer = Buffer.alloc(0);
  private readonly unread: Buffer[] = [];
  private written = '';
  private isBlocking: boolean;
  /** Set while the program waits. Returns the result of its call once there is one. */
  private retry: (() => number | undefined) | undefined;
  private ending: string | undefined;
  private calls = 0;

  constructor(
    private readonly machine: Machine,
    private readonly streams: Streams,
    { module, isGo }: Compiled,
    listed: ProgramFiles,
  ) {
    if (latestRun !== streams.run) for (const each of living) each.end();
    latestRun = streams.run;
    living.add(this);
    this.isBlocking = !isGo;
    this.clock = new Clock(machine, () => this.wake());
    this.files = filesOf(machine, listed, () => this.wake());
    const env = { HOSTNAME: machine.host, PWD: FOLDER, ...machine.env };
    const wasi = new WASI({ args: ['node'], env, preopens: { '/': '/' }, fs: this.files.fs });
    const library: Readonly<Record<string, Call>> = wasi.wasiImport;
    const { fd_read, ...blocking } = this.blockingCalls(library);
    const calls = { ...library, ...this.ownCalls(library), fd_read: fd_read as Call };
    const waiting = isGo ? blocking : { ...blocking, fd_read: fd_read! };
    this.thread = createThread(module, calls, waiting, (thrown) => {
      this.ending ??= thrown === undefined ? 'exited with code 0' : `stopped with ${thrown}`;
    });
    // The library tests for the class of this context.
    this.memory = Object.setPrototypeOf(this.thread.instance.exports.memory, wasm.Memory.prototype);
    wasi.finalizeBindings(this.thread.instance);
    machine.after(streams.startDelay, () => this.turn(this.thread.start));
  }

  input(text: string): void {
    invariant(living.has(this), 'a program gets input only while its run is the latest');
    this.unread.push(Buffer.from(text));
    this.wake();
  }

  end(): void {
    if (!living.delete(this)) return;
    this.retry = undefined;
    this.thread.unwind();
  }

  private wake(): void {
    const result = this.retry?.();
    if (result === undefined) return;
    this.retry = undefined;
    this.turn(() => this.thread.resume(result));
  }

  /** The output is passed on afterwards, so that the simulator never runs on the program's stack. */
  private turn(run: () => void): void {
    this.calls = 0;
    run();
    const { written, streams } = this;
    this.written = '';
    streams.writeOutput(written);
    if (this.ending === undefined) streams.paused();
    else streams.ended(this.ending);
  }

  private waitFor(attempt: () => number | undefined): number | undefined {
    const result = attempt();
    if (result === undefined) this.retry = attempt;
    return result;
  }

  /** Counts a call, and returns the memory, which is replaced whenever it grows. */
  private enter(): DataView {
    if (++this.calls > CALLS_MAX) this.giveUp(BUSY);
    if (this.bytes.length === 0) {
      this.bytes = Buffer.from(this.memory.buffer);
      this.view = new DataView(this.memory.buffer);
    }
    return this.view;
  }

  private giveUp(what: string): never {
    this.machine.giveUp(what);
    throw new Error(what);
  }

  private ownCalls(library: Readonly<Record<string, Call>>): Record<string, Call> {
    const unsupported = (name: string) => () => this.giveUp(`calls ${name}, which is not simulated`);
    return {
      ...Object.fromEntries(UNSUPPORTED.map((name) => [name, unsupported(name)])),
      proc_exit: (code: number) => {
        this.ending = `exited with code ${code}`;
        throw new Error(this.ending);
      },
      sched_yield: () => {
        this.enter();
        return SUCCESS;
      },
      clock_time_get: (id: number, _precision: bigint, at: number) => {
        this.enter().setBigUint64(at >>> 0, this.clock.read(id), true);
        return SUCCESS;
      },
      random_get: (at: number, length: number) => {
        this.enter();
        for (let i = 0; i < length; i++) this.bytes[(at >>> 0) + i] = 256 * this.machine.random();
        return SUCCESS;
      },
      fd_fdstat_get: (fd: number, at: number) => {
        const result = library.fd_fdstat_get!(fd, at);
        if (fd === STDIN && !this.isBlocking) this.enter().setUint16((at >>> 0) + 2, NONBLOCK, true);
        return result;
      },
      fd_fdstat_set_flags: (fd: number, flags: number) => {
        if (fd === STDIN && flags & NONBLOCK) this.isBlocking = false;
        return SUCCESS;
      },
      // The library takes the end of a file to be where it was when the file was opened.
      fd_seek: (fd: number, offset: bigint, whence: number, at: number) => {
        if (whence !== SEEK_END) return library.fd_seek!(fd, offset, whence, at);
        const size = this.sizeOf(library, fd);
        return size === undefined
          ? library.fd_seek!(fd, offset, SEEK_CURRENT, at)
          : library.fd_seek!(fd, size + offset, 0, at);
      },
      fd_write: (fd: number, vectors: number, length: number, at: number) => {
        const view = this.enter();
        if (fd > STDERR || fd === STDIN) return library.fd_write!(fd, vectors, length, at);
        const parts = this.partsOf(vectors, length);
        const text = parts.map((part) => this.decoders[fd - 1]!.write(part)).join('');
        if (fd === STDERR) this.streams.writeError(text);
        else this.written += text;
        view.setUint32(
          at >>> 0,
          parts.reduce((sum, part) => sum + part.length, 0),
          true,
        );
        return SUCCESS;
      },
    };
  }

  /** Borrows 64 bytes of the memory for the status of a file, whose size is at the offset 32. */
  private sizeOf(library: Readonly<Record<string, Call>>, fd: number): bigint | undefined {
    const view = this.enter();
    const start = 8;
    const kept = Buffer.from(this.bytes.subarray(start, start + 64));
    const isFile = fd > STDERR && library.fd_filestat_get!(fd, start) === SUCCESS;
    const size = view.getBigUint64(start + 32, true);
    kept.copy(this.bytes, start);
    return isFile ? size : undefined;
  }

  private blockingCalls(library: Readonly<Record<string, Call>>): Record<string, BlockingCall> {
    const sync = (name: string) => (fd: number) => {
      const result = library[name]!(fd);
      return this.waitFor(() => (this.files.isSyncing ? undefined : result));
    };
    return {
      fd_sync: sync('fd_sync'),
      fd_datasync: sync('fd_datasync'),
      poll_oneoff: (from: number, to: number, length: number, at: number) =>
        this.poll(from >>> 0, to >>> 0, length, at >>> 0),
      fd_read: (fd: number, vectors: number, length: number, at: number) =>
        fd === STDIN
          ? this.waitFor(() => this.read(vectors, length, at >>> 0))
          : library.fd_read!(fd, vectors, length, at),
    };
  }

  private partsOf(vectors: number, length: number): Buffer[] {
    const parts: Buffer[] = [];
    for (let at = vectors >>> 0; parts.length < length; at += 8) {
      const start = this.view.getUint32(at, true);
      parts.push(this.bytes.subarray(start, start + this.view.getUint32(at + 4, true)));
    }
    return parts;
  }

  private read(vectors: number, length: number, at: number): number | undefined {
    const view = this.enter();
    const [first] = this.unread;
    if (first === undefined) return this.isBlocking ? undefined : EAGAIN;
    let count = 0;
    for (const part of this.partsOf(vectors, length)) count += first.copy(part, 0, count);
    if (count < first.length) this.unread[0] = first.subarray(count);
    else this.unread.shift();
    view.setUint32(at, count, true);
    return SUCCESS;
  }

  /** A subscription has 48 bytes, and an event 32. Only the standard input and timers can be unready. */
  private poll(from: number, to: number, length: number, at: number): number | undefined {
    const view = this.enter();
    const { clock } = this;
    const subscriptions = Array.from({ length }, (_, i) => {
      const start = from + 48 * i;
      const type = view.getUint8(start + 8);
      const target = view.getUint32(start + 16, true);
      const user = view.getBigUint64(start, true);
      if (type !== CLOCK) return { user, type, due: type === FD_READ && target === STDIN ? Infinity : 0 };
      const origin = view.getUint16(start + 40, true) & ABSOLUTE ? clock.read(target) : 0n;
      return { user, type, due: clock.after(Number(view.getBigUint64(start + 24, true) - origin)) };
    });
    return this.waitFor(() => {
      const ready = subscriptions.filter(
        ({ type, due }) => clock.hasReached(due) || (type === FD_READ && this.unread.length > 0),
      );
      clock.set(ready.length > 0 ? Infinity : Math.min(...subscriptions.map(({ due }) => due)));
      if (ready.length === 0) return undefined;
      this.bytes.fill(0, to, to + 32 * ready.length);
      for (const [i, { user, type }] of ready.entries()) {
        view.setBigUint64(to + 32 * i, user, true);
        view.setUint8(to + 32 * i + 10, type);
      }
      view.setUint32(at, ready.length, true);
      return SUCCESS;
    });
  }
}

const BUSY =
  'is in a busy loop, in which no simulated time passes; wait with a timer or a channel, and do not call signal.Notify in Go';
