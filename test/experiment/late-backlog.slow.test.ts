/** A slight overload is not passed because bounded buffers absorb it at first. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../src/experiment/experiment.js';
import { runOne } from '../../src/experiment/run-one.js';
import { scenarioWith, service } from '../sim/spans/followed.js';
import { models } from '../support/small-scenario.js';

/** The pool completes 50 calls per second. Nine more messages fit into the consumer slots before the queue grows. */
function resultAt(perSecond: number) {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 14 }, disk: { sync: '0ms' } },
    w: service(['call b'], { calls: { b: { limit: 'pool(5)', timeout: '10s' } } }),
    b: service(['wait 98ms']),
  };
  const clients = { arrivals: `constant(${perSecond}/s)`, operations: { write: '100%' } };
  const scenario = scenarioWith(nodes, clients, {
    duration: '20s',
    warmUp: '4s',
    expect: ['p99(a.done) < 2s'],
  });
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: '0', file: 'a.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.conclude().report.result;
}

test('a queue that begins to grow in the middle of the run needs a longer run', () => {
  expect(resultAt(51)).toMatchObject({
    verdict: 'inconclusive',
    steadiness: { backlog: { group: 'a', resource: 'queue' } },
  });
});

test('control: the same system passes just below its capacity', () => {
  expect(resultAt(49.5).verdict).toBe('pass');
});
