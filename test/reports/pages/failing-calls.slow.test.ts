/** More nodes are not suggested for a group whose work fails anyway. */
import { expect, test } from 'vitest';
import { service } from '../../sim/spans/followed.js';
import { diagnose } from './diagnose.js';

async function nextStep(steps: readonly string[], db: readonly string[] = ['wait 1ms']) {
  const nodes = {
    a: service(['publish q']),
    q: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 2, queueLimit: 40 } },
    w: service(['compute 200ms', ...steps], {}, { cores: 1 }),
    db: service([...db]),
  };
  return (await diagnose(['1'], nodes, {}, { duration: '20s', expect: ['availability(users) > 99%'] })).lines
    .Next;
}

test('the next step names the calls or requests that always fail', async () => {
  expect(await nextStep(['call db'], ['fail'])).toMatch(
    /^100 % of the calls from w to db fail \(internal error\)/,
  );
  expect(await nextStep(['call db', 'fail'])).toMatch(/^100 % of the requests to w fail \(internal error\)/);
});

test('a group whose work succeeds gets more nodes', async () => {
  expect(await nextStep(['call db'])).toContain('nodes.w.count=2');
});
