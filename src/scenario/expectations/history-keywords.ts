/** Expectations on a client group's history: consistency models, session guarantees and counting checkers. */

import type { FinalReads } from '../../analysis/check/final-reads.js';
import {
  evaluateConsistency,
  evaluateCounting,
  evaluateLinearizable,
  evaluateSessions,
} from '../../analysis/check/histories.js';
import { COUNTING_FUNCTIONS, type ExpectedCountingChecker } from '../../analysis/history/counting-names.js';
import type { ConsistencyName, GuaranteeName } from '../../analysis/history/guarantee-names.js';
import { ok } from '../../language/expression.js';
import { oneOf } from '../../language/suggest.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { WORKLOADS } from '../../sim/workload/maelstrom/index.js';
import { sharing, undeclaredOperations, unsupportedObject, withoutHistory } from './client-keywords.js';
import {
  type Evidence,
  type ExpectationData,
  type ExpectationKeyword,
  type Misuse,
  wholeGroup,
} from './keyword.js';

type Name = 'linearizable' | GuaranteeName | ConsistencyName | ExpectedCountingChecker;

export interface HistoryExpectation extends ExpectationData {
  readonly kind: Name;
  readonly client: string;
}

type Keyword = ExpectationKeyword<HistoryExpectation>;

/** The checks that a lost write violates. For the others, a reader that has seen nothing before may read any old state. */
const FINAL_READS: Partial<Record<Name, FinalReads>> = {
  linearizable: 'at once',
  counter: 'at once',
  'set-full': 'after convergence',
  'pn-counter': 'after convergence',
  kafka: 'after convergence',
  'no-lost-updates': 'after convergence',
};

const expectation =
  <N extends Name>(
    evaluate: (name: N, client: string, evidence: Evidence) => ReturnType<Keyword['evaluate']>,
    misuse: (name: N, group: Group, groups: Groups) => Misuse | undefined,
    needs: Keyword['needs'],
    hint?: string,
  ) =>
  (name: N, about: string, alsoNeeds: Keyword['needs'] = []): Keyword => ({
    name,
    about,
    example: `${name}(app)`,
    groups: 'clients',
    read: (subject) =>
      wholeGroup(subject, 'a client group', hint) ??
      ok({ kind: name, text: subject.text, client: subject.of }),
    groupOf: ({ client }) => client,
    misuse: (_, group, groups) => misuse(name, group, groups) ?? withoutHistory(group, groups),
    evaluate: ({ client }, evidence) => evaluate(name, client, evidence),
    summary: 'operations',
    needs: [...needs, ...alsoNeeds],
    ...(FINAL_READS[name] && { finalReads: FINAL_READS[name] }),
  });

export const linearizable = expectation(
  (_: 'linearizable', client, evidence) => evaluateLinearizable(client, evidence, evidence.linearizable),
  (_, group, groups) =>
    group.transactions === undefined
      ? undeclaredOperations(group, sharing(group, groups))
      : {
          keyword: group.name,
          expected: 'clients without transactions',
          hint: `use strict-serializable(${group.name}) for transactions`,
        },
  ['orders'],
  'linearizability applies to all operations of a group together',
)('linearizable', 'The operations appear to take effect atomically, each between its start and its end.');
const guarantee = expectation(
  evaluateSessions,
  (name, group) => undeclaredOperations(group) ?? unsupportedObject(name, group),
  ['orders'],
);
const consistency = expectation(
  evaluateConsistency,
  (name, group, groups) =>
    name === 'sequential'
      ? undeclaredOperations(group, sharing(group, groups))
      : (undeclaredOperations(group) ?? unsupportedObject(name, group)),
  ['orders'],
);
const counting = expectation(evaluateCounting, unsupportedOperation, []);

/** Requires that all operations on the objects are supported by the checker. */
function unsupportedOperation(
  name: ExpectedCountingChecker,
  group: Group,
  groups: Groups,
): Misuse | undefined {
  const fitting = group.workload && WORKLOADS[group.workload].check;
  if (fitting !== undefined || name === 'echo')
    return fitting === name || (name === 'counter' && group.workload === 'g-counter')
      ? undefined
      : {
          keyword: group.name,
          expected: `clients with a workload that ${name} can check`,
          hint: fitting ? `use ${fitting}(${group.name}) for ${group.workload}` : 'add workload: echo',
        };
  // Simulated clients keep no position in a log, so they neither assign nor subscribe.
  const known = name === 'kafka' ? ['send', 'poll'] : COUNTING_FUNCTIONS[name];
  for (const { name: other, operations = [], checkedAs = [] } of sharing(group, groups)) {
    const unsupported = operations.find((_, i) => !known.includes(checkedAs[i]!));
    if (unsupported !== undefined)
      return {
        keyword: group.name,
        expected: `clients whose target receives only ${oneOf(known)} for ${name}`,
        hint: `${other} sends ${unsupported}`,
      };
  }
  return undefined;
}

/** The four session guarantees of Terry et al., 1994. */
const SESSION_GUARANTEES = [
  guarantee('read-your-writes', 'A client’s reads reflect its own earlier writes.'),
  guarantee('monotonic-reads', 'A client never reads an older state than it has already read.'),
  guarantee(
    'monotonic-writes',
    'The writes of a client take effect in the order in which the client issued them.',
  ),
  guarantee(
    'writes-follow-reads',
    'A write takes effect after all writes that its client had previously read.',
  ),
];

/** Checkers for sets, queues, counters, unique ids and logs, defined as in Jepsen. */
const COUNTING_CHECKERS = [
  counting(
    'set-full',
    'Every element whose addition was acknowledged stays in the set. This matches the Jepsen checker of the same name.',
  ),
  counting(
    'counter',
    'Each read lies between the sum of all acknowledged additions and the sum of all attempted additions. This matches the Jepsen checker of the same name.',
  ),
  counting(
    'pn-counter',
    'After the last increment or decrement, every read returns the sum of all acknowledged changes.',
  ),
  counting(
    'total-queue',
    'Every acknowledged element is dequeued, and every dequeued element was enqueued. The queue must be emptied at the end. This matches the Jepsen checker of the same name.',
  ),
  counting(
    'unique-ids',
    'No identifier is returned twice. This matches the Jepsen checker of the same name.',
  ),
  counting(
    'kafka',
    'Each key is a log that loses, duplicates and reorders no message, as in Jepsen’s Kafka workload. A `send` returns the offset of its value. A `poll` returns consecutive messages from any offset on, as a list of `[offset, value]`.',
  ),
  counting('echo', 'Each reply has the payload of its request. It checks clients with `workload: echo`.'),
];

const CONSISTENCY = [
  consistency(
    'sequential',
    'All results are consistent with one total order of the operations that preserves the order of each client.',
  ),
  consistency('causal', 'No client sees a write without the writes that it depends on.'),
  consistency('no-lost-updates', 'No acknowledged update is overwritten by a client that had not seen it.', [
    'contents',
  ]),
];

export const HISTORY_EXPECTATIONS = [...SESSION_GUARANTEES, ...COUNTING_CHECKERS, ...CONSISTENCY];
