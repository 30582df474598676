/** Makes the first run of `foretell run`, with the same times, so that the import can compare it with its measurements. */
import { bucketAtRank, finiteCountOf, meanOf } from '../analysis/metrics/histogram.js';
import { type OperationStats, requestsOf, statsOf, succeededOf } from '../analysis/metrics/metrics.js';
import {
  finishedOf,
  orderStatistic,
  type Sample,
  sampleMean,
  sizeOf,
  sorted,
} from '../analysis/metrics/sample.js';
import type { Flow } from '../analysis/record/time-series.js';
import type { Simulated, Simulation } from '../import/simulation.js';
import { sumOf } from '../kernel/collect.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Models } from '../scenario/source.js';
import { simulateOrContinue } from './run/open-runs.js';
import { metricsOfRun } from './run/summary.js';
import { withWarmUp } from './run/warm-up.js';
import { runProcedureHere } from './run-one.js';
import { chooseTimes } from './verdict/times/horizon.js';

/** Ends a run of very large requests, or of messages that multiply. */
const EVENTS_MAX = 5_000_000;

export function importRun(stated: Scenario, models: Models): Simulation {
  const { seed } = stated;
  const chosen = runProcedureHere(
    chooseTimes({ ...stated, maxEvents: EVENTS_MAX }, models, { needsFullSize: true }),
    models,
  );
  const scenario = withWarmUp(chosen, models, [seed]);
  const { record } = simulateOrContinue(scenario, models, { seed, histories: 'needed', isShown: false });
  const metrics = metricsOfRun(scenario, record);
  const attemptsOn = (holds: (edge: Flow) => boolean) =>
    sumOf(
      record.timeSeries.flows.filter((flow) => flow.kind === 'edge' && holds(flow)),
      ({ cells }) => sumOf(cells, (cell) => cell?.sent ?? 0),
    );
  return {
    isStopped: record.stopped !== undefined,
    of(subject) {
      if ('done' in subject) {
        const done = record.measures.find(({ group, key }) => group === subject.done && key === 'done');
        return done && ofMessages(sorted(finishedOf(done)));
      }
      const clients = scenario.clients.find(({ target }) => target === subject.target);
      const stats = clients && statsOf(metrics, clients.name, subject.operation, 'always');
      return stats && ofRequests(stats, record.stopped !== undefined);
    },
    calls: (caller, callee) => ({
      attempts: attemptsOn(({ group, part }) => group === caller && part === callee),
      requests: attemptsOn(({ part }) => part === caller),
    }),
  };
}

/** The requests that were in progress when a run was stopped cannot be told from errors. */
function ofRequests(stats: OperationStats, isStopped: boolean): Simulated {
  const count = requestsOf(stats);
  const succeeded = finiteCountOf(stats.latency);
  return {
    mean: meanOf(stats.latency),
    succeeded,
    failures: isStopped ? undefined : { part: count - succeededOf(stats), count },
    quantile(q) {
      const { low, high } = bucketAtRank(stats.latency, Math.max(1, Math.ceil(q * succeeded)));
      return (low + high) / 2;
    },
  };
}

const ofMessages = (times: Sample): Simulated => ({
  mean: sizeOf(times) > 0 ? sampleMean(times) : undefined,
  succeeded: sizeOf(times),
  failures: undefined,
  quantile: (q) => orderStatistic(times, q),
});
