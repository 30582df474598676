/** What a scenario states about the sessions of a client group, and the measures that they have. */
import { type Duration, SECOND } from '../../kernel/time.js';
import { readVariant } from '../../language/variants.js';
import { count, duration, elapsed, type MeasuresSpec, overTime, share } from '../../model/params.js';
import type { Connection, Policy } from '../../model/policy.js';
import { BACKOFFS } from '../calls/backoff.js';
import { CONNECTIONS } from '../calls/connection.js';
import { CLIENT_DEFAULTS } from '../calls/defaults.js';

export interface SessionsSpec {
  readonly count: number;
  /** The period over which they first connect. With 0, sessions that begin at time 0 are already connected. */
  readonly rampUp: Duration;
}

/** A session takes about 40 bytes, and about 1 kB while it reconnects. */
export const SESSIONS_MAX = 10_000_000;

function variant<T extends { readonly kind: string }>(text: string, variants: typeof BACKOFFS): T {
  return (readVariant<T>(text, variants, '') as { readonly value: T }).value;
}

/** The policy of a client group with sessions. */
export const SESSION_DEFAULTS: Policy = {
  ...CLIENT_DEFAULTS,
  timeout: 10 * SECOND,
  connection: variant<Connection>('websocket', CONNECTIONS),
  reconnect: variant<Policy['reconnect']>('exponential(1s, 30s, jitter=50%)', BACKOFFS),
  balance: { kind: 'random' },
};

export const SESSION_MEASURES = {
  connected: overTime({ ...share('sessions that are connected'), isAmount: true }),
  'reconnect-time': overTime(elapsed(duration('time to reconnect'))),
  delivery: overTime({
    ...elapsed(duration('delivery latency of pushed messages')),
    never: 'the message was missed',
  }),
  missed: overTime(share('pushed messages that were missed')),
} satisfies MeasuresSpec;

/** The measure of a node group that holds connections. Each value is the highest number at one node in a short interval. */
export const OPEN_CONNECTIONS = 'open-connections';

/** The series in which such a node tracks its connections. It has a chart of its own. */
export const CONNECTIONS_SERIES = 'connections';

export const CONNECTION_MEASURES: MeasuresSpec = {
  [OPEN_CONNECTIONS]: overTime(count('open connections per node')),
};
