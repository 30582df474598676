/**
 * Follows the tutorials step by step, and checks the results that their text states. `installed.slow.test.ts` follows
 * the first tutorial, and `traces.slow.test.ts` the one on traces.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { blocksOf, mismatches, runAll, unwrapped } from '../support/documents.js';
import { once } from '../support/once.js';
import { projectOutside } from '../support/outside.js';

describe('the tutorial on models', () => {
  const TUTORIAL = 'docs/tutorials/write-a-model.md';
  const project = projectOutside();
  afterAll(project.remove);
  const ran = once(() => runAll(TUTORIAL, project));
  const withText = (text: string) => ran().filter(({ command }) => command.includes(text));
  const codesOf = (text: string) => withText(text).map(({ code }) => code);

  test('the commands print what is shown', () => expect(mismatches(ran())).toEqual([]));

  test('the bug needs a fault, and both the hunt and the property test find it', () => {
    expect(ran().slice(0, 3)).toMatchObject([{ code: 0 }, { code: 1 }, { code: 1 }]);
  });

  test('the fixed model passes the property test, the other tests and all hunts', () => {
    expect(codesOf('register.test.js')).toEqual([1, 0]);
    const others = ['more.test.js', 'honest.mjs', 'hunted.yaml', 'monitored.mjs', 'searched.yaml'];
    expect(others.flatMap(codesOf)).toEqual([0, 0, 0, 0, 0]);
  });

  test('a service that calls another passes, but fails if it retries writes', () => {
    expect(codesOf('front.yaml')).toEqual([0, 1]);
  });

  test('the nodes eventually agree, but not without repeated announcements', () => {
    expect(codesOf('highest.yaml')).toEqual([0, 1]);
    expect(withText('highest.yaml')[1]!.output).toMatch(/all-agree became false/);
  });

  test.each([1, 2])('the replay that command %d prints can be pasted, and reproduces the failure', (i) => {
    const [, command] = /Replay: (npx foretell replay \S+)/.exec(ran()[i]!.output)!;
    const buggy = blocksOf(TUTORIAL).find(({ file }) => file === 'register.mjs')!;
    writeFileSync(join(project.folder, 'register.mjs'), buggy.text);
    const { output } = project.run(command!);
    expect(output).toMatch(/^FAIL/m);
    expect(output).toMatch(/reproduced the recorded run/);
  });
});

describe('the tutorial on real code', () => {
  const project = projectOutside({ without: ['fast-check'] });
  afterAll(project.remove);

  test('the tests find a lost like and a negative stock, and pass after the fixes', () => {
    const ran = runAll('docs/tutorials/real-code.md', project);
    expect(mismatches(ran).map(({ output }) => output)).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([1, 1, 0, 1, 0]);
    expect(unwrapped(ran[1]!)).toContain('504');
    expect(unwrapped(ran[3]!)).toContain('"stock":-1');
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
