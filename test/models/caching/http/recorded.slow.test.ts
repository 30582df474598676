/** Scripts recorded against real proxies. The model makes as many fetches, and gives the same responses at the same times. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { agree, play } from './play.js';

const cases = readFileSync(new URL('recorded.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n\n')
  .slice(1)
  .map((block) => block.split('\n'));

test.each(cases)('%s | %s', (tiers, responses, requests, fetches, expected, difference?: string) => {
  const ours = play(tiers, responses, requests);
  expect(agree(ours[0], fetches) && agree(ours[1], expected), ours.join('\n')).toBe(difference === undefined);
});

test('control: results with a different count, status, version or time do not match', () => {
  const others = ['v0.1@1.0 v0.2@1.1', '3*v0.1@1.0', '2*503@1.0', '2*v0.3@1.0', '2*v0.1@1.2'];
  expect(others.map((other) => agree('2*v0.1@1.0', other))).toEqual([true, false, false, false, false]);
});
