/** Merged shards of a hunt equal a single hunt over all seeds. Shards that do not belong together are rejected. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { HuntResult, Minimal } from '../../../src/analysis/results/hunt.js';
import type { CaseOutcome } from '../../../src/experiment/hunt/case.js';
import { keyOfPart } from '../../../src/experiment/hunt/exercised-parts.js';
import { mergeHunts } from '../../../src/experiment/hunt/merge.js';
import { createHunt, type HuntOptions } from '../../../src/experiment/hunt/tracker.js';
import type { LostRun } from '../../../src/experiment/run/job.js';
import { seedAt, seedIndex, shardOf } from '../../../src/experiment/run/seeds.js';
import { sumDigests } from '../../../src/kernel/digest.js';
import { SECOND } from '../../../src/kernel/time.js';
import { scenario } from '../../support/runs.js';

const KINDS = ['partition', 'crash', 'pause', 'disk'];
const CONDITIONS = ['a snapshot is installed', 'a vote is lost', 'a leader is elected'];
const SIGNATURES = ['linearizable(app)', 'invariant(db): leader-completeness', 'invariant(db): log-matching'];

const OWN_TIMES = [
  { name: 'db.lease', length: 500 * SECOND },
  { name: 'db.heartbeat', length: SECOND },
];

const PARTS = ['vote', 'append', 'snapshot'].map((name) => ({ kind: 'handler', group: 'db', name }) as const);

type Outcome = Omit<CaseOutcome, 'seed'> | { readonly kind: 'lost'; readonly why: string };

const kinds = fc.subarray(KINDS);
const digest = fc
  .array(fc.integer({ min: 0, max: 15 }), { minLength: 16, maxLength: 16 })
  .map((digits) => digits.map((digit) => digit.toString(16)).join(''));
const failure = fc
  .constantFrom(...SIGNATURES)
  .chain((signature) =>
    fc
      .integer({ max: 99, min: 0 })
      .map((n) => ({ signature, explanation: `${signature}, case ${n}`, context: '', at: n, expect: [] })),
  );
const outcome: fc.Arbitrary<Outcome> = fc.oneof(
  { arbitrary: fc.constant({ kind: 'lost', why: 'out of memory' } as const), weight: 1 },
  {
    arbitrary: fc.record<Omit<CaseOutcome, 'seed'>>({
      kind: fc.constant('case'),
      digest,
      events: fc.nat(1e9),
      operations: fc.nat(500),
      activity: fc.record({ periods: fc.constant(20), progressing: fc.nat(20), stuck: fc.nat(1) }),
      failures: fc.oneof({ arbitrary: fc.constant([]), weight: 4 }, fc.array(failure, { maxLength: 2 })),
      expectations: fc
        .tuple(fc.nat(90), fc.nat(9))
        .map((counts) =>
          counts.map((checked, i) => ({ expectation: ['invariant(db)', 'linearizable(app)'][i]!, checked })),
        ),
      unknown: fc.option(fc.constantFrom('ran out of budget', 'stopped'), { nil: undefined, freq: 6 }),
      conditions: fc.tuple(...CONDITIONS.map(() => fc.tuple(fc.nat(2), kinds))).map((all) =>
        all.map(([times, during], i) => ({
          group: 'db',
          condition: CONDITIONS[i]!,
          times,
          during: times === 0 ? [] : during.toSorted(),
        })),
      ),
      exercised: fc.subarray(PARTS.map(keyOfPart), { maxLength: 1 }),
      faults: fc.array(
        fc.record({ kind: fc.constantFrom(...KINDS), hit: fc.boolean(), length: fc.nat(1000 * SECOND) }),
        { maxLength: 6 },
      ),
    }),
    weight: 20,
  },
);

interface Campaign {
  readonly first: string;
  readonly outcomes: readonly Outcome[];
  readonly required: HuntOptions['required'];
  readonly of: number;
}

const campaign: fc.Arbitrary<Campaign> = fc.record({
  first: fc.constantFrom('1', '998', 'abc', '007', 'x/3'),
  outcomes: fc.array(outcome, { maxLength: 40 }),
  required: fc.constantFrom<HuntOptions['required'][]>(
    'all',
    [],
    ['db: a vote is lost during crash', 'db: a leader is elected'],
  ),
  of: fc.integer({ min: 1, max: 7 }),
});

/** The result of a hunt with these outcomes, or of one shard of it. */
function hunted({ first, outcomes, required }: Campaign, shard: Shard | null = null): HuntResult {
  const hunt = createHunt(scenario(), { all: true, required, ownTimes: OWN_TIMES, toExercise: PARTS });
  const seeds = shardOf(first, outcomes.length, shard?.index, shard?.of);
  for (let i = 0; i < seeds.length; i++) {
    const seed = seeds.at(i)!;
    hunt.take({ ...outcomes[seedIndex(first, seed)]!, seed } as CaseOutcome | LostRun);
  }
  const regressions: HuntResult['regressions'] = [
    { file: 'regressions/old.yaml', verdict: 'pass', reasons: [] },
  ];
  return hunt.result({
    version: '0.1.0',
    file: 'x.yaml',
    source: 'abc',
    shard: shard && { ...shard, rerunAll: 'foretell hunt x.yaml --all --set a=b' },
    regressions,
    files: {},
    first,
    requested: outcomes.length,
    rerun: `foretell hunt x.yaml --all${flag(shard)} --set a=b`,
    minimals: new Map(hunt.found.map(({ signature, seeds: [seed = ''] }) => [signature, minimal(seed)])),
  });
}

type Shard = { readonly index: number; readonly of: number };

const flag = (shard: Shard | null): string => (shard === null ? '' : ` --shard ${shard.index}/${shard.of}`);

const minimal = (seed: string): Minimal => {
  const size = { faults: 1, operations: 2, clients: 1, nodes: 3, duration_s: 1 };
  const rest = {
    explanation: '',
    context: '',
    tried: 9,
    finished: true,
    faults: [],
    replay: 'foretell replay',
    files: {},
  };
  return { seed, digest: '0'.repeat(16), before: size, after: size, network: [], chain: [], ...rest };
};

const shardsOf = (of: Campaign, count = of.of): readonly HuntResult[] =>
  Array.from({ length: count }, (_, i) => hunted(of, { index: i + 1, of: count }));

/** A hunt of twelve seeds in three shards. Seeds 4 and 11 fail. */
const example: Campaign = {
  first: '1',
  of: 3,
  required: [],
  outcomes: Array.from({ length: 12 }, (_, i) => ({
    kind: 'case' as const,
    digest: `${i % 10}`.repeat(16),
    events: 10,
    operations: 5,
    activity: { periods: 20, progressing: i, stuck: i % 2 },
    failures:
      i === 3 || i === 10
        ? [{ signature: 'linearizable(app)', explanation: `${i}`, context: '', at: 1, expect: [] }]
        : [],
    expectations: [{ expectation: 'linearizable(app)', checked: 5 }],
    unknown: undefined,
    conditions: [{ group: 'db', condition: 'a vote is lost', times: i === 5 ? 1 : 0, during: ['crash'] }],
    exercised: [],
    faults: [],
  })),
};

describe('merging', () => {
  test('all shards, in any order, gives the full result byte for byte', async () => {
    await fc.assert(
      fc.property(campaign, fc.iterator(fc.nat(), { minLength: Infinity }), (of, noise) => {
        const parts = shardsOf(of)
          .map((part) => ({ part, at: noise.next().value as number }))
          .sort((a, b) => a.at - b.at)
          .map(({ part }) => part);
        const merged = mergeHunts(parts);
        expect(merged.ok && JSON.stringify(merged.result)).toBe(JSON.stringify(hunted(of)));
      }),
      { seed: 4, numRuns: 300 },
    );
  });

  test('control: changing the outcome of a seed changes the digest', async () => {
    await fc.assert(
      fc.property(campaign, digest, (of, other) => {
        const [first, ...rest] = of.outcomes;
        if (first?.kind !== 'case' || first.digest === other) return;
        const changed = mergeHunts(shardsOf({ ...of, outcomes: [{ ...first, digest: other }, ...rest] }));
        expect(changed.ok && changed.result.digest).not.toBe(hunted(of).digest);
      }),
      { seed: 5, numRuns: 100 },
    );
  });

  test('control: swapping the outcomes of two seeds changes the digest', () => {
    const [a, b, ...rest] = example.outcomes;
    const swapped = { ...example, outcomes: [b!, a!, ...rest] };
    expect(hunted(swapped).digest).not.toBe(hunted(example).digest);
  });

  test('a failure is reported as it occurred for its first seed', () => {
    const merged = mergeHunts(shardsOf(example));
    expect(merged).toMatchObject({
      ok: true,
      result: {
        verdict: 'fail',
        shard: null,
        seeds: { first: '1', done: 12, requested: 12 },
        failures: [{ seeds: ['4', '11'], explanation: '3', minimal: { seed: '4' } }],
        conditions: [{ seeds: 1, first: '6', during: [{ kind: 'crash', seeds: 1 }] }],
        rerun: 'foretell hunt x.yaml --all --set a=b',
      },
    });
  });
});

describe('shards that do not belong together are rejected', () => {
  const [one, two, three] = shardsOf(example) as [HuntResult, HuntResult, HuntResult];
  const refused: readonly (readonly [string, readonly HuntResult[], RegExp, number | undefined])[] = [
    ['no shards', [], /shards of a hunt, received none/, undefined],
    ['a whole hunt', [one, hunted(example)], /a shard of a hunt, received a whole hunt/, 1],
    ['another version', [one, { ...two, version: '9' }, three], /foretell 0.1.0, received foretell 9/, 1],
    ['another scenario', [one, two, { ...three, source: 'abd' }], /\(abc\), received .*\(abd\)/, 2],
    ['a different shard count', [one, shardsOf(example, 4)[1]!], /shard count 3, received shard count 4/, 1],
    [
      'other seeds',
      [one, { ...two, seeds: { ...two.seeds, first: '2' } }],
      /seed 1, received first seed 2/,
      1,
    ],
    [
      'fewer seeds',
      [one, { ...two, seeds: { ...two.seeds, requested: 11 } }],
      /12, received number of seeds 11/,
      1,
    ],
    ['a duplicate shard', [one, two, one, three], /each shard once, received shard 1\/3 twice/, 2],
    ['a missing shard', [three, one], /all 3 shards, received no shard 2/, undefined],
    [
      'seeds of another shard',
      [{ ...one, failures: two.failures }, two, { ...three, inconclusive: [{ seed: '2', why: 'x' }] }],
      /seeds of shard 3\/3, received seed 2/,
      2,
    ],
    [
      'conflicting verdicts of a regression scenario',
      [one, two, { ...three, regressions: [{ ...three.regressions[0]!, verdict: 'fail' }] }],
      /old.yaml: pass, received .*old.yaml: fail/,
      2,
    ],
  ];
  test.each(refused)('%s', (_, results, message, at) => {
    const merged = mergeHunts(results);
    expect(merged.ok).toBe(false);
    const problems = merged.ok ? [] : merged.problems;
    const found = problems.filter((problem) =>
      message.test(`${problem.expected}, received ${problem.received}`),
    );
    expect(found.map((problem) => problem.at)).toEqual([at]);
    for (const { hint } of problems) expect(hint).not.toBe('');
  });

  test('control: the unmodified shards merge', () => {
    expect(mergeHunts([three, one, two]).ok).toBe(true);
  });
});

test('mapping a seed to its position inverts mapping a position to its seed', async () => {
  const first = fc.oneof(fc.nat().map(String), fc.constantFrom('abc', 'a/2', '007', ''), fc.string());
  await fc.assert(
    fc.property(first, fc.nat(5000), (text, index) => {
      expect(seedIndex(text, seedAt(text, index))).toBe(index);
    }),
    { seed: 6 },
  );
  for (const unrelated of ['0', 'x', '1.5', '1e3', '', '-1']) expect(seedIndex('1', unrelated)).toBe(-1);
  for (const unrelated of ['abcd', 'abc/1', 'abc/x', 'x']) expect(seedIndex('abc', unrelated)).toBe(-1);
});

test('digests combine in any order and grouping, and differ for different inputs', async () => {
  await fc.assert(
    fc.property(fc.array(digest, { minLength: 1 }), fc.nat(), (all, cut) => {
      const at = cut % all.length;
      const head = all.slice(0, at);
      const tail = all.slice(at);
      expect(sumDigests([sumDigests(tail), sumDigests(head)])).toBe(sumDigests(all));
      expect(sumDigests([...all, '0000000000000001'])).not.toBe(sumDigests(all));
    }),
    { seed: 7 },
  );
  expect(sumDigests([])).toBe('0000000000000000');
  expect(sumDigests(['ffffffffffffffff', '0000000000000002'])).toBe('0000000000000001');
  expect(() => sumDigests(['xyz'])).toThrow('16 hex digits');
});
