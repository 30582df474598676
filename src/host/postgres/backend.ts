/** The connection to one backend process. It collects the backend's messages, and notices when a command is complete. */
import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Awaited,
  encoded,
  type Frame,
  fieldOf,
  int32At,
  NOTICE,
  type Progress,
  type SqlClock,
} from '../../../models/kit/postgres-server.js';
import { TERMINATE } from './client.js';
import type { Cluster } from './cluster.js';
import { Wire } from './wire.js';

/** The messages that end the response to Parse, Bind, Close, Describe and Execute. */
const RESPONSES = '123TnCIs';
const SYNC = encoded({ type: 'S', body: '' });

/** The file from which one backend reads the simulated time. */
export class ClockFile {
  private readonly descriptor: number;
  private readonly path: string;

  constructor({ clocks }: Cluster, pid: number) {
    this.path = join(clocks, String(pid));
    this.descriptor = openSync(this.path, 'w', 0o644);
  }

  set({ transaction, statement, now }: SqlClock): void {
    writeSync(this.descriptor, `${transaction} ${statement} ${now} `, 0);
  }

  remove(): void {
    closeSync(this.descriptor);
    rmSync(this.path, { force: true });
  }
}

export class Backend {
  /** The process id, which is 0 until the login has succeeded. */
  pid = 0;
  /** `undefined` while the backend runs. */
  state: Progress['state'] | undefined;
  clock: ClockFile | undefined;
  countsCommits = false;
  private readonly wire: Wire;
  private awaited: Awaited = 'ready';
  private output = '';

  constructor(private readonly cluster: Cluster) {
    this.wire = new Wire(cluster.socket, (frame) => this.observe(frame));
  }

  send(bytes: string, awaited: Awaited): void {
    if (this.state === 'closed') return;
    this.awaited = awaited;
    this.state = awaited === 0 ? 'done' : undefined;
    this.wire.write(bytes);
  }

  signal(name: NodeJS.Signals): void {
    try {
      if (this.pid !== 0 && !this.wire.isClosed) process.kill(this.pid, name);
    } catch {
      // It has exited, which the next read shows.
    }
  }

  /** Returns when the backend stops running, or after `ms`. */
  settle(ms: number): void {
    this.wire.poll(() => this.state !== undefined, ms);
    if (this.wire.isClosed) this.awaitExit();
  }

  /** Stops a backend that waits for a lock, and reads what it sent before. */
  suspend(): void {
    this.signal('SIGSTOP');
    this.wire.read();
    this.state = 'waiting';
  }

  takeOutput(): string {
    const { output } = this;
    this.output = '';
    return output;
  }

  /** Ends the process. A backend that waits gets SIGTERM before it runs again, so its statement cannot complete. */
  close(): void {
    if (this.state === 'done' || this.pid === 0) this.wire.write(TERMINATE);
    else for (const name of ['SIGTERM', 'SIGCONT'] as const) this.signal(name);
  }

  /** The server keeps the socket open until the process has exited, and so has released all its locks. */
  awaitExit(): void {
    this.wire.until(() => false);
    this.clock?.remove();
    this.clock = undefined;
    this.state = 'closed';
  }

  private observe(frame: Frame): void {
    const { type, body } = frame;
    this.output += encoded(frame);
    if (type === 'K') {
      this.pid = int32At(body, 0);
      this.clock = new ClockFile(this.cluster, this.pid);
    } else if (type === 'N' && fieldOf(frame, 'M')?.startsWith(`${NOTICE}sleep`)) this.state = 'sleeping';
    else if (type === 'Z' || type === 'G') this.state = 'done';
    else if (this.awaited === 'ready') return;
    // An error is sent before its transaction has released its locks. Only the response to Sync proves that it has.
    else if (type === 'E') this.send(SYNC, 'ready');
    else if (RESPONSES.includes(type) && --this.awaited === 0) this.state = 'done';
  }
}
