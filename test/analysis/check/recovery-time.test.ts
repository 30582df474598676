/** The recovery time of constructed histories, with one operation per time unit. */
import { expect, test } from 'vitest';
import { recoveryTime } from '../../../src/analysis/check/recovery-time.js';

const history = (fails: (at: number) => boolean) =>
  Array.from({ length: 3000 }, (_, at) => ({ beganAt: at, endedAt: at, isOk: !fails(at) }));
const within = (at: number, from: number, to: number) => at >= from && at < to;

test.each<[string, (at: number) => boolean, number | undefined]>([
  ['no failure', () => false, 0],
  ['a full outage', (at) => within(at, 1000, 1200), 200],
  ['a partial outage', (at) => within(at, 1000, 1500) && at % 10 === 9, 500],
  ['a relapse', (at) => within(at, 1000, 1100) || within(at, 2000, 2100), 1100],
  ['an outage among usual failures', (at) => within(at, 1000, 1200) || at % 50 === 25, 200],
  ['usual failures alone', (at) => at % 50 === 25, 0],
  ['a partial outage that lasts', (at) => at >= 1000 && at % 10 === 0, Infinity],
  ['no success before the fault', (at) => at < 1200, undefined],
])('the recovery time with %s', (_, fails, time) => expect(recoveryTime(history(fails), [1000])).toBe(time));

test('separate outages are measured separately, and overlapping ones together', () => {
  const operations = history((at) => within(at, 1000, 1100) || within(at, 2000, 2300));
  expect(recoveryTime(operations, [1000, 2000])).toBe(300);
  expect(recoveryTime(operations, [1000, 2000, 2200])).toBe(300);
});
