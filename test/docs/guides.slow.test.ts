/**
 * The commands in scenario comments and in the gallery are slow, so only their arguments are checked. The exception is
 * `foretell theory`, which is run.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { parseValues } from '../../src/scenario/sweep-values.js';
import { foretellIn } from '../support/foretell.js';
import { files, load, type Settings, urlOf } from '../support/small-scenario.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const foretell = foretellIn(ROOT);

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
