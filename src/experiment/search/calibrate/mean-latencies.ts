/** Estimates the mean latencies of a scenario from one short run. */
import { linearizableObject } from '../../../analysis/check/linearizable-object.js';
import { meanOf } from '../../../analysis/metrics/histogram.js';
import { statsOf } from '../../../analysis/metrics/metrics.js';
import type { MeanOf } from '../../../import/traces/reconcile.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { rateOf } from '../../run/load.js';
import { simulate } from '../../run/simulate.js';
import { summarise } from '../../run/summary.js';

const REQUESTS = 5000;

export function meanLatencies(whole: Scenario, models: Models): MeanOf {
  const rate = sumOf(whole.clients, ({ arrivals }) => rateOf(arrivals, 0) || 1);
  const duration = Math.min(whole.duration, Math.ceil((REQUESTS / rate) * SECOND));
  const scenario = { ...whole, duration, warmUp: 0, expect: [] };
  const { record } = simulate(scenario, models, { seed: scenario.seed });
  const { metrics } = summarise(scenario, record, linearizableObject);
  return (target, operation) => {
    const clients = scenario.clients.find((each) => each.target === target);
    return clients && meanOf(statsOf(metrics, clients.name, operation, 'always').latency);
  };
}
