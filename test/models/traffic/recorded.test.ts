/** Random scripts that were played against nginx 1.22.1 and HAProxy 2.6.12: the model picks the same servers. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from './rig.js';

const cases = readFileSync(new URL('recorded.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n\n')
  .slice(1)
  .map((block) => block.split('\n'));

test.each(cases)('%s; weights %s', (params, weights, script, paths) => {
  expect(play(params, weights.split(',').map(Number), script)).toBe(paths);
});
