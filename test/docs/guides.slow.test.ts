/**
 * Runs the code blocks of the tutorials and the how-to guides; see support/documents.ts.
 *
 * The commands in scenario comments and in the gallery are slow, so only their arguments are checked. The exception is
 * `foretell theory`, which is run.
 */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { parseValues } from '../../src/scenario/sweep-values.js';
import { blocksOf, matchesPrinted, mismatches, type Ran, runAll } from '../support/documents.js';
import { foretellIn } from '../support/foretell.js';
import { projectOutside, projectWithoutCode } from '../support/outside.js';
import { files, load, type Settings, urlOf } from '../support/small-scenario.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const foretell = foretellIn(ROOT);

describe('the model tutorial', () => {
  const project = projectOutside({ without: ['fast-check', 'vitest'] });
  afterAll(project.remove);
  const ran = runAll('docs/tutorials/write-a-model.md', project);

  test('the commands print what is shown', () => expect(mismatches(ran)).toEqual([]));

  test('the model with the bug fails', () => {
    expect(ran[0]!.output).toMatch(/^FAIL/);
    expect(ran[0]!.code).toBe(1);
  });

  test('the fixed model passes', () => {
    expect(ran[1]!.output).toMatch(/^PASS/);
    expect(ran[1]!.code).toBe(0);
  });

  test.each([2, 3, 4, 5, 6])('hunts of the fixed model pass: command %d', (i) => {
    expect(ran[i]!.output).toMatch(/^PASS/);
    expect(ran[i]!.code).toBe(0);
  });

  test('a service that calls another passes, but fails if it retries writes', () => {
    expect(ran[7]).toMatchObject({ command: 'npx foretell run front.yaml', code: 0 });
    expect(ran[8]).toMatchObject({ code: 1 });
    expect(ran[8]!.output).toMatch(/^FAIL/);
    expect(ran[8]!.output).toContain('with seed 2.');
  });

  test('the nodes eventually agree, but not without repeated announcements', () => {
    expect(ran.slice(9, 11).map(({ code }) => code)).toEqual([0, 1]);
    expect(ran[10]!.output).toMatch(/all-agree became false/);
  });

  test('a command that is printed can be pasted', () => {
    const [, again] = /Replay: (npx foretell .+)$/m.exec(ran[0]!.output)!;
    expect(project.run(again!).output).toContain('A register that saves now and then');
  });
});

test('the guide to the exhaustive search passes within two operations, and fails with three', () => {
  const project = projectOutside({ without: ['fast-check', 'vitest'] });
  const ran = runAll('docs/how-to/exhaustive-search.md', project);
  project.remove();
  expect([mismatches(ran), ran.map(({ code }) => code)]).toEqual([[], [0, 1]]);
});

describe('the page on property tests', () => {
  const project = projectOutside();
  afterAll(project.remove);
  const ran = runAll('docs/tutorials/property-tests.md', project);

  test.each(ran)('$command prints what the page shows', ({ printed, output }) => {
    expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
  });

  test('the property fails for the model with the bug, and passes for the fixed one', () => {
    expect(ran.map(({ code }) => code)).toEqual([1, 0, 0]);
  });

  test('the failing case is saved as a scenario file that reproduces the failure', () => {
    const [{ output }] = ran as [Ran];
    const command = output.match(/Replay: (npx foretell replay \S+)/)![1]!;
    const buggy = blocksOf('docs/tutorials/property-tests.md').find(({ file }) => file === 'register.mjs')!;
    writeFileSync(join(project.folder, 'register.mjs'), buggy.text);
    const replayed = project.run(command);
    expect(replayed.output).toMatch(/^FAIL/m);
    expect(replayed.output).toMatch(/reproduced the recorded run/);
  });
});

describe('the page on histories', () => {
  const project = projectOutside({ without: ['fast-check', 'vitest'] });
  afterAll(project.remove);
  const ran = runAll('docs/how-to/check-a-history.md', project);

  test.each(ran)('$command prints what the page shows', ({ printed, output }) => {
    expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
  });

  test('the harness finds the stale replica, and mistakes in the history are reported', () => {
    expect(ran.map(({ code }) => code)).toEqual([0, 1, 1, 1]);
    expect(ran[3]!.output).toMatch(
      /not in time order[\s\S]*milliseconds since 1970[\s\S]*completed write "OK"/,
    );
  });
});

test('the guide to daily traffic prints what it shows', () => {
  const project = projectWithoutCode();
  const [{ printed, output }] = runAll('docs/how-to/daily-traffic.md', project) as [Ran];
  project.remove();
  expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
});

test.each(['estimate', 'rare-events'])('the guide to %s prints what it shows', (guide) => {
  const project = projectWithoutCode();
  const [{ printed, output }] = runAll(`docs/how-to/${guide}.md`, project, { hasReports: true }) as [Ran];
  project.remove();
  expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
});

test('the guide to cost prints what it shows', () => {
  const project = projectWithoutCode();
  const ran = runAll('docs/how-to/cost.md', project);
  project.remove();
  expect(ran.map(({ code }) => code)).toEqual([0, 0]);
  for (const { printed, output } of ran)
    expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
});

test('the guide to pods prints what it shows', () => {
  const project = projectWithoutCode();
  const ran = runAll('docs/how-to/size-pods.md', project);
  project.remove();
  expect(ran.map(({ code }) => code)).toEqual([1, 0]);
  for (const { printed, output } of ran)
    expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
});

/** Command lines in comments of scenarios and in the gallery, each with the document that contains it. */
const COMMANDS = [
  'reports/gallery/README.md',
  ...files.map((file) => relative(ROOT, urlOf(file).pathname)),
].flatMap((document) =>
  [
    ...readFileSync(join(ROOT, document), 'utf8')
      .replace(/ \\\n#? */g, ' ')
      .matchAll(/^#? {4,}(foretell .+)$/gm),
  ].map((match) => ({ document, command: match[1]! })),
);

/** The arguments of a command line, without their quotes. */
const argumentsOf = (line: string): readonly string[] =>
  [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map((match) => match[1] ?? match[2] ?? match[3]!);

/** The error in a command, if one can be found without running it. Only `theory` is fast enough to run. */
function errorIn(line: string): string | undefined {
  const args = argumentsOf(line);
  const [, command, path] = args;
  if (command === 'theory') {
    const { status, stderr } = foretell(...args.slice(1));
    return status === 0 ? undefined : stderr;
  }
  const scenarios = args.filter((arg) => arg.endsWith('.yaml'));
  const missing = scenarios.find((file) => !existsSync(join(ROOT, file)));
  if (missing !== undefined || path === undefined) return `no file ${missing}`;
  const file = path.replace(/^(test\/)?scenarios\//, '');
  const given = (option: string) => args.flatMap((arg, i) => (arg === option ? [args[i + 1]!] : []));
  const settings = [
    ...[...given('--set'), ...given('--vary')].flatMap(valuesOf),
    ...given('--slo').map((slo) => ({ expect: JSON.stringify([slo]) })),
  ];
  const wrong = settings.map((setting) => load(file, setting)).find((parsed) => !parsed.ok);
  return wrong === undefined ? undefined : JSON.stringify(wrong);
}

/** The settings to validate: both ends of `path=1..9` or `path=pool(1..9)`, each value of a list, or the value 2 if only a path is given. */
function valuesOf(text: string): readonly Settings[] {
  const path = text.replace(/=.*/, '');
  const values = /=(.*)/.exec(text)?.[1];
  if (values === undefined) return [{ [path]: '2' }];
  const [, before, low, high, after] = /^(.*\()(\d+)\.\.(\d+)(\).*)$/.exec(values) ?? [];
  if (before !== undefined) return [low, high].map((end) => ({ [path]: `${before}${end}${after}` }));
  const steps = parseValues(values.replace(/^(\w+\.\.\w+)$/, '$1:2'));
  return steps.ok ? steps.value.map((value) => ({ [path]: value })) : [{ [path]: values }];
}

test('commands in scenarios and in the gallery have correct arguments', () => {
  expect(COMMANDS.length).toBeGreaterThan(20);
  const found = COMMANDS.map(({ document, command }) => ({ document, command, errorIn: errorIn(command) }));
  expect(found.filter((each) => each.errorIn !== undefined)).toEqual([]);
  const [file] = files.filter((name) => name.includes('api-servers'));
  expect(errorIn(`foretell sweep scenarios/${file} --set nodes.api.params.server=1,2`)).toContain('servers');
  expect(errorIn('foretell run scenarios/nowhere.yaml')).toBeDefined();
  expect(errorIn('foretell theory M/M/c --servers none')).toBeDefined();
});

test('the gallery has 25 pictures, and its script draws all of them', () => {
  const shown = [
    ...readFileSync(join(ROOT, 'reports/gallery/README.md'), 'utf8').matchAll(/\]\((\S+)\.svg\)/g),
  ];
  const script = readFileSync(join(ROOT, 'test/docs/gallery.mjs'), 'utf8');
  expect(shown).toHaveLength(25);
  const stored = readdirSync(join(ROOT, 'reports/gallery')).filter((name) => name.endsWith('.svg'));
  const named = shown.map((match) => match[1]!).filter((name) => !name.startsWith('designs/'));
  expect(stored.sort()).toEqual(named.map((name) => `${name}.svg`).sort());
  expect(named.filter((name) => !script.includes(`'${name}'`))).toEqual([]);
});

test('the gallery has one picture for each design (run npm run gallery)', () => {
  const namesIn = (folder: string) => readdirSync(join(ROOT, folder)).map((name) => name.split('.')[0]);
  expect(namesIn('reports/gallery/designs').sort()).toEqual(namesIn('scenarios/designs').sort());
});

test('the remedy that the guide to failing designs shows makes its scenario pass', () => {
  const project = projectWithoutCode();
  const ran = runAll('docs/how-to/fix-a-failing-design.md', project);
  project.remove();
  expect(mismatches(ran)).toEqual([]);
  expect(ran.map(({ code }) => code)).toEqual([1, 0]);
});
