/** Reads from the runs of a failure mode what it does to the clients, to the work and to the data. */

import type { FailureMode } from '../../../analysis/results/design.js';
import { isIdle } from '../../../analysis/run-record.js';
import { mean } from '../../../analysis/stats/interval.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Impact } from '../../run/impact.js';
import type { KeptRun } from '../../verdict/evaluator.js';
import { type Decision, isElsewhere } from '../../verdict/verdict.js';
import { lossesIn } from '../lost-writes.js';
import { meanOfRuns } from '../mean-of-runs.js';

export type Runs = readonly (KeptRun & { readonly impact: Impact })[];

/** What the design does without any failure. */
export interface Usual {
  readonly missedAnyway: readonly string[];
  /** A run without a fault. It stands for the time before a fault that follows the warm-up at once. */
  readonly calm?: Impact;
}

/** A fault lasts twice as long as a failover, so a design that copes has recovered by this share of it. */
const RECOVERED_BY = 0.75;
/** The share of the work from which on a design counts as up, or as down. */
const MOST = 0.75;
const ADDED_ERRORS_MAX = 0.001;
/** Fewer completions do not show the usual rate. */
const COMPLETED_MIN = 30;

/** The effects of a failure whose runs a guard has stopped. */
export const UNMEASURED = {
  errors: meanOfRuns([]),
  p99_ms: meanOfRuns([]),
  isCritical: false,
  isHarmless: false,
};

/** The goodput of the group that completes least, if it has fallen clearly. */
function goodputOf(runs: Runs, calm: Impact | undefined): FailureMode['goodput'] {
  const groups = Map.groupBy(
    runs.flatMap(({ impact }) => sharesOf(impact, calm)),
    ({ name }) => name,
  );
  const all = Array.from(groups, ([of, own]) => ({ of, ...meanOfRuns(own.map(({ share }) => share)) }));
  return greatest(
    all.filter(({ value }) => value! < MOST),
    ({ value }) => -value!,
  );
}

/** A group that completes nothing during the fault has no entry, unless the run has a usual time of its own. */
function sharesOf({ goodputs }: Impact, calm: Impact | undefined) {
  const usual = calm?.goodputs.map(({ name, during }) => ({ name, usual: during })) ?? goodputs;
  return usual.flatMap(({ name, usual }) => {
    const during = goodputs.find((each) => each.name === name)?.during ?? { count: 0, within: 1 };
    if (usual === undefined || usual.count < COMPLETED_MIN) return [];
    // In a short fault, chance alone could make it look like less work.
    if (calm && during.count > 0 && (usual.count * during.within) / usual.within < COMPLETED_MIN) return [];
    return { name, share: (during.count * usual.within) / usual.count / during.within };
  });
}

function commonErrorOf(reasons: readonly (readonly [string, number])[]): Pick<FailureMode, 'error'> {
  const [error] =
    greatest([...Map.groupBy(reasons, ([reason]) => reason)], ([, own]) =>
      sumOf(own, ([, count]) => count),
    ) ?? [];
  return error === undefined ? {} : { error };
}

export function effectsOf(
  { faults, expect, clients: groups }: Scenario,
  decision: Decision,
  runs: Runs,
  { missedAnyway, calm }: Usual,
) {
  const { at, duration } = faults[0]!;
  const clients = [
    ...Map.groupBy(
      runs.flatMap(({ impact }) => impact.clients),
      ({ name }) => name,
    ),
  ].map(([client, own]) => ({
    client,
    errors: meanOfRuns(
      own.map(({ errors }) => errors),
      1,
    ),
    ...commonErrorOf(own.flatMap(({ reasons }) => reasons)),
    p99_ms: meanOfRuns(own.flatMap(({ p99 }) => (p99 === undefined ? [] : p99 / MILLISECOND))),
    added: mean(
      own.map(
        ({ errors, usualErrors }) =>
          errors - (usualErrors ?? calm?.clients.find(({ name }) => name === client)?.errors ?? 0),
      ),
    ),
  }));
  const [{ added, ...worst } = { errors: meanOfRuns([]), p99_ms: meanOfRuns([]), added: 0 }] = clients.sort(
    (a, b) => b.added - a.added || (b.p99_ms.value ?? 0) - (a.p99_ms.value ?? 0),
  );
  const missed = expect.flatMap((each, i) =>
    decision.expectations[i]!.verdict === 'fail' &&
    !isCorrectness(each) &&
    !isElsewhere(decision) &&
    !missedAnyway.includes(each.text)
      ? i
      : [],
  );
  // Without a series of its own, a bound counts as restored when the system has recovered.
  const recoveries = runs
    .map(({ impact, recoveredAt = Infinity }) =>
      Math.max(0, ...missed.map((i) => impact.recoveries[i] ?? recoveredAt - at)),
    )
    .filter((time) => time > 0)
    // The last work of a fault may meet its bound only because the fault is about to end.
    .map((time) => (time > RECOVERED_BY * duration! ? Math.max(time, duration!) : time));
  const losses = lossesIn(runs).map(({ writes }) => writes);
  const goodput = goodputOf(runs, calm);
  // Behind open-loop clients, the work waits in a queue, and the SLO says whether that matters.
  const undone = groups.every(({ arrivals }) => arrivals.kind === 'closed') ? 1 - (goodput?.value ?? 1) : 0;
  return {
    ...worst,
    ...(goodput && { goodput }),
    ...(recoveries.length > 0 && { recovery_s: meanOfRuns(recoveries.map((time) => time / SECOND)) }),
    ...(losses.length > 0 && { lostWrites: meanOfRuns(losses) }),
    isCritical: Math.max(added, undone) > MOST || mean(recoveries) > RECOVERED_BY * duration!,
    isHarmless: decision.verdict === 'pass' && !goodput && added < ADDED_ERRORS_MAX && sumOf(losses) === 0,
    ...(runs.every((run) => run.faults.every(isIdle)) && { isIdle: true as const }),
  };
}
