/** `staleness` limits how out of date a read may be, measured in time or in versions. */
import { type Evaluation, evaluation } from '../../analysis/check/evaluation.js';
import { evaluateStaleness } from '../../analysis/check/histories.js';
import { formatDuration } from '../../analysis/format.js';
import type { StalenessBound } from '../../analysis/history/guarantee-names.js';
import { andThen, numberOf, quantityOf } from '../../language/arguments.js';
import { type Cursor, describe, fail, ok, readExpression, show } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { didYouMean } from '../../language/suggest.js';
import { undeclaredOperations, unsupportedObject, withoutHistory } from './client-keywords.js';
import { type Evidence, type ExpectationData, type ExpectationKeyword, wholeGroup } from './keyword.js';

export interface Staleness extends ExpectationData {
  readonly kind: 'staleness';
  readonly client: string;
  readonly bound: StalenessBound;
}

export const staleness: ExpectationKeyword<Staleness> = {
  name: 'staleness',
  about:
    'No read is staler than the bound, which is a duration or a number of versions. The check needs at least one read of a key that was written earlier.',
  example: 'staleness(app) < 500ms',
  groups: 'clients',
  read: (subject) =>
    wholeGroup(subject, 'a client group') ??
    andThen(readBound(subject.rest), (bound) =>
      ok({ kind: 'staleness', text: subject.text, client: subject.of, bound }),
    ),
  groupOf: ({ client }) => client,
  misuse: (_, group, groups) =>
    undeclaredOperations(group) ?? unsupportedObject('staleness', group) ?? withoutHistory(group, groups),
  evaluate: ({ client, bound }, evidence) =>
    unlessStillAgeing(evaluateStaleness(bound, client, evidence), bound, evidence),
  metric: ({ client, bound: { unit, limit, inclusive } }) => ({
    name: `staleness(${client})${unit === 'time' ? '' : ' in versions'}`,
    unit: unit === 'time' ? 'duration' : 'count',
    comparison: inclusive ? '<=' : '<',
    bound: limit,
    isMaximum: true,
  }),
  summary: 'the longest',
  needs: ['orders'],
  finalReads: 'after a loss',
};

/** A read that is stale by most of the run shows only how long the run was, as when a cache keeps an entry for an hour. */
function unlessStillAgeing(
  found: Evaluation,
  { unit, limit }: StalenessBound,
  { scenario }: Evidence,
): Evaluation {
  const { verdict, observed, checked, value = 0 } = found;
  const { duration, timing } = scenario;
  if (verdict !== 'pass' || unit !== 'time' || !timing?.isContinued || 2 * value <= duration) return found;
  return evaluation('inconclusive', observed, checked, {
    value,
    reason: `a read was stale by ${formatDuration(value)}, which is most of the run. A longer run may have staler reads`,
    durationNeeded: Math.min(4 * duration, 2 * limit),
  });
}

const VERSIONS: readonly string[] = ['versions', 'version'];

/** Parses `< 500ms` or `<= 2 versions`. */
function readBound(rest: Cursor): Read<StalenessBound> {
  const sign = rest.next();
  const inclusive = sign.text === '<=';
  if (sign.kind !== 'sign' || !(inclusive || sign.text === '<'))
    return fail(
      sign,
      '< or <= followed by the maximum staleness, as in staleness(app) < 500ms',
      describe(sign),
    );
  return andThen(readExpression(rest, 0), (limit): Read<StalenessBound> => {
    if (!/^[\d.]+$/.test(show(limit)))
      return andThen(quantityOf(limit, 'duration'), (time) => ok({ unit: 'time', limit: time, inclusive }));
    const keyword = rest.next();
    if (keyword.kind !== 'word' || !VERSIONS.includes(keyword.text))
      return fail(
        keyword,
        'a unit, as in 500ms or 3 versions',
        describe(keyword),
        didYouMean(keyword.text, VERSIONS),
      );
    return andThen(numberOf(limit, 'a number of versions', -1), (count) =>
      ok({ unit: 'versions', limit: count, inclusive }),
    );
  });
}
