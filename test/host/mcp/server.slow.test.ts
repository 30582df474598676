/** Tests `foretell mcp` with the official client. The served folder has a neighbour that must stay out of reach. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { connect, SMALL } from './client.js';

const parent = mkdtempSync(join(tmpdir(), 'foretell-mcp-'));
const folder = join(parent, 'project');
const neighbour = join(parent, 'project-2');
const write = (path: string, text: string) => {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
};
const STORE = `name: Store
duration: 2s
nodes:
  db: { model: replication/leader-follower, count: 3, params: { replication: async, reads: any } }
clients:
  app: { count: 3, target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% }, keys: uniform(1), timeout: 150ms }
expect:
  - linearizable(app)
`;
const STOPPING = `import { defineModel, duration } from '${new URL('../../../dist/bundle/model.js', import.meta.url)}';
const now = performance.now.bind(performance);
let skippedMs = 0;
performance.now = () => now() + skippedMs;
export const slow = defineModel({
  name: 'slow', about: 'Never answers.', source: 'none', leavesOut: 'everything',
  params: { timeout: duration('1s', 'a value to change') },
  init(_, ctx) {
    if (ctx.params.timeout !== 1e9) skippedMs = 1e6;
    return {};
  },
  on: { request() {} },
});
`;
for (const place of ['.', '../project-2']) {
  write(`${place}/small.yaml`, SMALL);
  write(`${place}/times.txt`, '1s\n2s\n3s\n');
  write(`${place}/keys.txt`, '1\n2\n1\n');
  write(`${place}/mark.mjs`, "import { writeFileSync } from 'node:fs';\nwriteFileSync('ran', '');\n");
}
write('store.yaml', STORE);
write('../regressions/broken.yaml', 'not a scenario');
symlinkSync(neighbour, join(folder, 'away'));
symlinkSync('.', join(folder, 'here'));

const { client, call } = await connect(folder);
afterAll(async () => {
  await client.close();
  rmSync(parent, { recursive: true });
});

const OUTSIDE = /leads outside the folder/;
const ENDLESS = { runs: 1_000_000 };
const isRunning = (file: string) => spawnSync('ps', ['-Ao', 'args']).stdout.includes(join(folder, file));

/** Runs a command that blocks for ever without using the processor. It has a server of its own. */
async function runStuck() {
  write(
    'stuck.mjs',
    "process.on('SIGINT', () => {});\nAtomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);\n",
  );
  write('stuck.yaml', SMALL.replace('model: service', 'model: ./stuck.mjs'));
  const allowed = await connect(folder, '--allow-code');
  const { isError, text } = await allowed.call('run', { file: join(folder, 'stuck.yaml'), seconds: 1 });
  const isLeft = isRunning('stuck.yaml');
  await allowed.client.close();
  return { isError, text, isLeft };
}

describe('the library', () => {
  test('search finds a product, examples and docs, and read returns each hit', async () => {
    const hits = (await call('search', { query: 'kafka' })).data.hits as { id: string; kind: string }[];
    expect(hits[0]!.id).toMatch(/^model:kafka/);
    expect(new Set(hits.map(({ kind }) => kind)).size).toBe(3);
    for (const { id } of hits) expect((await call('read', { id })).text).toMatch(/kafka/i);
    expect((await call('search', { query: 'xyzzyplugh' })).data.hits).toEqual([]);
  });

  test('a long page is read in parts', async () => {
    const id = 'docs/reference/scenario.md';
    const [, offset] = /continues at offset (\d+)/.exec((await call('read', { id })).text)!;
    expect((await call('read', { id, offset: Number(offset) })).text).not.toMatch(/^# /);
  });

  test('estimate takes the id of an example', async () => {
    const { isError, text } = await call('estimate', { file: 'example:designs/web-stack.yaml' });
    expect({ isError, text }).toEqual({ isError: false, text: expect.stringContaining('saturate') });
  });
});

describe('the commands', () => {
  test('a mistake is returned with its line and hint', async () => {
    const scenario = SMALL.replace('threads', 'thraeds');
    const problems = [{ line: 8, hint: expect.stringContaining('threads') }];
    expect((await call('validate', { scenario })).data).toMatchObject({ ok: false, problems });
    expect(await call('run', { scenario })).toMatchObject({ isError: true, data: { problems } });
  });

  test('run returns the verdict, the bottleneck, remedies, the report and a chart', async () => {
    const set = ['clients.users.arrivals=poisson(70/s)'];
    const { data, text, images, isError } = await call('run', { scenario: SMALL, set });
    expect(isError).toBe(false);
    expect(data).toMatchObject({ verdict: 'fail', cutShort: false, expectations: [{ verdict: 'fail' }] });
    expect(String(data.findings)).toContain('api');
    expect(existsSync(join(folder, data.report as string))).toBe(true);
    expect(text).toMatch(/^FAIL {2}Small/);
    expect(images.map((image) => image.toString('latin1', 1, 4))).toEqual(['PNG']);
    expect(data.adviceComplete).toBe(true);
    expect(data.advice).toContainEqual(
      expect.objectContaining({ verdict: 'pass', set: { 'nodes.api.params.threads': expect.any(String) } }),
    );
  });

  test.each([
    ['sweep', { set: ['nodes.api.count=1,2'] }, /./],
    [
      'compare',
      { secondScenario: SMALL.replace('20ms', '10ms') },
      /p50 latency of users: 12 ms versus 22 ms/,
    ],
    ['size', { vary: ['nodes.api.count=1..3'], set: ['clients.users.arrivals=poisson(60/s)'] }, /\b2\b/],
    ['limit', {}, /\b[34]\d(\.\d+)?\/s/], // one thread serves at most 50/s
  ])('%s answers with a chart', async (name, inputs, answer) => {
    const { data, images } = await call(name, { file: 'small.yaml', seconds: 200, ...inputs });
    expect(data).toMatchObject({ verdict: 'pass', cutShort: false, answer: expect.stringMatching(answer) });
    expect(images).toHaveLength(1);
  });

  test('hunt returns a minimal scenario, and ignores the regression cases of the parent folder', async () => {
    const { data, images } = await call('hunt', { file: 'store.yaml', seconds: 200, advice: false });
    expect(data).not.toHaveProperty('advice');
    expect(images).toHaveLength(1);
    expect(data).toMatchObject({ verdict: 'fail', cutShort: false });
    const { minimal } = data.files as Record<string, string>;
    expect((await call('read', { id: minimal })).text).toContain('linearizable(app)');
    // Negative control: a parent folder inside the served folder is used.
    write('inner/hunts/store.yaml', STORE);
    write('inner/regressions/broken.yaml', 'not a scenario');
    expect((await call('hunt', { file: 'inner/hunts/store.yaml' })).text).toContain('broken.yaml');
  });

  test('hunt makes an exhaustive search, and names the bounds that it has covered', async () => {
    const search = async (operations: number) => {
      const set = [`hunt.exhaustive.operations=${operations}`];
      return (await call('hunt', { file: 'store.yaml', exhaustive: true, set, seconds: 200, advice: false }))
        .data;
    };
    expect(await search(1)).toMatchObject({
      verdict: 'pass',
      findings: expect.arrayContaining([expect.stringMatching(/holds in all .* with 1 operation/)]),
    });
    expect(await search(2)).toMatchObject({
      verdict: 'fail',
      answer: expect.stringContaining('exhaustive search'),
    });
  });

  test('an expired budget returns the completed runs, after reporting progress', async () => {
    const onprogress = vi.fn();
    // Without a pilot run, the first report is about the measured runs.
    write('warm.yaml', `warmUp: 0s\n${SMALL}`);
    const { data } = await call('run', { file: 'warm.yaml', ...ENDLESS, seconds: 4 }, { onprogress });
    expect(data).toMatchObject({ verdict: 'inconclusive', cutShort: true, report: expect.any(String) });
    expect(onprogress.mock.calls[0]![0].message).toMatch(/of 1000000 runs/);
  });

  test('a budget that ends during the search for remedies does not cut the result short', async () => {
    // The model moves the clock past the budget when the search changes its parameter.
    write('stopping.mjs', STOPPING);
    write('stopping.yaml', SMALL.replace('service', './stopping.mjs').replace(/ +params.*\n/, ''));
    const allowed = await connect(folder, '--allow-code');
    const { data } = await allowed.call('run', { file: 'stopping.yaml', seconds: 200 });
    await allowed.client.close();
    expect(data).toMatchObject({ verdict: 'fail', cutShort: false, adviceComplete: false });
  });

  test('cancellation ends the command, which saves its result', async () => {
    write('cancelled.yaml', SMALL);
    const controller = new AbortController();
    const onprogress = ({ message = '' }) =>
      void (/\d\d of 1000000 runs/.test(message) && controller.abort());
    const options = { signal: controller.signal, onprogress };
    const inputs = { file: join(folder, 'cancelled.yaml'), ...ENDLESS, seconds: 600 };
    await expect(call('run', inputs, options)).rejects.toThrow();
    await expect.poll(() => isRunning('cancelled.yaml'), { timeout: 30_000, interval: 300 }).toBe(false);
    expect(existsSync(join(folder, 'out/cancelled/latest/result.json'))).toBe(true);
  });

  test('a fifth call is refused while four are running, and accepted afterwards', async () => {
    write('busy.yaml', SMALL);
    const controller = new AbortController();
    const inputs = { file: join(folder, 'busy.yaml'), ...ENDLESS, seconds: 600 };
    const progress = [vi.fn(), vi.fn(), vi.fn(), vi.fn()];
    // The command of the previous test keeps its place for a moment after it has left the list of processes.
    const start = async (onprogress: () => void) => {
      const options = { signal: controller.signal, onprogress };
      while ((await call('run', inputs, options)).text.includes('running already')) await setTimeout(100);
    };
    const running = Promise.allSettled(progress.map(start));
    await vi.waitUntil(() => progress.every(({ mock }) => mock.calls.length > 0), 90_000);
    expect((await call('run', { file: 'small.yaml' })).text).toContain('4 calls are running already');
    controller.abort();
    await running;
    await expect.poll(() => isRunning('busy.yaml'), { timeout: 30_000, interval: 300 }).toBe(false);
    expect(await call('run', { file: 'small.yaml' })).toMatchObject({ isError: false });
  });

  // The server waits 25 s before it kills a command, so this one starts before the other tests.
  let stuck: ReturnType<typeof runStuck>;
  beforeAll(() => {
    stuck = runStuck();
  });

  test('a command that ignores the interrupt is killed', async () => {
    expect(await stuck).toEqual({
      isError: true,
      text: expect.stringContaining('time budget'),
      isLeft: false,
    });
  });
});

describe('the confinement', () => {
  const validated = async (file: string) => (await call('validate', { file })).text;

  test('a scenario is read only below the folder', async () => {
    for (const file of ['../project-2/small.yaml', 'away/small.yaml', 'example:../package.json'])
      expect(await validated(file)).toMatch(OUTSIDE);
    expect(await validated('here/small.yaml')).toContain('OK');
  });

  test.each(['arrivals=trace("PLACE/times.txt")', 'keys=trace("PLACE/keys.txt")'])(
    'the data of %s is read only below the folder',
    async (setting) => {
      const from = (place: string) =>
        call('estimate', { file: 'small.yaml', set: [`clients.users.${setting.replace('PLACE', place)}`] });
      expect((await from('away')).text).toMatch(OUTSIDE);
      expect(await from('here')).toMatchObject({ isError: false });
    },
  );

  test('the values of a sweep in the file are confined', async () => {
    write('swept.yaml', `${SMALL}sweep:\n  clients.users.arrivals: [ 'trace("away/times.txt")' ]\n`);
    expect(await validated('swept.yaml')).toMatch(OUTSIDE);
  });

  test('results are not written through a link, and read does not follow one', async () => {
    write('linked.yaml', SMALL);
    mkdirSync(join(folder, 'out'), { recursive: true });
    symlinkSync(neighbour, join(folder, 'out/linked'));
    const before = readdirSync(neighbour);
    expect((await call('run', { file: 'linked.yaml' })).text).toMatch(OUTSIDE);
    expect(readdirSync(neighbour)).toEqual(before);
    expect((await call('read', { id: 'out/linked/small.yaml' })).text).toMatch(OUTSIDE);
    expect((await call('read', { id: 'out/../small.yaml' })).isError).toBe(true);
  });

  test('a value is never taken for an option', async () => {
    write('--help', SMALL);
    expect(await validated('--help')).toContain('OK');
    const { text } = await call('estimate', { file: 'small.yaml', set: ['--help'] });
    expect(text).toContain('--set takes a path and a value');
    expect((await call('run', { file: 'small.yaml', out: neighbour })).isError).toBe(true);
  });

  test('code runs only with --allow-code, and a disconnect ends running commands', async () => {
    write('model.yaml', SMALL.replace('model: service', 'model: ./mark.mjs'));
    write('plugin.yaml', `${SMALL}plugins: [ ./mark.mjs ]\n`);
    write('program.yaml', SMALL.replace('model: service', 'code: ./mark.mjs'));
    write('far.yaml', SMALL.replace('model: service', 'model: ./away/mark.mjs'));
    for (const file of ['model.yaml', 'plugin.yaml', 'program.yaml'])
      expect(await validated(file)).toContain('--allow-code');

    const allowed = await connect(parent, '--allow-code', 'project');
    expect((await allowed.call('validate', { file: 'far.yaml' })).text).toMatch(OUTSIDE);
    expect(existsSync(join(folder, 'ran'))).toBe(false);
    await allowed.call('validate', { file: 'model.yaml' });
    expect(existsSync(join(folder, 'ran'))).toBe(true);

    const onprogress = vi.fn();
    const inputs = { file: join(folder, 'small.yaml'), ...ENDLESS, seconds: 600 };
    const running = allowed.call('run', inputs, { onprogress }).catch(() => {});
    await vi.waitUntil(() => onprogress.mock.calls.length > 0, 60_000);
    expect(isRunning('small.yaml')).toBe(true);
    await allowed.client.close();
    await running;
    await expect.poll(() => isRunning('small.yaml'), { timeout: 3000 }).toBe(false);
  });
});
