/** `foretell check --object` for histories of single operations: linearizability or another guarantee. */
import {
  type CheckHistoryOptions,
  checkHistory,
  checkHistoryGuarantee,
  type GuaranteeResult,
} from '../../../analysis/check/check-history.js';
import type { LinearizabilityFailure } from '../../../analysis/check/explain.js';
import type { LinearizabilityResult } from '../../../analysis/check/linearizability.js';
import type { Specification } from '../../../analysis/check/objects/specification.js';
import { formatCount } from '../../../analysis/format.js';
import { GUARANTEE_OBJECTS } from '../../../analysis/history/guarantee-names.js';
import type { ReadHistory } from '../../../analysis/history/read-history.js';
import type { HistorySummary } from '../../../analysis/results/check-result.js';
import { UsageError } from '../exit.js';
import { guaranteeOf, type Named } from './guarantee.js';
import { accepted, type CheckOutput, failureText, resultText, wrapped } from './output.js';

export interface OperationFlags extends Pick<CheckHistoryOptions, 'failed' | 'nullReads' | 'keyed'> {
  readonly budget?: number;
  /** The contents of the file that `--object` names. */
  readonly specification?: Specification;
}

/** The state before the first operation. */
export type InitialState = Pick<CheckHistoryOptions, 'initial' | 'initialUnknown'>;

const PREFIXES_SHOWN = 3;

export function checkOperationsOf(
  file: string,
  history: ReadHistory,
  { model, name: guarantee, bound }: { readonly model: string } & Partial<Named>,
  { budget, failed, nullReads, keyed, specification }: OperationFlags,
  initial: InitialState,
): CheckOutput {
  if (initial.initialUnknown && !GUARANTEE_OBJECTS.some((each) => each === model))
    throw new UsageError(
      `--initial unknown applies to --object ${GUARANTEE_OBJECTS.join(', ')}, not to ${model}`,
    );
  const wanted = guarantee === undefined ? undefined : guaranteeOf(model, guarantee, bound);
  if (wanted?.kind === 'staleness' && wanted.bound.unit === 'time' && history.timesWarning !== undefined)
    throw new UsageError(`${file}: ${history.timesWarning}`);
  const how = {
    model,
    ...(specification && { specification }),
    ...initial,
    ...(nullReads && { nullReads }),
    ...(keyed !== undefined && { keyed }),
  };
  const search = { ...(failed && { failed }), ...(budget !== undefined && { budget: { steps: budget } }) };
  const { result, summary } = accepted<{
    readonly kind: 'checked';
    readonly result: LinearizabilityResult | GuaranteeResult;
    readonly summary: HistorySummary;
  }>(
    file,
    wanted === undefined
      ? checkHistory(history, { ...how, ...search })
      : checkHistoryGuarantee(history, wanted, how),
  );
  const { checked, failure } = result;
  const { observed } = 'partitions' in result ? {} : result;
  const isEmpty = checked === 0 && result.verdict === 'pass';
  const verdict = isEmpty ? 'inconclusive' : result.verdict;
  const reason = result.reason ?? (isEmpty ? 'no operation could be checked' : undefined);
  const expectation = guarantee ?? (verdict === 'pass' ? 'linearizable' : undefined);
  const { operations, keys, ok, fail, info } = summary;
  return {
    verdict,
    failure,
    json: {
      history: file,
      model,
      ...(guarantee !== undefined && { guarantee }),
      verdict,
      reason: reason ?? null,
      checked,
      summary,
      ...('partitions' in result
        ? { partitions: result.partitions, failure: failure ?? null, steps: result.steps }
        : { ...(observed !== undefined && { observed }), failure: failure ?? null }),
    },
    text: resultText({
      verdict,
      title: `${file} as ${model}${expectation === undefined ? '' : `: ${expectation}`}`,
      reason,
      shown: [
        ...wrapped(observed ?? ''),
        ...(failure === undefined ? [] : failureText(failure)),
        ...(failure !== undefined && 'longestPrefixes' in failure ? prefixesText(failure) : []),
      ],
      counts: [
        `${operations} operations${summary.keyed ? `, ${keys} keys` : ''}: ${ok} ok, ${fail} fail, ${info} info; ${checked} checked`,
      ],
      notes: summary.notes,
    }),
  };
}

const prefixesText = ({ longestPrefixes }: LinearizabilityFailure): readonly string[] => [
  'The longest valid orders before the violation',
  ...longestPrefixes.slice(0, PREFIXES_SHOWN).flatMap(({ order, state }) => {
    const ids = order.length > 12 ? ['…', ...order.slice(-12)] : order;
    return wrapped(`  ${formatCount(order.length, 'operation')}, leading to ${state}: ${ids.join(' ')}`);
  }),
  '',
];
