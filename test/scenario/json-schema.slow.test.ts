/** The JSON Schema and the parser accept the same keys, and the schema fits what commands print. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Result } from '../../src/analysis/results/result.js';
import { parseScenario } from '../../src/host/builtin.js';
import { published } from '../../src/host/cli/published.js';
import type { Json } from '../../src/kernel/json.js';
import { defineFamily } from '../../src/scenario/family.js';
import { printScenario } from '../../src/scenario/print.js';
import { scenarioJsonSchema } from '../../src/scenario/published-schema.js';
import { FAULTS } from '../../src/sim/faults/index.js';
import {
  comparison,
  sizing,
  sizingWithoutAnswer,
  tooFewCompared,
} from '../reports/pages/fixture-decisions.js';
import {
  cleanHunt,
  crowdedHunt,
  failingHunt,
  partialHunt,
  staleHunt,
} from '../reports/pages/fixture-hunts.js';
import { hockeyStick, threads } from '../reports/pages/fixture-sweeps.js';
import { TOO_SHORT } from '../support/reasons.js';
import { validate } from './json-schema-validator.js';
import { example, models } from './models.js';

const KINDS = FAULTS.map(({ name }) => name);

type Schema = { readonly [key: string]: Json };
const families = [defineFamily({ name: 'test', models: [...models.values()] })];
const schema = scenarioJsonSchema(families);
/** The schema for editors also accepts variables and the parts of a mapping, which the parser never sees. */
const resolved = scenarioJsonSchema(families, { isResolved: true });
const defs = resolved.$defs as Readonly<Record<string, Schema>>;
const read = (text: string) => parseScenario(text, { file: 'x.yaml', models });

/** The example scenario, parsed and printed again as standard YAML. */
function printed(): string {
  const result = read(example);
  if (!result.ok) throw new Error('the example is sound');
  return printScenario(result.scenario, models);
}

test('the schema accepts the example as printed', () => {
  expect(validate(schema, parse(printed()))).toEqual([]);
});

test('control: the schema rejects a malformed example', () => {
  for (const [from, to] of [
    ['duration: 60s', 'duration: 60 metres'],
    ['runs: 20', 'runs: 0'],
    ['heartbeat: 50ms', 'hartbeat: 50ms'],
    ['heartbeat: 50ms', 'heartbeat: true'],
    ['model: consensus/raft', 'model: consensus/paxos'],
    ['target: db', 'tarjet: db'],
    ['at: 10s', 'att: 10s'],
    ['name: Raft', 'nom: Raft'],
  ] as const) {
    expect(printed()).toContain(from);
    expect(validate(schema, parse(printed().replace(from, to))), to).not.toEqual([]);
  }
});

test('files with unknown keys are rejected by both the parser and the schema', () => {
  const folder = new URL('../golden/scenario-bad/', import.meta.url);
  const files = readdirSync(folder).filter(
    (file) => file.includes('unknown-key') || file === 'param-unknown.yaml',
  );
  expect(files.length).toBeGreaterThan(2);
  for (const file of files) {
    const text = readFileSync(new URL(file, folder), 'utf8');
    expect(read(text).ok).toBe(false);
    expect(validate(schema, parse(text)), file).not.toEqual([]);
  }
});

const keysOf = (of: Schema | undefined): readonly string[] =>
  Object.keys((of?.properties ?? {}) as Schema).toSorted();

/** The keys that the parser lists as known when it meets an unknown key. */
function keysAccepted(text: string, path: string): readonly string[] {
  const result = read(text);
  const problem = result.ok ? undefined : result.problems.find((one) => one.path.endsWith(path));
  return (problem?.expected ?? '').split(/, | or /).toSorted();
}

const db = 'nodes: { db: { model: consensus/raft } }\n';
const faultSchemas = (defs.fault?.anyOf ?? []) as readonly Schema[];
const places: readonly (readonly [string, string, Schema | undefined])[] = [
  ['top', `zzz: 1\n${db}`, schema],
  ['node group', 'nodes: { db: { model: consensus/raft, zzz: 1 } }', defs.nodeGroup],
  [
    'parameters',
    'nodes: { db: { model: consensus/raft, params: { zzz: 1 } } }',
    defs['params.consensus.raft'],
  ],
  [
    'parameters of a second model',
    'nodes: { b: { model: service/balancer, params: { zzz: 1 } } }',
    defs['params.service.balancer'],
  ],
  ['clock', 'nodes: { db: { model: consensus/raft, clock: { zzz: 1 } } }', partOf('clock')],
  ['disk', 'nodes: { db: { model: consensus/raft, disk: { zzz: 1 } } }', partOf('disk')],
  ['network', `${db}network: { zzz: 1 }`, defs.network],
  ['link', `${db}network: { links: [ { zzz: 1 } ] }`, defs.link],
  ['client group', `${db}clients: { app: { zzz: 1 } }`, defs.clientGroup],
  ...KINDS.map(
    (kind, index) =>
      [`fault ${kind}`, `${db}faults: [ { ${kind}: db, zzz: 1 } ]`, faultSchemas[index]] as const,
  ),
];

function partOf(key: string): Schema | undefined {
  const properties = defs.nodeGroup?.properties as Readonly<Record<string, Schema>> | undefined;
  return properties?.[key];
}

test.each(places)('%s: the parser and the schema know the same keys', (_, text, part) => {
  const accepted = keysAccepted(text, 'zzz');
  const known = keysOf(part);
  // For a long list, the message names the first keys and counts the rest.
  const more = accepted.find((key) => /^\d+ more /.test(key));
  const named = accepted.filter((key) => key !== more);
  expect(named.length + Number.parseInt(more ?? '0', 10)).toBe(known.length);
  expect(known).toEqual(expect.arrayContaining([...named]));
  expect(part?.additionalProperties).toBe(false);
});

const result: Result = {
  scenario: 'Raft',
  question: '',
  version: '0.1.0',
  seeds: ['1', '2'],
  verdict: 'pass',
  reasons: [],
  digest: '0123456789abcdef',
  informational: [{ text: 'linearizable(app)', finding: 'fail', observed: '…', checked: 12, seeds: ['3'] }],
  expectations: [
    { text: 'linearizable(app)', verdict: 'inconclusive', observed: 'budget', checked: 3, seeds: ['2'] },
  ],
  rows: [
    {
      metric: 'latency',
      of: 'app',
      operation: 'all',
      quantile: 0.99,
      value: 3.2,
      unit: 'ms',
      ciLow: null,
      ciHigh: null,
      runs: 1,
    },
  ],
  steadiness: TOO_SHORT,
  faults: [{ text: 'crash db/1 at 1s', affected: 1, unit: 'nodes crashed', idleSeeds: [] }],
  files: { report: 'out/raft/1/report.html' },
};

const outputProblems = (definition: Schema, output: object) =>
  validate(schema, published(output), definition);

test('a result matches the result schema', () => {
  expect(outputProblems(defs.result!, result)).toEqual([]);
  const { quantile: _, ...row } = result.rows[0] as Result['rows'][number];
  expect(outputProblems(defs.result!, { ...result, rows: [row] })).toEqual([]);
});

test('control: a result with an extra or a missing key is rejected', () => {
  const { digest: _, ...short } = result;
  expect(outputProblems(defs.result!, short)).not.toEqual([]);
  expect(outputProblems(defs.result!, { ...result, extra: 1 })).not.toEqual([]);
  expect(outputProblems(defs.result!, { ...result, verdict: 'maybe' })).not.toEqual([]);
});

test('every parameter comes with its documentation and default', () => {
  const properties = defs['params.consensus.raft']?.properties as Readonly<Record<string, Schema>>;
  expect(properties.electionTimeout).toMatchObject({
    default: 'uniform(150ms, 300ms)',
    description: 'Time without a heartbeat before an election.',
  });
  expect(properties.reads).toMatchObject({ enum: ['log', 'read-index', 'lease'] });
});

test('the schema and the parser agree on parameters that are mappings, lists or unlimited', () => {
  const file = (params: Json) => ({ nodes: { lb: { model: 'service/balancer', params } } });
  for (const [params, isValid] of [
    [{ room: 'unlimited', patience: 'unlimited', work: '5ms' }, true],
    [{ room: 3, work: { read: '1ms', other: 'exponential(2ms)' } }, true],
    [{ next: { lb: '30%' }, urgency: ['gold', 'silver'] }, true],
    [{ urgency: 'gold', next: {} }, true],
    [{ speed: '100Mbit/s' }, true],
    [{ speed: 'unlimited' }, true],
    [{ speed: '100Mb' }, false],
    [{ room: 0 }, false],
    [{ room: 'endless' }, false],
    [{ work: { read: '1ms' } }, false],
    [{ work: ['1ms'] }, false],
    [{ next: ['lb'] }, false],
    [{ next: { lb: 'often' } }, false],
    [{ urgency: ['gold medal'] }, false],
    [{ operations: { read: ['call lb.other', { 'if failed': ['respond no'] }], other: 'wait 2ms' } }, true],
    [{ operations: ['compute 1ms'] }, true],
    [{ operations: 5 }, false],
  ] as const) {
    const text = JSON.stringify(file(params as Json));
    expect([text, read(text).ok]).toEqual([text, isValid]);
    expect([text, validate(resolved, file(params as Json)).length === 0]).toEqual([text, isValid]);
  }
});

test('expressions come with examples, which the parser accepts', () => {
  for (const key of ['arrivals', 'keys'] as const) {
    const keywords = (defs[key]?.anyOf ?? []) as readonly { readonly examples: readonly string[] }[];
    const examples = keywords.flatMap((keyword) => keyword.examples);
    expect(examples.length).toBeGreaterThan(2);
    for (const text of examples) {
      const fields = { target: 'db', arrivals: 'poisson(1/s)', [key]: text };
      const file = JSON.stringify({ nodes: { db: { model: 'consensus/raft' } }, clients: { app: fields } });
      const read = parseScenario(file, {
        file: 'x',
        models,
        readFile: (name) => (name.includes('?') ? '1 1 0' : '1s\n2s\n'),
      });
      expect(read, text).toMatchObject({ ok: true });
    }
  }
});

describe('results of sweeps, comparisons, sizings and hunts', () => {
  test.each([
    ['sweep', defs.sweep!, [hockeyStick(), threads()]],
    ['comparison', defs.comparison!, [comparison(), tooFewCompared()]],
    ['sizing', defs.sizing!, [sizing(), sizingWithoutAnswer()]],
    ['hunt', defs.hunt!, [cleanHunt(), failingHunt(), partialHunt(), staleHunt(), crowdedHunt()]],
  ] as const)('a %s matches its schema, unless it has an extra or a missing key', (_, of, results) => {
    for (const each of results) {
      expect(outputProblems(of, each)).toEqual([]);
      const { rerun: __, ...short } = each;
      expect(outputProblems(of, short)).not.toEqual([]);
      expect(outputProblems(of, { ...each, extra: 1 })).not.toEqual([]);
    }
  });

  test('a hunt result with a malformed nested field is rejected', () => {
    const hunt = failingHunt();
    const [group] = hunt.failures;
    const { files: _, ...minimal } = group!.minimal!;
    for (const wrong of [
      { ...hunt, failures: [{ ...group, minimal }] },
      { ...hunt, failures: [{ ...group, minimal: undefined }] },
      { ...hunt, seeds: { ...hunt.seeds, asked: '1000' } },
      { ...hunt, shard: { index: 1 } },
      { ...hunt, conditions: [{ ...hunt.conditions[0], first: 1 }] },
    ])
      expect(outputProblems(defs.hunt!, wrong)).not.toEqual([]);
  });
});
