/**
 * `foretell hunt` and `replay` end to end: a bug in a custom model is found, shrunk and
 * replayed.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { HuntResult } from '../../../src/analysis/results/hunt.js';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-hunt-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

/** Writes a register model that runs the code `save` after each write, and returns the name of its scenario file. */
function register(name: string, save: string): string {
  mkdirSync(join(DIR, 'models'), { recursive: true });
  writeFileSync(
    join(DIR, 'models', `${name}.mjs`),
    `
export const ${name} = {
  name: '${name}', about: '', source: '', leavesOut: '', params: {},
  sometimes: ['a value is replaced', 'an unreachable condition'],
  init: (saved) => ({ values: { ...saved?.values } }),
  on: {
    request(state, request, ctx) {
      const { f, key, value } = request;
      if (f === 'write') {
        if (key in state.values) ctx.sometimes('a value is replaced');
        state.values[key] = value;
        ${save}
      }
      ctx.ok(request, f === 'write' ? value : (state.values[key] ?? null));
    },
  },
};
`,
  );
  writeFileSync(
    join(DIR, `${name}.yaml`),
    `
name: ${name}
question: Does a crash lose what was acknowledged?
duration: 2s
nodes: { store: { model: ./models/${name}.mjs } }
clients:
  app: { count: 3, target: store, arrivals: poisson(100/s), operations: { read: 50%, write: 50% }, keys: uniform(3) }
expect: [ linearizable(app), p99(app) < 1ns ]
`,
  );
  return `${name}.yaml`;
}

const sound = register('sound', 'ctx.persist(state);');
const forgetful = register('forgetful', '');

const foretell = foretellIn(DIR);

/** Runs a hunt. It uses one thread unless `more` contains `--jobs`. */
function hunt(file: string, ...more: readonly string[]) {
  const { status, stdout, stderr } = foretell('hunt', file, '--json', '--no-report', '--jobs', '1', ...more);
  return { status, stderr, stdout, result: (stdout === '' ? undefined : JSON.parse(stdout)) as HuntResult };
}

describe('a model that loses unsaved writes', () => {
  const { status, result, stderr } = hunt(forgetful, '--jobs', '2');
  const [failure] = result.failures;

  test('is found, and the failed expectation is named', () => {
    expect(stderr).toBe('');
    expect(status).toBe(1);
    expect(result.verdict).toBe('fail');
    expect(result.failures.map(({ signature }) => signature)).toEqual(['linearizable(app)']);
    expect(result.seeds.done).toBe(Number(failure!.seeds[0])); // the hunt stops at the first failure
  });

  test('is shrunk to a single crash', () => {
    const { minimal } = failure!;
    expect(minimal!.finished).toBe(true);
    expect(minimal!.faults).toHaveLength(1);
    expect(minimal!.faults[0]).toMatch(/^crash /);
  });

  test('is reproduced by the printed command, from a self-contained file', () => {
    const { minimal } = failure!;
    const path = result.files.minimal!;
    expect(minimal!.replay).toBe(`foretell replay ${path}`);
    const text = readFileSync(join(DIR, path), 'utf8');
    expect(text).toContain('# linearizable(app) fails.');
    expect(text).toMatch(/model: (\.\.\/)+models\/forgetful\.mjs/);
    const again = foretell('replay', path, '--json', '--no-report');
    expect(again.status).toBe(1);
    expect(again.stderr).toBe(`reproduced the recorded run: digest ${minimal!.digest}\n`);
    expect(
      JSON.parse(again.stdout).expectations.map(({ text: expectation }: { text: string }) => expectation),
    ).toEqual(['linearizable(app)']);
    expect(foretell('replay', dirname(path), '--json', '--no-report').stdout).toContain(minimal!.digest);
    expect(foretell('replay', 'out/forgetful', '--json', '--no-report', '--png').status).toBe(1);
  });

  test('is reported as a different run if the model has changed', () => {
    const path = result.files.minimal!;
    const changed = 'changed.yaml';
    const text = readFileSync(join(DIR, path), 'utf8').replace(
      /\.\.\/.*forgetful\.mjs/,
      './models/sound.mjs',
    );
    writeFileSync(join(DIR, changed), text);
    const again = foretell('replay', changed, '--json', '--no-report');
    expect(again.status).not.toBe(1);
    expect(again.stderr).toContain('differs from the recorded one');
  });

  test('gives the same result with any number of threads', () => {
    expect(hunt(forgetful, '--jobs', '1').result).toEqual(result);
    expect(hunt(forgetful, '--jobs', '3').result).toEqual(result);
  });

  test('is found with several seeds under --all, and each seed is listed', () => {
    const all = hunt(forgetful, '--all', '--runs', '60', '--jobs', '2').result;
    expect(all.seeds.done).toBe(60);
    expect(all.failures[0]!.seeds.length).toBeGreaterThan(1);
    expect(all.failures[0]!.seeds[0]).toBe(failure!.seeds[0]);
  });

  test('is left as generated if shrinking is off', () => {
    const { minimal } = hunt(forgetful, '--no-shrink').result.failures[0]!;
    expect(minimal!.tried).toBe(0);
    expect(minimal!.after).toEqual(minimal!.before);
  });
});

describe('a correct model', () => {
  const { status, result, stderr } = hunt(sound, '--runs', '100', '--jobs', '2');

  test('is not reported as failing, however slow it is', () => {
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(result).toMatchObject({ verdict: 'pass', failures: [], reasons: [] });
    expect(result.seeds).toEqual({ first: '1', done: 100, requested: 100 });
    expect(result.operations).toBeGreaterThan(1000);
    expect(result.files.minimal).toBeUndefined();
  });

  test('reports which conditions were reached and which were not', () => {
    const seen = result.conditions.map(({ condition, seeds }) => [condition, seeds > 0]);
    expect(seen).toContainEqual(['a value is replaced', true]);
    expect(seen).toContainEqual(['an unreachable condition', false]);
  });

  test('fails under --require if a condition is never reached', () => {
    const strict = hunt(sound, '--runs', '20', '--require');
    expect(strict.status).toBe(1);
    expect(strict.result.reasons).toContainEqual({
      kind: 'never reached',
      condition: 'store: an unreachable condition',
      text: 'never reached: store: an unreachable condition',
    });
  });

  test('gets generated faults, unless the file is used unchanged', () => {
    expect(result.faults.some(({ hit }) => hit > 0)).toBe(true);
    expect(hunt(sound, '--runs', '20', '--as-is').result.faults).toEqual([]);
  });
});

describe('regression scenarios', () => {
  test('run first, and stop the hunt if one recurs', () => {
    const folder = join(DIR, 'regressions');
    mkdirSync(folder);
    const path = hunt(forgetful).result.files.minimal!;
    const text = readFileSync(join(DIR, path), 'utf8');
    const now = (model: string) => text.replace(/\.\.\/.*forgetful\.mjs/, `../models/${model}.mjs`);
    writeFileSync(join(folder, 'lost-write.yaml'), now('forgetful'));
    const back = hunt(forgetful, '--corpus', 'regressions');
    expect(back.status).toBe(1);
    expect(back.result.seeds.done).toBe(0);
    expect(back.result.regressions).toMatchObject([{ file: 'regressions/lost-write.yaml', verdict: 'fail' }]);
    writeFileSync(join(folder, 'lost-write.yaml'), now('sound'));
    const gone = hunt(sound, '--corpus', 'regressions', '--runs', '10');
    expect(gone.result.regressions).toMatchObject([{ verdict: 'pass', reasons: [] }]);
    expect(gone.result.seeds.done).toBe(10);
    rmSync(folder, { recursive: true });
  });
});

test('a hunt of a large file runs smaller cases and says so, unless the workload is kept', () => {
  const large = ['--runs', '2', '--set', 'clients.app.arrivals=constant(2000/s)'];
  const { operations, fileOperations } = hunt(sound, ...large).result;
  expect(fileOperations! / 4000).toBeCloseTo(1, 1);
  expect(operations).toBeLessThan(1100);
  const kept = hunt(sound, ...large, '--set', 'hunt.workload=as-is').result;
  expect([kept.operations > 7900, kept.fileOperations]).toEqual([true, undefined]);
});

describe('shards of a hunt', () => {
  const shard = (index: number, ...more: readonly string[]) =>
    hunt(forgetful, '--runs', '30', '--shard', `${index}/3`, ...more).result;
  const folderOf = ({ files }: HuntResult) => dirname(files.result!);
  const merge = (...results: readonly HuntResult[]) =>
    foretell('merge', ...results.map(folderOf), '--json', '--out', 'merged');
  const shards = [shard(1), shard(2), shard(3)] as const;

  test('merge to the result of the whole hunt, in any order', () => {
    const whole = hunt(forgetful, '--runs', '30', '--all').result;
    const { status, stdout, stderr } = merge(shards[2], shards[0], shards[1]);
    expect(stderr).toBe('');
    expect(status).toBe(1);
    const merged = JSON.parse(stdout) as HuntResult;
    const withoutPaths = ({ files: _files, ...result }: HuntResult) => ({
      ...result,
      failures: result.failures.map(({ minimal, ...group }) => ({ ...group, digest: minimal!.digest })),
    });
    expect(withoutPaths(merged)).toEqual(withoutPaths(whole));
    expect(foretell('replay', merged.files.minimal!, '--no-report').stderr).toContain(
      'reproduced the recorded run',
    );
  });

  test('that do not belong together are refused', () => {
    expect(merge(shards[0], shards[1])).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('no shard 3'),
    });
    expect(merge(shards[0], shards[1], shard(3, '--faults', '1')).stderr).toMatch(
      /expected scenario .*received scenario/,
    );
    expect(merge(shards[0], shards[1], shards[2], shards[2]).stderr).toContain('each shard once');
    expect(foretell('merge', sound).stderr).toContain('received malformed JSON');
  });
});

describe('usage errors', () => {
  test('a hunt needs a correctness expectation', () => {
    const text = readFileSync(join(DIR, sound), 'utf8').replace('linearizable(app), ', '');
    writeFileSync(join(DIR, 'aimless.yaml'), text);
    const { status, stderr } = hunt('aimless.yaml');
    expect(status).toBe(64);
    expect(stderr).toContain('aimless.yaml: a hunt needs a correctness expectation');
  });

  test.each([
    [['--shard', '3/2'], '--shard takes a shard number and the number of shards, such as 2/8, not "3/2"'],
    [['--faults', '6..0'], '--faults takes a number or a range, such as 0..6, not "6..0"'],
    [['--for', '5'], '--for takes a duration, such as 5s, not "5"'],
    [['--runs', '0'], '--runs takes a whole number from 1'],
    [['--corpus', 'nowhere'], 'corpus nowhere: there is no such folder'],
  ])('%j', (args, message) => {
    const { status, stderr } = hunt(sound, ...args);
    expect(status).toBe(64);
    expect(stderr).toContain(message);
    expect(stderr).not.toContain('at ');
  });

  test('replaying a folder without a failure is an error', () => {
    expect(existsSync(join(DIR, 'out/sound/latest'))).toBe(true);
    const { status, stderr } = foretell('replay', 'out/sound/latest');
    expect(status).toBe(64);
    expect(stderr).toContain('there is no minimal.yaml in this folder');
  });
});

test('--for limits the duration of a hunt', () => {
  const began = performance.now();
  const { result } = hunt(sound, '--for', '1s', '--jobs', '1');
  expect(result.seeds.done).toBeGreaterThan(10);
  expect(performance.now() - began).toBeLessThan(20_000);
});

test('--junit writes the failure as XML, and --shrink-for ends shrinking early', () => {
  const { result } = hunt(forgetful, '--junit', 'hunt.xml', '--shrink-for', '1ms', '--out', 'hasty');
  const xml = readFileSync(join(DIR, 'hunt.xml'), 'utf8');
  expect(xml).toMatch(/<failure [^>]*linearizable/);
  expect(Number(/<testcase [^>]*time="(.*?)"/.exec(xml)![1])).toBeGreaterThan(0);
  expect(result.failures[0]!.minimal!.finished).toBe(false);
});
