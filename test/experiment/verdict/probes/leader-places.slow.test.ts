/** A bound that holds on average over the places of a leader, but not in one of them, fails. */
import { expect, test } from 'vitest';
import { lateFailureText } from '../../../../reports/follow-up-text.js';
import { advised, remedyPaths } from '../../../support/advice.js';
import { decided } from '../../../support/decided.js';
import { parsed } from '../../../support/evaluated.js';

const FACTS = 'cores: unlimited, service: 100us, applyTime: 10us, servicePerReplica: 0ms';

/** A write takes about 25 ms with the leader in virginia, 13 ms in ohio, and 101 ms in oregon. */
const regional = (bound: string) => `
duration: 3s
warmUp: 1s
continue: false
runs: 12
regions: { virginia: { rtt: { ohio: 12ms, oregon: 65ms } }, ohio: { rtt: { oregon: 50ms } }, oregon: {} }
nodes:
  db: { model: raft, count: 3, placement: [ virginia, ohio, oregon ], disk: { sync: 1ms }, params: { ${FACTS} } }
clients:
  app: { target: db, count: 4, placement: ohio, arrivals: poisson(50/s), operations: { write: 100% } }
expect: [ "${bound}" ]`;

const verdictOf = (text: string, settings: Record<string, string> = {}) =>
  decided(parsed(text, settings).scenario, 12);

test('the mean over three regions does not hide the slow one, and the settings replay it', () => {
  const { verdict, followUp, settings } = verdictOf(regional('mean(app) < 90ms'));
  expect([verdict, followUp.leader]).toEqual(['fail', { group: 'db', place: 'oregon' }]);
  expect(settings).toEqual([{ path: 'nodes.db.leader', value: 'oregon' }]);
  expect(lateFailureText(followUp)).toContain('while the leader of db is in oregon');
});

test('control: a bound that holds in each place passes, and so does a stated place', () => {
  expect(verdictOf(regional('mean(app) < 130ms')).verdict).toBe('pass');
  expect(verdictOf(regional('mean(app) < 90ms'), { 'nodes.db.leader': 'virginia' }).verdict).toBe('pass');
});

test('the crash of a named node is also tested while that node leads', () => {
  const text = `
duration: 8s
warmUp: 1s
continue: false
nodes:
  db: { model: raft, count: 5, disk: { sync: 1ms }, params: { ${FACTS}, electionTimeout: "uniform(1s, 1.2s)" } }
clients:
  app: { target: db, count: 4, arrivals: poisson(40/s), timeout: 100ms }
faults: [ { at: 3s, for: 4s, crash: db/4, pinned: true } ]
expect: [ "availability(app) > 90%" ]`;
  const { verdict, followUp } = verdictOf(text);
  expect([verdict, followUp.leader?.place]).toEqual(['fail', 'db/4']);
});

test('a remedy is sought with the leader in the place that fails', async () => {
  const slowDisk = regional('mean(app) < 130ms').replace('sync: 1ms', 'sync: 40ms');
  const report = await advised(slowDisk, {}, { runs: 12 });
  expect(report.result.followUp?.leader?.place).toBe('oregon');
  expect(remedyPaths(report).flat()).toContain('nodes.db.disk.sync');
});
