/**
 * Measures how long server-side metrics, such as consumer lag, take to return within their bounds after an overload.
 *
 * To measure only the time after the peak, the overload is repeated with a warm-up that covers the peak.
 */

import type { Overload } from '../../../analysis/results/limit.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { isBounded } from '../../../scenario/expectations/bounded.js';
import { type Expectation, keywordAndDataOf, withoutWindow } from '../../../scenario/expectations/index.js';
import { ANY_LENGTH } from '../../evaluate/steadiness.js';
import { createAggregate } from '../../explain/aggregate.js';
import { NO_THEORY } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { collectFinished, runVariant } from '../../run/variants.js';
import { TO, WITHIN } from './peak.js';

export type Recovery = Pick<Overload, 'after' | 'within_s' | 'why'>;

/** The runs of an overload, with the length of their time windows. */
interface Peak {
  readonly point: Point;
  readonly seeds: readonly string[];
  readonly step: Duration;
}

/** Client metrics that the expectation `recovers` does not check. */
const UNSEEN: readonly string[] = ['degraded', 'aborted', 'deadlocks'];

/** Extends the recovery time until the other bounds hold too. Returns `undefined` if a run is lost or interrupted. */
export async function withMetrics(
  ofClients: Recovery,
  expectations: readonly Expectation[],
  peak: Peak,
  runner: Runner,
): Promise<Recovery | undefined> {
  const expect = expectations.map(withoutWindow).filter(isUnseen);
  if (expect.length === 0 || ofClients.after === 'collapses') return ofClients;
  const secondsOf = (windows: number) => windows * (peak.step / SECOND);
  const checks = WITHIN.filter((windows) => secondsOf(windows) >= ofClients.within_s);
  // The backlogs have drained by the first check, which therefore usually passes.
  const first = await evaluatedAfter(checks[0]!, expect, peak, runner);
  if (first === undefined || first.every(({ verdict }) => verdict === 'pass')) return first && ofClients;
  const last = await evaluatedAfter(checks.at(-1)!, expect, peak, runner);
  if (last === undefined) return undefined;
  const open =
    last.find(({ verdict }) => verdict === 'fail') ?? last.find(({ verdict }) => verdict !== 'pass');
  if (open !== undefined) {
    const after = open.verdict === 'fail' && open.checked > 0 ? 'collapses' : 'unknown';
    return { after, within_s: secondsOf(checks.at(-1)!), why: `${open.text}: ${open.observed}` };
  }
  // Bisects for the first check that passes.
  let [low, high] = [1, checks.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const found = await evaluatedAfter(checks[middle]!, expect, peak, runner);
    if (found === undefined) return undefined;
    if (found.every(({ verdict }) => verdict === 'pass')) high = middle;
    else low = middle + 1;
  }
  return { ...ofClients, within_s: secondsOf(checks[high]!) };
}

function isUnseen(expectation: Expectation): boolean {
  if (expectation.kind === 'bound')
    return (
      expectation.during !== 'during faults' &&
      (expectation.station !== undefined || UNSEEN.includes(expectation.metric.kind))
    );
  // Skip expectations about clients, because they need the history of the peak, which is not always kept.
  return isBounded(expectation) && keywordAndDataOf(expectation)?.[0].groups !== 'clients';
}

/** Evaluates the expectations over the period from `windows` time windows after the peak to the end of the runs. */
async function evaluatedAfter(
  windows: number,
  expect: readonly Expectation[],
  { point, seeds, step }: Peak,
  runner: Runner,
): Promise<readonly ExpectationResult[] | undefined> {
  const clients = point.scenario.clients.map((group) => ({ ...group, history: false }));
  const scenario = { ...point.scenario, clients, warmUp: (TO + windows) * step, expect, observe: [] };
  const aggregate = createAggregate(scenario, runner.version, NO_THEORY, ANY_LENGTH);
  const collect = () => collectFinished(({ summary }) => aggregate.add(summary));
  const runs = await runVariant({ ...point, scenario }, { seeds, isPart: true, collect }, runner);
  return runs?.values.length === seeds.length ? aggregate.result().expectations : undefined;
}
