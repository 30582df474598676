/** `node:http` and `node:https`. HTTPS is plain HTTP with another default port. */
import { define, native, stubs, system, viewOf } from '../border.js';
import { connectSecurely } from '../net/index.js';
import { callable, type Listener } from '../net/shared.js';
import type { SocketOptions } from '../net/socket.js';
import { URL } from '../url.js';
import { Agent, type AgentOptions } from './agent.js';
import { isValidHeaderName, isValidHeaderValue, validateHeaderName, validateHeaderValue } from './headers.js';
import { IncomingMessage } from './incoming.js';
import { OutgoingMessage } from './outgoing.js';
import { ClientRequest, type RequestOptions } from './request.js';
import { ServerResponse } from './response.js';
import { Server } from './server.js';

class SecureAgent extends callable(Agent) {
  constructor(options?: AgentOptions) {
    super({ defaultPort: 443, protocol: 'https:', ...options });
  }

  override createConnection(options: SocketOptions) {
    return connectSecurely(options);
  }
}

/** `https.Server` behaves like `http.Server` but is no subclass of it. Libraries choose the protocol with `instanceof`. */
function secureServer(): typeof Server {
  function SecureServer(...args: unknown[]): Server {
    return Reflect.construct(Server, args, new.target ?? SecureServer);
  }
  const parent = Object.getPrototypeOf(Server);
  SecureServer.prototype = Object.create(
    parent.prototype,
    Object.getOwnPropertyDescriptors(Server.prototype),
  );
  define(SecureServer.prototype, {
    constructor: SecureServer,
    ...stubs('https.Server', 'addContext getTicketKeys setSecureContext setTicketKeys'),
  });
  return Object.setPrototypeOf(SecureServer, parent);
}

function optionsOf(target: unknown): RequestOptions {
  if (typeof target !== 'string' && !(target instanceof URL))
    return typeof target === 'object' ? { ...target } : {};
  const { protocol, hostname, port, pathname, search, username, password } = new URL(
    String(target),
  ) as never as globalThis.URL;
  const auth = username || password ? { auth: decodeURIComponent(`${username}:${password}`) } : {};
  return { protocol, hostname, port, path: pathname + search, ...auth };
}

/** Masks the payload of a WebSocket frame (RFC 6455, section 5.3). The package ws uses this. */
function websocketMask(
  source: ArrayBufferView,
  key: ArrayBufferView,
  output: ArrayBufferView,
  offset: number,
  length: number,
): void {
  const from = viewOf(source);
  const mask = viewOf(key);
  const to = viewOf(output);
  for (let i = 0; i < length; i++) to[offset + i] = from[i]! ^ mask[i % 4]!;
}

export function httpModule(isSecure: boolean) {
  const type = isSecure ? SecureAgent : Agent;
  const serverType = isSecure ? secureServer() : callable(Server);
  const request = (...args: unknown[]): ClientRequest => {
    const listener = args.find((each) => typeof each === 'function') as Listener | undefined;
    return new ClientRequest({ ...optionsOf(args[0]), ...optionsOf(args[1]) }, listener, module.globalAgent);
  };
  const module = {
    Agent: callable(type),
    Server: serverType,
    request,
    globalAgent: new type({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    get: (...args: unknown[]) => request(...args).end(),
    createServer: (...args: ConstructorParameters<typeof Server>) => new serverType(...args),
  };
  system.expectListener();
  if (isSecure) return module;
  return Object.assign(module, {
    IncomingMessage,
    OutgoingMessage,
    ServerResponse,
    ClientRequest,
    isValidHeaderName,
    isValidHeaderValue,
    websocketMask,
    websocketUnmask: (data: ArrayBufferView, key: ArrayBufferView) =>
      websocketMask(data, key, data, 0, data.byteLength),
    validateHeaderName,
    validateHeaderValue,
    // Node's own list depends on its version.
    METHODS: [...native.http.methods].sort(),
    maxHeaderSize: 16_384,
  });
}
