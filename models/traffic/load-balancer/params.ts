/** The parameters of the load balancer, and the defaults of the programs that it can behave like. */

import {
  type AppliesWhen,
  choice,
  count,
  counts,
  duration,
  flag,
  type NamedGroup,
  names,
  nodes,
  orNone,
  type ParamsOf,
  ratio,
  type SettingsOf,
} from '../../../src/model/index.js';
import { shared, upstreamParams } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';

export const NGINX = 'nginx@1.22';
export const HAPROXY = 'haproxy@2.6';
/** The largest weight, as in HAProxy. Tables and rings grow with the weights. */
export const WEIGHT_MAX = 256;

const unlimited = { unlimited: true };
const fromOne = { min: 1, unlimited: true };

export const params = {
  like: shared.like(['none', NGINX, HAPROXY], 'none'),

  ...upstreamParams('10s', 'Their nodes are the servers'),
  weights: counts(
    'Weights of the servers. If `upstream` has several groups, list one weight per group. Otherwise list one weight per server, followed by one per backup server. Missing weights are 1',
  ),
  local: nodes('Node groups in the same zone as the balancer. They are preferred over the other servers'),
  backup: nodes('Node groups that are used when the other servers are unavailable'),
  backups: choice(
    ['all', 'by-group', 'first'],
    'by-group',
    'Which backups are used together: all of them, the first group with a healthy server, or only the first healthy server',
  ),
  spillBelow: ratio(
    '0%',
    'Threshold for spilling over to the next priority level (local, upstream, backup). If the share of a level’s servers in rotation falls below this threshold, the next level receives a proportional share of the requests',
  ),

  balance: shared.balance(
    [
      'round-robin',
      'smooth-weighted',
      'static-round-robin',
      'first',
      'least-connections',
      'peak-ewma',
      'random',
      'power-of-d',
      'hash',
      'ip-hash',
      'consistent-hash',
    ],
    'round-robin',
  ),
  choices: shared.choices(2, 'With `like: haproxy`, it also applies to `balance: random`', { max: 10_000 }),
  decay: duration('10s', 'Time constant of the moving average of latency that peak-ewma uses'),
  hashBy: choice(['key', 'client'], 'key', 'Input of the hash function for hash and consistent-hash'),
  loadBound: count(
    'unlimited',
    'Maximum load of a server with consistent-hash, in percent of its fair share',
    {
      min: 100,
      unlimited: true,
    },
  ),
  balancePer: choice(
    ['request', 'connection', 'cookie'],
    'request',
    'When a server is selected: for each request, for each client connection, or once per client (cookie)',
  ),
  keepAliveRequests: count(
    'unlimited',
    'Number of requests after which a client reconnects, with balancePer: connection',
    fromOne,
  ),
  keepAliveTimeout: duration(
    '60s',
    'Idle time after which the connection or cookie of a client expires',
    unlimited,
  ),

  connections: choice(
    ['open', 'keep-alive', 'close'],
    'open',
    'How connections to servers are managed. open: they are always open. keep-alive: a handshake is needed if no connection is idle. close: every request needs a handshake',
  ),
  connectTimeout: duration('1s', 'Timeout for the handshake with a server', unlimited),
  abortOnClose: flag(true, 'Whether a request is dropped when its client cancels it'),

  maxRequests: count(
    'unlimited',
    'Maximum number of concurrent requests in the balancer. Further requests wait to be accepted',
    fromOne,
  ),
  maxConnections: count('unlimited', 'Maximum number of concurrent requests to each server', fromOne),
  queueScope: choice(
    ['none', 'common', 'per-server'],
    'common',
    'Which queue requests wait in when `maxConnections` is reached. A request that is bound to a server by hash, connection or cookie waits for that server',
  ),
  queueLimit: shared.queueLimit(
    'unlimited',
    'The limit applies to each queue separately. With `like: haproxy`, the common queue has no limit',
  ),
  queueTimeout: shared.queueTimeout(
    'unlimited',
    'If it is unlimited and `like` is haproxy, `connectTimeout` applies instead',
  ),
  priorityOffset: duration(
    'unlimited',
    'Head start that a queued request receives for each level of client priority. unlimited means strict priority',
    unlimited,
  ),

  attempts: shared.attempts(1, 'A failure to connect is always retryable', unlimited),
  redispatch: flag(true, 'Whether a retry goes to another server'),
  retryResets: flag(true, 'Whether a request is retried when its server crashes'),
  retryTimeouts: flag(false, 'Whether a request is retried after a timeout'),
  retryErrors: flag(
    false,
    'Whether a request is retried when the server responds with an error other than 400 or 429',
  ),
  resend: choice(
    ['idempotent', 'all'],
    'idempotent',
    'Which operations may be retried after they were sent to a server',
  ),
  idempotent: names(
    'Operations that are idempotent, in addition to reads. With `like: nginx`, the operations head, put and delete are also idempotent',
  ),

  check: choice(
    ['none', 'connect', 'request'],
    'none',
    'Type of active health check: a handshake (connect), or a request for checkOperation (request)',
  ),
  checkOperation: names('Operation that a health check requests. The default is health'),
  checkInterval: duration('2s', 'Time from the end of one health check to the start of the next'),
  checkTimeout: orNone(
    duration('none', 'Timeout for a health check. If not set, checkInterval applies'),
    Infinity,
  ),
  fall: count(3, 'Number of consecutive failed health checks that take a server out of rotation', { min: 1 }),
  rise: count(2, 'Number of consecutive passed health checks that return a server to rotation', { min: 1 }),
  maxFails: orNone(
    count('none', 'Number of failed requests after which the passive health check ejects a server'),
    0,
  ),
  failTimeout: duration('10s', 'Duration of an ejection'),
  maxEjected: ratio(
    '50%',
    'Maximum share of the servers that can be ejected at one time. It is ignored if `like` is set',
  ),
  panicBelow: ratio(
    '0%',
    'Panic threshold. If the share of healthy servers falls below this threshold, the balancer also sends requests to unhealthy servers',
  ),
  slowStart: orNone(
    duration('none', 'Time over which the weight of a recovered server rises to its full value'),
    0,
  ),
};

export type Params = ParamsOf<typeof params>;

export const DEFAULTS_LIKE = {
  [NGINX]: {
    backups: 'all',
    connections: 'close',
    connectTimeout: '60s',
    timeout: '60s',
    queueScope: 'none',
    attempts: 'unlimited',
    retryTimeouts: true,
    maxFails: 1,
  },
  // HAProxy has no default timeouts; these are from the configuration that Debian ships.
  [HAPROXY]: {
    backups: 'first',
    connections: 'close',
    connectTimeout: '5s',
    timeout: '50s',
    abortOnClose: false,
    attempts: 4,
    redispatch: false,
    retryResets: false,
    resend: 'all',
  },
} satisfies Record<string, Partial<Record<keyof Params, unknown>>>;

export const hasLimits = (p: Pick<Params, 'maxConnections' | 'maxRequests'>): boolean =>
  Math.min(p.maxConnections, p.maxRequests) < Infinity;

/** Algorithms that always give a key the same server. */
export const isHash = ({ balance }: Params): boolean =>
  balance === 'hash' || balance === 'ip-hash' || balance === 'consistent-hash';

/** Checks combinations of parameters. Here, `upstream` has one entry for each group. */
export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const weighted = new Map(
    ['upstream', 'backup'].flatMap(groupsOf).map(({ name, count: size }) => [name, size ?? Infinity]),
  );
  const weightsMax = [...weighted.values()].reduce((sum, size) => sum + size, 0);
  const isStatic = ['static-round-robin', 'first', 'hash', 'ip-hash'].includes(p.balance);
  const mayWait =
    p.maxConnections < Infinity && p.queueScope !== 'none' && (p.queueLimit > 0 || p.like === HAPROXY);
  // `checkParams` receives `unlimited` as a number, and a distribution as a function.
  const hasQueueTimeout = typeof p.queueTimeout === 'function';
  const times = [
    'decay',
    'keepAliveTimeout',
    'connectTimeout',
    'timeout',
    'checkInterval',
    'checkTimeout',
  ] as const;
  return [
    rule(p.upstream.length === 0, 'upstream', 'at least one node group'),
    ...(['upstream', 'local', 'backup'] as const).map((param) =>
      rule(
        groupsOf(param).some(({ isOwn }) => isOwn),
        param,
        'groups other than the balancer itself',
      ),
    ),
    rule(
      p.upstream.length > 0 && p.weights.length > weightsMax,
      'weights',
      `at most ${weightsMax} weights, which is the number of servers and backups`,
    ),
    rule(
      p.weights.length > 0 && p.weights.length < p.upstream.length,
      'weights',
      'a weight for each group, or for each server',
    ),
    rule(
      p.weights.some((weight) => weight > WEIGHT_MAX),
      'weights',
      `weights of at most ${WEIGHT_MAX}`,
    ),
    rule(
      p.loadBound < Infinity && p.balance !== 'consistent-hash',
      'loadBound',
      'unlimited, or balance: consistent-hash',
      'balance',
    ),
    rule(p.slowStart > 0 && isStatic, 'slowStart', `none, because ${p.balance} has no slow start`, 'balance'),
    rule(
      p.attempts === Infinity && (p.like === HAPROXY || !p.redispatch),
      'attempts',
      'a number, because a server may be tried again',
    ),
    rule(p.checkOperation.length > 1, 'checkOperation', 'one operation'),
    rule(
      p.checkOperation.length > 0 && p.check !== 'request',
      'checkOperation',
      'check: request as well',
      'check',
    ),
    rule(
      hasQueueTimeout && !mayWait,
      'queueTimeout',
      'unlimited, because requests wait only if maxConnections is set and the queue has room',
      'maxConnections',
      'queueScope',
      'queueLimit',
    ),
    rule(
      p.like === HAPROXY && p.maxFails > 0 && p.check === 'none',
      'check',
      'connect or request, because only an active health check restores a server after maxFails',
    ),
    ...times.map((time) => rule(p[time] === 0, time, 'more than 0s')),
  ];
}

/** How requests are spread, if queueing theory has a closed form for it. */
export function spreadOf(p: SettingsOf<typeof params>) {
  const isPlain =
    p.like === 'none' &&
    p.balancePer === 'request' &&
    p.connections === 'open' &&
    p.check === 'none' &&
    p.attempts === 1 &&
    p.maxFails === 0 &&
    !hasLimits(p) &&
    (p.weights as { readonly counts: readonly number[] }).counts.length === 0;
  if (!isPlain) return undefined;
  if (p.balance === 'power-of-d') return { kind: 'shortest', of: p.choices } as const;
  if (p.balance === 'round-robin') return { kind: 'in turn' } as const;
  return p.balance === 'random' ? ({ kind: 'random' } as const) : undefined;
}

export const appliesWhen: AppliesWhen<typeof params> = {
  choices: [{ balance: ['power-of-d'] }, { balance: ['random'], like: [HAPROXY] }],
  decay: { balance: ['peak-ewma'] },
  hashBy: { balance: ['hash', 'consistent-hash'] },
  keepAliveRequests: { balancePer: ['connection'] },
  keepAliveTimeout: { balancePer: ['connection', 'cookie'] },
  backups: { backup: 'named' },
  queueLimit: { maxConnections: 'limited', queueScope: ['common', 'per-server'] },
  retryResets: { attempts: { above: 1 } },
  retryTimeouts: { attempts: { above: 1 } },
  retryErrors: { attempts: { above: 1 } },
  resend: { attempts: { above: 1 } },
  idempotent: { attempts: { above: 1 } },
  checkInterval: { check: ['connect', 'request'] },
  checkTimeout: { check: ['connect', 'request'] },
  fall: { check: ['connect', 'request'] },
  rise: { check: ['connect', 'request'] },
  failTimeout: { maxFails: { above: 0 }, like: ['none', NGINX] },
  maxEjected: { maxFails: { above: 0 }, like: ['none'] },
};
