/** The expectation `nodes(api) <= 10`, which bounds the number of ready nodes of a group that changes size. */
import { evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { formatCount } from '../../analysis/format.js';
import { andThen, wholeOf } from '../../language/arguments.js';
import { describe, fail, isSign, ok, readExpression } from '../../language/expression.js';
import { type Compared, holds } from './holds.js';
import { type ExpectationData, type ExpectationKeyword, wholeGroup } from './keyword.js';

export interface NodeCount extends ExpectationData, Compared {
  readonly kind: 'nodes';
  readonly group: string;
}

const EXAMPLE = 'nodes(api) <= 10';
const isUpper = ({ comparison }: Compared): boolean => comparison.startsWith('<');

export const nodeCount: ExpectationKeyword<NodeCount> = {
  name: 'nodes',
  about:
    'The number of ready nodes in a group that changes size, at every moment after the warm-up. An upper bound applies to the largest number, and a lower bound to the smallest. Hunts ignore this expectation.',
  example: EXAMPLE,
  groups: 'nodes',
  allowsBulkCalls: true,
  groupOf: ({ group }) => group,
  read(subject) {
    const { rest, text, of: group } = subject;
    const sign = rest.next();
    const comparison = (['<', '<=', '>', '>='] as const).find((each) => isSign(sign, each));
    if (comparison === undefined)
      return fail(sign, `a comparison and a number, as in ${EXAMPLE}`, describe(sign));
    return (
      wholeGroup(subject, 'a node group') ??
      andThen(readExpression(rest, 0), (limit) =>
        andThen(wholeOf(limit, 'nodes', 0, 1_000_000), (bound) =>
          ok({ kind: 'nodes', text, group, comparison, bound }),
        ),
      )
    );
  },
  misuse: (_, { name, changesSize }) =>
    changesSize
      ? undefined
      : {
          keyword: name,
          expected: 'a group that changes size',
          hint: `the size of ${name} is always its count`,
        },
  evaluate(expectation, { record }) {
    const own = record.deployments?.find(({ group }) => group === expectation.group);
    if (own === undefined) return nothingChecked(`${expectation.group} does not change size`);
    const value = isUpper(expectation) ? own.readyMax : own.readyMin;
    const observed = `${formatCount(value, 'node')} at the ${isUpper(expectation) ? 'peak' : 'lowest'}`;
    return holds(expectation, value)
      ? evaluation('pass', observed, 1, { value })
      : evaluation('fail', observed, 1, { value, reason: `observed ${observed}` });
  },
  metric: ({ group, comparison, bound }) => ({
    name: `${isUpper({ comparison, bound }) ? 'peak' : 'minimum'} of nodes(${group})`,
    unit: 'count',
    comparison,
    bound,
    isMaximum: true,
    series: { name: 'ready nodes', statistic: 'mean' },
  }),
  summary: 'the longest',
  needs: [],
  isPerformance: true,
};
