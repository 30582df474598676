/** Claims that are checked on a client group's history: consistency models, session guarantees, and counted objects. */
import {
  judgeConsistency,
  judgeLinearizable,
  judgeSessions,
  judgeTally,
} from '../../analysis/check/histories.js';
import type { ConsistencyName, GuaranteeName } from '../../analysis/history/guarantee-names.js';
import { type ClaimedTally, TALLY_FUNCTIONS } from '../../analysis/history/tally-names.js';
import { ok } from '../../language/expression.js';
import { oneOf } from '../../language/suggest.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { type ClaimData, type ClaimWord, type Evidence, type Misuse, wholeGroup } from './claim.js';
import { untellingObject, withoutHistory } from './client-claims.js';

type Name = 'linearizable' | GuaranteeName | ConsistencyName | ClaimedTally;

export interface HistoryClaim extends ClaimData {
  readonly kind: Name;
  readonly client: string;
}

type Word = ClaimWord<HistoryClaim>;

const claim =
  <N extends Name>(
    judge: (name: N, client: string, evidence: Evidence) => ReturnType<Word['judge']>,
    misuse: (name: N, group: Group, groups: Groups) => Misuse | undefined,
    needs: Word['needs'],
    hint?: string,
  ) =>
  (name: N, about: string, alsoNeeds: Word['needs'] = []): Word => ({
    name,
    about,
    example: `${name}(app)`,
    groups: 'clients',
    read: (subject) =>
      wholeGroup(subject, 'a client group', hint) ??
      ok({ kind: name, text: subject.text, client: subject.of }),
    groupOf: ({ client }) => client,
    misuse: (_, group, groups) => misuse(name, group, groups) ?? withoutHistory(group, groups),
    judge: ({ client }, evidence) => judge(name, client, evidence),
    tells: 'operations',
    needs: [...needs, ...alsoNeeds],
  });

export const linearizable = claim(
  (_: 'linearizable', client, evidence) => judgeLinearizable(client, evidence, evidence.linearizable),
  (_, { name, transactions }) =>
    transactions && {
      word: name,
      expected: 'clients without transactions',
      hint: `write strict-serializable(${name})`,
    },
  ['orders'],
  'one operation alone cannot be linearizable',
)('linearizable', 'Some order of all operations, each within its start and end, explains every answer.');
const guarantee = claim(judgeSessions, untellingObject, ['orders']);
const consistency = claim(
  judgeConsistency,
  (name, group) => (name === 'sequential' ? undefined : untellingObject(name, group)),
  ['orders'],
);
const tally = claim(judgeTally, strangeOperation, []);

/** Requires that all operations on the objects are supported by the checker. */
function strangeOperation(name: ClaimedTally, group: Group, groups: Groups): Misuse | undefined {
  const known = TALLY_FUNCTIONS[name];
  for (const { name: other, target, operations = [] } of groups.values()) {
    const stranger = target === group.target ? operations.find((f) => !known.includes(f)) : undefined;
    if (stranger !== undefined)
      return {
        word: group.name,
        expected: `clients whose target is asked for nothing but ${oneOf(known)} for ${name}`,
        hint: `${other} does ${stranger}`,
      };
  }
  return undefined;
}

/** Terry et al., 1994: guarantees for the reads and writes of each session. */
const SESSION_GUARANTEES = [
  guarantee('read-your-writes', 'A client sees what it has written.'),
  guarantee('monotonic-reads', 'A client never sees less than it has seen before.'),
  guarantee('monotonic-writes', 'The writes of a client take effect in their order.'),
  guarantee('writes-follow-reads', 'A write takes effect after what its client had seen before it.'),
];

/** Checkers for sets, queues, counters and unique ids, defined as in Jepsen. */
const TALLIES = [
  tally('set-full', 'Every element whose addition was acknowledged stays in the set. As Jepsen’s checker.'),
  tally(
    'counter',
    'Each read lies between the sum of all acknowledged additions and that of all attempted ones. As Jepsen’s checker.',
  ),
  tally('pn-counter', 'After the last change every read is the sum of all acknowledged changes.'),
  tally(
    'total-queue',
    'Every acknowledged element is dequeued, and nothing else is. The queue must be emptied at the end. As Jepsen’s checker.',
  ),
  tally('unique-ids', 'No identifier is returned twice. As Jepsen’s checker.'),
];

const CONSISTENCY = [
  consistency(
    'sequential',
    'Some order of all operations that keeps that of each client explains all answers.',
  ),
  consistency('causal', 'No client sees a write without the writes that it depends on.'),
  consistency('no-lost-updates', 'No acknowledged update is overwritten by a client that had not seen it.', [
    'contents',
  ]),
];

export const HISTORY_CLAIMS = [...SESSION_GUARANTEES, ...TALLIES, ...CONSISTENCY];
