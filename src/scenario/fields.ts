/**
 * All keys of a scenario file: type, default, examples and one line of documentation.
 *
 * Both the parser and the JSON Schema use these definitions. Rules that involve several keys are in the readers of the
 * sections.
 */

import * as z from 'zod';
import { OBJECT_NAMES } from '../analysis/history/object-names.js';
import { ARRIVALS, parseArrivals } from '../language/arrivals/index.js';
import { distribution } from '../language/distributions/field.js';
import { byDefault, field, list } from '../language/field.js';
import { KEY_CHOICES, parseKeys } from '../language/keys/index.js';
import { LINK_DEFAULTS, linkFields, optionalLinkFields } from '../language/links/link.js';
import type { Outside } from '../language/outside.js';
import type { ParseContext } from '../language/section.js';
import { selector } from '../language/selectors/field.js';
import { MOST_NODES } from '../language/selectors/selector.js';
import { oneOf } from '../language/suggest.js';
import { CLIENT_DEFAULTS, POLICY_DEFAULTS } from '../sim/calls/defaults.js';
import { policyFields } from '../sim/calls/policy.js';
import { faultsWith } from '../sim/faults/index.js';
import { parseTransaction, TRANSACTIONS } from '../sim/workload/transaction-kinds/index.js';
import { parseScript } from '../sim/workload/transaction-kinds/script.js';
import { parseFaultCount } from './expression/fault-count.js';
import { parseWarmUp } from './expression/warm-up.js';

const MANY = Number.MAX_SAFE_INTEGER;

const topFields = {
  name: field({
    is: 'text',
    expected: 'a title in words',
    about: 'What the scenario is called; the file’s name if left out.',
  }).optional(),
  question: byDefault(
    field({ is: 'text', expected: 'a question in words', about: 'The question that this scenario answers.' }),
    '',
  ),
  duration: byDefault(
    field({
      is: 'duration',
      positive: true,
      about:
        'Length of a run, in virtual time. The load continues after it until the measured operations have ended.',
    }),
    '60s',
  ),
  warmUp: byDefault(
    field({
      is: parseWarmUp,
      expected: 'a duration such as 5s, a number of operations such as 1000 operations, or mser-5',
      examples: ['5s', '1000 operations', 'mser-5'],
      about: 'The warm-up, which is left out of the metrics; mser-5 determines its end in each run.',
    }),
    '0s',
  ),
  seed: z
    .union([z.string(), z.number()], { error: 'a string or an integer' })
    .default('1')
    .meta({ description: 'Seed of all random numbers; a string or an integer.' }),
  runs: byDefault(
    field({ is: 'count', min: 1, max: 1_000_000, about: 'Number of runs, each with a seed of its own.' }),
    1,
  ),
  maxEvents: byDefault(
    field({
      is: 'count',
      min: 1,
      max: MANY,
      about: 'Limit on the events of a run; beyond it the run ends with the verdict INCONCLUSIVE.',
    }),
    100_000_000,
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
    links: z.unknown().optional(),
  };
};

/** `network.links`: an exception from the network’s defaults; omitted properties keep the default. */
const linkRuleFields = (outside: Outside) => ({
  from: selector('Nodes at one end.'),
  to: selector('Nodes at the other end.'),
  both: byDefault(field({ is: 'flag', about: 'Also applies in the opposite direction.' }), true),
  ...optionalLinkFields(outside),
});

const nodeFields = {
  model: field({
    is: 'text',
    expected: 'the name of a model, such as consensus/raft',
    about: 'Model that the nodes run: a name, or a file such as ./register.mjs.',
  }),
  count: byDefault(
    field({ is: 'count', min: 1, max: MOST_NODES, about: 'Number of nodes in the group.' }),
    1,
  ),
  params: z.unknown().optional(),
  calls: z.unknown().optional(),
  clock: z.unknown().optional(),
  disk: z.unknown().optional(),
};

const clockFields = (outside: Outside) => ({
  offset: byDefault(
    distribution('duration', 'Offset of each node’s clock, ahead or behind; drawn once per node.', outside),
    '0s',
  ),
  drift: byDefault(distribution('ratio', 'Drift of each node’s clock; drawn once per node.', outside), '0%'),
});

const diskFields = (outside: Outside) => ({
  sync: byDefault(distribution('duration', 'How long one sync takes.', outside), '1ms'),
  onCrash: byDefault(
    field({
      is: 'name',
      options: ['lose', 'tear'],
      about: 'What a crash does to unsynced writes: lose all, or tear: some of them survive.',
    }),
    'tear',
  ),
});

const clientFields = (outside: Outside) => ({
  count: byDefault(field({ is: 'count', min: 1, max: MOST_NODES, about: 'Number of client nodes.' }), 1),
  target: field({
    is: 'text',
    expected: 'the name of a node group',
    about: 'Node group that gets the requests.',
  }),
  arrivals: field({
    is: (value) => parseArrivals(value, outside),
    expected: 'arrivals such as poisson(200/s), constant(50/s) or closed(think=10ms)',
    examples: ARRIVALS.map(({ example }) => example),
    about: 'When operations arrive, for the whole group together.',
  }),
  operations: z.unknown().optional(),
  transactions: z.unknown().optional(),
  script: field({
    is: parseScript,
    expected: 'lines of SQL after script: |',
    examples: [],
    about:
      'SQL statements of several connections that run once, in this order, in place of arrivals and operations. One on each line, as in: begin; -- T1',
  }).optional(),
  restarts: byDefault(
    field({
      is: 'count',
      min: 0,
      unlimited: true,
      about: 'How often an aborted transaction is started again, after the backoff and within the deadline.',
    }),
    0,
  ),
  keys: byDefault(
    field({
      is: (value) => parseKeys(value, outside),
      expected: 'keys such as uniform(100), zipf(20, 0.99)',
      examples: KEY_CHOICES.map(({ example }) => example),
      about: 'Which keys they use.',
    }),
    'uniform(10)',
  ),
  object: field({
    is: 'name',
    options: OBJECT_NAMES,
    about:
      'The data type of each key, for the checkers; follows from the operations if these are read, write, cas and append.',
  }).optional(),
  ...policyFields(CLIENT_DEFAULTS),
  priority: field({
    is: 'count',
    min: 0,
    max: 1000,
    about:
      'Priority of the requests: the smaller, the more urgent; 0 if left out. Used by models that serve or shed by priority.',
  }).optional(),
  from: byDefault(field({ is: 'duration', about: 'When the first operation may start.' }), '0s'),
  until: field({
    is: 'duration',
    about: 'When the last operation may start; the run’s end if left out.',
  }).optional(),
  maxInFlight: byDefault(
    field({
      is: 'count',
      min: 1,
      max: 10_000_000,
      about: 'Concurrent operations of the group; more are shed.',
    }),
    10_000,
  ),
  maxOperations: byDefault(
    field({
      is: 'count',
      min: 1,
      unlimited: true,
      about: 'Operations after which the group stops.',
    }),
    'unlimited',
  ),
  history: byDefault(
    field({
      is: 'flag',
      about:
        'Whether to record every operation for checkers and reports; with false, memory use does not grow with the number of operations.',
    }),
    true,
  ),
});

export const OPERATIONS_DEFAULT = { read: '50%', write: '50%' } as const;

/** The values in `transactions`. */
export const transactionField = field({
  is: parseTransaction,
  expected: 'a transaction such as list-append, transfer or reserve(100)',
  examples: TRANSACTIONS.map(({ example }) => example),
  about: 'What the transaction does.',
});

/** The shares in `operations`. */
export const weightField = field({ is: 'ratio', about: 'Share of the operations; all of them sum to 100%.' });

/** Faults that hunts draw only if the file lists them. */
const namedOnly = ({ fault }: Outside['keywords']): readonly string[] =>
  faultsWith(fault).flatMap(({ name, isDrawnByDefault }) => (isDrawnByDefault === false ? name : []));

const huntFields = ({ keywords }: Outside) => ({
  faults: field({
    is: parseFaultCount,
    expected: 'a number of faults such as 3, or a range such as 0..4',
    examples: ['0..4', '2'],
    about: 'Number of faults generated, in addition to those of the file; 0..12 if left out.',
  }).optional(),
  kinds: list(
    field({
      is: 'name',
      options: faultsWith(keywords.fault).map(({ name }) => name),
      about: 'A kind of fault.',
    }),
    `Kinds of faults that are generated; if left out, all but ${oneOf(namedOnly(keywords))}.`,
  ),
  targets: list(
    field({ is: 'text', expected: 'the name of a node group', about: 'A node group.' }),
    'Node groups that the faults affect; all if left out.',
  ),
  network: field({
    is: 'name',
    options: ['vary', 'as-is'],
    about: 'Whether the properties of the network are randomised for each seed.',
  }).optional(),
  workload: field({
    is: 'name',
    options: ['vary', 'as-is'],
    about: 'Whether clients and operations are randomised for each seed.',
  }).optional(),
  vary: z.unknown().optional(),
  progress: field({
    is: 'duration',
    positive: true,
    about:
      'After a phase with faults a majority is healed, and from then on some operation must succeed at least once in every such interval.',
  }).optional(),
  sometimes: list(
    field({
      is: 'text',
      expected: 'a condition in quotes, such as "db: a leader is elected during partition"',
      about: 'A condition.',
    }),
    'Conditions that some seed must reach, as models declare them: GROUP: CONDITION [during KIND].',
  ),
});

const callFields = policyFields(POLICY_DEFAULTS);

/** All fields. Created for each file, because some of them read its data files. */
export const allFields = (outside: Outside) => ({
  top: topFields,
  node: nodeFields,
  clock: clockFields(outside),
  disk: diskFields(outside),
  call: callFields,
  network: networkFields(outside),
  linkRule: linkRuleFields(outside),
  client: clientFields(outside),
  hunt: huntFields(outside),
});

export type AllFields = ReturnType<typeof allFields>;

/** Context of parsing a file, with its fields. */
export interface ScenarioContext extends ParseContext {
  readonly fields: AllFields;
  /** The paths that settings, the sweep or the hunt change. */
  readonly varied: readonly string[];
}
