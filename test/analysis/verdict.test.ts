import { expect, it } from 'vitest';
import { worst } from '../../src/analysis/verdict.js';

it('invalid decides, then unknown; of nothing at all: valid', () => {
  expect(worst([])).toBe('pass');
  expect(worst(['pass', 'inconclusive'])).toBe('inconclusive');
  expect(worst(['inconclusive', 'fail', 'pass'])).toBe('fail');
});
