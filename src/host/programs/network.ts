/** The system calls behind `node:net`: the connections and listening ports of one process. */
import { MILLISECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Address, Socket, SocketEvents } from '../../model/program.js';
import { failureHead, serveModel } from './http/models.js';
import type { ProcessPort } from './http/port.js';
import { Tap } from './http/tap.js';
import { bytesOf } from './http/wire.js';
import type { Content, HostNetwork, SocketEvent } from './runtime/host.js';

/**
 * The default ports of URLs. They are mapped to the program's first listener, like the port of a Kubernetes service.
 */
const DEFAULT_PORTS = [80, 443];
const FIRST_EPHEMERAL_PORT = 32_768;
/** An HTTP client writes as soon as it is connected. A client that is silent for this long waits for a greeting. */
const SILENCE = 50 * MILLISECOND;
const START_OF_REQUEST = /^[A-Z-]+( |$)/;

export class Network implements HostNetwork {
  readonly connections = new Map<number, Connection>();
  /** Whether the program has ever listened. */
  hasListened = false;
  private readonly ports: number[] = [];
  /** The IP addresses that the program has looked up. */
  private readonly lookedUp = new Map<string, { readonly host: string; readonly address: Address }>();
  /** The models to which the program has spoken HTTP, as `host:port`. */
  private readonly httpPeers = new Set<string>();
  private nextPort = FIRST_EPHEMERAL_PORT;
  private nextId = 0;

  /** @param onListen makes the node accept connections */
  constructor(
    readonly process: ProcessPort,
    private readonly onListen: () => void,
  ) {}

  listen(wanted: number): number | undefined {
    if (this.ports.includes(wanted)) return undefined;
    this.ports.push(wanted || this.nextPort++);
    this.hasListened = true;
    this.onListen();
    return this.ports.at(-1);
  }

  unlisten(port: number): void {
    this.ports.splice(this.ports.indexOf(port), 1);
  }

  /** The listening port that takes connections to `port`. */
  listenerOf(port: number): number | undefined {
    return this.ports.includes(port) ? port : DEFAULT_PORTS.includes(port) ? this.ports[0] : undefined;
  }

  accept(socket: Socket): SocketEvents {
    const connection = new Connection(this, this.nextId++, this.listenerOf(socket.port));
    connection.socket = socket;
    return connection;
  }

  lookup(host: string): string | undefined {
    const address = this.process.machine.resolve(host);
    if (address === undefined) return undefined;
    const ip = ipOf(address.kind === 'program' ? address.node : address.nodes[0]!);
    this.lookedUp.set(ip, { host, address });
    return ip;
  }

  connect(given: string, port: number, sites: () => readonly NodeJS.CallSite[]): number | undefined {
    const { machine, isAlive } = this.process;
    // Never complete the connection, so that a stopped program does not retry it forever.
    if (!isAlive) return this.nextId++;
    const { host, address } = this.lookedUp.get(given) ?? { host: given, address: machine.resolve(given) };
    if (address === undefined) return undefined;
    if (address.kind === 'program' && (address.port ?? port) !== port)
      this.process.stop(
        `connects to ${host}:${port}, but only the protocol on port ${address.port} is simulated`,
        sites(),
      );
    const connection = new Connection(this, this.nextId++, undefined, address.kind === 'model');
    if (address.kind === 'program') connection.socket = machine.connect(address.node, connection, port);
    else {
      connection.socket = machine.pipe(connection, (far) => serveModel(machine, address, far, connection));
      if (!this.httpPeers.has(`${host}:${port}`)) this.expectHttp(connection, host, port, sites());
      machine.after(0, () => connection.connected());
    }
    return connection.id;
  }

  /** Ends the run if the client of a model speaks another protocol, because it would wait for a response forever. */
  private expectHttp(
    connection: Connection,
    host: string,
    port: number,
    sites: readonly NodeJS.CallSite[],
  ): void {
    const { process, httpPeers } = this;
    const peer = `${host}:${port}`;
    const check = (bytes = '') => {
      if (httpPeers.has(peer) || this.open(connection.id) === undefined) return;
      if (START_OF_REQUEST.test(bytes)) httpPeers.add(peer);
      else process.stop(`uses a protocol other than HTTP with ${peer}, which is not simulated`, sites);
    };
    connection.checkProtocol = check;
    if (!DEFAULT_PORTS.includes(port)) process.machine.after(SILENCE, () => connection.checkProtocol?.());
  }

  private open(id: number): Connection | undefined {
    return this.process.isAlive ? this.connections.get(id) : undefined;
  }

  write(id: number, content: Content): ReturnType<HostNetwork['write']> {
    const connection = this.open(id);
    if (connection === undefined) return 'full';
    const { socket, tap } = connection;
    if (socket.failure !== undefined) return socket.failure;
    const bytes = bytesOf(content);
    if (bytes !== '') connection.checkProtocol?.(bytes);
    tap?.sent(bytes);
    if (bytes !== '') socket.write(bytes);
    return socket.isFull ? 'full' : 'sent';
  }

  end(id: number): void {
    const connection = this.open(id);
    if (connection === undefined) return;
    connection.checkProtocol = undefined;
    connection.socket.end();
  }

  close(id: number, isReset: boolean): void {
    this.open(id)?.tap?.closed();
    this.open(id)?.socket.close(isReset);
    this.connections.delete(id);
  }

  pause(id: number, isPaused: boolean): void {
    this.open(id)?.socket.pause(isPaused);
  }

  imposedResponse(id: number): string | undefined {
    const connection = this.open(id);
    const failure = connection && this.process.machine.imposedFailure(connection.socket);
    return failure && (failure.kind === 'reset' ? '' : failureHead(failure));
  }
}

const ipOf = (node: NodeId): string => `10.0.${(node + 1) >> 8}.${(node + 1) & 255}`;

/** Passes the events of one connection to the program. */
class Connection implements SocketEvents {
  socket!: Socket;
  /** The modelled node that has responded. */
  responder: NodeId | undefined;
  readonly tap: Tap | undefined;
  checkProtocol: ((bytes?: string) => void) | undefined;
  private isAnnounced = false;

  /** @param listener the port that accepted the connection, or `undefined` for an outgoing connection */
  constructor(
    private readonly network: Network,
    readonly id: number,
    private readonly listener: number | undefined,
    isToModel = false,
  ) {
    const { machine } = network.process;
    network.connections.set(id, this);
    if (machine.isLogging)
      this.tap = new Tap(
        machine,
        listener === undefined,
        isToModel,
        () => this.responder ?? this.socket.peer,
      );
  }

  connected(): void {
    if (this.isAnnounced) return;
    this.isAnnounced = true;
    const { peer, isLocal, connection } = this.socket;
    const address = isLocal ? '127.0.0.1' : ipOf(peer);
    const clientPort = FIRST_EPHEMERAL_PORT + (connection % FIRST_EPHEMERAL_PORT);
    this.emit({ kind: 'open', address, clientPort, listener: this.listener });
  }

  data(bytes: string): void {
    // A request from a model arrives without a handshake.
    this.connected();
    this.tap?.received(bytes);
    this.emit({ kind: 'data', bytes });
  }

  drained(): void {
    this.emit({ kind: 'drained' });
  }

  end(): void {
    this.emit({ kind: 'end' });
  }

  error(code: string): void {
    this.network.process.machine.log({ text: `gets the error ${code} on a connection`, level: 'failure' });
    this.tap?.forget();
    this.emit({ kind: 'error', code });
  }

  private emit(event: SocketEvent): void {
    this.network.process.turn((guest) => guest.socketEvent(this.id, event));
  }
}
