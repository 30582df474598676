/** Estimates the mean latencies of a scenario from one short run. */
import { meanOf } from '../../../analysis/metrics/histogram.js';
import { statsOf } from '../../../analysis/metrics/metrics.js';
import { finishedOf, sampleMean, sizeOf } from '../../../analysis/metrics/sample.js';
import type { MeanOf } from '../../../import/reconcile.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { loadOf } from '../../run/load.js';
import { simulate } from '../../run/simulate.js';
import { metricsOfRun } from '../../run/summary.js';

const REQUESTS = 5000;
/** Ends a run of very large requests, or of messages that multiply. */
const EVENTS_MAX = 1_000_000;

export function meanLatencies(whole: Scenario, models: Models): MeanOf {
  const duration = Math.min(whole.duration, Math.ceil((REQUESTS / (loadOf(whole)?.stated ?? 1)) * SECOND));
  const scenario = { ...whole, duration, warmUp: 0, expect: [], maxEvents: EVENTS_MAX };
  const { record } = simulate(scenario, models, { seed: scenario.seed });
  const metrics = metricsOfRun(scenario, record);
  return (subject) => {
    if ('done' in subject) {
      const done = record.measures.find(({ group, key }) => group === subject.done && key === 'done');
      return done && sizeOf(finishedOf(done)) > 0 ? sampleMean(finishedOf(done)) : undefined;
    }
    const clients = scenario.clients.find(({ target }) => target === subject.target);
    return clients && meanOf(statsOf(metrics, clients.name, subject.operation, 'always').latency);
  };
}
