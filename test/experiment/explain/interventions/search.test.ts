/** The search for remedies, with a screen that simulates nothing. */
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { Candidate } from '../../../../src/experiment/explain/interventions/candidate.js';
import { nearSaturation, refutedLast } from '../../../../src/experiment/explain/interventions/remedies.js';
import type { Score } from '../../../../src/experiment/explain/interventions/score.js';
import {
  createSearch,
  extended,
  type Move,
  settingsOf,
} from '../../../../src/experiment/explain/interventions/search.js';
import { smallest, withoutNeedless } from '../../../../src/experiment/explain/interventions/shrink.js';
import type { Override } from '../../../../src/scenario/settings.js';
import { scenarioOf } from '../../collapse/designs.js';

const limitOf = (resource: string, factors: readonly number[]): Candidate => ({
  factor: { subject: resource, role: 'limit', group: 'api', resource },
  steps: factors.map((factor) => ({
    label: resource,
    factor,
    settings: [{ path: resource, value: `${factor}` }],
  })),
  against: ['overload'],
  direction: 'more',
  isStated: true,
  weight: 1,
});

test('limits that are raised together may have different numbers of sizes', async () => {
  const limits = [limitOf('streams', [2]), limitOf('threads', [2, 3, 4])];
  const pressures = limits.map(({ factor }) => ({ ...factor, value: 1 }));
  const base = { distance: 1, observation: { pressures, expectations: [], missed: 0 } } as unknown as Score;
  const search = createSearch(
    limits,
    { scenario: scenarioOf('nodes: { api: { model: service } }'), failed: [], isOfSafety: false },
    { base, accepts: () => true, score: async (variants) => variants.map(() => base) },
  );
  const [together] = (await search.advance({ priorityMin: 0 }))!;
  expect(settingsOf(together!.moves).map(({ value }) => value)).toEqual(['2', '4']);
});

test('attempts that are made side by side have the same order whichever ends first', async () => {
  const limits = [limitOf('streams', [2]), limitOf('threads', [2])];
  const base = {
    distance: 1,
    observation: { pressures: [], expectations: [], missed: 0 },
  } as unknown as Score;
  const orderIfSlow = async (slow: string) => {
    const score = async ([changes]: readonly (readonly Override[])[]) => {
      if (changes![0]!.path === slow) await setImmediate();
      return [base];
    };
    const search = createSearch(
      limits,
      { scenario: scenarioOf('nodes: { api: { model: service } }'), failed: [], isOfSafety: false },
      { base, accepts: () => true, score },
    );
    await search.sideBySide(limits, (candidate) => search.attempt([{ candidate, step: 0 }]));
    return search.attempts.map(({ moves }) => settingsOf(moves)[0]!.path);
  };
  expect(await orderIfSlow('streams')).toEqual(['streams', 'threads']);
  expect(await orderIfSlow('threads')).toEqual(['streams', 'threads']);
});

test('a variant that contains a refuted change is tested after the others', () => {
  const [lucky, inert, other] = ['timeout', 'balance', 'breaker'].map((name) => ({
    candidate: limitOf(name, [2]),
    step: 0,
  }));
  const sorted = [[lucky!], [lucky!, inert!], [other!]].map((moves) => ({ moves }));
  const orderIf = (shortfall: 'unconfirmed' | undefined) => {
    const tested: { moves: Move[]; shortfall: typeof shortfall }[] = [];
    for (const { moves } of refutedLast(sorted, tested)) tested.push({ moves, shortfall });
    return tested.map(({ moves }) => sorted.findIndex((each) => each.moves === moves));
  };
  expect(orderIf('unconfirmed')).toEqual([0, 2, 1]);
  expect(orderIf(undefined)).toEqual([0, 1, 2]);
});

test.each([
  ['the largest valid size', (size: number) => size % 2 === 1 && size < 7, ['5'], 8],
  ['nothing, after three tries,', () => false, undefined, 3],
])('a change gets %s up to the generous one', (_, isValid, sizes, triesMax) => {
  const tried = new Set<string>();
  const accepts = ([setting]: readonly Override[]) =>
    tried.add(setting!.value) && isValid(Number(setting!.value));
  const moves = extended([], limitOf('nodes', [2, 3, 4, 5, 6, 7, 8, 9]), { accepts }, 8);
  expect(moves && settingsOf(moves).map(({ value }) => value)).toEqual(sizes);
  expect(tried.size).toBeLessThanOrEqual(triesMax);
});

describe('a search makes no run whose result it can infer', () => {
  const scoreOf = (pressures: object[], own: object = {}, digest = 'same') =>
    ({
      distance: 1,
      tightness: 2,
      observation: { pressures, expectations: [], missed: 0, digest },
      ...own,
    }) as unknown as Score;
  const pressure = (resource: string, value: number, more: object = {}) => ({
    group: 'api',
    resource,
    value,
    utilisation: value,
    isReached: true,
    ...more,
  });
  const PASS = { isMet: true, distance: 0, tightness: 0.5 };

  function searchOf(limits: readonly Candidate[], scoreFor: (sizes: Record<string, string>) => Score) {
    const tried: string[] = [];
    const score = async (variants: readonly (readonly Override[])[]) =>
      variants.map((changes) => {
        tried.push(changes.map(({ path, value }) => `${path}=${value}`).join());
        return scoreFor(Object.fromEntries(changes.map(({ path, value }) => [path, value])));
      });
    const search = createSearch(
      limits,
      { scenario: scenarioOf('nodes: { api: { model: service } }'), failed: [], isOfSafety: false },
      { base: scoreFor({}), accepts: () => true, score },
    );
    const exhaust = async () => {
      while (await search.advance({ priorityMin: 0 }));
      return tried;
    };
    return { search, tried, exhaust };
  }

  test.each([
    [false, []],
    [true, ['threads=4']],
  ])('if work has waited for a limit that is little used: %s, it tries %j', async (isReached, tried) => {
    const base = scoreOf([pressure('threads', 0.05, { isReached })]);
    expect(await searchOf([limitOf('threads', [4])], () => base).exhaust()).toEqual(tried);
  });

  test.each([
    ['web', []],
    ['api', ['timeout=4']],
  ])('if a timeout has expired only at %s, it tries %j at api', async (caller, tried) => {
    const factor = { subject: 'timeout', role: 'setting', group: 'api', callee: 'db' } as const;
    const longer = { ...limitOf('timeout', [4]), factor, against: ['errors' as const], extendsTimeout: true };
    const observation = { ...scoreOf([]).observation, timedOut: [{ caller, callee: 'db' }] };
    expect(await searchOf([longer], () => scoreOf([], { observation })).exhaust()).toEqual(tried);
  });

  test.each([
    ['nothing', ['threads=4']],
    ['the run', ['threads=4', 'threads=16']],
  ])('if a higher limit changes %s, it tries %j', async (what, tried) => {
    const scoreFor = ({ threads }: Record<string, string>) =>
      scoreOf([pressure('threads', 1)], {}, what === 'nothing' ? 'same' : `${threads}`);
    expect(await searchOf([limitOf('threads', [4, 16])], scoreFor).exhaust()).toEqual(tried);
  });

  test('a limit that changed nothing is tried again once another change puts pressure on it', async () => {
    const scoreFor = ({ threads, streams }: Record<string, string>) =>
      scoreOf(
        [pressure('threads', threads ? 0.1 : 0.9), pressure('streams', threads ? 0.9 : 0.3)],
        threads && streams ? PASS : {},
        `${threads}`,
      );
    const { search, exhaust } = searchOf([limitOf('threads', [4]), limitOf('streams', [4])], scoreFor);
    await exhaust();
    expect(search.attempts.filter(({ isMet }) => isMet)).toHaveLength(1);
  });

  test('a needless change is taken back without a run if the rest is known to pass', async () => {
    const [needed, needless] = ['threads', 'streams'].map((name) => ({
      candidate: limitOf(name, [4]),
      step: 0,
    }));
    const { search, tried } = searchOf([], ({ threads }) => scoreOf([], threads ? PASS : {}));
    await search.attempt([needed!]);
    const both = await search.attempt([needed!, needless!]);
    expect((await withoutNeedless(both!, search)).moves).toEqual([needed]);
    expect(tried).toEqual(['threads=4', 'threads=4,streams=4']);
  });

  test.each([
    [1, '1.5', 1],
    [2.4, '2.5', 4],
  ])(
    'if %s times a capacity is needed, shrinking finds %s in at most %i runs',
    async (needed, size, runsMax) => {
      const candidate = limitOf('threads', [1.5, 2, 2.5, 3, 4]);
      const { search, tried } = searchOf([candidate], ({ threads = '1' }) =>
        scoreOf([pressure('threads', 1 / Number(threads))], Number(threads) > needed ? PASS : {}),
      );
      const generous = await search.attempt([{ candidate, step: 4 }]);
      expect(settingsOf((await smallest(generous!, search)).moves)[0]!.value).toBe(size);
      expect(tried.length - 1).toBeLessThanOrEqual(runsMax);
    },
  );

  test('a capacity that leaves a resource saturated waits for one that does not', () => {
    const moves = [{ candidate: limitOf('threads', [2]), step: 0 }];
    const [busy, ample] = [0.97, 0.6].map((used) => ({ ...scoreOf([pressure('cores', used)], PASS), moves }));
    expect(nearSaturation([busy!, ample!])).toEqual([busy]);
    expect(nearSaturation([busy!, { ...busy! }])).toEqual([]);
  });
});
