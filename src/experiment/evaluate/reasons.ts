/**
 * The verdict over all runs, with all reasons.
 *
 * The reasons include problems that no expectation covers: violated invariants, faults without effect, and runs that
 * stopped early or crashed.
 */

import { formatInstant } from '../../analysis/format.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import { type FaultRecord, isIdle, type RunRecord, type ViolationRecord } from '../../analysis/run-record.js';
import { type Verdict, worst } from '../../analysis/verdict.js';
import { groupedBy } from '../../kernel/collect.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import type { Scenario, WarmUpBy } from '../../scenario/scenario.js';
import type { LostRun } from '../run/job.js';
import { seedList } from '../run/seeds.js';
import type { Pooled } from './bounds/pooled.js';

export interface Reason {
  readonly verdict: Exclude<Verdict, 'pass'>;
  readonly text: string;
}

/** The facts about one run from which the reasons for the verdict are derived. */
export interface RunFacts {
  readonly seed: string;
  readonly stopped: string | undefined;
  readonly aborted?: RunRecord['aborted'];
  readonly faults: readonly FaultRecord[];
  readonly violations: readonly ViolationRecord[];
}

export interface Outcome {
  readonly verdict: Verdict;
  /**
   * Sorted by severity, worst first, and then by source: expectations, rules, clients, faults, stopped runs, lost runs.
   */
  readonly reasons: readonly Reason[];
}

export function outcomeOf(
  { expect, observe: evaluate, warmUpBy }: Pick<Scenario, 'expect' | 'observe' | 'warmUpBy'>,
  pooled: readonly Pooled[],
  runs: readonly RunFacts[],
  lost: readonly LostRun[],
  others: readonly Reason[] = [],
): Outcome {
  const rules = brokenRules([...expect, ...evaluate], runs);
  const reasons = [
    // Exceptions are listed first, because all other problems of such a run are consequences of the exception.
    ...rules.filter(({ rule }) => rule === 'no-exception'),
    ...causes(
      'a run could not be finished',
      runs.filter(({ aborted }) => aborted !== undefined),
    ),
    ...pooled.flatMap(ofExpectation),
    ...rules.filter(({ rule }) => rule !== 'no-exception'),
    ...others,
    ...idleFaults(runs.filter(({ aborted }) => aborted === undefined)),
    ...coldStart(warmUpBy),
    ...causes(
      'stopped before the end',
      runs.filter(({ aborted }) => aborted === undefined),
    ),
    ...causes(
      'lost',
      lost.map(({ seed, why }) => ({ seed, stopped: why })),
    ),
  ];
  const failing = reasons.filter((reason) => reason.verdict === 'fail');
  const unknown = reasons.filter((reason) => reason.verdict === 'inconclusive');
  return { verdict: worst(reasons.map((reason) => reason.verdict)), reasons: [...failing, ...unknown] };
}

function ofExpectation({ result, reason }: Pooled): Reason[] {
  if (result.verdict === 'pass') return [];
  return [{ verdict: result.verdict, text: `${result.text}: ${reason ?? result.observed}` }];
}

/**
 * Reports violated rules that no expectation names. A rule that an expectation names is reported by that expectation.
 */
function brokenRules(
  expectations: readonly Expectation[],
  runs: readonly RunFacts[],
): (Reason & { readonly rule: string })[] {
  const expected = ({ group, rule }: ViolationRecord) =>
    expectations.some(
      (each) =>
        each.kind === 'invariant' && each.group === group && (each.rule === undefined || each.rule === rule),
    );
  const broken = groupedBy(
    runs.flatMap(({ seed, violations }) =>
      violations.filter((each) => !expected(each)).map((violation) => ({ seed, violation })),
    ),
    ({ violation }) => `${violation.group}.${violation.rule}`,
  );
  return [...broken].map(([name, all]) => {
    const { rule, node, at, explanation } = all[0]!.violation;
    const seeds = [...new Set(all.map(({ seed }) => seed))];
    const where = `on ${node} at ${formatInstant(at)}`;
    return { rule, verdict: 'fail', text: `${name} violated ${where} (${seedList(seeds)}): ${explanation}` };
  });
}

function idleFaults(runs: readonly RunFacts[]): Reason[] {
  const perRun = runs.map(({ faults }) => groupRepeated(faults));
  return (perRun[0] ?? []).flatMap(({ text, occurrences }, i): Reason[] => {
    const idle = runs.map((_, run) => perRun[run]![i]!.occurrences.filter(isIdle).length);
    const seeds = runs.filter((_, run) => idle[run]! > 0).map(({ seed }) => seed);
    if (seeds.length === 0) return [];
    const total = idle.reduce((sum, count) => sum + count, 0);
    const often = occurrences.length === 1 ? '' : ` ${total} of ${occurrences.length * runs.length} times`;
    const why = perRun.flatMap((each) => each[i]!.occurrences).find(isIdle)!.whyIdle;
    return [
      {
        verdict: 'fail',
        text: `fault "${text}" affected nothing${often} (${seedList(seeds)})${why ? `: ${why}` : ''}`,
      },
    ];
  });
}

/** Makes the result inconclusive if the end of the warm-up was not found, because no steady state was measured. */
function coldStart(warmUpBy: WarmUpBy): Reason[] {
  if (warmUpBy.kind === 'time' || warmUpBy.found === 'found') return [];
  const what = warmUpBy.kind === 'mser-5' ? 'by MSER-5' : `${warmUpBy.count} operations`;
  const why =
    warmUpBy.found === 'late'
      ? 'is beyond the middle of the run'
      : 'cannot be determined from so few operations';
  return [
    { verdict: 'inconclusive', text: `the end of the warm-up (${what}) ${why}; a longer run is needed` },
  ];
}

function causes(what: string, runs: readonly Pick<RunFacts, 'seed' | 'stopped'>[]): readonly Reason[] {
  const stopped = runs.filter((run) => run.stopped !== undefined);
  return [...groupedBy(stopped, (run) => run.stopped)].map(([cause, alike]) => {
    const seeds = alike.map(({ seed }) => seed);
    return { verdict: 'inconclusive', text: `${what}: ${cause} (${seedList(seeds)})` };
  });
}
