/** Computes the verdict of a hunt and its reasons, for a single process or for merged shards. */

import { conditionName } from '../../analysis/format.js';
import type { ConditionCoverage, HuntResult } from '../../analysis/results/hunt.js';
import type { HuntReason } from '../../analysis/results/reason.js';
import { type Verdict, worst } from '../../analysis/verdict.js';
import { createDigest } from '../../kernel/digest.js';
import { reasonsByCause } from '../verdict/reasons.js';
import { neverSucceeded } from './successes.js';

/** A result without its verdict and reasons. */
export type Added = Omit<HuntResult, 'kind' | 'verdict' | 'reasons'>;

/** The complete result, with keys in a fixed order. */
export function huntResult(added: Added): HuntResult {
  const { scenario, question, version, file, source, shard, interrupted, seeds, digest, expectations } =
    added;
  const { failures, regressions, conditions, required, faults, ownTimes, inconclusive } = added;
  const {
    activity,
    operations,
    events,
    rerun,
    files,
    ignored,
    fileOperations,
    uncontrolled,
    sqlErrors,
    unexercised = [],
  } = added;
  return {
    kind: 'hunt',
    scenario,
    question,
    version,
    file,
    source,
    shard,
    ...huntVerdict(added),
    ...(interrupted && { interrupted }),
    ...(ignored && { ignored }),
    ...(fileOperations && { fileOperations }),
    ...(uncontrolled && { uncontrolled }),
    ...(sqlErrors && { sqlErrors }),
    seeds,
    digest,
    expectations,
    ...(added.exhaustive && { exhaustive: added.exhaustive }),
    failures,
    regressions,
    conditions,
    required,
    faults,
    ...(unexercised.length > 0 && { unexercised }),
    ownTimes,
    inconclusive,
    activity,
    operations,
    events,
    rerun,
    files,
  };
}

/** Computes the verdict and its reasons, with the worst reasons first. */
function huntVerdict(parts: Added): Pick<HuntResult, 'verdict' | 'reasons'> {
  const { failures, regressions, required } = parts;
  const past = (verdict: Verdict) =>
    regressions
      .filter((each) => each.verdict === verdict)
      .map(
        ({ file, reasons, recurrence }): HuntReason => ({
          kind: 'regression',
          file,
          reasons,
          ...(recurrence && { recurrence }),
        }),
      );
  const failing = [
    ...failures.map(({ signature, seeds }): HuntReason => ({ kind: 'failure', signature, seeds })),
    ...past('fail'),
    ...required
      .filter((each) => each.seeds === 0)
      .map(({ condition }): HuntReason => ({ kind: 'never reached', condition })),
  ];
  const { done, requested } = parts.seeds;
  const unknown = [
    ...(parts.interrupted ? [{ kind: 'interrupted', done, requested } as const] : []),
    ...reasonsByCause('unchecked', parts.inconclusive),
    ...past('inconclusive'),
    // A hunt that ended at a failure need not have checked every expectation.
    ...(failing.length > 0 ? [] : vacuous(parts)),
  ];
  const verdict = worst([failing.length > 0 ? 'fail' : 'pass', unknown.length > 0 ? 'inconclusive' : 'pass']);
  return { verdict, reasons: [...failing, ...unknown] };
}

/** Whether a search that the file or the command asks for has fallen short. */
function isUnfinished({ exhaustive, seeds }: Added): boolean {
  const { isStated, obstacle, searches = [] } = exhaustive ?? {};
  if (obstacle !== undefined) return isStated === true || seeds.requested === 0;
  return (
    isStated === true &&
    searches.some(({ finished, unfinished }) => finished.length === 0 || unfinished.length > 0)
  );
}

function vacuous(parts: Added): readonly HuntReason[] {
  const { seeds, expectations, activity, exhaustive } = parts;
  if (isUnfinished(parts)) return [{ kind: 'unfinished search' }];
  if (seeds.done === 0 && !(seeds.requested === 0 && exhaustive)) return [{ kind: 'no seeds' }];
  return expectations
    .filter(({ checked }) => checked === 0)
    .map(
      ({ expectation, tooShort }): HuntReason => ({
        kind: 'nothing to check',
        expectation,
        ...(tooShort && { tooShort }),
      }),
    )
    .concat(neverSucceeded(activity.successes));
}

/** Returns the term that one run contributes to the hunt's digest, which is a sum. For a lost run, `digest` is empty. */
export function digestOfCase(seed: string, digest: string): string {
  const mixed = createDigest();
  mixed.text(seed);
  mixed.text(digest);
  return mixed.hex();
}

/**
 * Counts the runs in which each required condition was reached. If the condition's name includes a kind of fault, as in
 * `db: a vote is lost during crash`, it must be reached during such a fault.
 */
export function requiredOf(
  names: readonly string[],
  conditions: readonly ConditionCoverage[],
): HuntResult['required'] {
  const reached = new Map<string, number>(
    conditions.flatMap(({ group, condition, seeds, during }) => [
      [conditionName({ group, condition }), seeds],
      ...during.map((each): [string, number] => [
        `${conditionName({ group, condition })} during ${each.kind}`,
        each.seeds,
      ]),
    ]),
  );
  return names.map((condition) => ({ condition, seeds: reached.get(condition) ?? 0 }));
}
