/** `include`, `extends`, variables and `x-` keys, with files that exist only in memory. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the notation of variables
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { builtinFamilies } from '../../../models/index.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { readDocument } from '../../../src/language/document.js';
import { printDocument } from '../../../src/language/print-document.js';
import { differencesOf } from '../../../src/scenario/differences.js';
import { modelsOf } from '../../../src/scenario/family.js';
import { formatProblems } from '../../../src/scenario/format-problems.js';
import { scenarioJsonSchema } from '../../../src/scenario/published-schema.js';
import { valuesIn } from '../../../src/scenario/settings.js';
import { compose, FILES_MAX } from '../../../src/scenario/sharing/compose.js';
import { resolvedText } from '../../../src/scenario/sharing/resolved.js';
import { validate } from '../json-schema-validator.js';

type Files = Readonly<Record<string, string>>;

const models = modelsOf(builtinFamilies);
const overrides = (set: Files) =>
  Object.entries(set).map(([path, value]) => ({ path, value, isStated: true }));
const read = (text: string, files: Files = {}, set: Files = {}) =>
  parseScenario(text, {
    file: 'main.yaml',
    models,
    readFile: (path) => files[path],
    settings: overrides(set),
  });

function scenarioOf(...input: Parameters<typeof read>) {
  const result = read(...input);
  if (!result.ok) throw new Error(formatProblems(result.problems, input[0]));
  return result.scenario;
}

function problemOf(...input: Parameters<typeof read>) {
  const result = read(...input);
  if (result.ok) throw new Error('the scenario is valid');
  return result.problems[0]!;
}

function textOf(text: string, files: Files = {}, set: Files = {}): string {
  const document = compose(text, { file: 'main.yaml', readFile: (path) => files[path] });
  if (!document.ok) throw new Error(JSON.stringify(document.problems));
  return resolvedText(document.root, overrides(set));
}

const dataOf = (...input: Parameters<typeof textOf>) => parse(textOf(...input));

const API =
  'nodes:\n  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 5ms ] } }\n';
const USERS = 'clients:\n  users: { target: api, arrivals: poisson(100/s) }\n';
const BASE = `${API}${USERS}expect:\n  - p99(users) < 100ms\n  - availability(users) > 99%\n`;
const base = { 'base.yaml': BASE };

describe('include', () => {
  test('joined files give the scenario of the single file', () => {
    const files = {
      'a/api.yaml': `name: Only the API\n${API}expect: [ p99(users) < 100ms ]`,
      'users.yaml': `${USERS}expect: [ availability(users) > 99% ]`,
    };
    expect(scenarioOf('include: [ a/api.yaml, users.yaml ]', files)).toEqual(scenarioOf(BASE));
  });

  test.each([
    ['nodes: { api: { model: service } }', 'nodes.api'],
    ['duration: 2s', 'duration'],
    ['network: { latency: 2ms }', 'network.latency'],
  ])('a second definition is an error that names both places: %s', (again, path) => {
    const files = { 'base.yaml': `${BASE}duration: 1s\nnetwork: { latency: 1ms }` };
    const problem = problemOf(`include: base.yaml\n${again}`, files);
    expect(problem).toMatchObject({ file: 'main.yaml', line: 2, path });
    expect(problem.received).toMatch(/first is at base\.yaml:\d+$/);
  });

  test('a file that two teams include is joined once', () => {
    const files = { ...base, 'a/a.yaml': 'include: ../base.yaml', 'b.yaml': 'include: ./base.yaml' };
    expect(scenarioOf('include: [ a/a.yaml, b.yaml ]', files)).toEqual(scenarioOf(BASE));
  });

  test('an error names the file that states the value, and shows its line', () => {
    const files = { 'a/api.yaml': `# The API\n${API.replace('count: 2', 'count: two')}` };
    const problem = problemOf(`include: a/api.yaml\n${USERS}`, files);
    expect(problem).toMatchObject({ file: 'a/api.yaml', line: 3, column: 33, path: 'nodes.api.count' });
    expect(formatProblems([problem])).toContain('3 |   api: { model: service, count: two');
  });

  test('an error in a setting still names the setting', () => {
    const problem = problemOf('include: base.yaml', base, { 'nodes.api.count': 'two' });
    expect(problem).toMatchObject({ file: 'main.yaml', setting: '--set nodes.api.count=two' });
  });

  test.each([
    ['include: a.yaml', 'main.yaml → a.yaml → b.yaml → main.yaml'],
    ['extends: main.yaml', 'main.yaml → main.yaml'],
  ])('a cycle is refused: %s', (text, received) => {
    const files = { 'a.yaml': 'extends: b.yaml', 'b.yaml': 'include: [ main.yaml ]' };
    expect(problemOf(text, files)).toMatchObject({ expected: 'files without a cycle', received });
  });

  test.each([
    'missing.yaml',
    '/etc/a.yaml',
    'https://example.com/a.yaml',
    'a/*.yaml',
    'a.txt',
    '"${env}.yaml"',
  ])('a file that is not one of the project is refused at its line: %s', (path) =>
    expect(problemOf(`${BASE}include:\n  - ${path}`)).toMatchObject({ line: 9, path: 'include' }),
  );

  test('an endless chain of files stops at the limit', () => {
    let count = 0;
    const document = compose('include: 0.yaml', {
      file: 'a.yaml',
      readFile: () => `include: ${++count}.yaml`,
    });
    expect(document).toMatchObject({
      ok: false,
      problems: [{ expected: expect.stringContaining('200 files') }],
    });
    expect(count).toBeLessThan(FILES_MAX);
  });
});

describe('extends', () => {
  const over = (text: string) => dataOf(`extends: base.yaml\n${text}`, base);

  test('mappings merge, lists are replaced, and null removes a key', () => {
    const { nodes } = over('nodes: { api: { count: null, params: { operations: [ wait 1ms ] } } }');
    expect(nodes).toEqual({ api: { model: 'service', params: { cores: 2, operations: ['wait 1ms'] } } });
  });

  test('a key whose lines are commented out removes nothing', () => {
    expect(over('nodes:\n  # api: null\nexpect:\n')).toEqual(parse(BASE));
  });

  test.each([
    ['[ p50(users) < 9ms ]', ['p99(users) < 100ms', 'availability(users) > 99%', 'p50(users) < 9ms']],
    ['[ p99(users) < 300ms ]', ['availability(users) > 99%', 'p99(users) < 300ms']],
    ['[ p99(users) > 1ms ]', ['p99(users) < 100ms', 'availability(users) > 99%', 'p99(users) > 1ms']],
    ['[ drop: p99(users)<100ms ]', ['availability(users) > 99%']],
    ['[ drop: availability(users) ]', ['p99(users) < 100ms']],
    ['null', undefined],
  ])('an inherited expectation goes only if the file says so: %s', (own, expected) => {
    expect(over(`expect: ${own}`).expect).toEqual(expected);
  });

  test.each([
    ['expect: []', 'write expect: null'],
    ['expect: [ drop: p50(users) ]', 'as the extended file does'],
    ['nodes: { apii: null }', 'did you mean api?'],
    ['nodes: { apii: { count: 3 } }', 'did you mean api?'],
  ])('a change that would not apply is an error: %s', (text, hint) => {
    const problem = problemOf(`extends: base.yaml\n${text}`, base);
    expect(problem).toMatchObject({ file: 'main.yaml', line: 2, hint: expect.stringContaining(hint) });
  });

  test('a file that it includes does not change the base', () => {
    const problem = problemOf('extends: base.yaml\ninclude: api.yaml', { ...base, 'api.yaml': API });
    expect(problem.path).toBe('nodes.api');
  });

  test('a setting cannot choose files', () => {
    expect(problemOf(BASE, base, { extends: 'base.yaml' }).hint).toBe('write extends in a file');
  });
});

describe('paths', () => {
  const moved = (text: string) => dataOf('include: team/a.yaml', { 'team/a.yaml': text });

  test('each kind of path stays relative to the file that states it', () => {
    const text = `plugins: [ ../p.js ]
nodes:
  a: { model: ./m.js, params: { schema: s.sql, service: empirical(t.csv, unit=ms), own: custom(./c.bin) } }
  b: { code: ./b.js, files: [ static ], env: { CONFIG: ./c.json } }
clients: { c: { driver: ./d.js, arrivals: "trace(unit=s, file='a b.txt')", keys: trace([1, 2]) } }
sweep: { nodes.a.model: [ ./n.js, service ] }`;
    const params = {
      schema: './team/s.sql',
      service: 'empirical("./team/t.csv", unit=ms)',
      own: 'custom("./team/c.bin")',
    };
    expect(moved(text)).toEqual({
      plugins: ['./p.js'],
      nodes: {
        a: { model: './team/m.js', params },
        b: { code: './team/b.js', files: ['./team/static'], env: { CONFIG: './c.json' } },
      },
      clients: {
        c: { driver: './team/d.js', arrivals: 'trace(unit=s, file="./team/a b.txt")', keys: 'trace([1, 2])' },
      },
      sweep: { 'nodes.a.model': ['./team/n.js', 'service'] },
    });
  });

  test('the folder of a program may be that of the file, or its parent', () => {
    const nodes = { a: { code: './team' }, b: { code: './' } };
    expect(moved('nodes: { a: { code: . }, b: { code: .. } }')).toEqual({ nodes });
  });

  test('a path that begins with a variable is relative to the file of the variable only if its value says so', () => {
    const files = { 'team/a.yaml': 'a: [ empirical(${data}/t.csv), empirical(${env}.csv) ]' };
    const { a } = dataOf('include: team/a.yaml\nvars: { data: ./data, env: test }', files);
    expect(a).toEqual(['empirical(./data/t.csv)', 'empirical("./team/test.csv")']);
  });
});

describe('variables', () => {
  const text = `vars: { n: 2, rate: 100 }\n${BASE.replace('count: 2', 'count: ${n}').replace('100/s', '${rate}/s')}`;

  test('the default applies, and a setting or an extending file changes it', () => {
    const changed = scenarioOf(BASE.replace('100/s', '7/s'));
    expect(scenarioOf(text)).toEqual(scenarioOf(BASE));
    expect(scenarioOf(text, {}, { 'vars.rate': '7' })).toEqual(changed);
    expect(scenarioOf('extends: base.yaml\nvars: { rate: 7 }', { 'base.yaml': text })).toEqual(changed);
    expect(valuesIn(text, overrides({ 'vars.n': '5' }))).toContainEqual({
      path: 'nodes.api.count',
      value: '5',
    });
  });

  test('a sweep varies them, and each of its values is checked', () => {
    expect(read(`${text}sweep: { vars.n: 1..3:3 }`)).toMatchObject({
      sweep: [{ path: 'vars.n', values: ['1', '2', '3'] }],
    });
    expect(problemOf(`${text}sweep: { vars.n: [ 1, two ] }`)).toMatchObject({
      line: 9,
      path: 'nodes.api.count',
    });
  });

  test('the resolved text keeps only the variables that are still varied', () => {
    const resolved = textOf(`${text}sweep: { vars.n: 1..3:3 }`);
    expect(parse(resolved).vars).toEqual({ n: 2 });
    expect(read(resolved)).toEqual(read(`${text}sweep: { vars.n: 1..3:3 }`));
  });

  test.each([
    [text.replace('${rate}', '${rate}${rat}'), {}, 'did you mean rate?'],
    [text.replace('${n}', '${n:-3}'), {}, 'its default under vars'],
    [text.replace('n: 2', 'n: 2, spare: 1'), {}, 'or remove the variable'],
    [text.replace('n: 2', 'n: null'), {}, 'needs a default'],
    [text.replace('n: 2', 'n: ${rate}'), {}, 'where they are used'],
    [text.replace(/.*/, ''), {}, 'under the top-level key vars'],
    [text, { 'vars.rat': '1' }, 'did you mean vars.rate?'],
    [text, { rate: '1' }, 'did you mean vars.rate?'],
  ])('a mistake has a hint: %#', (wrong, set, hint) =>
    expect(problemOf(wrong, {}, set).hint).toContain(hint),
  );

  test('a shared file may declare an unused variable, but a setting cannot change it', () => {
    const files = { 'vars.yaml': 'vars: { spare: 1 }' };
    expect(read(`include: vars.yaml\n${BASE}`, files).ok).toBe(true);
    expect(problemOf(`include: vars.yaml\n${BASE}`, files, { 'vars.spare': '2' }).path).toBe('vars.spare');
  });

  test('without vars every dollar sign is text, and with vars all but an opening', () => {
    expect(scenarioOf(`name: $5 $$ \${a} $\${b}\n${BASE}`).name).toBe('$5 $$ ${a} $${b}');
    expect(scenarioOf(`name: $5 $$ \${n} $\${b}\n${text}`).name).toBe('$5 $$ 2 ${b}');
  });

  test('variables cannot multiply the size of a file', () => {
    const large = `vars: { a: ${'x'.repeat(100_000)} }\nname: ${'${a}'.repeat(100_000)}\n${BASE}`;
    expect(problemOf(large).expected).toContain('at most 1 MiB');
  });
});

test('x- keys hold anchors and notes, and a group may still be named x-ray', () => {
  const text = `x-pod: &pod { model: service, count: 2 }\n${BASE.replace('model: service, count: 2', '<<: *pod, x-team: a')}`;
  expect(scenarioOf(text)).toEqual(scenarioOf(BASE));
  expect(scenarioOf(BASE.replaceAll('api', 'x-ray')).nodes[0]!.name).toBe('x-ray');
  expect(problemOf(text, {}, { 'x-pod.count': '3' }).received).toContain('unknown key');
});

test('a printed document keeps each value as it was written', () => {
  const text =
    'a: [ 007, 1.10, 1e3, 0x1F, true, "true", "007", ~, "" ]\n1: { b: , c: "x: y, #z" }\nd: |\n  two\n   lines\n';
  const plain = (source: string) =>
    JSON.stringify(readDocument(source), (key, value) =>
      /offset|exact|indent/i.test(key) ? undefined : value,
    );
  const document = readDocument(text);
  expect(plain(document.ok ? printDocument(document.root) : '')).toBe(plain(text));
});

test('differences list expectations first, and an inserted step alone', () => {
  const after = BASE.replace('[ compute', '[ wait 1ms, compute').replace('  - p99(users) < 100ms\n', '');
  expect(differencesOf(BASE, after)).toEqual([
    { path: 'expect', before: 'p99(users) < 100ms', after: undefined },
    { path: 'nodes.api.params.operations', before: undefined, after: 'wait 1ms' },
  ]);
});

describe('the schema for editors', () => {
  const schema = scenarioJsonSchema(builtinFamilies);
  const problems = (text: string) => validate(schema, parse(text));

  test.each([
    'extends: a.yaml\nnodes: { a: { count: 3, x-team: b }, b: null }\nclients: { c: { arrivals: poisson(1/s) } }',
    'extends: a.yaml\nexpect: [ drop: p99(a) ]\nfaults: null',
    'include: [ a.yaml ]\nvars: { n: 2 }\nx-pod: { a: b }',
    'duration: ${d}\nstart: ${s}\ncontinue: ${c}\nnodes: { a: { model: service, count: "${n}" } }',
  ])('accepts %s', (text) => expect(problems(text)).toEqual([]));

  test.each([
    'nodes: { a: { count: 3 } }',
    'extends: a.yaml\nnodes: { a: { cont: 3 } }',
    'start: hot',
    'continue: maybe',
  ])('control: rejects %s', (text) => expect(problems(text)).not.toEqual([]));
});
