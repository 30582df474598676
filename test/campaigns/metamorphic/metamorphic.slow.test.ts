/** A sample of the metamorphic campaign, and a negative control for each of its relations. */

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { effort } from '../../support/effort.js';
import { openBuild, ROOT } from './build.mjs';
import { createCache } from './cache.mjs';
import { mutantOf, ORIGINALS } from './mutants.mjs';
import { createOracle } from './oracle.mjs';
import { checkRun, checkSearches } from './relations.mjs';
import { summaryOf } from './summary.mjs';

const folder = mkdtempSync(join(tmpdir(), 'foretell-metamorphic-'));
afterAll(() => rmSync(folder, { recursive: true }));
const build = await openBuild(ROOT, folder);
const cache = createCache(folder);
const tools = { build, cache, oracle: createOracle(build, cache) };
const TWINS = ['bound', 'renaming', 'unrelated system'];

/** 0.2 calls a second hang, so the threads are gone after 100 s. */
const HANGING_CALLS = parse(`
duration: 20s
nodes:
  api: { model: service, params: { threads: 20, operations: [by chance: { 2%: [wait 30min], 98%: [wait 10ms] }] } }
clients:
  users: { target: api, arrivals: poisson(10/s), timeout: 2s }
expect: ["availability(users) > 85%"]`);

const LATE_EXPIRY = parse(`
duration: 20s
warmUp: 5s
nodes:
  api: { model: caching/cache, params: { upstream: db, ttl: 70s, start: cold } }
  db: { model: database, params: { cores: 4, service: 200ms } }
clients:
  users: { target: api, arrivals: poisson(10/s), operations: { read: 100% }, keys: uniform(2) }
expect: ["max(users) < 100ms"]`);

/** The report takes 1 s, or 3 s if it begins during the fault. */
const FAULT_MEETS_REPORT = parse(`
duration: 30s
nodes:
  db: { model: service, params: { threads: 1, operations: { read: [compute 5ms], scan: [compute 1s] } } }
  cron: { model: service, params: { schedule: { report: 10s }, operations: { report: [call db.scan] } } }
clients:
  users: { target: db, arrivals: poisson(5/s), operations: { read: 100% }, timeout: 30s }
faults: [{ at: 13s, for: 4s, slow: db, by: 3 }]
expect: ["max(users) < 1.5s"]`);

type Design = typeof HANGING_CALLS;

async function checked(design: Design, run = build.run, twins: string[] = []) {
  const subject = { ...tools, build: { ...build, run } };
  const outcome = await checkRun(subject, { design, omitsTimes: false }, twins);
  return {
    ...outcome,
    breaks: outcome.findings.flatMap(({ isBreak, relation }) => (isBreak ? relation : [])),
  };
}

/** A verdict that sees only the stated period and the stated times of faults. */
const shortSighted = (design: Design) =>
  build.run({
    ...design,
    continue: false,
    faults: design.faults?.map((fault: object) => ({ ...fault, pinned: true })),
  });

const resultOf = (verdict: string) => ({ verdict, seeds: [], expectations: [{ verdict }] });

test('a remedy that leaves a backoff without effect gives a valid design', async () => {
  const users = { ...HANGING_CALLS.clients.users, attempts: 1, backoff: 'constant(10ms)' };
  const design = { ...HANGING_CALLS, clients: { users } };
  expect(await build.load(design)).toBeUndefined();
  expect(await build.load(await build.withoutUnused(design))).toBeDefined();
});

test('the events of a run are counted in either engine', async () => {
  for (const [design, name] of [
    [HANGING_CALLS, 'compiled'],
    [LATE_EXPIRY, 'general'],
  ]) {
    const { value, events } = await build.countEvents(() =>
      build.run({ ...design, runs: 1, continue: false }),
    );
    expect([value.engine.name, events > 500]).toEqual([name, true]);
  }
});

test.each([
  ['hanging calls', 'length', HANGING_CALLS],
  ['a late expiry', 'length', LATE_EXPIRY],
  ['a fault near a report', 'fault time', FAULT_MEETS_REPORT],
])('with %s, a verdict of only the stated times breaks the relation "%s"', async (_, relation, design) => {
  expect(await checked(design, shortSighted)).toMatchObject({ verdict: 'pass', breaks: [relation] });
});

test('the oracle confirms a FAIL in a later period', async () => {
  expect(await checked(LATE_EXPIRY)).toMatchObject({ verdict: 'fail', isConfirmed: true, breaks: [] });
});

describe('a design with rare episodes', () => {
  const design = parse(readFileSync(new URL('rare-episodes.yaml', import.meta.url), 'utf8'));

  test('fails in runs of an hour', async () => {
    expect((await build.run({ ...design, duration: '1h' })).verdict).toBe('fail');
  });

  // Distant first seeds share no runs.
  test.each([
    ['test/campaigns/metamorphic/rare-episodes.yaml', effort(0, 1)],
    ['test/corpus/verdicts/rare-exports.yaml', 0],
  ])('%s passes from at most %i first seeds', async (file, most) => {
    const own = parse(readFileSync(join(ROOT, file), 'utf8'));
    const verdicts: string[] = [];
    for (let i = 0; i < effort(1, 20); i++)
      verdicts.push((await build.run({ ...own, seed: 1 + 10_000 * i })).verdict);
    expect(verdicts.filter((verdict) => verdict === 'pass').length).toBeLessThanOrEqual(most);
  });
});

test('the oracle moves no pinned fault, and does not confirm a wrong FAIL', async () => {
  const design = { ...FAULT_MEETS_REPORT, faults: [{ ...FAULT_MEETS_REPORT.faults[0], pinned: true }] };
  expect(await checked(design)).toMatchObject({ verdict: 'pass', breaks: [] });
  expect((await checked(design, async () => resultOf('fail'))).isConfirmed).toBe(false);
});

test('a PASS that other seeds miss is a break', async () => {
  const design = { ...LATE_EXPIRY, expect: ['throughput(users) > 20/s'] };
  expect((await checked(design, async () => resultOf('pass'))).breaks).toEqual(['seeds']);
});

test.each([
  ['bound', (design: Design) => design.expect[0] === 'max(users) < 80ms'],
  ['renaming', (design: Design) => !design.nodes.db && !design.clients.users],
  ['unrelated system', (design: Design) => Object.keys(design.nodes).length > 2],
])('a FAIL that becomes a PASS breaks the relation "%s"', async (relation, passes) => {
  const run = async (design: Design) => resultOf(passes(design) ? 'pass' : 'fail');
  expect((await checked(LATE_EXPIRY, run, TWINS)).breaks).toEqual([relation]);
});

test('answers of searches that hold only in the stated period are breaks', async () => {
  const advice = [{ verdict: 'pass', set: { 'nodes.api.params.threads': '20' } }];
  const subject = { ...tools, build: { ...build, run: async () => ({ advice }) } };
  const design = { ...HANGING_CALLS, duration: '10s', continue: false };
  const { findings } = await checkSearches(subject, { design }, []);
  expect(findings).toMatchObject(['size', 'limit', 'remedy'].map((search) => ({ search, isBreak: true })));
});

test('the campaign fails if significantly over 1 % of the mutants break, or of the correct passes become inconclusive', () => {
  const outcomes = (count: number, change = {}) =>
    Array.from({ length: 100 }, (_, index) => ({
      index,
      verdict: 'pass',
      answers: [],
      findings: [],
      ...(index < count && change),
    }));
  for (const change of [{ verdict: 'inconclusive' }, { findings: [{ isBreak: true }] }])
    expect([4, 5].map((count) => summaryOf(outcomes(count, change), outcomes(0)).isAcceptable)).toEqual([
      true,
      false,
    ]);
});

test('in the default set, a single new break fails the campaign', () => {
  const isAcceptable = (isBreak: boolean) =>
    summaryOf([{ index: 0, answers: [], findings: [{ isBreak }] }], undefined, true).isAcceptable;
  expect([false, true].map(isAcceptable)).toEqual([true, false]);
});

test('every file in originals.txt exists', () => {
  expect(ORIGINALS.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});

test.each([
  ['databases/pool-too-small', 'development/38'],
  ['messaging/label-limit', 'development/42'],
])('a mutant of %s is decided, and breaks no relation', async (name, seed) => {
  const mutant = await mutantOf(tools, [`test/corpus/${name}.yaml`], seed);
  const { verdict, findings } = await checkRun(tools, mutant, []);
  expect(verdict).not.toBe('inconclusive');
  expect(findings.filter(({ isBreak }) => isBreak)).toEqual([]);
});
