/** What the status of a response says about a request. Spans and metrics share these rules. */

/** An `answer`, such as "not found", is a regular response, although the caller's instrumentation marks it as an error. */
export type Status = 'ok' | 'answer' | 'error';

/** A server that refuses a request with 429 has not served it. Returns `undefined` if the code is no number. */
export function statusOfHttp(code: number): Status | undefined {
  if (Number.isNaN(code)) return undefined;
  if (code >= 500 || code === 429) return 'error';
  return code >= 400 ? 'answer' : 'ok';
}

/**
 * The codes of gRPC and Connect, in the order of their numbers. The errors are those of a server in the OpenTelemetry
 * semantic conventions for gRPC, and the counterpart of 429. A cancellation says nothing about the server.
 */
const RPC_CODES: readonly (readonly [string, Status | undefined])[] = [
  ['ok', 'ok'],
  ['cancelled', undefined],
  ['unknown', 'error'],
  ['invalidargument', 'answer'],
  ['deadlineexceeded', 'error'],
  ['notfound', 'answer'],
  ['alreadyexists', 'answer'],
  ['permissiondenied', 'answer'],
  ['resourceexhausted', 'error'],
  ['failedprecondition', 'answer'],
  ['aborted', 'answer'],
  ['outofrange', 'answer'],
  ['unimplemented', 'error'],
  ['internal', 'error'],
  ['unavailable', 'error'],
  ['dataloss', 'error'],
  ['unauthenticated', 'answer'],
];

const RPC_STATUSES = new Map([...RPC_CODES, ...RPC_CODES.map(([, status], i) => [`${i}`, status] as const)]);

/** Reads `5`, `NOT_FOUND` or `NotFound`. Returns `undefined` for the codes of other protocols. */
export const statusOfRpc = (code: string): Status | undefined =>
  RPC_STATUSES.get(code.replaceAll('_', '').toLowerCase());
