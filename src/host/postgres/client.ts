/** One of Foretell's own connections. Each of its queries returns at most one value, which is JSON. */
import { encoded, type Frame, fieldOf, int32, int32At } from '../../../models/kit/postgres-server.js';
import { type Cluster, SUPERUSER } from './cluster.js';
import { serverFailure, Wire } from './wire.js';

export interface Answer<T> {
  value?: T;
  error?: { readonly code: string; readonly message: string };
}

export const TERMINATE = encoded({ type: 'X', body: '' });
const PROTOCOL = int32(3 << 16);
const EXECUTE = encoded({ type: 'E', body: `\0${int32(0)}` }) + encoded({ type: 'S', body: '' });

const bytesOf = (text: string): string => Buffer.from(text).toString('latin1');
const textOf = (bytes: string): string => Buffer.from(bytes, 'latin1').toString();

export class Client {
  pid = 0;
  /** Stays set if Ctrl-C or the limit on a program's time has aborted a wait. The connection cannot be used after that. */
  isAborted = false;
  private readonly wire: Wire;
  /** The names of the prepared queries. Planning one takes longer than running it. */
  private readonly names = new Map<string, string>();
  private parses = 0;
  private unanswered = 1;
  private answer: Answer<unknown> = {};

  /** Begins to log in. */
  constructor({ socket }: Cluster, database: string, options = '') {
    this.wire = new Wire(socket, (frame) => this.receive(frame));
    const settings = { user: SUPERUSER, database, application_name: 'foretell', options };
    this.wire.write(
      encoded({ type: '', body: `${PROTOCOL}${Object.entries(settings).flat().join('\0')}\0\0` }),
    );
  }

  /** Sends statements without waiting for them. */
  begin(sql: string): this {
    this.unanswered++;
    this.wire.write(encoded({ type: 'Q', body: `${bytesOf(sql)}\0` }));
    return this;
  }

  /** Sends a prepared query without waiting for it. */
  beginPrepared(sql: string, parameter?: string): this {
    const name = this.names.get(sql) ?? `query ${this.parses++}`;
    const parse = this.names.has(sql) ? '' : encoded({ type: 'P', body: `${name}\0${bytesOf(sql)}\0\0\0` });
    const values = parameter === undefined ? '\0\0' : `\0\x01${int32(parameter.length)}${parameter}`;
    this.names.set(sql, name);
    this.unanswered++;
    this.wire.write(parse + encoded({ type: 'B', body: `\0${name}\0\0\0${values}\0\0` }) + EXECUTE);
    return this;
  }

  /** Waits for everything that has begun. Returns the last value and the first error. */
  outcome<T>(): Answer<T> {
    this.isAborted = true;
    this.wire.until(() => this.unanswered === 0);
    const { answer } = this;
    if (this.unanswered > 0) answer.error ??= { code: '', message: 'the connection was closed' };
    // The error may have kept a query from being prepared.
    if (answer.error !== undefined) this.names.clear();
    this.answer = {};
    this.isAborted = false;
    return answer as Answer<T>;
  }

  /** Like {@link outcome}, but throws the error. */
  finish<T>(): T {
    const { value, error } = this.outcome<T>();
    if (error !== undefined) throw serverFailure(error.message);
    return value!;
  }

  /** Waits until the backend has exited. */
  end(): void {
    this.wire.write(TERMINATE);
    this.wire.until(() => false);
  }

  private receive(frame: Frame): void {
    const { type, body } = frame;
    if (type === 'Z') this.unanswered--;
    else if (type === 'K') this.pid = int32At(body, 0);
    else if (type === 'D') this.answer.value = JSON.parse(textOf(body.slice(6)) || 'null');
    else if (type === 'E')
      this.answer.error ??= { code: fieldOf(frame, 'C')!, message: textOf(fieldOf(frame, 'M')!) };
  }
}
