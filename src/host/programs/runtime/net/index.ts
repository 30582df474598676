/** `node:net`, `node:tls` and `node:dns`. TLS connections carry plain text, and have no handshake of their own. */
import { borrowed, define, native, stubs, system, unsupported } from '../border.js';
import { timers } from '../loop.js';
import { Server } from './server.js';
import { callable, coded, type Listener } from './shared.js';
import { connect, endpointOf, Socket } from './socket.js';

export function netModule() {
  system.expectListener();
  return {
    ...borrowed(native.net, ['isIP', 'isIPv4', 'isIPv6']),
    Socket: callable(Socket),
    Stream: callable(Socket),
    Server: callable(Server),
    connect,
    createConnection: connect,
    createServer: (...args: ConstructorParameters<typeof Server>) => new Server(...args),
  };
}

export function connectSecurely(...args: unknown[]): Socket {
  const [options, listener] = endpointOf<{ socket?: unknown }>(args);
  if (options.socket) unsupported('tls.connect on an existing socket');
  const socket = Object.assign(connect(options), { encrypted: true, authorized: true, alpnProtocol: false });
  if (listener !== undefined) socket.once('secureConnect', listener);
  return socket.once('connect', () => socket.emit('secureConnect'));
}

/** The resolver of `dns/promises`. No host has TXT records, in which gRPC looks for its configuration. */
export class Resolver {
  async resolveTxt(host: string): Promise<never> {
    throw coded('ENODATA', `queryTxt ENODATA ${host}`);
  }
}
const QUERIES = `cancel getServers resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx resolveNaptr
  resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa reverse setLocalAddress setServers`;
define(Resolver.prototype, stubs('dns.Resolver', QUERIES));

/** Sockets resolve names themselves. fastify looks up `localhost`, and node-redis checks whether its server's address is private. */
export function lookup(host: string, options: { all?: boolean } | Listener, callback?: Listener): void {
  const address =
    host === 'localhost'
      ? '127.0.0.1'
      : (system.network.lookup(host) ?? unsupported(`dns.lookup of ${host}`));
  const done = typeof options === 'function' ? options : callback!;
  const wantsAll = typeof options === 'object' && options.all;
  timers.setImmediate(() => (wantsAll ? done(null, [{ address, family: 4 }]) : done(null, address, 4)));
}
