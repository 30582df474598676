/** Scripts: errors, printing, expectations, and the history. */
import { expect, test } from 'vitest';
import { recordEvents } from '../../../src/analysis/history/record-history.js';
import { pairTransactions } from '../../../src/analysis/history/transaction.js';
import { createAggregate } from '../../../src/experiment/explain/aggregate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { printScenario } from '../../../src/scenario/print.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { valuesOf } from '../../support/scenario.js';
import { models, scenarioOf } from '../../support/small-scenario.js';
import { differences, scripted } from './scripted.js';

const START = 'insert into t values (1, 10), (2, 20);\n\n';

test.each([
  ['selct * from t;', 7, /did you mean select/],
  ['select id from t;', 7, /such as select \*/],
  ['select * from t where name = 1;', 23, /one condition/],
  ['begin; set transaction isolation level serializable; -- T1', 7, /isolation parameter/],
  ['commit; -- T1', 7, /begin before commit/],
  ['begin; -- T1', 7, /commit or rollback of T1/],
  ['delete from t; -- shows 1 => 10', 7, /comment of a select/],
])('%s is refused at its position', (line, column, message) => {
  const result = parsed(scripted(START + line));
  expect(result).toMatchObject({ problems: [{ line: 9, column }] });
  expect(JSON.stringify(result)).toMatch(message);
});

test.each([
  [{ 'clients.app.arrivals': 'poisson(1/s)' }, /either script or arrivals/],
  [{ 'nodes.db.model': 'consensus/raft' }, /begin, execute/],
])('%j cannot be combined with a script', (settings, message) => {
  expect(JSON.stringify(parsed(scripted(START), settings))).toMatch(message);
});

test('a script shares its store with no other clients', () => {
  const text = scripted(START).replace('  app:', '  other: { target: db, arrivals: poisson(1/s) }\n  app:');
  expect(JSON.stringify(parsed(text))).toMatch(/without other clients/);
});

test('a script survives printing, and its history has statement results as well as transactions', () => {
  const { scenario, record } = evaluated(scripted(`${START}select * from t where id in (2, 3);`));
  expect(valuesOf(evaluated(printScenario(scenario, models)).scenario)).toEqual(valuesOf(scenario));
  const events = recordEvents(record);
  expect(JSON.stringify(events)).toContain('(2, 3);","shows 2 => 20"');
  expect(pairTransactions(events, 'append')).toMatchObject({ problems: [], transactions: { length: 4 } });
});

test.each(['shows 1 => 10', 'shows nothing', 'BLOCKS', 'ERROR'])(
  'as-scripted notices a wrong "%s"',
  (comment) => {
    expect(differences(`${START}select * from t; -- ${comment}`, '')).toMatch(/shows 1 => 10, 2 => 20$/);
  },
);

const anomaly = (lines: string) => scripted(START + lines).replace('as-scripted', 'prevented');

test.each([
  ['select * from t; -- shows 1 => 100', 'cannot show 1 => 100'],
  ['select * from t; -- shows 3 => 10', 'cannot show 3 => 10'],
  ['select * from t where id = 1; -- shows 2 => 20', 'cannot show 2 => 20'],
  ['select * from t; -- shows 1 => 11\nupdate t set value = 11;', 'cannot show 1 => 11'],
  ['update t set value = 11 where id = 2;\nselect * from t; -- shows 1 => 11', 'cannot show 1 => 11'],
  ['update t set value = value + 1;\nselect * from t; -- shows 1 => 12', 'cannot show 1 => 12'],
  ['update t set value = 5;\nselect * from t; -- shows 1 => 5, 1 => 10', 'lists row 1 twice'],
  ['insert into t values (2, 30);', 'inserts row 2 again'],
  ['update t set value = 5; -- ERROR', 'expects an error'],
])('the prevented expectation rejects an impossible script: %s', (lines, hint) => {
  expect(parsed(anomaly(lines))).toMatchObject({ problems: [{ hint: expect.stringContaining(hint) }] });
});

test('a select that blocks may show a later write', () => {
  expect(parsed(anomaly('select * from t; -- T1 BLOCKS, shows 1 => 5\nupdate t set value = 5;')).ok).toBe(
    true,
  );
});

test('extra rows or a run that is too short do not make an anomaly count as prevented', () => {
  const text = (rows: string) =>
    anomaly(`begin;\nupdate t set value = value + 1;\nrollback;\nselect * from t; -- shows ${rows}`);
  expect(evaluated(text('1 => 11')).verdicts).toEqual(['pass']);
  expect(evaluated(text('1 => 10')).verdicts).toEqual(['fail']);
  expect(evaluated(text('1 => 11'), { duration: '5ms' }).verdicts).toEqual(['fail']);
});

test('an explanation names transactions as the script does', () => {
  const script = `${START}begin; -- T7
    select * from t where id = 1; -- T7
    update t set value = 11 where id = 1; -- T1
    update t set value = 0; -- T1
    select * from t where id = 2; -- T7
    commit; -- T7`;
  const { reason } = evaluated(scripted(script, 'isolation: read-committed'), {
    expect: '[serializable(app)]',
  }).evaluations[0]!;
  for (const step of ['T7 < T1,', 'T1 < T1′,', 'T1′ < T7,']) expect(reason).toContain(step);
});

test('the result names the statement that prevented an anomaly', () => {
  const settings = { 'nodes.db.params.isolation': 'snapshot-isolation' };
  const scenario = scenarioOf('anomalies/p4.yaml', {
    ...settings,
    expect: '[prevented(app)]',
    observe: '[]',
  });
  const aggregate = createAggregate(scenario, 'test');
  aggregate.add(runOne(scenario, models, '1').summary);
  expect(aggregate.result().expectations[0]!.observed).toMatch(/update .* T2.*ERROR/);
});
