/** An unknown model name gets a hint that names the model which the user most likely means. */
import { expect, test } from 'vitest';
import { parsed } from '../support/evaluated.js';

test.each([
  ['cdn', 'caching/http-proxy'],
  ['caching/cdn', 'caching/http-proxy'],
  ['Redis', 'caching/cache'],
  ['rabitmq', 'messaging/queue'],
  ['load_balancer', 'traffic/load-balancer'],
  ['NGINX', 'traffic/load-balancer'],
  ['worker', 'service'],
  ['consensus/rafft', 'consensus/raft'],
])('the hint for %s names %s', (guess, model) => {
  expect(parsed(`duration: 1s\nnodes: { a: { model: ${guess} } }`)).toMatchObject({
    problems: [{ line: 2, hint: expect.stringContaining(`did you mean ${model}?`) }],
  });
});
