/** Expectations that compare the result of each statement in a script with the result stated in its comment. */
import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { formatCount } from '../../analysis/format.js';
import type { Operation } from '../../analysis/history/history.js';
import { STATEMENT } from '../../analysis/history/transaction.js';
import { ok } from '../../language/expression.js';
import { findImpossible } from '../../sim/workload/transaction-kinds/script/impossible.js';
import {
  effectOf,
  expectedOf,
  LAST_LINE,
  type Line,
  SKIPPED,
} from '../../sim/workload/transaction-kinds/script.js';
import { type ExpectationData, type ExpectationKeyword, wholeGroup } from './keyword.js';

export interface ScriptExpectation extends ExpectationData {
  readonly kind: 'as-scripted' | 'prevented';
  readonly client: string;
}

const expectation = (
  name: ScriptExpectation['kind'],
  about: string,
  evaluate: (statements: readonly Operation[]) => Evaluation,
): ExpectationKeyword<ScriptExpectation> => ({
  name,
  about,
  example: `${name}(app)`,
  groups: 'clients',
  summary: 'one run',
  needs: [],
  read: (subject) =>
    wholeGroup(subject, 'a client group') ?? ok({ kind: name, text: subject.text, client: subject.of }),
  groupOf: ({ client }) => client,
  misuse(_, { name: keyword, script }) {
    if (script === undefined) return { keyword, expected: 'clients with a script', hint: undefined };
    const hint = name === 'prevented' ? findImpossible(script as readonly Line[]) : undefined;
    return hint === undefined
      ? undefined
      : { keyword, expected: 'the script of an anomaly that can happen', hint };
  },
  evaluate({ client }, { record }) {
    const statements = record.clients
      .find((each) => each.name === client)!
      .operations.filter(({ f }) => f === STATEMENT);
    return statements.at(-1)?.input === LAST_LINE.text
      ? evaluate(statements.slice(1, -1))
      : { ...nothingChecked('the run ended before the script finished'), durationNeeded: 2 * record.endedAt };
  },
});

/**
 * Whether a statement's result differs from its comment. Unless `isExact` is set, the statement may block and may
 * return more rows than the comment lists.
 */
function differs({ input, output }: Operation, isExact: boolean): boolean {
  const expected = expectedOf(String(input));
  const actual = effectOf(String(output));
  if (output !== SKIPPED && expected.fails !== actual.fails) return true;
  if (isExact) return expected.blocks !== actual.blocks || (expected.rows ?? actual.rows) !== actual.rows;
  return expected.rows?.split(', ').some((row) => !actual.rows?.split(', ').includes(row)) ?? false;
}

const describeResult = ({ input, output }: Operation): string => `"${input}": ${output}`;

export const SCRIPT_EXPECTATIONS = [
  expectation(
    'as-scripted',
    'Each statement of the script behaves as its comment states: whether it blocks, whether it fails, and which rows it returns.',
    (statements) => {
      const different = statements.filter((each) => differs(each, true));
      const seen = formatCount(statements.length, 'statement');
      if (different.length === 0) return evaluation('pass', seen, statements.length, { opensWith: 'count' });
      return evaluation('fail', `${different.length} of ${seen} differ`, statements.length, {
        reason: different.map(describeResult).join('; '),
      });
    },
  ),
  expectation(
    'prevented',
    'The anomaly that the script describes does not occur: at least one statement fails or does not return the rows listed in its comment.',
    (statements) => {
      const first = statements.find((each) => differs(each, false));
      if (first !== undefined) return evaluation('pass', describeResult(first), statements.length);
      return evaluation('fail', 'the anomaly occurs', statements.length, {
        reason: 'every statement returned the result that its comment lists',
      });
    },
  ),
];
