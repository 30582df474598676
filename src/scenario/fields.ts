/**
 * All keys of a scenario file: type, default, examples and one line of documentation.
 *
 * Both the parser and the JSON Schema use these definitions. Rules that involve several keys are in `read/`.
 */

import * as z from 'zod';
import { OBJECT_NAMES } from '../analysis/history/object-names.js';
import { ARRIVALS, parseArrivals } from '../language/arrivals/index.js';
import { distribution } from '../language/distributions/field.js';
import { byDefault, field } from '../language/field.js';
import { KEY_CHOICES, parseKeys } from '../language/keys/index.js';
import { LINK_DEFAULTS, linkFields, optionalLinkFields } from '../language/links/link.js';
import type { Outside } from '../language/outside.js';
import { selector } from '../language/selectors/field.js';
import { POLICY_DEFAULTS, TIMEOUT_MIN } from '../sim/calls/defaults.js';
import { policyFields } from '../sim/calls/policy.js';
import type { PlacedContext } from '../sim/declared-groups.js';
import { versionFields } from '../sim/deployments/defects.js';
import { lifecycleFields } from '../sim/deployments/lifecycle.js';
import { SESSIONS_MAX } from '../sim/sessions/spec.js';
import { parseTransaction, TRANSACTIONS } from '../sim/workload/transaction-kinds/index.js';
import { parseScript } from '../sim/workload/transaction-kinds/script.js';
import type { Changes, Ignored } from './changes.js';
import { parseWarmUp } from './expression/warm-up.js';
import { huntFields } from './hunt-fields.js';
import { neverField } from './never.js';

const MANY = Number.MAX_SAFE_INTEGER;
/** The maximum size of all groups of a kind together. A node takes about 10 kB of memory, and a client about 4 kB. */
export const TOTAL_MAX = { nodes: 100_000, clients: 400_000 } as const;

const topFields = {
  name: field({
    is: 'text',
    expected: 'a title as text',
    about: 'The title of the scenario. The default is the file name.',
  }).optional(),
  question: byDefault(
    field({ is: 'text', expected: 'a question as text', about: 'The question that this scenario answers.' }),
    '',
  ),
  duration: field({
    is: 'time',
    positive: true,
    about:
      'The end of the measured period, in simulated time. By default, Foretell chooses it: a run lasts until the system has settled, and has recovered from its faults. A hunt then uses 60s. If faults have an `mtbf`, it is the period of the SLO instead, such as 1y, and 30d by default.',
  }).optional(),
  continue: byDefault(
    field({
      is: 'flag',
      about:
        'Whether a PASS also requires that the expectations keep holding if the load lasts. With false, only the measured period matters, as for a ticket sale.',
    }),
    true,
  ),
  warmUp: byDefault(
    field({
      is: parseWarmUp,
      expected: 'a duration such as 5s, a number of operations such as 1000 operations, or mser-5',
      examples: ['5s', '1000 operations', 'mser-5'],
      about:
        'The initial period that is excluded from the metrics. With mser-5, the end of the warm-up is detected automatically. If it is left out, Foretell chooses it, unless the file states a duration and either has no statistical bound or asks about the start.',
    }),
    '0s',
  ),
  seed: z
    .union([z.string(), z.number()], { error: 'a string or an integer' })
    .default('1')
    .meta({ title: 'text or integer', description: 'The seed for all random numbers.' }),
  runs: field({
    is: 'count',
    min: 1,
    max: 1_000_000,
    about:
      'The number of runs. Each run has a different seed. By default, runs are added until the bounds are decided.',
  }).optional(),
  maxEvents: byDefault(
    field({
      is: 'count',
      min: 1,
      max: MANY,
      about:
        'The maximum number of simulation events in a run. A run that reaches it stops, and is INCONCLUSIVE unless it has already failed.',
    }),
    250_000_000,
  ),
  effort: byDefault(
    field({
      is: 'number',
      min: 0.001,
      max: 1000,
      about:
        'A factor for the budget of work. A larger budget decides closer bounds and reaches later times. A smaller one ends sooner, and the result says if that has reduced its evidence.',
    }),
    1,
  ),
};

const networkFields = (outside: Outside) => {
  const link = linkFields(outside);
  return {
    latency: byDefault(link.latency, LINK_DEFAULTS.latency),
    loss: byDefault(link.loss, LINK_DEFAULTS.loss),
    duplicate: byDefault(link.duplicate, LINK_DEFAULTS.duplicate),
    corrupt: byDefault(link.corrupt, LINK_DEFAULTS.corrupt),
    checksum: byDefault(link.checksum, LINK_DEFAULTS.checksum),
    order: byDefault(link.order, LINK_DEFAULTS.order),
    bandwidth: byDefault(link.bandwidth, LINK_DEFAULTS.bandwidth),
    zoneLatency: field({
      is: 'duration',
      about:
        'The median one-way latency between the zones of a region, and between a region’s clients and its zones. The key `latency` then applies within a zone, and its variation is the jitter of all links. The default is 0.5 ms more than the median of `latency`.',
    }).optional(),
    zoneBandwidth: field({
      is: 'bandwidth',
      positive: true,
      about:
        'The bandwidth from each zone to each other zone of its region. All traffic between their nodes shares it. The default is unlimited.',
    }).optional(),
    regionBandwidth: field({
      is: 'bandwidth',
      positive: true,
      about:
        'The bandwidth from each region to each other region. All traffic between their nodes shares it. The default is unlimited.',
    }).optional(),
    price: z.unknown().optional(),
    links: z.unknown().optional(),
  };
};

/** An entry of `network.links`, which overrides the network's defaults for some links. */
const linkRuleFields = (outside: Outside) => ({
  from: selector('The nodes at the sending end of the link.'),
  to: selector('The nodes at the receiving end of the link.'),
  both: byDefault(
    field({ is: 'flag', about: 'Whether the override also applies in the opposite direction.' }),
    true,
  ),
  ...optionalLinkFields(outside),
});

const nodeFields = {
  model: field({
    is: 'text',
    expected: 'the name of a model, such as consensus/raft',
    about: 'The model that the nodes run: the name of a model, or a file such as ./register.mjs.',
  }).optional(),
  code: field({
    is: 'text',
    expected: 'the path of a program, such as ./src/server.ts',
    about:
      'A TypeScript or JavaScript file that the nodes run in place of a model, such as ./src/server.ts. It exports a fetch handler.',
  }).optional(),
  env: z.unknown().optional(),
  files: z.unknown().optional(),
  count: byDefault(
    field({
      is: 'count',
      min: 0,
      max: TOTAL_MAX.nodes,
      about:
        'The number of nodes (instances, pods or replicas) in the group. For a group that changes size, it is the initial number, and may be 0.',
    }),
    1,
  ),
  placement: z.unknown().optional(),
  params: z.unknown().optional(),
  resources: z.unknown().optional(),
  bandwidth: z.unknown().optional(),
  requestSize: z.unknown().optional(),
  responseSize: z.unknown().optional(),
  runtime: z.unknown().optional(),
  calls: z.unknown().optional(),
  connections: z.unknown().optional(),
  lifecycle: z.unknown().optional(),
  versions: z.unknown().optional(),
  price: z.unknown().optional(),
  clock: z.unknown().optional(),
  disk: z.unknown().optional(),
};

const clockFields = (outside: Outside) => ({
  offset: byDefault(
    distribution(
      'duration',
      'How far each node’s clock is ahead or behind. It is sampled once per node, with a random sign.',
      outside,
    ),
    '0s',
  ),
  drift: byDefault(
    distribution(
      'ratio',
      'How much each node’s clock runs fast or slow. It is sampled once per node, with a random sign.',
      outside,
    ),
    '0%',
  ),
});

const diskFields = (outside: Outside) => ({
  sync: byDefault(distribution('duration', 'How long one sync takes.', outside), '1ms'),
  onCrash: byDefault(
    field({
      is: 'name',
      options: ['lose', 'tear'],
      about:
        'What a crash does to unsynced writes. With lose, all are lost. With tear, a random prefix of them survives.',
    }),
    'tear',
  ),
});

/** The keys of an entry in the `schedule` of a client group. */
export const scheduledFields = {
  at: field({ is: 'duration', about: 'When the operation starts.' }),
  client: byDefault(
    field({ is: 'count', min: 1, about: 'The number of the client that sends the operation.' }),
    1,
  ),
  f: field({ is: 'text', expected: 'the name of an operation', about: 'The operation, such as write.' }),
  key: z.unknown().optional().meta({ description: 'The key. The default is 0.' }),
  value: z.unknown().optional().meta({ description: 'The value. For cas, it is [expected, new].' }),
  to: selector(
    'The node that receives the first attempt, or a list of nodes for the first attempts. The balancer chooses the nodes for further attempts.',
  ).optional(),
};

const sessionFields = {
  sessions: field({
    is: 'count',
    min: 1,
    max: SESSIONS_MAX,
    about:
      'The number of users who stay connected, as with WebSockets. Each session has one key from `keys`, and receives the messages that the step `push` sends to that key. When it connects, the server runs the steps of the operation `connect`, if it has any. Each operation under `arrivals` is sent by a random session, on its connection and with its key. The defaults are then one key for each session, `connection: websocket`, `reconnect: exponential(1s, 30s, jitter=50%)`, `balance: random` and `timeout: 10s`.',
  }).optional(),
  rampUp: field({
    is: 'duration',
    about:
      'The period after `from` over which the sessions first connect. Without it, sessions that begin with the run are already connected, in equal numbers to all servers.',
  }).optional(),
};

const clientFields = (outside: Outside) => ({
  count: byDefault(
    field({ is: 'count', min: 1, max: TOTAL_MAX.clients, about: 'The number of client nodes (users).' }),
    1,
  ),
  target: field({
    is: 'text',
    expected: 'the name of a node group',
    about: 'The node group that receives the requests.',
  }),
  placement: z.unknown().optional(),
  driver: field({
    is: 'text',
    expected: 'the path of a driver, such as ./test/driver.ts',
    about:
      'A TypeScript or JavaScript file that exports one function for each operation. The function performs the operation with fetch.',
  }).optional(),
  ...sessionFields,
  arrivals: field({
    is: (value) => parseArrivals(value, outside),
    expected: 'arrivals such as poisson(200/s), constant(50/s) or closed(think=10ms)',
    examples: ARRIVALS.map(({ example }) => example),
    about:
      'When operations start, usually as a rate of requests per second (RPS or QPS). Rates apply to the client group as a whole. Required, unless the group has a script, a schedule or sessions.',
  }),
  operations: z.unknown().optional(),
  size: z.unknown().optional(),
  requestSize: z.unknown().optional(),
  responseSize: z.unknown().optional(),
  transactions: z.unknown().optional(),
  schedule: z.unknown().optional(),
  script: field({
    is: parseScript,
    expected: 'lines of SQL after script: |',
    examples: [],
    about:
      'A list of SQL statements that the client runs once, in order. It replaces the keys arrivals and operations. Write one statement per line and name its connection in a comment, as in "begin; -- T1".',
  }).optional(),
  restarts: byDefault(
    field({
      is: 'count',
      min: 0,
      unlimited: true,
      about:
        'The maximum number of times that an aborted transaction is restarted. The client waits for the backoff before each restart, and does not restart after the deadline.',
    }),
    0,
  ),
  keys: field({
    is: (value) => parseKeys(value, outside),
    expected: 'keys such as uniform(100), zipf(20, 0.99)',
    examples: KEY_CHOICES.map(({ example }) => example),
    about:
      'The distribution from which each operation picks its key. By default there are ten million equally popular keys, so that operations do not collide. In hunts, and if the history of the clients is checked, there are ten. The keys must be stated if a result depends on their popularity, as with a cache without `hitRatio`.',
  }).optional(),
  keyClass: field({
    is: 'text',
    expected: 'the name of a class under keyClasses',
    about:
      'Restricts the group to the keys of one class. The distribution under `keys` is applied to the keys that belong to the class.',
  }).optional(),
  object: field({
    is: 'name',
    options: OBJECT_NAMES,
    about:
      'The data type of each key, which the checkers need. It is inferred if the only operations are read, write, cas and append. With `write-once-register`, only the first write of a key takes effect. A later write must fail, or return the value of the key.',
  }).optional(),
  ...callFields,
  ...clientLimitFields(),
});

/** The fields that decide when, and how much, a client group sends and records. */
const clientLimitFields = () => ({
  priority: field({
    is: 'count',
    min: 0,
    max: 1000,
    about:
      'The priority of the requests. It affects only models that schedule or shed requests by priority. Smaller values are more urgent. The default is 0.',
  }).optional(),
  from: byDefault(
    field({ is: 'duration', about: 'The time at which the group starts sending operations.' }),
    '0s',
  ),
  until: field({
    is: 'duration',
    about: 'The time after which no new operation starts. The default is the end of the run.',
  }).optional(),
  maxInFlight: byDefault(
    field({
      is: 'count',
      min: 1,
      max: 10_000_000,
      unlimited: true,
      about: 'The maximum number of concurrent operations in the group. Further arrivals are shed.',
    }),
    'unlimited',
  ),
  maxOperations: byDefault(
    field({
      is: 'count',
      min: 1,
      unlimited: true,
      about: 'The number of operations after which the group stops.',
    }),
    'unlimited',
  ),
  history: byDefault(
    field({
      is: 'flag',
      about:
        'Whether operations may be recorded for checkers and reports. Without faults, transactions or an expectation that needs the history, only the first ones are kept. With false, none are kept in any case, and outages are not measured.',
    }),
    true,
  ),
});

/** The field for each entry under `transactions`. */
export const transactionField = field({
  is: parseTransaction,
  expected: 'a transaction such as list-append, transfer or reserve(100)',
  examples: TRANSACTIONS.map(({ example }) => example),
  about: 'The reads and writes that the transaction performs.',
});

/** The field for each entry under `operations`. */
export const weightField = field({
  is: 'ratio',
  about: 'The share of this operation. All shares must add up to 100%.',
});

const callFields = policyFields({ ...POLICY_DEFAULTS, timeout: TIMEOUT_MIN });

/** All fields. They depend on `outside`, because some fields read the scenario's data files. */
export const allFields = (outside: Outside) => ({
  top: topFields,
  node: { ...nodeFields, never: neverField(outside) },
  lifecycle: lifecycleFields(outside),
  version: versionFields(outside),
  clock: clockFields(outside),
  disk: diskFields(outside),
  call: callFields,
  network: networkFields(outside),
  linkRule: linkRuleFields(outside),
  client: clientFields(outside),
  hunt: huntFields(outside),
});

export type AllFields = ReturnType<typeof allFields>;

/** The parse context of a scenario file, including the field definitions. */
export interface ScenarioContext extends PlacedContext, Changes {
  readonly fields: AllFields;
  /** Collects the settings that are accepted without effect. */
  readonly ignored: Ignored[];
  /** The duration of the run in ns, once it has been read. */
  readonly duration?: number | undefined;
}
