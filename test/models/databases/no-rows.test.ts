/** The syntax of `no-rows`, which needs no server. */
import { expect, test } from 'vitest';
import { withShortArguments } from '../../../src/kernel/text.js';
import { formatProblems } from '../../../src/scenario/format-problems.js';
import { printScenario } from '../../../src/scenario/print.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

function read(text: string) {
  const result = parsed(text);
  if (!result.ok) throw new Error(formatProblems(result.problems));
  return result.scenario;
}

const scenarioOf = (expectations: string, model = 'databases/postgres-server') =>
  read(`duration: 1s\nnodes:\n  db: { model: ${model} }\nexpect: ${expectations}`);

test.each([
  [
    `[no-rows(db, "SELECT a, b FROM t WHERE c = 'x: y' AND d <> 1;") within 2s]`,
    "SELECT a, b FROM t WHERE c = 'x: y' AND d <> 1",
  ],
  ['\n  - no-rows(db, "SELECT ""Id"" FROM ""T"" WHERE e[1] > 2")', 'SELECT "Id" FROM "T" WHERE e[1] > 2'],
  [
    `\n  - |\n    no-rows(db, "SELECT j #> '{a}' -- it's (\n      FROM t")`,
    "SELECT j #> '{a}' -- it's (\n  FROM t",
  ],
])('the query of %j is parsed and printed unchanged', (text, sql) => {
  const scenario = scenarioOf(text);
  expect(JSON.stringify(scenario.expect)).toContain(`"sql":${JSON.stringify(sql)}`);
  expect(read(printScenario(scenario, models)).expect).toEqual(scenario.expect);
});

test('it needs a query and a real server', () => {
  expect(() => scenarioOf('[no-rows(db)]')).toThrow('a query in double quotes');
  expect(() => scenarioOf('[no-rows(db, "SELECT 1")]', 'service')).toThrow(
    'the model databases/postgres-server',
  );
});

test.each([
  ['DELETE FROM t', 'a statement that begins with DELETE'],
  ['SELECT 1; SELECT 2', 'several statements'],
  ['WITH gone AS (DELETE FROM t RETURNING id) SELECT id FROM gone', 'a query that contains DELETE'],
])('%s is refused before any run', (sql, found) => {
  expect(() => scenarioOf(`[no-rows(db, "${sql}")]`)).toThrow(new RegExp(`one SELECT[^]*${found}`));
});

test('a query may begin with a comment or a parenthesis', () => {
  expect(scenarioOf(`[no-rows(db, "/* a; b */ (SELECT ';' FROM t) EXCEPT TABLE u")]`).expect).toHaveLength(1);
});

test('a long query is shortened to its beginning and its end, and a short one is kept', () => {
  const long =
    'no-rows(db, "SELECT id, name, balance\n  FROM accounts JOIN owners USING (id) WHERE balance < 0") fails';
  expect(withShortArguments(long)).toBe(
    'no-rows(db, "SELECT id, name, balance FROM … WHERE balance < 0") fails',
  );
  expect(withShortArguments('no-rows(db, "SELECT 1")')).toBe('no-rows(db, "SELECT 1")');
});
