/** Systems for the shortcuts that generated ones rarely take: a `Tally` that holds hits back, `Route.expire`, and `Loop.at` with a tie. */

import type { Scenario } from '../../src/scenario/scenario.js';
import { parsed } from '../support/evaluated.js';

export const CACHED = `
duration: 1s
warmUp: 0s
nodes: { cache: { model: caching/cache, params: { hitRatio: 90% } } }
clients: { users: { target: cache, arrivals: poisson(4000/s), operations: { read: 100% } } }
faults: [ { at: 811ms, slow: cache, by: 2, for: 20ms } ]`;

export const TIMING_OUT = `
duration: 1s
warmUp: 0s
nodes: { api: { model: service, count: 2, params: { operations: [ wait exponential(5ms) ] } } }
clients: { users: { target: api, arrivals: poisson(300/s), timeout: 10ms } }`;

/** Some operations of `others` begin at the instant at which one of `users` times out. */
export const TIED = `
duration: 1s
warmUp: 0s
nodes: { api: { model: service, params: { operations: [ wait 20ms ] } } }
clients:
  users: { target: api, arrivals: constant(1000/s), timeout: 10ms }
  others: { target: api, arrivals: constant(250/s), timeout: 1s }`;

export function scenarioOf(text: string, settings: Record<string, string> = {}): Scenario {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}
