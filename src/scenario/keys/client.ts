/** The keys of a client group. */
import { OBJECT_NAMES } from '../../analysis/history/object-names.js';
import { isOwnKeys } from '../../analysis/history/own-keys.js';
import { ARRIVALS, parseArrivals, printArrivals } from '../../language/arrivals/index.js';
import { KEY_CHOICES, type Keys, parseKeys, printKeys } from '../../language/keys/index.js';
import { selector } from '../../language/selectors/setting.js';
import { anyValue, estimable, ruled, settings } from '../../language/setting.js';
import type { Fact } from '../../model/facts.js';
import { POLICY_KEYS } from '../../sim/calls/policy.js';
import { SESSIONS_MAX } from '../../sim/sessions/spec.js';
import { SENDING } from '../../sim/workload/client-group.js';
import { WORKLOAD_NAMES } from '../../sim/workload/maelstrom/index.js';
import { WRITES_PER_KEY } from '../../sim/workload/maelstrom/workload.js';
import { parseTransaction, TRANSACTIONS } from '../../sim/workload/transaction-kinds/index.js';
import { parseScript, printScript } from '../../sim/workload/transaction-kinds/script.js';
import { MESSAGE_BYTES } from '../../sim/world/wire/sizes.js';
import { PLACEMENT_OF_CLIENTS } from '../places/keys.js';
import { byName, listOf, ref, sizes, TOTAL_MAX } from './shared.js';

const sizeFact = (noun: string, largest: string, example: string): Fact => ({
  range: [`${MESSAGE_BYTES}B`, largest],
  source: `An estimate, from little more than the headers to ${example}. It is tested if a bound on cost includes its transfer`,
  seenIn: 'transfer',
  noun,
});

/** An entry under `transactions`. */
export const TRANSACTION = {
  kind: parseTransaction,
  expected: 'a transaction such as list-append, transfer or reserve(100)',
  examples: TRANSACTIONS.map(({ example }) => example),
  doc: 'The reads and writes that the transaction performs.',
} as const;

/** An entry under `operations`. */
export const WEIGHT = {
  kind: 'ratio',
  doc: 'The share of this operation. All shares must add up to 100%.',
} as const;

/** The keys of an entry in the `schedule`. */
export const SCHEDULED = settings({
  at: { kind: 'duration', doc: 'When the operation starts.' },
  client: { kind: 'count', min: 1, default: 1, doc: 'The number of the client that sends the operation.' },
  f: { kind: 'text', expected: 'the name of an operation', doc: 'The operation, such as write.' },
  key: anyValue('The key. The default is 0.'),
  value: anyValue('The value. For cas, it is [expected, new].'),
  to: {
    ...selector(
      'The node that receives the first attempt, or a list of nodes for the first attempts. The balancer chooses the nodes for further attempts.',
    ),
    optional: true,
  },
});

export const CLIENT = settings({
  count: estimable({
    kind: 'count',
    min: 1,
    max: TOTAL_MAX.clients,
    default: 1,
    compiles: true,
    doc: 'The number of client nodes (users).',
  }),
  target: estimable({
    kind: 'text',
    expected: 'the name of a node group',
    compiles: true,
    doc: 'The node group that receives the requests.',
  }),
  placement: PLACEMENT_OF_CLIENTS,
  driver: estimable({
    kind: 'text',
    expected: 'the path of a driver, such as ./test/driver.ts',
    optional: true,
    doc: 'A TypeScript or JavaScript file that exports one function for each operation. The function performs the operation with fetch.',
  }),
  workload: {
    kind: 'choice',
    options: WORKLOAD_NAMES,
    optional: true,
    doc: 'One of Maelstrom’s workloads, for a target that speaks its protocol. It sets the defaults of `operations`, `transactions` and `keys`. By default there is one client for each node, with `balance: pinned` and `timeout: 5s`.',
  },
  writesPerKey: {
    kind: 'count',
    min: 1,
    optional: true,
    doc: `In the workloads kafka, txn-list-append and txn-rw-register, the number of writes after which a key is replaced by a new one. The default is ${WRITES_PER_KEY}.`,
  },
  sessions: estimable({
    kind: 'count',
    min: 1,
    max: SESSIONS_MAX,
    optional: true,
    doc: 'The number of users who stay connected, as with WebSockets. Each session has one key from `keys`, and receives the messages that the step `push` sends to that key. When it connects, the server runs the steps of the operation `connect`, if it has any. Each operation under `arrivals` is sent by a random session, on its connection and with its key. The defaults are then one key for each session, `connection: websocket`, `reconnect: exponential(1s, 30s, jitter=50%)`, `balance: random` and `timeout: 10s`.',
  }),
  rampUp: estimable({
    kind: 'duration',
    optional: true,
    doc: 'The period after `from` over which the sessions first connect. Without it, sessions that begin with the run are already connected, in equal numbers to all servers.',
  }),
  arrivals: estimable({
    kind: parseArrivals,
    print: printArrivals,
    expected: 'arrivals such as poisson(200/s), constant(50/s) or closed(think=10ms)',
    examples: ARRIVALS.map(({ example }) => example),
    compiles: true,
    doc: 'When operations start, usually as a rate of requests per second (RPS or QPS). Rates apply to the client group as a whole. Required, unless the group has a script, a schedule or sessions.',
  }),
  operations: estimable({
    ...ruled(
      'The operations that the clients send, each with its share of the load. The shares must add up to 100%. By default, clients send the operations that their target offers, in equal shares. A store offers read and write.',
      (schemaOf) => byName(schemaOf(WEIGHT)),
    ),
    compiles: (all: readonly { readonly f: string }[]) => all.every(({ f }) => f !== 'cas'),
  }),
  size: sizes(
    'The size of the data (payload): of the response for a read, and of the request for any other operation.',
  ),
  requestSize: {
    ...sizes(
      'The size of a request (payload, upload). Calls, messages and replication that pass its data on have the same size. If `operations` has both reads and writes, a single size skips the reads.',
    ),
    fact: sizeFact('request size', '10kB', 'a form or a JSON document'),
  },
  responseSize: {
    ...sizes(
      'The size of a successful response (download), also in the calls that fetch its data. If `operations` has both reads and writes, a single size skips the writes. The operation push stands for the frames that sessions receive.',
    ),
    fact: sizeFact('response size', '100kB', 'a web page or a small image'),
  },
  transactions: estimable(
    ruled(
      'The transactions that the clients run, keyed by name. All are equally frequent, unless you set their shares under operations. The target receives every transaction as the operation txn.',
      { ...byName(ref('transaction')), minProperties: 1 },
    ),
  ),
  schedule: estimable(
    ruled(
      'A list of operations with their times, such as { at: 10ms, client: 1, f: write, key: 0, value: 1, to: db/2 }. It replaces the keys arrivals, operations and keys. Shrinking writes such lists.',
      (schemaOf) => ({ ...listOf(schemaOf({ kind: 'mapping', keys: SCHEDULED })), minItems: 1 }),
    ),
  ),
  script: estimable({
    kind: parseScript,
    print: printScript,
    expected: 'lines of SQL after script: |',
    examples: [],
    optional: true,
    doc: 'A list of SQL statements that the client runs once, in order. It replaces the keys arrivals and operations. Write one statement per line and name its connection in a comment, as in "begin; -- T1".',
  }),
  restarts: estimable({
    kind: 'count',
    min: 0,
    unlimited: true,
    default: 0,
    doc: 'The maximum number of times that an aborted transaction is restarted. The client waits for the backoff before each restart, and does not restart after the deadline.',
  }),
  keys: estimable({
    kind: parseKeys,
    print: printKeys,
    compiles: (keys: Keys) => !isOwnKeys(keys),
    expected: 'keys such as uniform(100), zipf(20, 0.99)',
    examples: KEY_CHOICES.map(({ example }) => example),
    optional: true,
    doc: 'The distribution from which each operation picks its key. By default there are ten million equally popular keys, so that operations do not collide. In hunts, and if the history of the clients is checked, there are ten. The keys must be stated if a result depends on their popularity, as with a cache without `hitRatio`.',
  }),
  keyClass: estimable({
    kind: 'text',
    expected: 'the name of a class under keyClasses',
    optional: true,
    doc: 'Restricts the group to the keys of one class. The distribution under `keys` is applied to the keys that belong to the class.',
  }),
  object: estimable({
    kind: 'choice',
    options: OBJECT_NAMES,
    orPath: true,
    optional: true,
    compiles: true,
    doc: 'The data type of each key, which the checkers need. It is inferred if the only operations are read, write, cas and append. With `write-once-register`, only the first write of a key takes effect. A later write must fail, or return the value of the key. A path such as `./stack.ts` names a file that exports your own specification, for `linearizable`.',
  }),
  ...POLICY_KEYS,
  ...SENDING,
});
