/** An interrupted search reports its best answer with the bracket, and a search starts no runs that it does not need. */
import { expect, test } from 'vitest';
import { sizingFinding } from '../../../../reports/charts/sizing.js';
import { withProgress } from '../../../../src/experiment/run/progress.js';
import type { Progress } from '../../../../src/experiment/run/runs.js';
import { runSizing } from '../../../../src/experiment/search/size/run.js';
import { runVariant } from '../../../../src/experiment/verdict/variants.js';
import { variedOf } from '../../../../src/host/cli/sizing.js';
import { createInProcess } from '../../../../src/host/executors/in-process.js';
import { openScenario } from '../../../../src/host/files/scenario-file.js';
import { designs } from '../../../support/designs.js';
import { runnerOf } from '../../../support/runner.js';

const { write } = designs();

/** The load is 2.5 erlangs. */
const TEXT = `
duration: 10s
warmUp: 1s
nodes:
  api: { model: service, params: { threads: 1, operations: [ wait 10ms ] } }
clients:
  users: { target: api, operations: { get: 100% }, arrivals: poisson(250/s), timeout: 1s, history: false }
expect: [ p99(users) < 200ms ]
`;

async function size(vary: string, { atOnce = 1, stopAt = '' }) {
  const source = openScenario(write(TEXT));
  await source.load();
  const here = createInProcess({});
  let runs = 0;
  const runner = runnerOf({
    atOnce,
    run(job) {
      runs += 1;
      if (job.point.name.endsWith(`=${stopAt}`)) runner.stopped = true;
      return here.run(job);
    },
    end: here.end,
  });
  const request = { slo: ['p99(users) < 200ms'], confidence: 0.95 };
  const sized = await runSizing({ source, fixed: [], axis: variedOf(source, vary, []), request }, runner);
  return { ...sized!.result, runs };
}

test('an interrupted search reports the best value so far and the nearest failure', async () => {
  const result = await size('nodes.api.params.threads=2..8', { stopAt: '3' });
  expect(result).toMatchObject({
    interrupted: true,
    answer: { number: 5 },
    nextCheaper: { number: 2, verdict: 'fail' },
  });
  expect(sizingFinding(result)).toContain('so far');
});

test('a search that is stopped without an answer says so first', async () => {
  const result = await size('nodes.api.params.threads=2..8', { stopAt: '5' });
  expect(result).toMatchObject({ interrupted: true, answer: null, variants: [{ number: 2 }] });
  expect(sizingFinding(result)).toMatch(/^The time limit .* 1 value,/);
});

test('the estimate leads to the answer, with the same steps for any number of threads', async () => {
  const one = await size('nodes.api.params.threads', {});
  const many = await size('nodes.api.params.threads', { atOnce: 64 });
  expect(one.variants.map(({ number, verdict }) => `${number} ${verdict}`)).toEqual(['3 pass', '2 fail']);
  expect(sizingFinding(one)).not.toContain('so far');
  const [answer, cheaper] = one.variants.map(({ runs }) => runs) as [number, number];
  expect(cheaper).toBeLessThanOrEqual(2);
  expect(one.runs).toBe(answer + cheaper);
  expect(many.variants).toEqual(one.variants);
  expect(many.runs).toBe(one.runs);
});

test('the estimate also skips the hopeless start of a stated range', async () => {
  const { variants: steps } = await size('nodes.api.params.threads=1..16', {});
  expect(steps.map(({ number }) => number)).toEqual([3, 2]);
});

test('the default range ends at the largest valid value', async () => {
  const source = openScenario(
    write(TEXT.replace(/api: .*/, 'api: { model: consensus/raft, count: 3 }').replace('{ get:', '{ read:')),
  );
  await source.load();
  expect(variedOf(source, 'nodes.api.count', []).range).toMatchObject({ from: 1, to: 1000 });
  expect(() => variedOf(source, 'nodes.api.count=1..1024', [])).toThrow(/at most 1000/);
});

test('the progress of a search counts its runs, and claims no total', async () => {
  const source = openScenario(write(TEXT));
  const point = { ...(await source.load([{ path: 'duration', value: '2s' }])), name: 'a' };
  const totals: unknown[] = [];
  const counts: number[] = [];
  const progress = ({ runs }: { readonly runs: number | undefined }): Progress => {
    totals.push(runs);
    return { update: (done) => void counts.push(done), end() {} };
  };
  const runner = withProgress({ ...runnerOf(), progress }, { label: 'a', runs: undefined });
  const collect = () => ({ add() {} });
  await Promise.all([['1', '2'], ['3']].map((seeds) => runVariant(point, { seeds, collect }, runner)));
  expect([totals, counts.at(-1)]).toEqual([[undefined], 3]);
});
