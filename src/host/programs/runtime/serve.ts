/** Passes requests to the program's fetch handler, as `@hono/node-server` does, and operations to a driver. */
import { isStream, received, type Stream, take } from './body.js';
import { countCall, stop, stub, system } from './border.js';
import { listOf } from './headers.js';
import { abortRequest, incomingRequest, type Request, Response } from './messages.js';

type Exports = Readonly<Record<string, unknown>>;
type Handler = (request: Request, env: object) => unknown;

let handler: Handler;
const open = new Map<number, Request>();

/** Looks for `export default app`, `export const app`, `export default { fetch }` or an exported function. */
export function listen(program: Exports): void {
  const owners = [program.default, program, program.app] as readonly ({ fetch?: unknown } | undefined)[];
  const owner = owners.find((each) => typeof each?.fetch === 'function');
  const found = owner?.fetch ?? program.default;
  // An Express application is also a function, but it is not a fetch handler.
  const app = [program.default, program.app].find(isExpress);
  if (app !== undefined && !system.network.hasListened) app.listen(80);
  handler = (request, env) => Reflect.apply(found as Handler, owner, [request, env]);
  system.listen(typeof found === 'function');
}

const isExpress = (value: unknown): value is { listen(port: number): void } =>
  typeof value === 'function' && 'listen' in value && 'handle' in value;

/** `@hono/node-server` passes the objects of `node:http` here. */
const ENV = Object.defineProperties(
  {},
  { incoming: { get: stub('env.incoming') }, outgoing: { get: stub('env.outgoing') } },
);

export async function request(
  id: number,
  method: string,
  url: string,
  headers: readonly string[],
  body: string,
) {
  const incoming = incomingRequest(
    method,
    url,
    headers,
    method === 'GET' || method === 'HEAD' ? null : received(body),
  );
  open.set(id, incoming);
  try {
    const returned = handler(incoming, ENV);
    const response = returned instanceof Response ? returned : await returned;
    if (!(response instanceof Response)) throw new TypeError('The fetch handler did not return a Response');
    const source = take(response);
    const content = isStream(source) ? undefined : (source ?? undefined);
    const isWanted = system.server.respond(
      id,
      response.status,
      listOf(response.headers),
      content,
      isStream(source),
    );
    if (isStream(source)) await (isWanted ? stream(id, source, incoming) : source.cancel());
  } catch (error) {
    system.print([error]);
    system.server.respond(
      id,
      error instanceof Error && error.name === 'TimeoutError' ? 504 : 500,
      [],
      undefined,
      false,
    );
  }
  open.delete(id);
}

async function stream(id: number, body: Stream, { signal }: Request): Promise<void> {
  const reader = body.getReader();
  signal.addEventListener('abort', () => reader.cancel().catch(() => {}));
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      countCall();
      system.server.write(id, part.value);
    }
    system.server.write(id, undefined);
  } catch (error) {
    system.print([error]);
    system.server.destroy(id);
  }
}

export function requestAborted(id: number): void {
  const incoming = open.get(id);
  if (incoming !== undefined) abortRequest(incoming);
}

/** What `fail` and `no` throw. */
class Declined extends Error {
  constructor(
    readonly status: 'fail' | 'no',
    reason: unknown,
  ) {
    super(String(reason));
  }
}

const decline =
  (status: Declined['status']) =>
  (reason: unknown = status) => {
    throw new Declined(status, reason);
  };

const fail = decline('fail');
const no = decline('no');

export async function drive(driver: Exports, id: number, f: string, call: string): Promise<void> {
  try {
    const perform = driver[f] ?? (driver.default as Exports | undefined)?.[f];
    if (typeof perform !== 'function')
      return stop(`has the operation ${f}, but ${system.entry} exports no such function`);
    const [key, value, url, operation] = JSON.parse(call);
    const result = await perform({ key, value, url, id: operation, client: system.hostname, fail, no });
    system.performed(
      id,
      'ok',
      JSON.stringify(result instanceof Response ? stop(RETURNED_RESPONSE) : result) ?? 'null',
    );
  } catch (error) {
    // A ReferenceError is a bug, because no fault can cause one. Recording an unknown outcome would hide violations.
    if (error instanceof ReferenceError) system.die(error);
    else if (error instanceof Declined) system.performed(id, error.status, error.message);
    else system.performed(id, 'unknown', describe(error), error);
  }
}

const RETURNED_RESPONSE =
  'has a driver that returns a Response; it must check the status, and return the value';

function describe(error: unknown): string {
  const code = (error as { cause?: { code?: unknown } } | undefined)?.cause?.code;
  return `${error instanceof Error ? error.message : String(error)}${typeof code === 'string' ? ` (${code})` : ''}`;
}
