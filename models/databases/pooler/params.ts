/** The parameters of `databases/pooler`. */
import {
  asFact,
  change,
  count,
  duration,
  type NamedGroup,
  type ParamsOf,
  withChanges,
} from '../../../src/model/index.js';
import { connectionParams } from '../../kit/capacity.js';
import { IF_STATED, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { database } from '../database.js';

const UNLIMITED = { unlimited: true };

const definitions = {
  like: shared.like(['none', 'pgbouncer@1.18'], 'none'),
  upstream: shared.upstream('Name one database. All requests go to its primary'),
  poolSize: count(20, 'Number of server connections that each node may open (default_pool_size)', {
    min: 1,
    max: 10_000,
  }),
  reserveSize: count(
    0,
    'Number of further server connections that a node may open after a long wait (reserve_pool_size). They serve any request until they are closed as idle',
    { max: 10_000 },
  ),
  reserveAfter: duration(
    '5s',
    'Time for which a request must have waited before the reserve is opened (reserve_pool_timeout)',
  ),
  maxConnections: connectionParams('unlimited', 0, '. Idle client connections also count (max_client_conn)')
    .maxConnections,
  queryWaitTimeout: duration(
    '2min',
    'Time for which a request may wait for a server connection (query_wait_timeout). It is checked three times a second',
    UNLIMITED,
  ),
  timeout: shared.timeout(
    '1min',
    'The server connection is then closed, and the query runs on (query_timeout)',
    UNLIMITED,
  ),
  serverIdleTimeout: duration(
    '10min',
    'Time without a request after which a server connection is closed (server_idle_timeout)',
    UNLIMITED,
  ),
  serverLifetime: duration(
    '1h',
    'A server connection is closed in the last tenth of this lifetime, as soon as it is idle (server_lifetime)',
    UNLIMITED,
  ),
  loginRetry: duration(
    '1s',
    'Time after a failed login in which a node opens no server connection (server_login_retry). If it has none left, new requests fail at once',
  ),
  promotionDelay: duration('0s', 'Time from the promotion of a replica until the pooler uses it'),
  service: asFact(
    shared.service(
      '30us',
      'Each node has one core, which the request occupies for this time. The default is an assumption, and was not measured',
    ),
    {
      range: ['10us', '100us'],
      source: 'An estimate, for 10,000 to 100,000 queries a second on one core',
      seenIn: 'cores',
      noun: 'service time',
    },
  ),
};

export const params = withChanges(definitions, {
  poolSize: [change.limit('server connections'), change.less('errors', { givesUp: 'concurrent queries' })],
  maxConnections: { ...change.limit('connections'), against: ['overload', 'errors'] },
  reserveAfter: change.less('latency'),
  queryWaitTimeout: [
    change.more('errors'),
    change.less(['retries', 'collapse'], {
      start: '1s',
      reach: '100ms',
      givesUp: 'requests that wait too long',
    }),
  ],
  timeout: [
    change.less('faults', { start: '10s', givesUp: 'queries that take longer' }),
    change.more('errors', IF_STATED),
  ],
  loginRetry: change.less(['faults', 'errors'], {
    givesUp: 'the protection of a starting database from logins',
  }),
  promotionDelay: change.less('faults'),
  service: change.work(),
  reserveSize: change.more('overload'),
  serverIdleTimeout: change.more('latency', IF_STATED),
  serverLifetime: [change.more('latency', IF_STATED), change.less('faults', IF_STATED)],
});

/** The defaults of PgBouncer that differ from those above. */
export const DEFAULTS_LIKE = {
  'pgbouncer@1.18': { maxConnections: 100, timeout: 'unlimited', loginRetry: '15s' },
};

export const checkParams = (
  p: ParamsOf<typeof params>,
  groupsOf: (param: string) => readonly NamedGroup[],
) => [
  rule(
    p.upstream.length !== 1 ||
      groupsOf('upstream').some(({ model }) => model && model.name !== database.name),
    'upstream',
    `the name of one node group with the model ${database.name}`,
  ),
  ...(['queryWaitTimeout', 'timeout', 'serverIdleTimeout', 'serverLifetime', 'loginRetry'] as const).map(
    (time) => rule(p[time] === 0, time, 'more than 0s'),
  ),
];
