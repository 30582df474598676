/**
 * A fleet gives the same output as one core, even if workers, Redis and the sender are killed during the work.
 *
 * Needs `redis-server`; without it these tests are skipped, which CI does not allow.
 */
import { appendFileSync, cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { hasRedis, localFleet, ROOT, until } from './processes.js';

const modelWith = (imports: string, init: string) => `
import { defineModel } from 'foretell/model';
${imports}
export const own = defineModel({
  name: 'own', about: 'Answers.', source: 'this test', leavesOut: 'the rest', params: {},
  init(_, ctx) { ${init} },
  on: { request: (state, request, ctx) => ctx.ok(request, state.answer) },
});`;

const FILES = {
  'queue.yaml': `
duration: 20ms
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(500/s), operations: { request: 100% }, history: false } }
sweep: { clients.app.arrivals: poisson(100/s..900/s:500) }`,
  'stale.yaml': `
duration: 20ms
nodes: { db: { model: replication/leaderless, count: 2, params: { replicas: 2, r: 1, w: 1 } } }
clients: { app: { count: 2, target: db, arrivals: constant(250/s), operations: { read: 60%, write: 40% } } }
expect: [ linearizable(app) ]
hunt: { faults: 1, workload: as-is }`,
  'own.yaml': `
duration: 100ms
runs: 4
nodes: { db: { model: ./own.mjs } }
clients: { app: { target: db, arrivals: poisson(50/s), operations: { read: 100% } } }`,
  'own.mjs': modelWith("import { answer } from './answer.mjs';", 'return { answer };'),
  'answer.mjs': "export { answer } from 'installed/answer.mjs';",
  'node_modules/installed/answer.mjs': 'export const answer = 42;',
  'deadly.mjs': modelWith(
    '',
    "if (ctx.random() < 0.25) process.kill(process.pid, 'SIGKILL'); return { answer: 1 };",
  ),
};

test('Redis is installed in CI', () => {
  expect(hasRedis || process.env.CI === undefined).toBe(true);
});

describe.skipIf(!hasRedis)('a fleet', () => {
  test.for([
    ['sweep queue.yaml', /points\.jsonl$/, '"pointsAll":500'],
    ['hunt stale.yaml --runs 5000 --all --no-shrink', /checkpoint.*json$/, '"signature":"linearizable(app)"'],
  ] as const)(
    '%s: workers die at random, Redis restarts, the sender dies and resumes',
    async ([line, saved, part], context) => {
      const { folder, url, foretell, worker, redis, startRedis, active } = await localFleet(FILES, context);
      const args = line.split(' ');
      const alone = await foretell(...args, '--jobs', '1').ended;
      expect(alone.stdout, alone.stderr).toContain(part);
      const out = join(folder, 'out');
      rmSync(out, { recursive: true });
      const workers = [worker(), worker()];
      /** Kills both workers, so that at least one dies while it holds a chunk. */
      const killWorkers = async () => {
        await until(active);
        for (const each of workers.splice(0)) await setTimeout(50 * Math.random()).then(() => each.kill());
      };
      const first = foretell(...args, '--on', url);
      await killWorkers();
      await redis.kill();
      startRedis();
      workers.push(worker(), worker());
      const files = () => readdirSync(out, { recursive: true, encoding: 'utf8' });
      // A kill can interrupt the write of a point, so wait for the end of a whole line.
      const isSaved = (name: string) =>
        saved.test(name) &&
        (name.endsWith('.jsonl') ? /\n/ : /./).test(readFileSync(join(out, name), 'utf8'));
      await until(() => files().some(isSaved));
      expect((await first.kill()).stdout).toBe('');
      const second = foretell(...args, '--on', url, '--resume');
      await until(() => second.output.stderr);
      await setTimeout(1000 * Math.random());
      await workers[0]!.kill();
      const { code, stdout, stderr } = await second.ended;
      expect(stderr).toMatch(/: [1-9].* already completed/);
      expect([code, stdout]).toEqual([alone.code, alone.stdout]);
    },
  );

  test('compare, size and run work with a custom model and its imports', async (context) => {
    const { url, foretell, worker } = await localFleet(FILES, context);
    const one = worker();
    for (const line of [
      'run own.yaml --set warmUp=mser-5',
      'compare own.yaml --set network.latency=5ms',
      'size own.yaml --vary nodes.db.count=1..2 --slo mean(app)<1s',
    ]) {
      const alone = await foretell(...line.split(' '), '--jobs', '1').ended;
      expect(alone.stdout, alone.stderr).toContain('"verdict"');
      expect((await foretell(...line.split(' '), '--on', url).ended).stdout).toBe(alone.stdout);
    }
    expect(await one.kill('SIGTERM')).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/\ncompleted \d\d+ runs/),
    });
  });

  test('a worker runs a scenario with a real PostgreSQL server, and gets its schema', async (context) => {
    const { url, foretell, worker } = await localFleet({}, context);
    worker();
    const args = ['run', join(ROOT, 'bench/postgres/transfers.yaml'), '--runs', '2'];
    const alone = await foretell(...args, '--jobs', '1').ended;
    expect(JSON.parse(alone.stdout).seeds, alone.stderr).toEqual(['1', '2']);
    expect((await foretell(...args, '--on', url).ended).stdout).toBe(alone.stdout);
  });

  test('chunks that Redis has lost are sent again', async (context) => {
    const { url, foretell, worker, redis, startRedis, active } = await localFleet(FILES, context);
    const first = worker();
    const sender = foretell('run', 'own.yaml', '--on', url);
    await until(active);
    await Promise.all([first.kill(), redis.kill()]);
    const rest = [startRedis(false), worker()];
    expect(JSON.parse((await sender.ended).stdout).seeds).toEqual(['1', '2', '3', '4']);
    // A worker exits cleanly even if Redis stops at the same moment.
    expect(await Promise.all(rest.map(({ kill }) => kill('SIGTERM')))).toMatchObject([{}, { code: 0 }]);
  });

  // The following tests mostly wait for timeouts, so they run at the same time.
  test.concurrent('a seed that kills its worker each time is named', async (context) => {
    const { url, foretell, worker } = await localFleet(FILES, context);
    const { ended } = foretell('run', 'own.yaml', '--set', 'nodes.db.model=./deadly.mjs', '--on', url);
    while ((await Promise.race([ended, worker().ended])).code === null);
    const { verdict, reasons, seeds } = JSON.parse((await ended).stdout);
    expect(verdict).toBe('inconclusive');
    expect(reasons).toContainEqual(
      expect.objectContaining({
        kind: 'lost',
        why: expect.stringContaining('worker died'),
        seeds: expect.arrayContaining([expect.stringMatching(/^\d+$/)]),
      }),
    );
    expect(seeds.length).toBeGreaterThan(0);
  });

  test.concurrent('workers of another build and a wrong password are refused', async (context) => {
    const { folder, url, foretell, worker } = await localFleet(FILES, context);
    const other = join(folder, 'other');
    for (const part of ['package.json', 'dist/bundle'])
      cpSync(join(ROOT, part), join(other, part), { recursive: true });
    symlinkSync(join(ROOT, 'node_modules'), join(other, 'node_modules'));
    appendFileSync(join(other, 'dist/bundle/worker.js'), '\n');
    const { output } = worker(join(other, 'dist/bundle/cli.js'));
    await until(() => output.stderr);
    for (const [address, message] of [
      [url.replace('secret', 'secrets'), /the password is wrong/],
      [url, /the workers run a different build of Foretell \(\w{12}\) than this command \(\w{12}\)/],
    ] as const) {
      const { code, stderr } = await foretell('run', 'own.yaml', '--on', address).ended;
      expect([code, stderr]).toEqual([64, expect.stringMatching(message)]);
      expect(stderr).not.toContain('secret');
    }
  });

  test.concurrent('a hunt reports at its time limit, and after Ctrl-C, although workers and Redis are gone', async (context) => {
    const { url, foretell, redis } = await localFleet(FILES, context);
    const hunts = ['1s', '8h'].map((time) => foretell('hunt', 'stale.yaml', '--for', time, '--on', url));
    await until(() => hunts.every(({ output }) => output.stderr.includes('waiting for workers')));
    await redis.kill();
    const stdout = expect.stringContaining('no seed was run');
    expect(await hunts[0]!.ended).toMatchObject({ code: 2, stdout });
    expect(await hunts[1]!.kill('SIGINT')).toMatchObject({ code: 130, stdout });
  });
});
