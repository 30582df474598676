/** The network side of `fetch`. Each request has its own connection, and the timeouts are those of Node's `fetch`. */
import { SECOND } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';
import { HTTP_PORT, type Socket, type SocketEvents } from '../../../model/program.js';
import { parsedUrl } from '../native.js';
import type { HostClient } from '../runtime/host.js';
import { serveModel } from './models.js';
import type { ProcessPort } from './port.js';
import {
  bodyForLog,
  bytesOf,
  type Head,
  type HeaderList,
  headerOf,
  parserOf,
  type Receiver,
  requestBytes,
} from './wire.js';

const CONNECT_TIMEOUT = 10 * SECOND;
/** The timeout for a response, and for each further part of its body. */
const SILENCE_TIMEOUT = 300 * SECOND;

const DEFAULT_HEADERS = Object.entries({
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
});

export class HttpClient implements HostClient {
  readonly exchanges = new Map<number, Exchange>();
  private isSweeping = false;

  constructor(readonly process: ProcessPort) {}

  send(
    id: number,
    method: string,
    href: string,
    given: HeaderList,
    content: string | Uint8Array | undefined,
  ): boolean {
    const { machine, isAlive } = this.process;
    // Leave the request pending, so that a stopped program does not retry it forever.
    if (!isAlive) return true;
    const url = parsedUrl(href);
    const address = machine.resolve(url.hostname);
    if (address === undefined) return false;
    const headers = ['host', url.host];
    for (let i = 0; i < given.length; i += 2) if (given[i] !== 'host') headers.push(given[i]!, given[i + 1]!);
    for (const [name, value] of DEFAULT_HEADERS)
      if (headerOf(given, name) === undefined) headers.push(name, value);
    const target = url.pathname + url.search;
    const body = bytesOf(content);
    const exchange = new Exchange(this, id, method, url.host + target, address.kind === 'program');
    if (machine.isLogging)
      machine.log({
        text: `sends ${exchange.name}${bodyForLog(body)}`,
        level: address.kind === 'model' && method !== 'GET' ? 'normal' : 'detail',
        isMessage: true,
      });
    exchange.socket =
      address.kind === 'program'
        ? machine.connect(address.node, exchange, Number(url.port) || HTTP_PORT)
        : machine.pipe(exchange, (socket) => serveModel(machine, address, socket, exchange));
    exchange.socket.write(requestBytes(method, target, headers, body));
    this.exchanges.set(id, exchange);
    this.sweepLater();
    return true;
  }

  abort(id: number): void {
    const exchange = this.exchanges.get(id);
    if (exchange === undefined || !this.process.isAlive) return;
    this.process.machine.log({ text: `aborts ${exchange.name}`, level: 'failure' });
    exchange.close();
  }

  /** Checks the timeouts once a second, as undici does, so that a request needs no timer of its own. */
  private sweepLater(): void {
    if (this.isSweeping || this.exchanges.size === 0) return;
    const { machine } = this.process;
    this.isSweeping = true;
    machine.after(SECOND, () => {
      for (const exchange of [...this.exchanges.values()]) exchange.checkTimeout();
      this.isSweeping = false;
      this.sweepLater();
    });
  }
}

/** One request and its response. */
class Exchange implements SocketEvents, Receiver {
  readonly name: string;
  socket!: Socket;
  /** The modelled node that has responded. */
  responder: NodeId | undefined;
  private readonly parser;
  private activeAt: number;
  private arrived: Head | undefined;
  private hasResponse = false;
  private bytes = '';
  private isComplete = false;

  constructor(
    private readonly client: HttpClient,
    private readonly id: number,
    method: string,
    url: string,
    private isConnecting: boolean,
  ) {
    this.name = `${method} ${url}`;
    this.parser = parserOf('RESPONSE', this, method === 'HEAD');
    this.activeAt = client.process.machine.monotonicClock();
  }

  connected(): void {
    this.isConnecting = false;
  }

  head(head: Head): void {
    this.arrived = head;
  }

  body(bytes: string): void {
    this.bytes += bytes;
  }

  complete(): void {
    this.isComplete = true;
  }

  data(bytes: string): void {
    if (this.parser.read(bytes)) this.deliver();
    else this.error('HPE_INVALID_CONSTANT');
  }

  end(): void {
    this.parser.finish();
    if (this.isComplete) this.deliver();
    else this.error('UND_ERR_SOCKET');
  }

  private deliver(): void {
    const { id, arrived, bytes, isComplete } = this;
    const { process } = this.client;
    const { machine } = process;
    this.activeAt = machine.monotonicClock();
    this.arrived = undefined;
    this.hasResponse ||= arrived !== undefined;
    this.bytes = '';
    if (isComplete) this.close();
    if (arrived !== undefined && machine.isLogging) {
      const text = `gets ${arrived.status}${bodyForLog(bytes)} for ${this.name}`;
      const isDriver = machine.isDriver && arrived.status < 400;
      machine.log({ text, level: isDriver ? 'detail' : 'normal', from: this.responder ?? this.socket.peer });
    }
    process.turn((guest) => {
      if (arrived === undefined) guest.fetchData(id, bytes, isComplete);
      else guest.fetchResponse(id, arrived.status, arrived.statusText, arrived.headers, bytes, isComplete);
    });
  }

  error(code: string): void {
    const { process } = this.client;
    this.close();
    process.machine.log({ text: `gets the error ${code} for ${this.name}`, level: 'failure' });
    process.turn((guest) => guest.fetchError(this.id, code));
  }

  checkTimeout(): void {
    const silence = this.client.process.machine.monotonicClock() - this.activeAt;
    if (
      !this.client.exchanges.has(this.id) ||
      silence < (this.isConnecting ? CONNECT_TIMEOUT : SILENCE_TIMEOUT)
    )
      return;
    this.error(`UND_ERR_${this.isConnecting ? 'CONNECT' : this.hasResponse ? 'BODY' : 'HEADERS'}_TIMEOUT`);
  }

  close(): void {
    this.socket.close();
    this.client.exchanges.delete(this.id);
  }
}
