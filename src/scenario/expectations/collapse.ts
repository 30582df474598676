/** Expectations about metastable failures. `no-collapse` judges the run itself, and `stable` injects its own triggers. */
import { aftermathOf, evaluateAftermath } from '../../analysis/check/collapse.js';
import { evaluation } from '../../analysis/check/evaluation.js';
import { WHOLE_SYSTEM } from '../../analysis/cost.js';
import { fail, ok } from '../../language/expression.js';
import type { ExpectationData, ExpectationKeyword } from './keyword.js';

export interface OfCollapse extends ExpectationData {
  readonly kind: 'no-collapse' | 'stable';
}

const expectation = (
  name: OfCollapse['kind'],
  { about, evaluate }: Pick<ExpectationKeyword<OfCollapse>, 'about' | 'evaluate'>,
): ExpectationKeyword<OfCollapse> => ({
  name,
  about,
  example: name,
  groups: 'nodes',
  isGroupOptional: true,
  read: ({ call, of, text }) =>
    of === WHOLE_SYSTEM
      ? ok({ kind: name, text })
      : fail(call, `${name} without an argument`, text, 'it applies to the whole system'),
  groupOf: () => WHOLE_SYSTEM,
  evaluate,
  summary: name === 'stable' ? 'all runs alike' : 'the longest',
  needs: [],
  isPerformance: true,
  allowsBulkCalls: true,
});

const undecided = (reason: string) => evaluation('inconclusive', reason, 0, { reason });

export const noCollapse = expectation('no-collapse', {
  about:
    'After the last fault or load peak, the system returns to its earlier state, or its backlog drains. It fails if operations keep failing or a backlog keeps growing until the end of the run, without any improvement.',
  evaluate(_, { record, metrics, disturbance }) {
    if (disturbance === undefined) return undecided('the run has no fault or load spike to recover from');
    if (record.stopped !== undefined) return undecided(record.stopped);
    return evaluateAftermath(aftermathOf({ metrics, measures: record.measures }, disturbance));
  },
});

export const stable = expectation('stable', {
  about:
    'The design is not vulnerable to a metastable failure at the highest load in the file. It makes experiments without the file’s temporary faults: a spike to twice the load, an emptied cache, and a stall and a restart of each node group. None may end in a collapse.',
  evaluate: (_, { stability }) => stability?.() ?? undecided('this command does not inject triggers'),
});

export const isOfCollapse = ({ kind }: ExpectationData): boolean =>
  kind === 'no-collapse' || kind === 'stable';
