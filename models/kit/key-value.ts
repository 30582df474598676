/**
 * A key-value store as a replicated state machine. It remembers the last operation of each client session.
 *
 * The same operations in the same order give the same state and results on all replicas. A retried
 * operation is applied once and returns its first result again: Ongaro & Ousterhout, "In Search of an Understandable
 * Consensus Algorithm", USENIX ATC 2014, §8; C. Lee et al., "RIFL", SOSP 2015.
 */
import type { Context, Entries, Json, ModelTypes, Request } from '../../src/model/index.js';
import { admitToken, type Fences, type FencingToken, fencingToken, rejectStale } from './fencing.js';

/** A client's operation; `client` is the number of its session. */
export interface Operation {
  readonly kind: 'operation';
  readonly client: number;
  readonly sequence: number;
  readonly f: string;
  readonly key: Json;
  readonly value: Json;
  /** The size of a bulk call. */
  readonly items?: number;
  readonly token?: FencingToken;
  /** Whether the operation is rejected if its token is stale. */
  readonly isFenced?: boolean;
}

export type Outcome =
  { readonly ok: true; readonly value: Json } | { readonly ok: false; readonly error: string };

/** The last operation of a session and its outcome, which is returned again if the client retries. */
export interface Session {
  readonly operation: Operation;
  readonly outcome: Outcome;
}

/**
 * Why an operation has no outcome. `superseded` means that a later operation of its session was applied, and only the
 * last outcome is kept. `reused` means that the session used the same number for another operation, so this operation
 * is never applied. `stale` means that fencing has rejected the operation.
 */
export type NoOutcome = 'superseded' | 'reused' | 'stale';

export interface Machine {
  readonly data: Map<Json, Json>;
  readonly sessions: Map<number, Session>;
  readonly fences: Fences;
}

/**
 * Maximum number of sessions. Beyond this limit, every replica drops the least recently used session. A later retry from
 * a dropped session is applied a second time. For speed, recency is tracked only once the table is half full.
 */
export const SESSIONS_MAX = 100_000;

export const emptyMachine = (): Machine => ({ data: new Map(), sessions: new Map(), fences: new Map() });

export const copyOfMachine = ({ data, sessions, fences }: Machine): Machine => ({
  data: new Map(data),
  sessions: new Map(sessions),
  fences: new Map(fences),
});

/** Converts a JSON key to a map key. Lists and objects become text, and other values stay unchanged. */
export const keyInData = (key: Json): Json =>
  typeof key === 'object' && key !== null ? JSON.stringify(key) : key;

/** The value stored under `key`; `null` if none. */
export const lookUp = ({ data }: Machine, key: Json): Json => data.get(keyInData(key)) ?? null;

/** Keys and values, in the same order on every replica. */
export const entriesOf = ({ data }: Machine): readonly (readonly [Json, Json])[] =>
  [...data].sort(([a], [b]) => compare(JSON.stringify(a), JSON.stringify(b)));

/** The `entries` of a model whose nodes have one machine. */
export const machineEntries: Entries<{ readonly machine: Machine }> = {
  get: ({ machine }, key) => ({ value: lookUp(machine, key) }),
  count: ({ machine }) => machine.data.size,
};

/** The operations of this store. */
export const OPERATIONS = {
  read: 'returns the value of a key, or null',
  write: 'sets the value of a key',
  cas: 'compare-and-set: sets the key to the second value if it holds the first; otherwise reports a mismatch',
  append: 'appends to the list stored under a key',
} as const;

/** Converts a request to an operation, or returns what is wrong with it. */
export function operationOf(request: Request, isFenced = false): Operation | string {
  const { f, session: client, sequence, key, value, items } = request;
  if (f === 'cas' && !(Array.isArray(value) && value.length === 2))
    return 'the value of a cas operation must be [old, new]';
  if (!Object.hasOwn(OPERATIONS, f)) return `unknown operation ${f}`;
  const single: Operation = {
    kind: 'operation',
    client,
    sequence,
    f,
    key: key ?? null,
    value: value ?? null,
  };
  const operation = items === undefined ? single : { ...single, items };
  const token = fencingToken.of(request);
  return token === undefined ? operation : { ...operation, token, isFenced };
}

/** Applies an operation, unless it was applied before. */
export const applyOperation = (machine: Machine, operation: Operation): Outcome | NoOutcome =>
  applyAndReport(machine, operation).outcome;

/** Like {@link applyOperation}, but also returns the new value of the key, if it changed. */
export function applyAndReport(
  machine: Machine,
  operation: Operation,
): { readonly outcome: Outcome | NoOutcome; readonly left: Json | undefined } {
  const { f, key, value } = operation;
  const known = f === 'read' ? undefined : recordedOutcome(machine, operation);
  if (known !== undefined) return { outcome: known, left: undefined };
  if (operation.isFenced && !admitToken(machine.fences, operation.token!))
    return { outcome: 'stale', left: undefined };
  if (f === 'read') return { outcome: { ok: true, value: lookUp(machine, key) }, left: undefined };
  const outcome = change(machine, operation);
  remember(machine, operation, outcome);
  if (!outcome.ok) return { outcome, left: undefined };
  return { outcome, left: f === 'cas' ? (value as readonly Json[])[1]! : value };
}

/** Returns the outcome that was recorded when this operation was first applied, or `undefined` if it is new. */
export function recordedOutcome(
  { sessions }: Machine,
  operation: Operation,
): Outcome | NoOutcome | undefined {
  const session = sessions.get(operation.client);
  if (session === undefined || session.operation.sequence < operation.sequence) return undefined;
  if (session.operation.sequence > operation.sequence) return 'superseded';
  return isSameOperation(session.operation, operation) ? session.outcome : 'reused';
}

/**
 * Returns the operation that a leader should append to its log for a request. Responds and returns `undefined` if the
 * request is invalid, or if it is a retry of a write that has been applied (§8).
 */
export function newOperationOf(
  request: Request,
  machine: Machine,
  fencing: boolean,
  ctx: Responder & { sometimes(condition: typeof REPEATED): void },
  token?: Json,
): Operation | undefined {
  const operation = operationOf(request, fencing);
  if (typeof operation === 'string') {
    ctx.fail(request, operation);
    return undefined;
  }
  const outcome = operation.f === 'read' ? undefined : recordedOutcome(machine, operation);
  if (outcome === undefined) return operation;
  ctx.sometimes(REPEATED);
  respondWithOutcome(request, outcome, ctx, token);
  return undefined;
}

const REPEATED = 'a retried request gets the response stored in its session';

type Responder = Pick<Context<ModelTypes>, 'ok' | 'no' | 'fail' | 'unknown' | 'respond' | 'emit'>;

/** Whether one operation is a retry of the other: same session, number and content. */
export const isSameOperation = (a: Operation, b: Operation): boolean =>
  a === b ||
  (a.client === b.client &&
    a.sequence === b.sequence &&
    a.f === b.f &&
    isSameValue(a.key, b.key) &&
    isSameValue(a.value, b.value));

/** Sends a client the outcome of its operation. `token` is the session token to pass to `ctx.ok`. */
export function respondWithOutcome(
  request: Request,
  outcome: Outcome | NoOutcome | undefined,
  ctx: Responder,
  token?: Json,
): void {
  if (outcome === undefined || outcome === 'superseded')
    ctx.unknown(request, 'superseded by a later operation of its session');
  else if (outcome === 'reused') ctx.fail(request, REUSED);
  else if (outcome === 'stale') rejectStale(request, ctx);
  else if (outcome.ok) ctx.ok(request, outcome.value, token);
  else ctx.no(request, outcome.error);
}

/** The error for a request that reuses the sequence number of a different operation in the same session. */
export const REUSED = 'the session already used this sequence number for another operation';

const WRITTEN: Outcome = { ok: true, value: null };
const MISMATCH: Outcome = { ok: false, error: 'cas mismatch' };

function change({ data }: Machine, { f, key, value }: Operation): Outcome {
  const place = keyInData(key);
  if (f === 'write') {
    data.set(place, value);
    return WRITTEN;
  }
  const old = data.get(place) ?? null;
  if (f === 'cas') {
    const [expected, wanted] = value as readonly [Json, Json];
    if (!isSameValue(old, expected)) return MISMATCH;
    data.set(place, wanted);
    return WRITTEN;
  }
  if (old !== null && !Array.isArray(old)) return { ok: false, error: 'not a list' };
  data.set(place, old === null ? [value] : [...(old as readonly Json[]), value]);
  return WRITTEN;
}

function remember({ sessions }: Machine, operation: Operation, outcome: Outcome): void {
  if (sessions.size > SESSIONS_MAX / 2) sessions.delete(operation.client); // moves it to the end
  sessions.set(operation.client, { operation, outcome });
  if (sessions.size <= SESSIONS_MAX) return;
  for (const oldest of sessions.keys()) {
    sessions.delete(oldest);
    break;
  }
}

export const isSameValue = (a: Json, b: Json): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b));

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
