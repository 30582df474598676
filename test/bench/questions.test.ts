/** The benchmark of questions accepts each right answer, and refuses it if any one of its parts is wrong. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FAILING_ROWS } from '../../bench/questions/failing.js';
import { ROWS } from '../../bench/questions/rows.js';
import { ROOT } from '../support/repository.js';

const PASS = { verdict: 'pass' };
const FAIL = { verdict: 'fail' };
const bound = (text: string, verdict: string, value: number | null) => ({ text, verdict, metric: { value } });
const only = (...args: Parameters<typeof bound>) => ({ expectations: [bound(...args)] });
const advice = (path: string, value: string, verdict = 'pass') => ({
  advice: [{ verdict, set: { [`nodes.${path}`]: value } }],
});
const passing = (text: string, right: number, wrong: number) => [
  { ...PASS, ...only(text, 'pass', right) },
  { verdict: 'inconclusive' },
  only(text, 'pass', wrong),
  only(text, 'pass', null),
];
const orders = (order: number, list: string) => ({
  expectations: [
    bound('availability(users.list)', list, 1),
    bound('availability(users.order)', 'fail', order),
  ],
});
const afterFault = (value: number) => ({
  phases: {
    columns: [{ kind: 'after' }],
    rows: [{ source: 'client', statistic: 'errors', values: [{ value }] }],
  },
});
const at = (group: string, resource: string) => ({ bottleneck: [{ group, resource }] });
const between = (held: number, failing: number) => ({
  load: { held },
  answer: { number: held / 60 },
  variants: [{ ...FAIL, number: failing / 60 }],
});
const reports = (limit: object, ...wrong: readonly object[]) => [
  { run: PASS, limit, missing: [] },
  { run: FAIL },
  { limit: undefined },
  { missing: ['the failure modes'] },
  ...wrong.map((each) => ({ limit: { ...limit, ...each } })),
];
const steps = (...texts: readonly string[]) => ({
  failures: [{ minimal: { chain: texts.map((text) => ({ text })) } }],
});
const READS = ['read key 0 returns 152', 'read key 0 returns null'];
const WEB_LIMITS = [
  { daily: { peak: 1270 }, ...at('postgres', 'cores') },
  { daily: { peak: 900 } },
  at('api', 'cores'),
] as const;

/** A right result, followed by changes that each make it wrong. */
const CASES: Readonly<Record<string, readonly object[]>> = {
  'catalog-10k': passing('p99(users)', 18.4, 25),
  'rare-exports': [
    { ...FAIL, ...only('p99(users.page)', 'fail', 2400), ...advice('web.params.threads', '5') },
    PASS,
    only('p99(users.page)', 'fail', 600),
    advice('web.params.threads', '16'),
    advice('web.params.threads', '5', 'inconclusive'),
    { advice: undefined },
  ],
  'nightly-invoices': passing('lag(jobs)', 2_500_000, 254_000),
  'slow-answers': [PASS, FAIL],
  'raft-ten-seconds': passing('p99(app)', 10, 40),
  'whole-day': [
    { ...PASS, sizes: [{ group: 'api', peak: 7 }] },
    FAIL,
    { sizes: [{ group: 'api', peak: 8 }] },
  ],
  'kafka-outage': passing('lag(enricher)', 125_000, 119_000),
  failover: [{ ...FAIL, ...orders(0.9, 'pass') }, PASS, orders(0.85, 'pass'), orders(0.9, 'fail')],
  'retry-storm': [
    { ...FAIL, steadiness: {}, ...afterFault(1), ...advice('inventory.params.queueLimit', '50') },
    PASS,
    afterFault(0.2),
    advice('inventory.count', '7'),
  ],
  'size-cache': [{ answer: { number: 222_572 } }, { answer: { number: 300_000 } }, { answer: null }],
  'limit-payments': [
    { ...between(140, 150), ...at('app', 'threads') },
    between(140, 144),
    between(149, 155),
    between(120, 150),
    { variants: [] },
    { answer: null },
    at('app', 'cores'),
    { bottleneck: undefined },
  ],
  'report-booking': reports(
    { load: { held: 1040 }, ...at('mailer', 'threads') },
    { load: { held: 1250 } },
    at('api', 'cores'),
  ),
  'monthly-slo': passing('availability(users)', 0.99996, 1),
  'hunt-quorum': [
    { ...FAIL, ...steps(...READS) },
    PASS,
    steps('write 152 to key 0 returns ok', ...READS),
    steps(...READS.toReversed()),
    { failures: [{ minimal: null }] },
  ],
  'hunt-raft': [PASS, FAIL],
  'readme-run': [PASS, FAIL],
  'readme-failing-run': [
    { ...FAIL, ...only('p99(users)', 'fail', 1500), ...advice('postgres.params.cores', '5') },
    PASS,
    { expectations: [] },
    advice('api.count', '5'),
  ],
  'readme-size': [{ answer: { number: 4 } }, { answer: { number: 5 } }],
  'readme-limit': WEB_LIMITS,
  'readme-report': reports(...WEB_LIMITS),
};

test.each(Object.entries(ROWS))('%s accepts only the right answer', (name, { problemsOf }) => {
  const [right, ...changes] = CASES[name]!;
  expect(problemsOf(right)).toEqual([]);
  expect(changes.filter((change) => problemsOf({ ...right, ...change }).length === 0)).toEqual([]);
  expect(problemsOf(undefined)).toEqual(['no result']);
});

test('each scenario file has a row, and each row has a file', () => {
  const files = readdirSync(`${ROOT}/bench/questions`).filter((file) => file.endsWith('.yaml'));
  const named = Object.entries(ROWS).flatMap(([name, { file }]) => (file ? [] : `${name}.yaml`));
  expect(files.toSorted()).toEqual(named.toSorted());
});

test('each failing design has a row, and each of their rows has a file', () => {
  const files = readdirSync(`${ROOT}/bench/questions/failing`).map(
    (file) => `bench/questions/failing/${file}`,
  );
  const named = Object.values(FAILING_ROWS).map(({ file }) => file);
  expect(files.toSorted()).toEqual(named.toSorted());
});

test.each([
  ['size-workers', { answer: { number: 8 } }, { answer: { number: 9 } }],
  ['size-wrong-tier', { variants: [FAIL, FAIL] }, { variants: [FAIL, PASS] }],
  [
    'size-pool',
    {
      variants: [
        { ...FAIL, number: 5 },
        { ...PASS, number: 6 },
      ],
    },
    {
      variants: [
        { ...FAIL, number: 6 },
        { ...PASS, number: 7 },
      ],
    },
  ],
])('%s accepts its known answer, and no other', (name, right, wrong) => {
  expect([right, wrong].map((each) => FAILING_ROWS[name]!.problemsOf(each).length)).toEqual([0, 1]);
});

test('a failing design is wrong if it passes, if its search is cut off, or if it loses its remedy', () => {
  const { problemsOf } = FAILING_ROWS['api-cpu']!;
  const right = { ...FAIL, ...advice('api.params.cores', '3'), diagnosis: { complete: true } };
  const changes = [{}, PASS, { diagnosis: { complete: false } }, { advice: [] }];
  expect(changes.map((change) => problemsOf({ ...right, ...change }).length)).toEqual([0, 1, 1, 1]);
});
