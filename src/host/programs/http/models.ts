/**
 * The HTTP interface between programs and models, in both directions. `docs/how-to/run-real-code.md` specifies it.
 *
 * `GET /KEY` is the operation `read`, `PUT /KEY` is `write`, and `POST /KEY?op=NAME` is any other. A proxy between two
 * programs carries the whole HTTP request in `meta`, and the whole response as its value.
 */
import type { Json } from '../../../kernel/json.js';
import { defineMeta } from '../../../model/extensions.js';
import type { Failure, NodeId, Request, RequestSpec } from '../../../model/message.js';
import type { Accept, Address, Machine, Outcome, Socket, SocketEvents } from '../../../model/program.js';
import {
  bytesOf,
  type Head,
  type HeaderList,
  messageParser,
  requestBytes,
  responseHead,
  textOf,
} from './wire.js';

interface Carried {
  readonly method: string;
  readonly target: string;
  readonly headers: HeaderList;
  readonly body: string;
}

interface CarriedResponse {
  readonly httpStatus: number;
  readonly headers: HeaderList;
  readonly body: string;
}

const carried = defineMeta<Carried>('programs/http');
/** The key that marks a value as a complete HTTP response. Values that programs store never have this key. */
const RESPONSE = 'foretell:response';
const JSON_TYPE = ['content-type', 'application/json'];

export const STATUS_OF_FAILURE: Readonly<Record<Failure['kind'], number>> = {
  error: 503,
  refused: 503,
  throttled: 429,
  permanent: 400,
  reset: 504,
};

export const retryHeader = (failure: Failure | undefined): HeaderList =>
  failure?.retryAfter === undefined ? [] : ['retry-after', String(Math.ceil(failure.retryAfter / 1e9))];

/** Builds the complete HTTP response for a failure injected by a fault. */
export const failureHead = (failure: Failure): string =>
  responseHead(STATUS_OF_FAILURE[failure.kind], retryHeader(failure), 0);

type ModelAddress = Address & { kind: 'model' };

/** Serves the requests that a program sends to a model. `answered.responder` is set before each response. */
export function serveModel(
  machine: Machine,
  address: ModelAddress,
  socket: Socket,
  answered: { responder: NodeId | undefined },
): SocketEvents {
  const parser = messageParser('REQUEST', (head, body) => {
    const respond = ({ httpStatus, headers, body: bytes }: CarriedResponse) =>
      socket.write(responseHead(httpStatus, headers, bytes.length) + (head.method === 'HEAD' ? '' : bytes));
    if (head.isUpgrade) return machine.giveUp('sends an HTTP upgrade to a model, which is not simulated');
    const spec = operationOf(head, body, address);
    if (address.operations?.includes(spec.f) === false)
      return machine.giveUp(
        `sent ${head.method} ${head.target} to a model that has only the operations ${address.operations.join(', ')}`,
      );
    machine.call(address, spec, (outcome, from) => {
      answered.responder = from;
      respond(responseOf(outcome));
    });
  });
  const close = () => socket.close();
  const data = (bytes: string) =>
    parser.read(bytes) ||
    machine.giveUp('sent bytes that are not HTTP to a model that has no protocol of its own');
  return { data, end: close, error: close };
}

function operationOf(
  { method, target, headers }: Head,
  body: string,
  { operations }: ModelAddress,
): RequestSpec {
  const [path = '', query] = target.slice(1).split('?', 2);
  const isRead = method === 'GET' || method === 'HEAD';
  const byMethod = isRead
    ? 'read'
    : method === 'DELETE' && operations?.includes('delete')
      ? 'delete'
      : 'write';
  const f = (query && new URLSearchParams(query).get('op')) || byMethod;
  const spec = { f, key: keyOf(path), value: parsed(body) };
  return operations === undefined ? { ...spec, meta: carried.set({ method, target, headers, body }) } : spec;
}

/** Converts a path to a key. Simulated clients use numbers as keys, so a numeric path must become the same number. */
function keyOf(path: string): Json {
  if (/^(0|[1-9]\d{0,14})$/.test(path)) return Number(path);
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function parsed(body: string): Json {
  try {
    return body === '' ? null : (JSON.parse(textOf(body)) as Json);
  } catch {
    return textOf(body);
  }
}

function responseOf({ status, value, error, failure }: Outcome): CarriedResponse {
  if (status === 'ok' && typeof value === 'object' && value !== null && RESPONSE in value)
    return value[RESPONSE] as unknown as CarriedResponse;
  const httpStatus = { ok: 200, no: 409, unknown: 504, fail: STATUS_OF_FAILURE[failure?.kind ?? 'error'] }[
    status
  ];
  const body = bytesOf(JSON.stringify(status === 'ok' ? (value ?? null) : { error }));
  return { httpStatus, headers: [...JSON_TYPE, ...retryHeader(failure)], body };
}

/** Passes a model's request to the program on this machine. `accept` is `undefined` while the program starts. */
export function askProgram(
  machine: Machine,
  accept: Accept | undefined,
  request: Request,
  respond: (outcome: Outcome) => void,
): void {
  if (accept === undefined) {
    respond({
      status: 'fail',
      value: null,
      error: 'connection refused',
      code: 'refused',
      failure: { kind: 'refused' },
    });
    return;
  }
  const original = carried.of(request);
  const { method, target, headers, body } = original ?? httpRequestOf(request, machine.host);
  const end = (outcome: Outcome) => {
    socket.close();
    respond(outcome);
  };
  const parser = messageParser(
    'RESPONSE',
    (head, bytes) => {
      const whole = { httpStatus: head.status, headers: head.headers, body: bytes };
      end(
        original === undefined
          ? outcomeOf(head.status, bytes)
          : { status: 'ok', value: { [RESPONSE]: whole } },
      );
    },
    method === 'HEAD',
  );
  const broken = () =>
    end({ status: 'unknown', value: null, error: 'connection reset', failure: { kind: 'reset' } });
  const socket = machine.pipe(
    { data: (bytes) => parser.read(bytes) || broken(), end: broken, error: broken },
    accept,
  );
  socket.write(requestBytes(method, target, headers, body));
}

function httpRequestOf({ f, key = null, value = null }: Request, host: string): Carried {
  const path = `/${encodeURIComponent(typeof key === 'string' ? key : JSON.stringify(key))}`;
  if (f === 'read') return { method: 'GET', target: path, headers: ['host', host], body: '' };
  const [method, target] = f === 'write' ? ['PUT', path] : ['POST', `${path}?op=${encodeURIComponent(f)}`];
  return { method, target, headers: ['host', host, ...JSON_TYPE], body: bytesOf(JSON.stringify(value)) };
}

function outcomeOf(status: number, body: string): Outcome {
  if (status < 300) return { status: 'ok', value: parsed(body) };
  const error = `HTTP ${status}`;
  if (status === 409) return { status: 'no', value: null, error };
  if (status >= 500 && status !== 503) return { status: 'unknown', value: null, error };
  const kind = status === 503 ? 'error' : status === 429 ? 'throttled' : 'permanent';
  return { status: 'fail', value: null, error, failure: { kind } };
}
