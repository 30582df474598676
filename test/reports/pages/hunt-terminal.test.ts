/** Terminal output of a hunt: failures and their replay commands, then coverage, with nothing hidden. */
import { describe, expect, test } from 'vitest';
import { huntSummary } from '../../../reports/pages/hunt-page.js';
import type { HuntResult } from '../../../src/analysis/results/hunt.js';
import { cleanHunt, crowdedHunt, failingHunt, partialHunt, staleHunt } from './fixture-hunts.js';

const plain = { width: 80, color: false, verbose: true };
const escapes = new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g');
/** Text that a golden file covers is not checked again. */
const golden = [
  ['fail', failingHunt],
  ['pass', cleanHunt],
  ['inconclusive', partialHunt],
] as const;

describe('in 80 columns', () => {
  for (const [name, hunt] of golden) {
    test(`a hunt that is ${name} matches its golden file`, async () => {
      await expect(huntSummary(hunt(), plain)).toMatchFileSnapshot(`../../golden/summary-hunt-${name}.txt`);
    });
  }
});

for (const [name, hunt] of [
  ...golden,
  ['crowded', crowdedHunt],
  ['stale', staleHunt],
  ['without conditions', () => cleanHunt({ conditions: [], faults: [] })],
] as const) {
  test(`${name}: fits the width, has no trailing spaces, and has the same text in colour`, () => {
    for (let width = 40; width <= 120; width += 8) {
      const text = huntSummary(hunt(), { width, color: false, verbose: true });
      for (const line of text.split('\n'))
        if (!/^(report|result| +(Repeat the hunt|Replay): )/.test(line))
          expect(line.length, line).toBeLessThanOrEqual(width);
      expect(text).not.toMatch(/ \n|NaN|Infinity|undefined|null/);
      expect(text.endsWith('\n')).toBe(true);
      expect(huntSummary(hunt(), { width, color: true, verbose: true }).replace(escapes, '')).toBe(text);
    }
  });
}

test('a pass refers only to what was run, and a weak pass has a warning', () => {
  const text = huntSummary(cleanHunt(), plain);
  expect(text).toContain('1,000 seeds, 213,452 operations, no failure');
  expect(text).toContain('never reached: db: a torn entry is found');
  expect(text).toContain('Warning: Faults that never hit a node: disk');
  const short = cleanHunt({ seeds: { first: '1', done: 12, requested: 1000 } });
  expect(huntSummary(short, plain)).toContain('Only 12 of 1,000 seeds were run');
});

test('a hunt without anything to warn of does not warn', () => {
  const calm = cleanHunt({ conditions: [], faults: [] });
  expect(huntSummary(calm, plain)).not.toContain('Warnings');
});

test('inconclusive runs are named, and never counted as passing', () => {
  const text = huntSummary(partialHunt(), plain);
  expect(text.startsWith('INCONCLUSIVE')).toBe(true);
  expect(text).toContain(
    'Shard 2 of 4: 203 of 250 seeds, 43,201 operations, no failure, 2 runs\n      inconclusive',
  );
  expect(text).toMatch(/stopped: 2,000,000 events before the end +2 +6, 10/);
});

test('a past failure that recurs is not reported as new', () => {
  const text = huntSummary(staleHunt(), plain);
  expect(text).toContain('0 seeds, 0 operations, no new failure, 1 past failure recurred');
  expect(text).toContain('Replayed 1 past failure; 1 did not pass');
});

test('a failure that could not be shrunk in time is marked', () => {
  const [lost] = failingHunt().failures;
  const shown = (tried: number, finished: boolean) =>
    huntSummary(
      failingHunt({ failures: [{ ...lost!, minimal: { ...lost!.minimal!, tried, finished, faults: [] } }] }),
      plain,
    ).replace(/\s+/g, ' ');
  expect(shown(183, false)).toContain('in 183 runs; shrinking stopped at its limit');
  expect(shown(0, false)).toContain('Not shrunk');
});

test('a case that was not shrunk is not called minimal, and its faults are not called the cause', () => {
  const [lost] = failingHunt().failures;
  const minimal = { ...lost!.minimal!, tried: 0, finished: false, settings: ['app.attempts from 3 to 1'] };
  for (const verbose of [false, true]) {
    const hunt = failingHunt({ failures: [{ ...lost!, minimal }] });
    const text = huntSummary(hunt, { ...plain, verbose }).replace(/\s+/g, ' ');
    expect(text).toContain('The generated case changes app.attempts');
    expect(text).not.toMatch(/Cause:|The minimal scenario changes/);
  }
});

test('a hunt states its progress, and warns only if the system is often stuck', () => {
  const textWith = (stuck: number) =>
    huntSummary(cleanHunt({ activity: { periods: 1000, progressing: 640, stuck } }), {
      width: 200,
      color: false,
      verbose: false,
    }).replace(/\s+/g, ' ');
  expect(textWith(3)).toContain('succeeded during 64 % of the time');
  expect(textWith(3)).not.toContain('downMax');
  expect(textWith(290)).toMatch(/stayed stuck after the faults in 29 % of the seeds.*downMax/);
});

test('a hunt of programs names a stuck seed, and gives no advice that applies only to models', () => {
  const activity = { periods: 1000, progressing: 640, stuck: 290, firstStuck: '17' };
  const faults = [{ kind: 'slow', drawn: 3, hit: 0, count: 6, longest_s: 1 }];
  const textWith = (more: object) =>
    huntSummary(cleanHunt({ activity: { ...activity, ...more }, faults }), plain).replace(/\s+/g, ' ');
  expect(textWith({})).toMatch(/downMax.*never hit a node: slow/);
  expect(textWith({ successes: [] })).toContain('first with seed 17');
  expect(textWith({ successes: [] })).not.toMatch(/downMax|never hit a node/);
});

test('a hunt in which nothing succeeds begins with the error, and does not suggest a liveness bug', () => {
  const successes = [{ operation: 'app.read', count: 0, seed: '1', error: 'HTTP 404' }];
  const activity = { periods: 1000, progressing: 0, stuck: 290, successes };
  const text = huntSummary(cleanHunt({ verdict: 'inconclusive', activity }), { ...plain, verbose: false });
  expect(text.split('\n\n')[0]).toContain('app.read never succeeded: HTTP 404.');
  expect(text).not.toContain('downMax');
});

test('--verbose prints a long chain to its end', () => {
  const [lost] = failingHunt().failures;
  const chain = Array.from({ length: 50 }, (_, i) => ({
    time_s: i,
    nodes: ['web/1'],
    text: `web/1 prints: line ${i + 1}`,
    event: '',
    effect: '',
    isWitness: i === 49,
    isFault: false,
    messages: [],
  }));
  const hunt = failingHunt({ failures: [{ ...lost!, minimal: { ...lost!.minimal!, chain } }] });
  expect(huntSummary(hunt, plain)).toMatch(/\*50\. .*line 50/);
});

test.each([true, false])(
  'a pass that ignored expectations says what was checked (verbose: %s)',
  (verbose) => {
    const textOf = (expectations: { expectation: string; checked: number }[]) =>
      huntSummary(cleanHunt({ ignored: ['p99(users) < 1s'], expectations }), { ...plain, verbose }).replace(
        /\s+/g,
        ' ',
      );
    expect(textOf([])).toContain(
      'checked only that the models run without errors, and ignored 1 performance',
    );
    expect(textOf([{ expectation: 'invariant(db)', checked: 5 }])).toContain(
      'checked only invariant(db), and',
    );
  },
);

test('a hunt says which settings the minimal scenario changed', () => {
  const [lost] = failingHunt().failures;
  const minimal = { ...lost!.minimal!, settings: ['app.attempts from 3 to 1'] };
  for (const verbose of [false, true])
    expect(
      huntSummary(failingHunt({ failures: [{ ...lost!, minimal }] }), { ...plain, verbose }).replace(
        /\s+/g,
        ' ',
      ),
    ).toContain('The minimal scenario changes app.attempts from 3 to 1.');
});

describe('the first screen', () => {
  const screenOf = (hunt: HuntResult) => huntSummary(hunt, { ...plain, verbose: false }).replace(/\s+/g, ' ');
  const [lost] = failingHunt().failures;

  const longSteps = (clauses: number) =>
    Array.from({ length: 6 }, (_, i) => ({
      time_s: i,
      nodes: ['db/1'],
      text: `db/1 takes step ${i}${', which is long'.repeat(clauses)}`,
      ...(i > 1 && { line: `db/1 takes step ${i}` }),
      event: '',
      effect: '',
      isWitness: false,
      isFault: false,
      messages: [],
    }));

  test('has two sentences of the explanation, the cause and the lines of the steps', () => {
    const explanation = `The first sentence${', which goes on and on'.repeat(22)}. The second one names the culprit.`;
    const chain = longSteps(50);
    const minimal = { ...lost!.minimal!, explanation, chain };
    const screen = screenOf(failingHunt({ failures: [{ ...lost!, minimal }] }));
    expect(screen).toContain(`Failure: ${explanation} Cause: crash`);
    expect(screen.match(/takes step \d,?/g)).toEqual([2, 3, 4, 5].map((i) => `takes step ${i}`));
    expect(screen).toContain('2 steps omitted');
  });

  test('does not pass a stated rule that was violated', () => {
    const expectations = ['leader-completeness', 'log-matching'].map((rule) => ({
      expectation: `invariant(db.${rule})`,
      checked: 5,
    }));
    expect(screenOf(failingHunt({ expectations })).match(/✓ \S+/g)).toEqual(['✓ invariant(db.log-matching)']);
  });

  test('reports coverage only if a model declares conditions', () => {
    const [declared] = cleanHunt().conditions;
    const ofDisk = { ...declared!, condition: 'a crash loses unsynced writes' };
    expect(screenOf(cleanHunt({ conditions: [ofDisk] }))).not.toContain('Coverage');
    expect(screenOf(cleanHunt({ conditions: [declared!, ofDisk] }))).toContain(
      'that the model of db declares, and the disk events that occurred.',
    );
  });

  test('says why a liveness condition was not checked in every run', () => {
    const expectations = [{ expectation: 'eventually(db.agree) within 1s', checked: 932, skippedRuns: 68 }];
    expect(screenOf(cleanHunt({ expectations }))).toContain('was not checked in 68 of 1,000 runs, because');
  });
});

test('a hunt that passes says so if its cases were smaller than the file', () => {
  const { seeds } = cleanHunt();
  const summary = (more: Partial<HuntResult>) => huntSummary(cleanHunt(more), plain).replace(/\s+/g, ' ');
  expect(summary({ fileOperations: 30_120, operations: 752 * seeds.done })).toContain(
    'Load: A run of the file has about 30,000 operations. The cases had 750 on average',
  );
  expect(summary({})).not.toContain('Load:');
});
