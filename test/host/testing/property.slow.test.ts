/** Property tests find, shrink and explain bugs, pass correct models, and do not pass if nothing was checked. */

import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Case } from '../../../src/host/testing/arbitraries.js';
import {
  assertHolds,
  loadScenario,
  matchers,
  runScenario,
  scenarios,
} from '../../../src/host/testing/index.js';
import { combineDigests } from '../../../src/kernel/digest.js';
import type { AnyModel } from '../../../src/model/index.js';
import { DIGEST_LINE } from '../../../src/scenario/recorded.js';
import { LOST_WRITES } from '../../support/lost-writes.js';
import { runDetailsOf } from '../../support/run-details.js';
import { doublyWrong, durable, forgetful, load, messageOf, OUT, TEXT } from './register.js';

expect.extend(matchers);

const raft = (reads: string) =>
  loadScenario('scenarios/consensus/raft-stale-reads.yaml', {
    set: { duration: '3s', faults: '[]', 'nodes.db.params.reads': reads, 'nodes.db.count': 3 },
  });

const flat = (message: string) => message.replace(/\s+/g, ' ');
const pathIn = (message: string) => message.match(/foretell replay (\S+)/)![1]!;

test('the failure of a property test of a database fits on one screen', () => {
  const file = `${OUT}/lost-writes.yaml`;
  mkdirSync(OUT, { recursive: true });
  writeFileSync(file, LOST_WRITES);
  const message = messageOf(() => assertHolds(loadScenario(file), { runs: 50, out: OUT }));
  expect(message).toContain('Steps that lead');
  expect(message.split('\n').length).toBeLessThanOrEqual(45);
});

test('a property runs the cases of a hunt of the same file', () => {
  const file = 'scenarios/consensus/raft-stale-reads.yaml';
  const set = { duration: '1s', faults: '[]', 'nodes.db.params.reads': 'log', 'nodes.db.count': 3 };
  const { digest, operations } = assertHolds(loadScenario(file, { set }), { runs: 5, kinds: ['crash'] });
  const flags = Object.entries({ ...set, 'hunt.kinds': '[crash]' }).map((each) => `--set=${each.join('=')}`);
  const command = ['hunt', file, '--runs=5', '--jobs=1', '--no-report', '--json', `--out=${OUT}`, ...flags];
  const { stdout } = spawnSync(process.execPath, ['dist/bundle/cli.js', ...command], { encoding: 'utf8' });
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'pass', digest, operations });
});

describe('a register that loses writes in a crash', () => {
  const loaded = load('forgetful');
  const message = messageOf(() => assertHolds(loaded, { out: OUT }));

  test('is found, and explained by one crash', () => {
    expect(message).toMatch(/^FAIL {2}A register\n +linearizable\(app\) fails in 1 of \d+ runs?, with seed/);
    expect(flat(message)).toMatch(/Cause: crash .* to 1 fault and/);
  });

  test('would have had as many cases as a hunt', () => {
    expect(message).toMatch(/Runs: \d+ of \d,[05]00 seeds/);
  });

  test('lists the steps that lead to the violation', () => {
    expect(message.replace(/\s+/g, ' ')).toMatch(
      /Steps that lead.* \*\d+\. .*write.* returns ok.* restarts: .* \*\d+\. .*read key \d returns/,
    );
  });

  test('leaves its smallest case as a scenario file, which fails in the same way', () => {
    const path = pathIn(message);
    const text = readFileSync(path, 'utf8');
    expect(text).toMatch(/^# linearizable\(app\) fails\. Found by\n# {3}foretell hunt /);
    expect(text).toMatch(/seed \d+; shrunk from \d+ faults? and \d+ operations to 1 fault and/);
    const minimal = loadScenario(path, { models: { '../../register.js': forgetful } });
    expect(minimal.scenario.faults).toHaveLength(1);
    const { record } = runScenario(minimal);
    expect(combineDigests([record.digest])).toBe(DIGEST_LINE.exec(text)![1]);
  });

  test('is found in one case from its path', () => {
    const path = /In this test: { path: '(\d+)' }/.exec(message)![1]!;
    const straight = messageOf(() => assertHolds(loaded, { path, out: OUT }));
    expect(straight).toContain(`Runs: 1 seed starting at ${path}`);
    expect(pathIn(straight)).toBe(pathIn(message));
  });

  test('is also found from a path that leads to no failure', () => {
    const options = { out: OUT, shrinkTries: 0, kinds: ['crash'], faults: { min: 0, max: 1 } };
    const passes = (path: string) => {
      const text = messageOf(() => assertHolds(loaded, { ...options, path }));
      return text.includes('seeds starting at 1,');
    };
    expect(['0:0', '0:1', '0:2', '0:3', '0:4', '0:5'].some(passes)).toBe(true);
  });

  describe('as a past failure', () => {
    const corpus = `${OUT}/past`;
    rmSync(corpus, { recursive: true, force: true });
    mkdirSync(corpus);
    copyFileSync(pathIn(message), `${corpus}/lost-write.yaml`);
    const quiet = { runs: 1, faults: { min: 0, max: 0 }, corpus, out: OUT };

    test('fails the test, although the path of its model is that for another folder', () => {
      expect(flat(messageOf(() => assertHolds(loaded, quiet)))).toContain(
        '1 past failure recurred. Reason: out/test-testing/past/lost-write.yaml: linearizable(app)',
      );
    });

    test('is found again with other times if an edit of the model has moved the bug', () => {
      // The first save comes just before the recorded crash, so the recorded run loses nothing.
      const crashAt = loadScenario(pathIn(message), { models: { '../../register.js': forgetful } }).scenario
        .faults[0]!.at;
      const edited: AnyModel = {
        ...forgetful,
        init(saved, ctx) {
          const state = forgetful.init(saved, ctx, undefined);
          ctx.setTimer({ kind: 'save' }, crashAt - 1);
          return state;
        },
      };
      const again = messageOf(() => assertHolds(load('forgetful', edited), quiet));
      expect(flat(again)).toContain('the file passes, but linearizable(app) still fails with other times');
      const near = loadScenario(pathIn(again), { models: { '../../register.js': edited } });
      expect(runScenario(near)).not.toBeLinearizable();
    });

    test('passes once the bug is fixed, and the result says what ran', () => {
      const { regressions, summary } = assertHolds(load('forgetful', durable), quiet);
      expect(regressions).toBe(1);
      expect(flat(summary)).toMatch(/Replayed 1 past failure; all passed. This includes \d+ nearby cases/);
    });
  });

  test('is found and shrunk with operations from an arbitrary of the user', () => {
    const operation = fc.record({ at: fc.nat(9).map((i) => i * 100e6), f: fc.constantFrom('read', 'write') });
    const { faults, clients } = load('crashing', forgetful, {
      faults: '[{ at: 450ms, for: 1ms, crash: store }]',
      'nodes.store.params.saveEvery': '1s',
    }).scenario;
    const slow = load('slow', forgetful, { 'nodes.store.params.saveEvery': '1s' });
    const property = fc.property(fc.array(operation), (operations) => {
      const schedule = operations.map((each, i) => (each.f === 'write' ? { ...each, value: i + 1 } : each));
      expect(runScenario(slow, { faults, clients: [{ ...clients[0]!, schedule }] })).toBeLinearizable();
    });
    const { counterexample, errorInstance } = runDetailsOf(property, { seed: 1 });
    expect(String(errorInstance)).toContain('linearizable(app) does not hold');
    expect(counterexample![0].length).toBeLessThanOrEqual(3);
  });

  test('is not shrunk to an empty run by a property of the user', () => {
    const check = (drawn: Case) => void expect(runScenario(drawn)).toBeLinearizable();
    const details = runDetailsOf(fc.property(scenarios(loaded), check), { seed: 1, endOnFailure: false });
    expect(details.numShrinks).toBeGreaterThan(0);
    expect(String(details.errorInstance)).toContain('linearizable(app) does not hold');
  });

  test.each([{ runs: 0 }, { runs: 0.5 }, { timeLimit: Number.NaN }, { kinds: [] }, { targets: [] }])(
    'is not missed because of the options %o',
    (options) => {
      expect(() => assertHolds(loaded, options)).toThrow(`the option ${Object.keys(options)} is`);
    },
  );

  test('is found in the same case each time, and in another with another seed', () => {
    const found = (seed: number) => messageOf(() => assertHolds(loaded, { out: OUT, seed, shrinkTries: 0 }));
    expect(found(1)).toBe(found(1));
    expect(found(1)).toContain('Not shrunk');
    expect(found(100)).not.toBe(found(1));
  });

  test('passes without faults', () => {
    expect(assertHolds(loaded, { faults: { min: 0, max: 0 }, runs: 20 }).runs).toBe(20);
  });
});

test('a register that saves before it responds passes', () => {
  const held = assertHolds(load('durable', durable), { runs: 30 });
  expect(held.runs).toBe(30);
  expect(held.operations).toBeGreaterThan(1000);
  expect(held.summary).toMatch(/^PASS.*Progress: /s);
});

test('a shrunk case fails in the same way', () => {
  const loaded = load('doubly', doublyWrong);
  for (const seed of [1, 100]) {
    const message = messageOf(() => assertHolds(loaded, { out: OUT, seed }));
    const [, signature] = readFileSync(pathIn(message), 'utf8').match(/^# (.*) fails\. Found by/)!;
    expect(message).toContain(`${signature} fails in 1 of`);
  }
});

describe('Raft', () => {
  test('with stale reads fails without any fault', () => {
    const message = messageOf(() => assertHolds(raft('stale'), { seed: 2, out: OUT }));
    expect(flat(message)).toMatch(/linearizable\(app\) fails .* to no fault and/);
    expect(existsSync(pathIn(message))).toBe(true);
  });

  test('passes', () => {
    expect(assertHolds(raft('log'), { runs: 15 }).runs).toBe(15);
  });
});

describe('expectations', () => {
  test('replace those of the file', () => {
    const message = messageOf(() =>
      assertHolds(load('overridden', forgetful), {
        expectations: ['read-your-writes'],
        out: OUT,
        shrinkTries: 0,
      }),
    );
    expect(message).toContain('read-your-writes(app) fails');
    const { runs } = assertHolds(raft('stale'), { expectations: ['invariant'], runs: 10 });
    expect(runs).toBe(10);
  });

  test('are rejected if they are metrics or missing', () => {
    expect(messageOf(() => assertHolds(load('bound', durable), { expectations: ['p99(app) < 1s'] }))).toMatch(
      /bounds on metrics cannot be checked on random cases/,
    );
    const nothing = TEXT.replace(/expect:[\s\S]*/, '');
    expect(messageOf(() => assertHolds(load('nothing', durable, {}, nothing)))).toMatch(
      /no correctness expectation/,
    );
    expect(
      messageOf(() => assertHolds(load('unread', durable), { expectations: ['linearizable(ap)'] })),
    ).toMatch(/did you mean app\?/);
  });
});

describe('a property does not pass with', () => {
  test('an expectation that checked nothing', () => {
    const idle = load('no-operations', durable, { 'clients.app.arrivals': 'constant(0.1/s)' });
    expect(messageOf(() => assertHolds(idle, { runs: 5, workload: false }))).toMatch(
      /^INCONCLUSIVE.*linearizable\(app\): nothing to check/s,
    );
  });

  test('a case that was stopped', () => {
    const stopped = load('stopped', durable, { maxEvents: 100 });
    expect(messageOf(() => assertHolds(stopped, { runs: 5 }))).toMatch(/^INCONCLUSIVE.*runs inconclusive/s);
  });

  test('a required condition that no case reached', () => {
    const declaring = { ...durable, sometimes: ['it rains'] };
    const required = load('required', declaring, { 'hunt.sometimes': '["store: it rains"]' });
    expect(() => assertHolds(required, { runs: 2 })).toThrow('Never reached: store: it rains');
    expect(() => assertHolds(load('declared', declaring), { runs: 2, require: true })).toThrow(
      'Never reached',
    );
    expect(assertHolds(load('declared', declaring), { runs: 2 }).runs).toBe(2);
  });

  test('a time limit that expires before the first case', () => {
    expect(messageOf(() => assertHolds(load('late', durable), { timeLimit: 0 }))).toContain(
      'No seed was run',
    );
    expect(assertHolds(load('in-time', durable), { timeLimit: 60_000, runs: 3 }).runs).toBe(3);
  });

  test('a timeout of its test that is too short', ({ task }) => {
    task.timeout = 1; // vitest has already read it
    expect(() => assertHolds(load('hurried', durable))).toThrow(
      /timeout of 1 ms is too short: 10 of \d,\d00 cases ran.*\n.*{ timeout: \d+ }/,
    );
  });
});
