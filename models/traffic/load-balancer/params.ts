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
  type ParamsOf,
  ratio,
  type SettingsOf,
} from '../../../src/model/index.js';
import { rule } from '../../kit/rule.js';

export const NGINX = 'nginx@1.22';
export const HAPROXY = 'haproxy@2.6';
/** The largest weight, as in HAProxy. Tables and rings grow with the weights. */
export const WEIGHT_MAX = 256;

const unlimited = { unlimited: true };
const fromOne = { min: 1, unlimited: true };

export const params = {
  like: choice(['none', NGINX, HAPROXY], 'none', 'a real program whose defaults and algorithms apply'),

  servers: nodes('groups that get the requests'),
  weights: counts(
    'one weight for each group in servers if there are several, or one for each server and then each backup; the rest have 1',
  ),
  local: nodes('groups in the zone of the balancer; they come before the other servers'),
  backup: nodes('groups that come after the servers'),
  backups: choice(
    ['all', 'by-group', 'first'],
    'by-group',
    'which backups work together: all, the first group with a healthy server, or only the first healthy server',
  ),
  spillBelow: ratio(
    '0%',
    'if less than this share of a priority level (local, servers, backup) is in rotation, the next level gets requests in proportion',
  ),

  balance: choice(
    [
      'round-robin',
      'smooth-weighted',
      'static-round-robin',
      'first',
      'least-connections',
      'least-time',
      'random',
      'power-of-d',
      'hash',
      'ip-hash',
      'consistent-hash',
    ],
    'round-robin',
    'how a server is picked',
  ),
  choices: count(2, 'd: number of servers drawn (power-of-d; like HAProxy also random)', {
    min: 1,
    max: 10_000,
  }),
  decay: duration('10s', 'time constant of the moving average of latency (least-time)'),
  hashBy: choice(['key', 'client'], 'key', 'what is hashed (hash, consistent-hash)'),
  loadBound: count('unlimited', 'most requests at a server, in percent of its fair share (consistent-hash)', {
    min: 100,
    unlimited: true,
  }),
  per: choice(
    ['request', 'connection', 'cookie'],
    'request',
    'when a server is picked: for each request, for each connection of a client, or once for each client',
  ),
  keepAliveRequests: count(
    'unlimited',
    'requests after which a client connects anew (per: connection)',
    fromOne,
  ),
  keepAliveTimeout: duration('60s', 'time without a request after which it does so', unlimited),

  connections: choice(
    ['open', 'keep-alive', 'close'],
    'open',
    'connections to servers: always open; a handshake if none is idle; or a handshake for each request',
  ),
  connectTimeout: duration('1s', 'timeout of a handshake', unlimited),
  timeout: duration('10s', 'how long to wait for the answer of a server', unlimited),
  abortOnClose: flag(true, 'whether a request is dropped when its client cancels it'),

  maxRequests: count('unlimited', 'requests in the balancer at a time; further ones wait outside', fromOne),
  maxConnections: count('unlimited', 'requests at each server at a time', fromOne),
  queue: choice(
    ['none', 'common', 'per-server'],
    'common',
    'where requests wait beyond maxConnections; one that is bound to a server by hash, connection or cookie waits for that server',
  ),
  queueLimit: count('unlimited', 'capacity of each queue (like HAProxy: not of the common one)', unlimited),
  queueTimeout: duration(
    'unlimited',
    'longest wait in a queue (like HAProxy: connectTimeout if unlimited)',
    unlimited,
  ),
  priorityOffset: duration(
    'unlimited',
    'head start in a queue for each step of the priority of clients; unlimited: strict priority',
    unlimited,
  ),

  attempts: count(
    1,
    'attempts for a request, including the first; a failure to connect is always retried',
    fromOne,
  ),
  redispatch: flag(true, 'whether a retry goes to another server'),
  retryResets: flag(true, 'whether a request is retried when its server crashes'),
  retryTimeouts: flag(false, 'whether a request is retried after a timeout'),
  retryErrors: flag(
    false,
    'whether a request is retried when the server answers with an error other than 400 or 429',
  ),
  resend: choice(['idempotent', 'all'], 'idempotent', 'operations that may be retried once they were sent'),
  idempotent: names('idempotent operations besides reads (like nginx also head, put and delete)'),

  check: choice(
    ['none', 'connect', 'request'],
    'none',
    'active health check: a handshake, or checkOperation',
  ),
  checkOperation: names('the operation that checks ask for; health if none is named'),
  checkInterval: duration('2s', 'time from the end of a check to the next'),
  checkTimeout: duration('unlimited', 'timeout of a check; checkInterval if unlimited', unlimited),
  fall: count(3, 'failed checks in a row that take a server out', { min: 1 }),
  rise: count(2, 'passed checks in a row that bring it back', { min: 1 }),
  maxFails: count(0, 'passive health check: failed requests that eject a server; 0: never'),
  failTimeout: duration('10s', 'how long an ejection lasts'),
  maxEjected: ratio('50%', 'largest share of servers that are ejected at a time (not with like)'),
  panicBelow: ratio('0%', 'if less than this share of the servers is healthy, health is ignored'),
  slowStart: duration('0s', 'time in which the weight of a returning server rises to its full value'),
};

export type Params = ParamsOf<typeof params>;

export const DEFAULTS_LIKE = {
  [NGINX]: {
    backups: 'all',
    connections: 'close',
    connectTimeout: '60s',
    timeout: '60s',
    queue: 'none',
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

/** Problems of the parameters taken together. Here `servers` has one entry for each group. */
export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const weighted = new Map(
    ['servers', 'backup'].flatMap(groupsOf).map(({ name, count: size }) => [name, size ?? Infinity]),
  );
  const weightsMax = [...weighted.values()].reduce((sum, size) => sum + size, 0);
  const isStatic = ['static-round-robin', 'first', 'hash', 'ip-hash'].includes(p.balance);
  const mayWait =
    p.maxConnections < Infinity && p.queue !== 'none' && (p.queueLimit > 0 || p.like === HAPROXY);
  const times = [
    'decay',
    'keepAliveTimeout',
    'connectTimeout',
    'timeout',
    'checkInterval',
    'checkTimeout',
  ] as const;
  return [
    rule(p.servers.length === 0, 'servers', 'at least one node group'),
    ...(['servers', 'local', 'backup'] as const).map((param) =>
      rule(
        groupsOf(param).some(({ isOwn }) => isOwn),
        param,
        'groups other than the balancer itself',
      ),
    ),
    rule(
      p.servers.length > 0 && p.weights.length > weightsMax,
      'weights',
      `no more weights than servers and backups, which are ${weightsMax}`,
    ),
    rule(
      p.weights.length > 0 && p.weights.length < p.servers.length,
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
    rule(p.slowStart > 0 && isStatic, 'slowStart', `0s, because ${p.balance} has no slow start`, 'balance'),
    rule(
      p.attempts === Infinity && (p.like === HAPROXY || !p.redispatch),
      'attempts',
      'a number, because a server may be tried again',
    ),
    rule(p.checkOperation.length > 1, 'checkOperation', 'one operation'),
    rule(
      p.checkOperation.length > 0 && p.check !== 'request',
      'checkOperation',
      'check: request beside it',
      'check',
    ),
    rule(
      p.queueTimeout < Infinity && !mayWait,
      'queueTimeout',
      'unlimited, because no request waits: that needs maxConnections and a queue with room',
      'maxConnections',
      'queue',
      'queueLimit',
    ),
    rule(
      p.like === HAPROXY && p.maxFails > 0 && p.check === 'none',
      'check',
      'connect or request, because only a check brings a server back after maxFails',
    ),
    ...times.map((time) => rule(p[time] === 0, time, 'more than 0s')),
  ];
}

/** How requests are spread, if queueing theory has a closed form for it. */
export function spreadOf(p: SettingsOf<typeof params>) {
  const isPlain =
    p.like === 'none' &&
    p.per === 'request' &&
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
  decay: { balance: ['least-time'] },
  hashBy: { balance: ['hash', 'consistent-hash'] },
  keepAliveRequests: { per: ['connection'] },
  keepAliveTimeout: { per: ['connection', 'cookie'] },
  backups: { backup: 'named' },
  queueLimit: { maxConnections: 'limited', queue: ['common', 'per-server'] },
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
