/**
 * Offers a real PostgreSQL server to the simulation, which is synchronous. A second thread does the asynchronous work,
 * and this one blocks until it has answered. Each thread that runs simulations has its own servers.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { Catalogue, OpenServer, PostgresServer } from '../../../models/kit/postgres-server.js';
import { UsageError } from '../../kernel/thrown.js';
import { inPackage } from '../files/version.js';
import { findPostgres, type Installation } from './find.js';

export interface ThreadData {
  readonly installation: Installation;
  readonly port: MessagePort;
  /** Holds the number of the last call that was answered. */
  readonly answered: Int32Array;
}

export interface Call {
  readonly number: number;
  readonly method: keyof PostgresServer | 'start' | 'reset';
  readonly args: readonly unknown[];
}

export type Answer = { readonly number: number } & (
  | { readonly value: unknown }
  | { readonly error: string; readonly isMistake: boolean }
);

/** The most servers that a thread keeps running. The one that was used longest ago is stopped first. */
const SERVERS_MAX = 4;
const ANSWER_MS_MAX = 120_000;
const METHODS = [
  'connect',
  'send',
  'resume',
  'close',
  'waitsForHolders',
  'connectionOf',
  'isWellFormed',
  'query',
  'commitsSince',
] as const;

class Bridge {
  private readonly answered = new Int32Array(new SharedArrayBuffer(4));
  private readonly port: MessagePort;
  private readonly thread: Worker;
  private calls = 0;

  constructor(installation: Installation) {
    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    this.thread = new Worker(inPackage('dist/bundle/postgres.js'), {
      workerData: { installation, port: port2, answered: this.answered } satisfies ThreadData,
      transferList: [port2],
      execArgv: [],
    });
    this.thread.unref();
  }

  /** Begins a call without waiting for it. If it fails, the next `call` throws its error. */
  begin(method: Call['method'], args: readonly unknown[]): number {
    const number = ++this.calls;
    this.port.postMessage({ number, method, args } satisfies Call);
    return number;
  }

  call(method: Call['method'], args: readonly unknown[]): unknown {
    const number = this.begin(method, args);
    for (let last = Atomics.load(this.answered, 0); last < number; last = Atomics.load(this.answered, 0))
      if (Atomics.wait(this.answered, 0, last, ANSWER_MS_MAX) === 'timed-out')
        throw new UsageError(`PostgreSQL has not answered for ${ANSWER_MS_MAX / 1000} s`);
    let answer: Answer;
    do answer = receiveMessageOnPort(this.port)!.message;
    while (answer.number !== number && 'value' in answer);
    if ('value' in answer) return answer.value;
    // A failure of the real server says nothing about the program, so it must not become a verdict.
    throw new UsageError(answer.isMistake ? answer.error : `PostgreSQL has failed: ${answer.error}`);
  }

  /** Ends the thread, which makes the cluster remove itself. */
  end(): void {
    void this.thread.terminate();
  }
}

let installation: Installation | undefined;
const running = new Map<string, { readonly bridge: Bridge; readonly server: ReturnType<OpenServer> }>();

export const openServer: OpenServer = (group, schema) => {
  const key = `${group} ${schema}`;
  const own = running.get(key) ?? start(group, schema);
  running.delete(key);
  for (const [oldest, { bridge }] of [...running].slice(0, 1 - SERVERS_MAX)) {
    running.delete(oldest);
    bridge.end();
  }
  running.set(key, own);
  // The programs start in the meantime.
  own.bridge.begin('reset', []);
  return own.server;
};

function start(group: string, schema: string) {
  installation ??= findPostgres();
  const bridge = new Bridge(installation);
  try {
    const catalogue = bridge.call('start', [group, schema]) as Catalogue;
    const methods = METHODS.map((method) => [method, (...args: unknown[]) => bridge.call(method, args)]);
    return { bridge, server: { ...(Object.fromEntries(methods) as PostgresServer), catalogue } };
  } catch (error) {
    bridge.end();
    throw error;
  }
}
