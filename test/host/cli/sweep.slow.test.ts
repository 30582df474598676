/**
 * Tests `sweep`, `compare`, `size` and `--until-ci` end to end. The output must be identical for any number of jobs
 * and after any interruption.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { spawn } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, describe, expect, test } from 'vitest';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { verboseForetellIn } from '../../support/foretell.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-sweep-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

writeFileSync(
  join(DIR, 'queue.yaml'),
  `
name: queue
question: How many servers?
duration: 5s
runs: 3
nodes: { server: { model: examples/station, params: { servers: 1, service: exponential(1ms) } } }
network: { latency: 0ms }
clients: { users: { target: server, arrivals: poisson(500/s), operations: { request: 100% } } }
expect: [ mean(users) < 100ms ]
sweep: { clients.users.arrivals: [poisson(100/s), poisson(200/s)] }
`,
);

const foretell = verboseForetellIn(DIR);

const GRID = [
  'sweep',
  'queue.yaml',
  '--json',
  '--no-report',
  '--set',
  'clients.users.arrivals=poisson(100/s..900/s:5)',
  '--set',
  'nodes.server.params.servers=1,2',
];
/** Returns the output folder of the sweep, or `undefined` if it does not exist yet. */
function folderOf(out: string): string | undefined {
  const home = join(DIR, out, 'queue');
  const name = existsSync(home) ? readdirSync(home).find((each) => each.startsWith('sweep-')) : undefined;
  return name === undefined ? undefined : join(home, name);
}

describe('a sweep', () => {
  const whole = foretell(...GRID, '--jobs', '1');
  const result = JSON.parse(whole.stdout) as SweepResult;

  test('runs every point of the grid in order, with the same seeds', () => {
    expect(whole).toMatchObject({ status: 0, stderr: '' });
    expect(result).toMatchObject({ kind: 'sweep', pointsAll: 10, verdict: 'pass', seeds: ['1', '2', '3'] });
    expect(result.points.map(({ at }) => at.join(''))).toEqual([
      '00',
      '01',
      '10',
      '11',
      '20',
      '21',
      '30',
      '31',
      '40',
      '41',
    ]);
    const latency = result.points.map(
      ({ rows }) =>
        rows.find(({ metric, operation }) => metric === 'latency mean' && operation === 'all')!.value!,
    );
    const oneServer = latency.filter((_, i) => i % 2 === 0);
    expect(oneServer.slice(0, -1)).toEqual(oneServer.slice(0, -1).toSorted((a, b) => a - b));
    expect(oneServer.at(-1)).toBe(null); // there is no steady-state mean at this load
    const csv = readFileSync(join(DIR, result.files.rows!), 'utf8').split('\n');
    expect(csv[0]).toMatch(/^users_arrivals_per_s,servers,verdict,metric,of,operation,quantile,value,unit/);
    expect(csv[1]).toMatch(/^100,1,pass,latency,users,all,0.5,/);
  });

  test('gives the same bytes from any number of jobs', () => {
    for (const jobs of ['2', '4']) expect(foretell(...GRID, '--jobs', jobs)).toEqual(whole);
    expect(foretell(...GRID, '--jobs', '1', '--seed', '2').stdout).not.toBe(whole.stdout); // control: another seed gives other output
  });

  test.each(['SIGINT', 'SIGKILL'] as const)(
    'resumes after %s at any moment, and gives the same bytes',
    async (signal) => {
      rmSync(join(DIR, 'out'), { recursive: true });
      const points = Math.floor(Math.random() * 9);
      const delay = Math.random() * 60;
      const child = spawn('node', [CLI, ...GRID, '--jobs', '2'], { cwd: DIR });
      let stdout = '';
      child.stdout.on('data', (data) => {
        stdout += data;
      });
      const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
      const stored = () => {
        const path = join(folderOf('out') ?? 'not yet', 'points.jsonl');
        return existsSync(path) ? readFileSync(path, 'utf8').split('\n').length - 1 : -1;
      };
      while (stored() < points) await pause(2);
      await pause(delay);
      child.kill(signal);
      const code = await ended;
      const kept = stored();
      const context = `${signal} after ${points} points and ${delay} ms, ${kept} were kept`;
      if (signal === 'SIGINT' && kept < 10) {
        expect(code, context).toBe(130);
        const part = stdout === '' ? [] : (JSON.parse(stdout) as SweepResult).points;
        expect(part, context).toEqual(
          result.points.filter(({ at }) => part.some((one) => `${one.at}` === `${at}`)),
        );
        expect(part.length, context).toBe(kept);
      }
      // Simulate a power failure in the middle of writing a line.
      appendFileSync(join(folderOf('out')!, 'points.jsonl'), '{"at":[0,0],"verdict":"val');
      const resumed = foretell(...GRID, '--jobs', '2', '--resume');
      expect(resumed.stderr, context).toContain('the last point was saved incompletely');
      if (kept > 0) expect(resumed.stderr, context).toContain(`${kept} of 10 points already completed`);
      expect(resumed.stdout, context).toBe(whole.stdout);
      const again = foretell(...GRID, '--jobs', '2', '--resume'); // all points are already complete
      expect(again.stdout, context).toBe(whole.stdout);
    },
  );

  test('uses the parameters in the file if the command line has none', () => {
    const { points, parameters } = JSON.parse(
      foretell('sweep', 'queue.yaml', '--json', '--no-report', '--runs', '1').stdout,
    ) as SweepResult;
    expect(parameters.map(({ path }) => path)).toEqual(['clients.users.arrivals']);
    expect(points.length).toBe(2);
  });
});

test('a point whose thread dies is inconclusive and named with its seed; the others complete', () => {
  writeFileSync(
    join(DIR, 'deadly.mjs'),
    `export const deadly = {
  name: 'deadly', about: '', source: '', leavesOut: '',
  params: { load: { kind: 'count', default: 1, doc: '' } },
  init: () => ({}),
  on: { request(_, request, ctx) {
    if (ctx.params.load === 2 && ctx.random() < 0.005) process.exit(3);
    ctx.ok(request, null);
  } },
};\n`,
  );
  writeFileSync(
    join(DIR, 'deadly.yaml'),
    `
duration: 1s
nodes: { server: { model: ./deadly.mjs } }
clients: { users: { target: server, arrivals: poisson(60/s), operations: { request: 100% } } }
`,
  );
  const { status, stdout, stderr } = foretell(
    ...['sweep', 'deadly.yaml', '--set', 'nodes.server.params.load=1..4:4', '--runs', '8'],
    ...['--jobs', '2', '--json', '--no-report'],
  );
  const { points, verdict } = JSON.parse(stdout) as SweepResult;
  expect(points.map((point) => point.verdict)).toEqual(['pass', 'inconclusive', 'pass', 'pass']);
  const { lost, seeds, reasons } = points[1]!;
  expect(lost.length).toBeGreaterThan(0);
  expect(seeds.length).toBeGreaterThan(0);
  expect(lost.length + seeds.length).toBe(8);
  expect(reasons[0]).toMatchObject({
    kind: 'lost',
    why: expect.stringContaining('exit code 3, twice'),
    seeds: lost.map(({ seed }) => seed),
  });
  for (const { seed } of lost)
    expect(stderr).toMatch(new RegExp(`deadly.yaml: load 2: .*seed ${seed} .*lost: .*exit code 3, twice\n`));
  expect({ verdict, status }).toEqual({ verdict: 'inconclusive', status: 2 });
});

test('runs continue until their mean is precise, for any number of jobs, and too few runs are reported', () => {
  const run = (...more: string[]) => foretell('run', 'queue.yaml', '--json', '--no-report', ...more);
  const one = run('--until-ci', '3%', '--jobs', '1');
  const two = run('--until-ci', '3%', '--jobs', '2');
  expect(two).toEqual(one);
  const runs = JSON.parse(one.stdout).seeds.length;
  expect(runs).toBeGreaterThan(9);
  expect(one.stderr).toMatch(`queue.yaml: ${runs} runs: mean latency of users is ± `);
  const fixed = JSON.parse(run('--runs', String(runs), '--jobs', '1').stdout);
  expect({ ...JSON.parse(one.stdout), files: fixed.files }).toEqual(fixed);
  expect(run('--until-ci', '0.1%', '--runs', '12', '--jobs', '1').stderr).toMatch(
    /^queue\.yaml: 12 runs .*maximum.* users .* not within ± 0\.100 %\n$/,
  );
});

test('compare pairs the runs of two designs, whatever the number of jobs', () => {
  const compare = (...more: string[]) =>
    foretell(
      'compare',
      'queue.yaml',
      '--set',
      'nodes.server.params.servers=2',
      '--json',
      '--no-report',
      ...more,
    );
  const one = compare('--jobs', '1');
  expect(compare('--jobs', '2')).toEqual(one);
  expect(one).toMatchObject({ status: 0, stderr: '' });
  const { a, b, rows } = JSON.parse(one.stdout);
  expect([a.name, b.name, b.settings]).toEqual(['baseline', 'servers 2', ['nodes.server.params.servers=2']]);
  expect(rows.find(({ metric }: { metric: string }) => metric === 'latency mean')).toMatchObject({
    verdict: 'lower',
  });
});

test('size finds the number of servers, and its exit code shows whether there is one', () => {
  const size = (slo: string, ...more: string[]) =>
    foretell(...['size', 'queue.yaml', '--vary', 'nodes.server.params.servers=1..4', '--slo', slo], ...more);
  const args = ['--set', 'clients.users.arrivals=poisson(1200/s)', '--json', '--no-report'];
  const one = size('mean(users) < 3ms', ...args, '--jobs', '1');
  expect(size('mean(users) < 3ms', ...args, '--jobs', '2')).toEqual(one);
  expect(one.status).toBe(0);
  // At 1,200/s and 1 ms of service, M/M/2 has a mean response time of 1.6 ms, and M/M/1 has no steady state.
  expect(JSON.parse(one.stdout)).toMatchObject({
    goal: 'smallest',
    answer: { number: 2, verdict: 'pass' },
    nextCheaper: { number: 1, verdict: 'fail' },
  });
  const none = size('mean(users) < 500us', ...args, '--runs', '5', '--jobs', '1');
  expect([none.status, JSON.parse(none.stdout).answer]).toEqual([1, null]);
});

test('usage errors are explained, with exit code 64', async () => {
  const mistakes: readonly (readonly string[])[] = [
    ['sweep', 'queue.yaml', '--set', 'nodes.server.params.servers'],
    ['sweep', 'queue.yaml', '--set', 'nodes.server.params.servers='],
    ['sweep', 'queue.yaml', '--set', 'nodes.server.params.servers=1..8'],
    ['sweep', 'queue.yaml', '--set', 'nodes.server.params.servrs=1..8:8'],
    ['sweep', 'queue.yaml', '--set', 'clients.users.arrivals=poison(1/s..8/s:8)'],
    ['sweep', 'queue.yaml', '--set', 'seed=1,2'],
    ['sweep', 'queue.yaml', '--set', 'duration=1s', '--set', 'duration=2s'],
    [
      'sweep',
      'queue.yaml',
      '--set',
      'duration=1s..9s:200',
      '--set',
      'warmUp=1ms..9ms:200',
      '--set',
      'network.latency=1ms..9ms:300',
    ],
    ['sweep', 'queue.yaml', '--until-ci', '0'],
    ['run', 'queue.yaml', '--set', 'nodes.server.count=0'],
    ['compare', 'queue.yaml'],
    ['compare', 'queue.yaml', '--set', 'nodes.srver.count=2'],
    ['size', 'queue.yaml', '--vary', 'nodes.server.params.servers', '--set', 'expect=[]'],
    ['size', 'queue.yaml', '--vary', 'nodes.server.params.servers', '--slo', 'p99(user) < 3ms'],
    ['size', 'queue.yaml', '--vary', 'nodes.server.params.servers', '--slo', 'progress(users) within 1s'],
    ['size', 'queue.yaml', '--vary', 'nodes.server.params.servers=8..1', '--slo', 'p99(users) < 3ms'],
    ['size', 'queue.yaml', '--vary', 'clients.users.balance', '--slo', 'p99(users) < 3ms'],
    ['size', 'queue.yaml', '--vary', 'nodes.server.params.servers=0..9', '--slo', 'p99(users) < 3ms'],
  ];
  const context = mistakes.map((args) => {
    const { status, stdout, stderr } = foretell(...args);
    expect({ status, stdout }, args.join(' ')).toEqual({ status: 64, stdout: '' });
    expect(stderr).not.toMatch(/\n\s+at /);
    return `$ foretell ${args.join(' ')}\n${stderr.trimEnd()}\n`;
  });
  await expect(context.join('\n')).toMatchFileSnapshot('../../golden/command-mistakes.txt');
});

describe('named alternatives and observations', () => {
  writeFileSync(
    join(DIR, 'modes.yaml'),
    `
name: modes
duration: 3s
runs: 2
nodes: { db: { model: replication/leader-follower, count: 3, params: { replication: async, reads: any } } }
clients: { app: { count: 5, target: db, arrivals: poisson(60/s), operations: { read: 50%, write: 50% }, keys: uniform(2), balance: random } }
expect: [ availability(app) > 20% ]
observe: [ linearizable(app), monotonic-writes(app) ]
sweep:
  mode:
    reads anywhere: {}
    leader, sync: { nodes.db.params: { replication: sync } }
  condition:
    healthy: {}
    crash: { faults: [ { at: 1s, for: 1s, crash: db/1 } ] }
`,
  );
  const sweep = ['sweep', 'modes.yaml', '--json', '--no-report', '--out', 'observed'];
  const whole = foretell(...sweep, '--jobs', '1');
  const result = JSON.parse(whole.stdout) as SweepResult;

  test('form a grid that is labelled with their names', () => {
    expect(whole).toMatchObject({ status: 0, stderr: '' });
    expect(result.parameters).toMatchObject([
      {
        path: 'mode',
        label: 'mode',
        unit: null,
        values: [{ text: 'reads anywhere' }, { text: 'leader, sync' }],
      },
      { path: 'condition', label: 'condition', unit: null, values: [{ text: 'healthy' }, { text: 'crash' }] },
    ]);
    const findings = result.points.map(({ informational }) => informational.map(({ finding }) => finding));
    expect(findings).toEqual([
      ['fail', 'pass'],
      ['fail', 'pass'],
      ['pass', 'pass'],
      ['pass', 'pass'],
    ]);
    const csv = readFileSync(join(DIR, result.files.informational!), 'utf8').split('\n');
    expect(csv[0]).toBe('mode,condition,expectation,finding,seed,against,runs,checked,observed');
    expect(csv[1]).toMatch(
      /^reads anywhere,healthy,linearizable\(app\),fail,1,2,2,\d+,violated in 2 of 2 runs$/,
    );
  });

  test('give the same output from any number of jobs, and from the printed rerun command', () => {
    expect(foretell(...sweep, '--jobs', '2')).toEqual(whole);
    const again = result.rerun.replace(/^foretell /, '').split(' ');
    expect(JSON.parse(foretell(...again, ...sweep.slice(2), '--jobs', '1').stdout)).toEqual(result);
    const part = foretell(...sweep, '--set', 'condition=crash', '--set', 'mode="leader, sync"');
    expect((JSON.parse(part.stdout) as SweepResult).points[0]).toMatchObject({
      digest: result.points[3]!.digest,
    });
  });

  test('the printed replay command reproduces an observed violation', () => {
    const { replay, seeds } = result.points[1]!.informational[0]!;
    expect(replay).toBe(
      `foretell run modes.yaml --seed ${seeds[0]} --runs 1 --set 'mode=reads anywhere' --set condition=crash`,
    );
    const { status, stdout } = foretell(
      'run',
      'modes.yaml',
      '--seed',
      seeds[0]!,
      '--runs',
      '1',
      '--set',
      'mode=reads anywhere',
      '--set',
      'condition=crash',
      '--no-report',
    );
    expect(status).toBe(0); // an observation does not affect the exit code
    expect(stdout).toMatch(/linearizable\(app\) +fail /);
    expect(stdout).toContain('Observed violation: linearizable(app): a stale read');
    expect(stdout).toContain(`Replay: ${replay}`);
  });

  test('an unknown name is rejected, and the closest name is suggested', () => {
    const wrong = foretell(...sweep, '--set', 'condition=healty,crash');
    expect(wrong).toMatchObject({ status: 64, stdout: '' });
    expect(wrong.stderr).toContain('did you mean healthy?');
  });
});
