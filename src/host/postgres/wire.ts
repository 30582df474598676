/**
 * A synchronous connection to the server's socket, because a simulation cannot return to the event loop.
 *
 * Node connects a Unix domain socket at once, and does not read from one that is paused. Its descriptor, which is not documented,
 * can thus be used as a file. It does not block, so that a backend that waits for a lock can be noticed.
 */
import { readSync, writeSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { type Frame, framesIn } from '../../../models/kit/postgres-server.js';
import { UsageError } from '../../kernel/thrown.js';

const BUFFER = Buffer.allocUnsafe(65_536);
const NEVER_NOTIFIED = new Int32Array(new SharedArrayBuffer(4));
/** A pause between two reads is a share of the time that has passed, within these bounds. */
const PAUSE = { msMin: 0.05, share: 0.15, msMax: 10 };
const ANSWER_MS_MAX = 120_000;

export const sleep = (ms: number): void => void Atomics.wait(NEVER_NOTIFIED, 0, 0, ms);

/** A failure of the real server says nothing about the program, so it must not become a verdict. */
export const serverFailure = (what: string): Error => new UsageError(`PostgreSQL has failed: ${what}`);

export class Wire {
  isClosed = false;
  private readonly socket: Socket;
  private readonly descriptor: number;
  private unsent = Buffer.alloc(0);
  private rest = '';

  constructor(
    path: string,
    private readonly receive: (frame: Frame) => void,
  ) {
    this.socket = connect(path).pause().unref();
    this.socket.on('error', () => {});
    this.descriptor = (this.socket as unknown as { _handle: { fd: number } })._handle.fd;
  }

  /** What the socket does not take now is sent during the next wait. */
  write(bytes: string): void {
    this.unsent = Buffer.concat([this.unsent, Buffer.from(bytes, 'latin1')]);
    this.flush();
  }

  /** Receives messages until the condition holds or the connection is closed. Returns false if `ms` have passed first. */
  poll(isEnough: () => boolean, ms: number): boolean {
    const began = performance.now();
    while (!this.isClosed && !isEnough()) {
      const passed = performance.now() - began;
      if (passed > ms) return false;
      sleep(Math.min(PAUSE.msMax, Math.max(PAUSE.msMin, PAUSE.share * passed)));
      this.flush();
      this.read();
    }
    return true;
  }

  /** Like {@link poll}, for something that the server always does. */
  until(isEnough: () => boolean): void {
    if (!this.poll(isEnough, ANSWER_MS_MAX))
      throw serverFailure(`it has not answered for ${ANSWER_MS_MAX / 1000} s`);
  }

  /** Receives the messages that have arrived. */
  read(): void {
    for (let length: number | undefined = BUFFER.length; length === BUFFER.length && !this.isClosed;) {
      length = transferred(() => readSync(this.descriptor, BUFFER, 0, BUFFER.length, null));
      if (length === 0) this.close();
      if (!length) return;
      const { frames, rest } = framesIn(this.rest + BUFFER.toString('latin1', 0, length));
      this.rest = rest;
      for (const frame of frames) this.receive(frame);
    }
  }

  close(): void {
    this.isClosed = true;
    this.socket.destroy();
  }

  private flush(): void {
    if (this.isClosed || this.unsent.length === 0) return;
    this.unsent = this.unsent.subarray(transferred(() => writeSync(this.descriptor, this.unsent)));
  }
}

/** Returns the number of bytes, `undefined` if the socket is not ready, or 0 if the connection is broken. */
function transferred(transfer: () => number): number | undefined {
  // The stack of the error would cost more than the call.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return transfer();
  } catch (error) {
    return ['EAGAIN', 'EINTR'].includes((error as NodeJS.ErrnoException).code!) ? undefined : 0;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
