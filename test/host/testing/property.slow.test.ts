/** Property tests find, shrink and explain bugs, pass correct models, and do not pass if nothing was checked. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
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
import { runDetailsOf } from '../../../src/host/testing/run-details.js';
import { combineDigests } from '../../../src/kernel/digest.js';
import { DIGEST_LINE } from '../../../src/scenario/recorded.js';
import { doublyWrong, durable, forgetful, load, messageOf, OUT, TEXT } from './register.js';

expect.extend(matchers);

const raft = (reads: string) =>
  loadScenario('scenarios/consensus/raft-stale-reads.yaml', {
    set: { duration: '3s', faults: '[]', 'nodes.db.params.reads': reads, 'nodes.db.count': 3 },
  });

const pathIn = (message: string) => message.match(/foretell replay (\S+)/)![1]!;

test('the failure of the property test in the README fits on one screen', () => {
  const file = `${OUT}/lost-writes.yaml`;
  mkdirSync(OUT, { recursive: true });
  writeFileSync(file, /file=lost-writes.yaml\n([^`]*)/.exec(readFileSync('README.md', 'utf8'))![1]!);
  const message = messageOf(() => assertHolds(loadScenario(file), { runs: 50, out: OUT }));
  expect(message).toContain('Steps that lead');
  expect(message.split('\n').length).toBeLessThanOrEqual(40);
});

describe('a register that loses writes in a crash', () => {
  const loaded = load('forgetful');
  const message = messageOf(() => assertHolds(loaded, { out: OUT }));
  const again = { seed: 1, path: message.match(/path: '([\d:]+)'/)![1]! };

  test('is found, and explained by one crash', () => {
    expect(message).toMatch(
      /^linearizable\(app\) does not hold: a stale read\n\n {2}app#0 read nothing from key 0/,
    );
    expect(message).toMatch(/completed\s+a\s+write\s+of\s+\d+/);
    expect(message).toMatch(/became\s+1\s+fault\s+and/);
    expect(message).toMatch(/Remaining faults:\n {4}crash [^\n]*\n\n {2}Reproduce/);
    const wide = message.split('\n').filter((line) => line.length > 80);
    expect(wide.filter((line) => !/Reproduce|In this test|^ +[*≠]?\d+\. |^ +≠ /.test(line))).toEqual([]);
  });

  test('lists the steps that lead to the violation', () => {
    expect(message.replace(/\s+/g, ' ')).toMatch(
      /Steps that lead.* \*\d+\. .*write.* returns ok.* restarts: .* \*\d+\. .*read key \d returns/,
    );
  });

  test('leaves its smallest case as a scenario file, which fails in the same way', () => {
    // The scenario refers to the model only by name, as for a TypeScript model, so no command can load it.
    const path = message.match(/Reproduce: (\S+minimal\.yaml)/)![1]!;
    const text = readFileSync(path, 'utf8');
    expect(text).toMatch(/^# linearizable\(app\) fails\. Found by\n# {3}assertHolds\(loadScenario\(/);
    expect(text).toMatch(/seed \d+; shrunk from \d+ faults? and \d+ operations to 1 fault and/);
    const minimal = loadScenario(path, { models: { '../../register.js': forgetful } });
    expect(minimal.scenario.faults).toHaveLength(1);
    const { record } = runScenario(minimal);
    expect(combineDigests([record.digest])).toBe(DIGEST_LINE.exec(text)![1]);
  });

  test('is replayed directly from its path, with the same case', () => {
    const straight = messageOf(() => assertHolds(loaded, { ...again, out: OUT }));
    expect(straight).toMatch(/Found in case 1 of/);
    const file = (text: string) => text.match(/Reproduce: (\S+)/)![1];
    expect(file(straight)).toBe(file(message));
  });

  test.each(['0:0', '0:999'])('is also found from the path %s, which leads to no failure', (path) => {
    expect(messageOf(() => assertHolds(loaded, { path, out: OUT }))).toBe(message);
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
    expect(messageOf(() => assertHolds(loaded, { out: OUT }))).toBe(message);
    expect(messageOf(() => assertHolds(loaded, { out: OUT, seed: 2 }))).not.toBe(message);
  });

  test('is left unshrunk if no shrink attempts are allowed', () => {
    const large = messageOf(() => assertHolds(loaded, { out: OUT, shrinkTries: 0 }));
    expect(large).toMatch(/shrinking\s+stopped\s+early/);
  });

  test('passes without faults', () => {
    expect(assertHolds(loaded, { faults: { min: 0, max: 0 }, runs: 20 }).runs).toBe(20);
  });
});

test('a register that saves before it responds passes', () => {
  const held = assertHolds(load('durable', durable));
  expect(held.runs).toBe(100);
  expect(held.operations).toBeGreaterThan(5000);
});

test('a shrunk case fails in the same way', () => {
  const loaded = load('doubly', doublyWrong);
  for (const seed of [1, 2, 3]) {
    const message = messageOf(() => assertHolds(loaded, { out: OUT, seed }));
    const path = message.match(/Reproduce: (\S+minimal\.yaml)/)![1]!;
    const [, signature] = readFileSync(path, 'utf8').match(/^# (.*) fails\. Found by/)!;
    const title = signature === 'linearizable(app)' ? /^linearizable\(app\) does not hold/ : /no-exception/;
    expect(message).toMatch(title);
  }
});

describe('Raft', () => {
  test('with stale reads fails without any fault', () => {
    const message = messageOf(() => assertHolds(raft('stale'), { seed: 2, out: OUT }));
    expect(message).toMatch(/^linearizable\(app\) does not hold: a stale read/);
    expect(message).toMatch(/became\s+0\s+faults\s+and/);
    expect(existsSync(pathIn(message))).toBe(true);
  });

  test('passes', () => {
    expect(assertHolds(raft('log'), { runs: 15 }).runs).toBe(15);
  });
});

describe('expectations', () => {
  test('replace those of the file', () => {
    const message = messageOf(() =>
      assertHolds(load('overridden', forgetful), { expectations: ['linearizable'], out: OUT }),
    );
    expect(message).toMatch(/^linearizable\(app\) does not hold/);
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
    expect(messageOf(() => assertHolds(idle, { runs: 5, workload: false }))).toBe(
      'linearizable(app) checked nothing in 5 cases, so it was never tested',
    );
  });

  test('a case that was stopped', () => {
    const stopped = load('stopped', durable, { maxEvents: 100 });
    expect(messageOf(() => assertHolds(stopped, { runs: 5 }))).toMatch(
      /^5 of 5 cases could not be checked\n\n {2}The first had seed \d+: /,
    );
  });

  test('a time limit that expires before the first case', () => {
    expect(messageOf(() => assertHolds(load('late', durable), { timeLimit: 0 }))).toMatch(/no case finished/);
    expect(assertHolds(load('in-time', durable), { timeLimit: 60_000, runs: 3 }).runs).toBe(3);
  });
});
