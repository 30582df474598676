/** Small designs with and without a feedback loop, and the evaluation of `stable` on them. */

import type { FinishedRun } from '../../../src/experiment/run/job.js';
import { runJob } from '../../../src/experiment/run-one.js';
import { parsed } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** A full queue takes 10 s to serve, so that every admitted request then times out and is retried. */
export const RARE_COLLAPSE = `
duration: 10min
warmUp: 10s
nodes:
  s: { model: service, params: { threads: 1, queueLimit: 100, operations: [ wait exponential(100ms) ] } }
clients:
  c: { target: s, arrivals: poisson(7/s), operations: { get: 100% }, timeout: 3s, attempts: 5 }
expect: [ availability(c) > 99% ]
`;

/** A message that waits in a worker for longer than the visibility timeout is delivered again. */
export const REDELIVERY = `
duration: 20s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker, prefetch: unlimited, visibilityTimeout: 1s } }
  worker: { model: service, params: { threads: 1, operations: [ wait 25ms ] } }
clients:
  users: { target: jobs, arrivals: poisson(28/s), operations: { publish: 100% } }
`;

export function scenarioOf(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

/** Evaluates one expectation in one run, in place of those in the file. */
export function evaluated(expectation: string, text: string, settings: Settings = {}) {
  const scenario = scenarioOf(text, { ...settings, expect: `[${expectation}]` });
  return (runJob({ scenario, models }, '1') as FinishedRun).summary.evaluations[0]!;
}
