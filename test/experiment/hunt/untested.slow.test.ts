/** What a hunt says about its limits: the parts that it never exercised, and an assumption that may be missing. */
import { describe, expect, test } from 'vitest';
import { warningsOf } from '../../../reports/pages/hunt-text.js';
import { furtherRemarks, lostMemoryRemarks, untestedRemarks } from '../../../reports/pages/hunt-untested.js';
import type { HuntResult, Minimal } from '../../../src/analysis/results/hunt.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { lostMemoryIn } from '../../../src/experiment/hunt/lost-memory.js';
import { minimise } from '../../../src/experiment/hunt/minimal.js';
import { createHunt, type Surroundings } from '../../../src/experiment/hunt/tracker.js';
import { partsToExercise } from '../../../src/experiment/hunt/unexercised-parts.js';
import { casesIn, failuresIn, models, seedsUpTo } from './own-models.js';

const file = (store: string, more = '', operations = 'read: 50%, write: 50%') => `
duration: 2s
nodes: { store: { model: ${store} } }
clients: { app: { count: 2, target: store, arrivals: poisson(30/s), operations: { ${operations} }, keys: uniform(2) } }
expect: [linearizable(app)]
${more}`;

describe('the assumption never: [crash]', () => {
  const suggestedFor = (text: string) => {
    const cases = casesIn(text);
    return failuresIn(cases, 2).map((found) =>
      lostMemoryIn(minimise(cases, models, found), found.signature, cases, models),
    );
  };

  test('is suggested for a node without a disk, and keeps its other assumptions', () => {
    const lostMemory = { group: 'store', never: ['clock', 'crash'] };
    expect(suggestedFor(file('./in-memory.js, never: [clock]'))).toEqual([lostMemory, lostMemory]);
    expect(lostMemoryRemarks({ lostMemory } as unknown as Minimal)).toMatchObject([
      { label: 'Assume', options: "--set 'nodes.store.never=[clock, crash]'" },
    ]);
  });

  test.each([
    ['a node that persists and forgets something', file('./saves-rarely.js')],
    ['a crash that the file lists', file('./in-memory.js', 'faults: [{ at: 1s, for: 1ms, crash: store }]')],
    [
      'work that a crash leaves half done',
      file('./half-done.js', 'hunt: { kinds: [crash], network: as-is, workload: as-is }').replace(
        'linearizable(app)',
        'invariant(store)',
      ),
    ],
  ])('is not suggested for %s', (_, text) => {
    expect(suggestedFor(text)).toEqual([undefined, undefined]);
  });
});

describe('a hunt that passes', () => {
  function hunted(text: string, resumeAt?: number): HuntResult {
    const cases = casesIn(text);
    const options = { all: true, required: [], ownTimes: [], toExercise: partsToExercise(cases, models) };
    const run = (seed: string) => runCase(generateScenario(cases, models, seed), models);
    let hunt = createHunt(cases.variants[0]!, options);
    for (const seed of seedsUpTo(100)) {
      hunt.take(run(seed));
      if (hunt.done !== resumeAt) continue;
      const checkpoint = JSON.parse(JSON.stringify(hunt.checkpoint()));
      hunt = createHunt(cases.variants[0]!, options);
      hunt.restore(checkpoint, run);
    }
    const result = hunt.result({ minimals: new Map(), regressions: [] } as unknown as Surroundings);
    expect(result.verdict).toBe('pass');
    return result;
  }
  const textsOf = (result: HuntResult) => untestedRemarks(result).map(({ text }) => text);

  test('names the faults, handlers and operations that it never exercised, and no others', () => {
    const text = file(
      './in-memory.js, never: [crash]',
      'hunt: { kinds: [crash, pause, clock] }',
      'write: 50%, cas: 50%',
    );
    const texts = [
      'Operations that never succeeded: app.cas. Handlers that never ran: store.compact.',
      'No crash fault hit store (excluded by never). No partition fault hit store (not in hunt.kinds).',
    ];
    expect(textsOf(hunted(text))).toEqual(texts);
    expect(textsOf(hunted(text, 100))).toEqual(texts);
  });

  test('says what disk faults need if none had an effect, whichever way the model stores its data', () => {
    const result = hunted(file('./in-memory.js', 'hunt: { kinds: [disk] }'));
    expect(warningsOf(result)).toContain(
      'faults that never hit a node: disk (they affect only ctx.disk.sync, and the logs of ctx.disk at a restart)',
    );
  });

  test('control: names no fault if all of them hit', () => {
    expect(textsOf(hunted(file('./durable.js')))).toEqual(['Handlers that never ran: store.compact.']);
  });

  test('says that the run is too short for faults, and which liveness condition is not checked', () => {
    const text = file('./repeats.js, count: 2', '', 'write: 100%');
    expect(
      textsOf(hunted(text.replace('linearizable(app)', 'eventually(store.all-agree) within 1.5s'))),
    ).toEqual([
      'Liveness conditions without an expectation: store.all-have-a-value.',
      'No crash, pause, partition or clock fault hit store (the duration leaves no time before the fault-free end). No duplicate fault hit store (network.duplicate is not set).',
    ]);
  });
});

test.each([
  [{ requested: 90 }, '--runs 900'],
  [{ requested: null, timeLimit_s: 30 }, '--for 300s'],
  [{ requested: 5000, timeLimit_s: 30 }, '--runs 5000 --for 300s'],
])('the options for a longer hunt raise each limit that would end it: %j', (limits, options) => {
  const result = { verdict: 'pass', shard: null, seeds: { first: '1', done: 90, ...limits } } as HuntResult;
  expect(furtherRemarks(result)).toMatchObject([{ options }]);
});
