/** `size` makes more runs at a value that nearly violates a safety bound. */
import { expect, test } from 'vitest';
import { sizingResult } from '../../../../src/analysis/results/sweep.js';
import { designs } from '../../../support/designs.js';

const { runCommand } = designs();

const CACHE = `duration: 6s
nodes:
  cache: { model: caching/cache, params: { upstream: db, invalidation: ttl } }
  db: { model: database }
clients:
  readers: { target: cache, arrivals: poisson(10/s), operations: { read: 100% }, keys: uniform(4) }
  writers: { target: cache, arrivals: poisson(1/s), operations: { write: 100% }, keys: uniform(4) }
expect: [ staleness(readers) < 2s ]`;

const size = (range: string) => {
  const { json, output } = runCommand('size', CACHE, '--vary', `nodes.cache.params.ttl=${range}`);
  return { ...sizingResult.parse(json), output: output.replace(/\s+/g, ' ') };
};

test('the largest time to live is about the bound on staleness, and comes with a warning', () => {
  const { answer, output } = size('500ms..5s');
  expect(answer!.number).toBeGreaterThan(1800);
  expect(answer!.number).toBeLessThan(2200);
  expect(output).toMatch(/The worst of 9\d runs comes close to violating/);
});

test('a value that is far from the bound gets no warning', () => {
  const { output } = size('500ms..1s');
  expect(output).not.toContain('comes close');
});
