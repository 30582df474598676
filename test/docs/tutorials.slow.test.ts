/**
 * Follows the tutorials step by step, and checks the results that their text states. `installed.slow.test.ts` follows
 * the first tutorial, and `traces.slow.test.ts` the one on traces.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { mismatches, runAll, unwrapped } from '../support/documents.js';
import { projectOutside, projectWithoutCode } from '../support/outside.js';

describe('the tutorial on sizing', () => {
  const project = projectWithoutCode();
  afterAll(project.remove);
  const ran = runAll('docs/tutorials/size-a-service.md', project);

  test('each command prints what the page shows, with the expected exit code', () => {
    expect(mismatches(ran)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([1, 0, 0, 0]);
  });

  test('the service needs 3 nodes, or 4 to survive a crash, and 4 nodes sustain 144/s', () => {
    const [, size, surviving, limit] = ran.map(unwrapped);
    expect([size, surviving].map((text) => /count = (\d+)/.exec(text!)?.[1])).toEqual(['3', '4']);
    expect(/\d+\/s/.exec(limit!)?.[0]).toBe('144/s');
  });
});

describe('the tutorial on real code', () => {
  const project = projectOutside();
  afterAll(project.remove);
  const ran = runAll('docs/tutorials/real-code.md', project);

  test('the test fails as the page shows, and passes after the fix', () => {
    expect(mismatches(ran).map(({ output }) => output)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([1, 1, 0]);
  });
});

describe('the tutorial on Go', () => {
  const project = projectOutside();
  afterAll(project.remove);

  test('each flaw is found, and each fix passes', () => {
    const ran = runAll('docs/tutorials/go.md', project);
    expect(mismatches(ran).map(({ output }) => output)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([1, 0, 1, 0]);
    expect(unwrapped(ran[0]!)).toMatch(/to 1 fault and 1 operation.* from 5 to 2\..*gossip.*\(lost\)/);
    const store = join(project.folder, 'store.go');
    writeFileSync(store, readFileSync(store, 'utf8').replace('journal.Sync()', ''));
    expect(project.run('npx foretell hunt broadcast.yaml --runs 100 --no-shrink').code).toBe(1);
  });
});

describe('the tutorial on PostgreSQL', () => {
  const project = projectOutside();
  afterAll(project.remove);

  test('the test finds a negative stock, and passes after the fix', () => {
    const ran = runAll('docs/tutorials/postgres.md', project);
    expect(mismatches(ran).map(({ output }) => output)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([1, 0]);
    expect(unwrapped(ran[0]!)).toContain('"stock":-1');
  });
});
