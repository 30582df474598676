/** The HTTP server in front of a program's fetch handler. It calls the handler when the whole request has arrived. */
import type { Origin, Socket, SocketEvents } from '../../../model/program.js';
import type { HostServer } from '../runtime/host.js';
import { retryHeader, STATUS_OF_FAILURE } from './models.js';
import type { ProcessPort } from './port.js';
import {
  bodyForLog,
  bytesOf,
  chunkOf,
  dateOf,
  type Head,
  type HeaderList,
  headerOf,
  messageParser,
  responseHead,
} from './wire.js';

interface Pending {
  readonly socket: Socket;
  readonly head: Head;
  readonly origin: Origin | undefined;
}

export class HttpServer implements HostServer {
  private readonly pending = new Map<number, Pending>();
  private next = 0;

  constructor(private readonly process: ProcessPort) {}

  accept(socket: Socket): SocketEvents {
    let id = -1;
    const parser = messageParser('REQUEST', (head, body) => {
      id = this.next++;
      this.handle(id, { socket, head, origin: this.process.machine.origin }, body);
    });
    const close = () => {
      socket.close();
      if (this.pending.delete(id)) this.process.turn((guest) => guest.requestAborted(id));
    };
    return { data: (bytes) => parser.read(bytes) || close(), end: close, error: close };
  }

  private handle(id: number, pending: Pending, body: string): void {
    const { machine } = this.process;
    const { socket, head } = pending;
    if (machine.isLogging)
      machine.log({
        text: `receives ${head.method} ${head.target}${bodyForLog(body)}`,
        level: 'detail',
        from: socket.peer,
      });
    const failure = machine.imposedFailure(socket);
    if (failure?.kind === 'reset') socket.close();
    else this.pending.set(id, pending);
    if (failure !== undefined && failure.kind !== 'reset') {
      this.respond(id, STATUS_OF_FAILURE[failure.kind], retryHeader(failure), undefined, false);
      return;
    }
    const url = `http://${headerOf(head.headers, 'host') ?? machine.host}${head.target}`;
    this.process.turn((guest) => guest.request(id, head.method, url, head.headers, body));
  }

  respond(
    id: number,
    status: number,
    given: HeaderList,
    content: string | Uint8Array | undefined,
    isStreamed: boolean,
  ): boolean {
    const { process } = this;
    const pending = this.pending.get(id);
    if (pending === undefined || !process.isAlive) return false;
    const { socket, head } = pending;
    const body = bytesOf(content);
    const hasBody = head.method !== 'HEAD' && status !== 204 && status !== 304;
    const headers = [...given];
    if ((isStreamed || content !== undefined) && headerOf(given, 'content-type') === undefined)
      headers.push('content-type', 'text/plain; charset=UTF-8');
    if (headerOf(given, 'date') === undefined) headers.push('date', dateOf(process.now()));
    const declared = head.method === 'HEAD' ? headerOf(given, 'content-length') : undefined;
    const length = declared !== undefined ? Number(declared) : isStreamed ? undefined : body.length;
    if (process.machine.isLogging)
      process.machine.log({
        text: `responds ${status}${bodyForLog(body)} to ${head.method} ${head.target}`,
        level: 'detail',
        isMessage: true,
        origin: pending.origin,
      });
    socket.write(responseHead(status, headers, length) + (hasBody ? body : ''));
    if (!isStreamed || !hasBody) this.pending.delete(id);
    return isStreamed && hasBody;
  }

  write(id: number, content: string | Uint8Array | undefined): void {
    const socket = this.process.isAlive ? this.pending.get(id)?.socket : undefined;
    const bytes = bytesOf(content);
    if (content === undefined) this.pending.delete(id);
    if (content === undefined || bytes !== '') socket?.write(chunkOf(bytes));
  }

  destroy(id: number): void {
    this.pending.get(id)?.socket.close();
    this.pending.delete(id);
  }
}
