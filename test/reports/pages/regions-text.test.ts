/** Reports on systems in several regions say what was checked, what failed and what is expensive. */
import { expect, test } from 'vitest';
import { costBlocks } from '../../../reports/pages/cost.js';
import { warningsOf } from '../../../reports/pages/hunt-text.js';
import { costName, costUnit, WHOLE_SYSTEM } from '../../../src/analysis/cost.js';
import type { Row } from '../../../src/analysis/results/result.js';
import { createHunt } from '../../../src/experiment/hunt/tracker.js';
import { outcomeOf, type TestedValue } from '../../../src/experiment/search/size/outcome.js';
import { evaluateMeasured, type Measured, metricsIn } from '../../../src/scenario/expectations/measured.js';
import { run, scenarioOf } from '../../sim/places/support.js';

const FILE = `
duration: 2s
regions: { us: { like: us-east-1 }, eu: { like: eu-west-1 } }
nodes:
  db: { model: database, placement: us }
clients:
  users: { target: db, count: 2, placement: { us: 50%, eu: 50% }, arrivals: constant(100/s), timeout: 1s }
faults: [ { at: 1s, crash: db } ]
expect: [ p50(users.eu) < 1s, max(users.eu) < 1s, linearizable(users) ]
`;

test('a hunt names the expectations that it ignores', () => {
  const result = createHunt(scenarioOf(FILE), { all: true, required: [], ownTimes: [] }).result({
    version: '',
    file: '',
    source: '',
    shard: null,
    regressions: [],
    rerun: '',
    files: {},
    first: '1',
    requested: 0,
    minimals: new Map(),
  });
  expect(result.ignored).toEqual(['p50(users.eu) < 1s', 'max(users.eu) < 1s']);
  expect(warningsOf(result).join()).toContain('ignored p50(users.eu) < 1s; max(users.eu) < 1s');
});

test('failed requests of a region are not called unfinished', () => {
  const bound = scenarioOf(FILE).expect[1] as Measured;
  const { observed } = evaluateMeasured(bound, metricsIn(bound, run(FILE).record.measures));
  expect(observed).toMatch(/^the request did not succeed in \d+ of \d+ cases/);
});

test('the cost table begins with the largest costs and omits what is free', () => {
  const rows = Object.entries({ [WHOLE_SYSTEM]: 610, www: 0, lb: 10, db: 600 }).map(
    ([of, value]) =>
      ({ metric: costName(of), of, unit: costUnit('$'), value, ciLow: null, ciHigh: null }) as Row,
  );
  const table = costBlocks(rows).find((block) => block.kind === 'table');
  expect(JSON.stringify(table).match(/\b(Total|www|lb|db)\b/g)).toEqual(['Total', 'db', 'lb']);
});

test('a sizing repeats the warnings about its answer, and not those about a rejected value', () => {
  const notesWith = (warnings: readonly string[]) => {
    const rest = {
      bounds: [{ verdict: 'pass', metric: { value: 1 } }],
      budget: [],
      costs: [],
      reasons: [],
      unevaluated: [],
      trial: { scenario: {} },
      busiest: [],
      metrics: {},
    };
    const tried = [
      { number: 1, evaluation: { verdict: 'fail', ...rest, warnings: ['rejected'] } },
      { number: 2, evaluation: { verdict: 'pass', ...rest, warnings } },
    ] as unknown as TestedValue[];
    const describe = (number: number) => ({ text: String(number), number });
    return outcomeOf({ goal: 'smallest', answer: 2, failure: 1, estimate: null }, tried, describe).notes;
  };
  expect(notesWith([])).toEqual([]);
  expect(notesWith(['own'])).toEqual(['own']);
});
