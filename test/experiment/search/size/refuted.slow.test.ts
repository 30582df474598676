/** A search does not creep through its range if the first seeds hide a failure at every value. */
import { expect, test } from 'vitest';
import { sizingResult } from '../../../../src/analysis/results/sweep.js';
import { designs } from '../../../support/designs.js';

const { runCommand } = designs();

// The finisher is 5 % overloaded, whatever the threads of pdf are. Three seeds do not show that, and ten do.
const TEXT = `
duration: 54s
nodes:
  pdf:
    model: service
    params:
      cores: 1
      operations: [ by chance: { 20%: [ publish deferred ], 80%: [ wait 1us ] }, compute exponential(50ms) ]
  deferred: { model: queue, params: { consumers: finisher, prefetch: 1000 } }
  finisher: { model: service, params: { cores: 1, threads: 1000, operations: [ wait 18.762s, compute 523ms ] } }
clients: { users: { target: pdf, arrivals: poisson(10/s), timeout: 10s } }
faults: [ { at: 21.602s, for: 4.844s, pause: finisher/1 } ]
expect: [ mean(users) < 195ms, backlog(finisher) < 44.3 ]`;

test('an overload that only further seeds show ends the search after a few values', () => {
  const { json } = runCommand('size', TEXT, '--vary', 'nodes.pdf.params.threads=1..30', '--goal', 'smallest');
  const { answer, variants } = sizingResult.parse(json);
  expect(answer).toBeNull();
  expect(variants.length).toBeLessThan(12);
  expect(variants.at(-1)!.number).toBe(30);
});
