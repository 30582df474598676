/** The report of a hunt: its files, its bytes, and what it says. */
import { expect, test } from 'vitest';
import { relativeTo } from '../../../reports/pages/hunt-page.js';
import { renderHunt } from '../../../reports/pages/index.js';
import { reportText } from '../../support/report-text.js';
import { cleanHunt, crowdedHunt, failingHunt, partialHunt, staleHunt } from './fixture-hunts.js';

/** The position of each text after the text before it, or -1 if it is absent there. */
function places(text: string, parts: readonly string[]): number[] {
  let from = 0;
  return parts.map((part) => {
    const place = text.indexOf(part, from);
    from = Math.max(from, place);
    return place;
  });
}

test('verdict and failures come first, each with its explanation and a link to its own report', async () => {
  const report = await renderHunt(failingHunt());
  expect([...report.files.keys()].sort()).toEqual([
    'blocks.json',
    'charts/hunt-coverage.svg',
    'charts/hunt-coverage.vl.json',
    'report.html',
    'report.md',
    'rows.csv',
  ]);
  const order = places(reportText(report), [
    'Does a 3-node Raft store stay linearizable under faults drawn at random?',
    '**FAIL** invariant(db): leader-completeness fails in 12 of 1,000 runs, first with seed 17; the hunt found 1 other failure.',
    'Warning: Faults that never hit a node: disk (they affect only ctx.disk.sync, and the logs of ctx.disk at a restart).',
    'Never reached: db: a torn entry is found after a crash',
    '## Failure 1: invariant(db): leader-completeness',
    'At 0.32 s db/3 had role leader and term 2.',
    'Failed in 12 of 1,000 runs, first with seed 17.',
    'Shrunk from 4 faults and 212 operations to 1 fault and 9 operations in 183 runs.',
    '| duration | 10 s | 1.2 s |',
    '| crash leader(db) at 200ms for 120ms |',
    'foretell replay out/raft-hunt/hunt-seed-1/minimal.yaml',
    '[Report of this failure, with charts](./failure-1/report.html)',
    '[Scenario file of this failure](./minimal.yaml)',
    '## Failure 2: linearizable(app)',
    '## Past failures',
    '## Inconclusive runs',
    '| linearizable(app): ran out of budget | 1 | 41 |',
    '## Coverage',
    '1,000 seeds, 213,452 operations, 2 different failures, 1 past failure recurred, 1 run inconclusive.',
    '3 of 5 conditions were reached in 1,000 runs.',
    '| db: a torn entry is found after a crash (required) | **never** |',
    '| db: a leader is elected during partition | 451 runs |',
    '| disk | 280 | 1.70 s | **0 of 140 runs** |',
    '## Expectations checked',
    '| linearizable(app) | 213,452 |',
    '## Reproduce',
    'foretell hunt scenarios/consensus/raft-hunt.yaml --seed 1 --runs 1000 --all --require',
    '5b1e7c90d2f4a638',
  ]);
  expect(order).not.toContain(-1);
  const html = String(report.files.get('report.html'));
  expect(html).toContain('<a href="./failure-1/report.html">');
  expect(html).toContain("default-src 'none'");
});

test('the same hunt gives the same bytes', async () => {
  expect([...(await renderHunt(failingHunt())).files]).toEqual([...(await renderHunt(failingHunt())).files]);
});

test('a passing hunt reports what it ran and which conditions it never reached', async () => {
  const text = reportText(await renderHunt(cleanHunt()));
  expect(text).toContain('**PASS** The hunt found no failure in 1,000 seeds with 213,452 operations.');
  expect(text).toContain('never reached: db: a torn entry is found after a crash');
  expect(text).not.toContain('## Failure');
});

test('a shard is identified, and runs without a verdict are listed', async () => {
  const text = reportText(await renderHunt(partialHunt()));
  expect(text).toContain('**INCONCLUSIVE** Shard 2 of 4: 203 of 250 seeds');
  expect(text).toContain('| stopped: 2,000,000 events before the end | 2 | 6, 10 |');
});

test('a hunt without a run has no chart', async () => {
  const report = await renderHunt(staleHunt());
  expect([...report.files.keys()].filter((path) => path.startsWith('charts/'))).toEqual([]);
  expect(reportText(report)).not.toContain('How to read this chart');
});

test('long lists of failures, conditions and seeds show the first items and count the rest', async () => {
  const text = reportText(await renderHunt(crowdedHunt()));
  expect(text).toContain('… and 800 more');
  expect(text).toContain('| ran out of budget | 300 | 1, 2, 3, 4,');
  expect(text).toContain('All 30 conditions were reached in 1,000 runs.');
});

test('rows give a number of runs out of a total', async () => {
  const lines = String((await renderHunt(failingHunt())).files.get('rows.csv')).split('\n');
  expect(lines[0]).toBe('kind,name,during,runs,of');
  expect(lines).toContain('failure,invariant(db): leader-completeness,,12,1000');
  expect(lines).toContain('condition,db: a follower is sent a snapshot,,123,1000');
  expect(lines).toContain('condition,db: a follower is sent a snapshot,crash,80,611');
  expect(lines).toContain('fault hit,disk,,0,140');
});

test('paths are relative to the page', () => {
  expect(relativeTo('out/x/hunt/report.html', 'out/x/hunt/failure-1/report.html')).toBe(
    'failure-1/report.html',
  );
  expect(relativeTo('out/x/hunt/report.html', 'out/y/minimal.yaml')).toBe('../../y/minimal.yaml');
  expect(relativeTo('report.html', 'failure-1/report.html')).toBe('failure-1/report.html');
  expect(relativeTo(undefined, 'minimal.yaml')).toBe('minimal.yaml');
});

test('the steps of a failure take the place of the coverage on the first screen of the page', async () => {
  const firstScreenOf = async (hunt: ReturnType<typeof failingHunt>) =>
    String((await renderHunt(hunt)).files.get('report.html')).split('<section class="details">')[0];
  const [lost] = failingHunt().failures;
  const text = 'db/1 fires timer expire';
  const step = { time_s: 0, nodes: ['db/1'], text, event: text, effect: '', messages: [] };
  const chain = [{ ...step, isWitness: true, isFault: false }];
  const screen = await firstScreenOf(
    failingHunt({ failures: [{ ...lost!, minimal: { ...lost!.minimal!, chain } }] }),
  );
  expect(screen).toContain(text);
  expect(screen).not.toContain('<figure');
  expect(await firstScreenOf(failingHunt())).toContain('<figure');
});
