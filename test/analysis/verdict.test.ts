import { expect, it } from 'vitest';
import { worst } from '../../src/analysis/verdict.js';

it('fail takes precedence over inconclusive, and an empty list passes', () => {
  expect(worst([])).toBe('pass');
  expect(worst(['pass', 'inconclusive'])).toBe('inconclusive');
  expect(worst(['inconclusive', 'fail', 'pass'])).toBe('fail');
});
