/** An unknown model name gets a hint that names the model which the user most likely means. */
import { expect, test } from 'vitest';
import { parsed } from '../support/evaluated.js';

test.each([
  ['cdn', 'caching/http-proxy'],
  ['caching/cdn', 'caching/http-proxy'],
  ['Redis', 'caching/cache'],
  ['redis@7.0', 'caching/cache'],
  ['rabbitmq', 'messaging/queue'],
  ['load_balancer', 'traffic/load-balancer'],
  ['nginx', 'traffic/load-balancer'],
  ['worker', 'service'],
  ['consensus/rafft', 'consensus/raft'],
])('the hint for %s names %s', (guess, model) => {
  expect(parsed(`duration: 1s\nnodes: { a: { model: ${guess} } }`)).toMatchObject({
    problems: [{ line: 2, hint: expect.stringContaining(`did you mean ${model}?`) }],
  });
});
