/** Spent burst credits are no backlog, unless they run out or keep falling. */
import { expect, test } from 'vitest';
import { decided } from '../../../support/advice.js';
import { evaluated } from '../../../support/evaluated.js';
import { eventsNamed } from '../../../support/findings.js';

/** A peak of 12 s needs 1,200 credits. */
function afterPeak(rate: number, settings: object = {}) {
  const disk = { iops: 30, burstIops: 300, burstCredits: 3000, ...settings };
  const engine = { kind: 'b-tree', stored: '100GB', cache: '100MB', disk };
  const arrivals = `profile(0s 10/s, 45s 10/s, 45s 130/s, 57s 130/s, 57s ${rate}/s)`;
  return JSON.stringify({
    duration: '60s',
    runs: 1,
    nodes: { db: { model: 'database', params: { service: '0.2ms', maxConnections: 'unlimited', engine } } },
    clients: { users: { target: 'db', arrivals, operations: { read: '100%' }, keys: 'uniform(100k)' } },
    expect: ['p90(users) < 500ms'],
  });
}

test('a peak that credits cover passes, and the balance shows the credits spent and their return', async () => {
  const result = await decided(afterPeak(0));
  expect([result.verdict, eventsNamed(result, 'burst credits')]).toEqual(['pass', []]);
  const balances = evaluated(afterPeak(0)).record.measures.find(({ key }) => key === 'burst-credits')!.values;
  const least = Math.min(...balances);
  expect(Math.abs(3000 - least - 1200)).toBeLessThan(100);
  expect(balances.at(-1)! - least).toBeGreaterThan(80);
});

test('a load that keeps spending credits fails when they end', async () => {
  const { verdict, followUp } = await decided(afterPeak(60));
  expect(verdict).toBe('fail');
  // The remaining 1,800 credits last for 60 s.
  expect(Math.abs(followUp!.heldUntil_s! - 117)).toBeLessThan(20);
});

test.each([{ burstCredits: 300 }, { burstIops: 60 }])(
  'work that credits cannot cover fails (%o)',
  async (disk) => {
    const result = await decided(afterPeak(10, disk));
    expect(eventsNamed(result, 'burst credits').length > 0).toBe('burstCredits' in disk);
    expect(result.verdict).toBe('fail');
  },
);
