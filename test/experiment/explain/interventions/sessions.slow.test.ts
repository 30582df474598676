/** A change that meets a bound by leaving sessions disconnected is no remedy. */
import { expect, test } from 'vitest';
import { observationOf } from '../../../../src/experiment/explain/interventions/observation.js';
import { scorerOf } from '../../../../src/experiment/explain/interventions/score.js';
import { modelWarnings } from '../../../../src/experiment/run/model-warnings.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { createEvaluator } from '../../../../src/experiment/verdict/evaluator.js';
import { evaluated } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

/** A node has memory for about 130 sessions, so the others run out of it when they take over those of the first. */
const CASCADE = `
duration: 30s
warmUp: 0s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, check: connect, attempts: 2 } }
  gateways:
    model: service
    count: 3
    resources: { limits: { memory: 230MB } }
    runtime: { memory: { base: 100MB } }
    params: { operations: { connect: [ compute 1ms ], send: [ compute 1ms ] } }
clients:
  users: { target: lb, sessions: 300, connection: websocket(memory=1MB) }
faults: [ { at: 10s, for: 10s, crash: gateways/1 } ]
expect: [ restarts(gateways) <= 0 ]
`;

function observed(settings: Settings) {
  const { scenario } = evaluated(CASCADE, settings);
  const evaluator = createEvaluator(scenario, { confidence: 0.95 });
  evaluator.add(runOne(scenario, models, '1'));
  const warnings = modelWarnings(scenario, { runs: evaluator.runs });
  return { ...observationOf(scenario, evaluator), found: warnings };
}

const ROOMY = { 'nodes.gateways.resources.limits.memory': '1GB' };

test('a change that leaves more sessions disconnected is harmful, even if they send no operations', () => {
  const score = scorerOf(observed(ROOMY), [0], false);
  expect(score(observed({ ...ROOMY, 'clients.users.reconnect': 'none' })).isHarmful).toBe(true);
  expect(score(observed({ ...ROOMY, 'nodes.gateways.count': '4' })).isHarmful).toBe(false);
});
