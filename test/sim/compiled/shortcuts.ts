/**
 * Systems for the shortcuts that generated ones rarely take: a `Tally` that holds hits back, `Route.expire`, `Loop.at` with a tie,
 * `Station.holdAndWait`, and a balancer that shares its requests between priority levels.
 */

import type { Scenario } from '../../../src/scenario/scenario.js';
import { parsed } from '../../support/evaluated.js';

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

/** Requests wait in a long queue for the cores, at their first step and at a later one. The node crashes with such a queue. */
export const BACKLOG = `
duration: 1s
warmUp: 0s
nodes:
  api:
    model: service
    params:
      cores: 2
      operations:
        read: [ compute exponential(4ms), wait 3ms, compute 1ms ]
        write: [ wait 1ms, compute 2ms ]
clients: { users: { target: api, arrivals: poisson(900/s), operations: { read: 80%, write: 20% }, timeout: 150ms } }
faults: [ { at: 400ms, crash: api, for: 50ms } ]`;

/** After the crash, the backup gets a part of the requests. */
export const SPILLING = `
duration: 1s
warmUp: 0s
nodes:
  lb: { model: load-balancer, params: { upstream: api, backup: spare, spillBelow: 90%, checkInterval: 20ms } }
  api: { model: service, count: 2, params: { operations: [ wait exponential(5ms) ] } }
  spare: { model: service, params: { operations: [ wait 20ms ] } }
clients: { users: { target: lb, arrivals: poisson(300/s) } }
faults: [ { at: 200ms, crash: api/1, for: 500ms } ]`;

export function scenarioOf(text: string, settings: Record<string, string> = {}): Scenario {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}
