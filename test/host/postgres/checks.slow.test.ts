/** A check does not pass because it has missed a committed state, or because errors in SQL have kept the data unchanged. */
import { describe, expect, test, vi } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { foretellIn } from '../../support/foretell.js';
import { scripts } from './script.js';

const { folder, load, run, scenarioOf, write } = scripts();
const expecting = (query = 'SELECT id FROM counters WHERE value < 0', limit = '') =>
  `expect: [ 'no-rows(db, "${query}")${limit}' ]`;
const [BREAK, MEND] = [-1, 0].map((value) => `UPDATE counters SET value = ${value} WHERE id = 1`);
const query = (sql: string) => `await say('done', a.query(${JSON.stringify(sql)}));`;

/** Sends the statements with the extended protocol, and a single Sync. */
const pipeline = (...statements: string[]) => `await new Promise((resolve) => {
    const { connection } = a; connection.removeAllListeners();
    connection.on('commandComplete', ({ text }) => print(text)).on('errorMessage', ({ code }) => print(code));
    connection.on('readyForQuery', ({ status }) => resolve(print('ready', status)));
    for (const text of ${JSON.stringify(statements)}) { connection.parse({ text }); connection.bind(); connection.execute(); }
    connection.sync();
  });`;

function outcomeOf(script: string, rest = expecting()) {
  const { scenario, models } = load(script, rest);
  const { failures, unknown, sqlErrors, expectations } = runCase(scenario, models);
  return { failure: failures[0]?.explanation, unknown, sqlErrors, checked: expectations[0]!.checked };
}

const CLEAN = { failure: undefined, unknown: undefined };

describe('several transactions in one command', () => {
  test.each([
    ['a query', query(`${BREAK}; /* ; */ COMMIT; ${MEND}`)],
    ['a chain', query(`BEGIN; ${BREAK}; COMMIT AND CHAIN; ${MEND}; END`)],
    ['a pipeline', pipeline('BEGIN', BREAK!, 'COMMIT', MEND!)],
    ['a block that sleeps', query(`DO $$ BEGIN ${BREAK}; COMMIT; PERFORM pg_sleep(1); ${MEND}; END $$`)],
  ])('the state between those of %s is checked', (_, script) => {
    expect(outcomeOf(script).failure).toContain('returned {"id":1}');
  });

  test.each([
    ['a string', `${BREAK}; SELECT '; COMMIT; '; ${MEND}`],
    ['a function', `${BREAK}; CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT 1; END; ${MEND}`],
    [
      'a subtransaction',
      `DO $$ BEGIN BEGIN ${BREAK}; EXCEPTION WHEN others THEN END; ${MEND}; COMMIT; END $$`,
    ],
  ])('%s is no transaction of its own', (_, sql) => {
    expect(outcomeOf(query(sql))).toMatchObject(CLEAN);
  });

  test('the states within a procedure are reported as unchecked, unless a row may stay for a while', () => {
    const script = `${query(`CREATE PROCEDURE p() LANGUAGE plpgsql AS $$ BEGIN ${BREAK}; COMMIT; ${MEND}; END $$`)} ${query('CALL p()')}`;
    expect(outcomeOf(script).unknown).toContain('1 committed state could not be checked');
    expect(outcomeOf(script, expecting(undefined, ' within 1s'))).toMatchObject(CLEAN);
  });

  test('a query behaves as if it were passed on whole', () => {
    const add = 'UPDATE counters SET value = value + 1 WHERE id = 1';
    const { printed } = run(`
      const tried = (sql) => a.query(sql).then((all) => all.map(({ command }) => command).join(), (e) => e.code + ' ' + e.position);
      for (const sql of ['${add}; COMMIT; SELEC', '${add}; COMMIT; SELECT x; COMMIT; ${add}', 'COMMIT; LOCK counters', 'COMMIT; VACUUM'])
        console.log(await tried(sql), (await a.query('SELECT value FROM counters WHERE id = 1')).rows[0].value);
      const [first, , , second] = await a.query('SELECT now()::text; COMMIT; BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT now()::text');
      console.log(first.rows[0].now === second.rows[0].now);`);
    expect(printed).toEqual(['42601 61 0', '42703 68 1', 'COMMIT,LOCK 1', '25001 undefined 1', 'true']);
  });

  test('an error skips the rest of a pipeline, which gets one ReadyForQuery', () => {
    const { printed } = run(pipeline(MEND!, 'COMMIT', 'SELECT 1 / 0', 'COMMIT', BREAK!));
    expect(printed.map((line) => line.split(' at')[0])).toEqual(['UPDATE 1', 'COMMIT', '22012', 'ready I']);
  });
});

describe('a query that reads the clock, in a quiet system', () => {
  // The row is in the result from 0.5 s after its insertion until it is deleted.
  const overdueFor = (ms: number, limit: string) =>
    outcomeOf(
      `${query('INSERT INTO notes DEFAULT VALUES')} await sleep(${500 + ms}); ${query('DELETE FROM notes')}`,
      expecting('SELECT id FROM old_notes', limit),
    );

  test('a row that is overdue for 300 ms fails within 290 ms, and passes within 310 ms', () => {
    expect(overdueFor(300, ' within 290ms').failure).toMatch(/at 0\.5\d* s, as time had passed/);
    expect(overdueFor(300, ' within 310ms')).toMatchObject(CLEAN);
  });

  test('a row that is overdue only just before a commit fails', () => {
    expect(overdueFor(1, '').failure).toContain('as time had passed');
  });

  test('a limit below the interval of the checks is inconclusive', () => {
    expect(overdueFor(-100, ' within 1ms').unknown).toContain('the number of checks in a run is limited');
  });

  test('the checks do not change the run', () => {
    const script = `await sleep(100); ${query('SELECT clock_timestamp()::text')}`;
    const [checked, plain] = [expecting('SELECT id FROM old_notes'), ''].map((rest) => run(script, rest));
    expect(checked!.record.digest).toBe(plain!.record.digest);
  });
});

describe('a lock that blocks the query', () => {
  const whileLocked = (script: string, limit = '') =>
    outcomeOf(
      `await b.query('BEGIN; LOCK notes'); ${script} await b.query('COMMIT');`,
      expecting('SELECT id FROM counters WHERE value < 0 UNION SELECT id FROM notes', limit),
    );
  const brokenFor50 = `${query(BREAK!)} await sleep(50); ${query(MEND!)}`;

  test('a state that is replaced meanwhile prevents a pass, unless it is shorter than the limit', () => {
    expect(whileLocked(brokenFor50).unknown).toContain(
      '1 committed state could not be checked, because a lock',
    );
    expect(whileLocked(brokenFor50, ' within 20ms').unknown).toContain('a lock on a table blocked');
    expect(whileLocked(brokenFor50, ' within 100ms')).toMatchObject(CLEAN);
  });

  test('a state that outlasts the lock is checked afterwards', () => {
    expect(whileLocked(`${query(MEND!)} ${query('SELECT 1')}`)).toMatchObject(CLEAN);
    expect(whileLocked(query(BREAK!)).failure).toContain('after a transaction of connection 1');
  });
});

test('a function in single quotes reads the simulated clock', () => {
  const create = "CREATE FUNCTION f() RETURNS text LANGUAGE sql AS 'SELECT ''localtime '' || CURRENT_DATE'";
  expect(run(query(create) + query('SELECT f()')).printed.at(-1)).toContain('done localtime 2025-01-01');
});

test('a long run keeps the transactions on the violating row, also one that only receives its key', () => {
  const others = `for (let i = 0; i < 80; i++) await b.query("INSERT INTO notes (text) VALUES ('other " + i + "')");`;
  const steps = [
    'INSERT INTO notes (text) VALUES (gen_random_uuid()) RETURNING text',
    'UPDATE notes SET id = -id WHERE length(text) = 36',
  ];
  const query = expecting('SELECT text FROM notes WHERE id < 0');
  write({ 'key.yaml': scenarioOf(steps.map((sql) => `await a.query("${sql}");`).join(others), query) });
  const args = ['key.yaml', '--as-is', '--no-shrink', '--jobs', '1', '--no-report', '--json'];
  const { chain } = JSON.parse(foretellIn(folder)('hunt', ...args).stdout).failures[0].minimal;
  const text = JSON.stringify(chain);
  for (const sql of steps) expect(text).toContain(sql);
  expect(text).not.toContain("'other 0'");
});

test('a hunt that does not shrink shows both writes of a duplicated row, and searches for no remedy', () => {
  const insert = (client: string, text: string) =>
    `for (const sql of ['BEGIN', "INSERT INTO notes (text) VALUES ('${text}')", 'COMMIT']) await ${client}.query(sql);`;
  const others = ['p', 'q', 'r', 's', 't', 'u'].map((text) => insert('b', text)).join('');
  const twice = expecting('SELECT text FROM notes GROUP BY 1 HAVING count(*) > 1');
  write({ 'twice.yaml': scenarioOf(insert('a', 'x') + others + insert('b', 'x'), twice) });
  const args = ['twice.yaml', '--as-is', '--no-shrink', '--jobs', '1', '--no-report', '--json'];
  vi.stubEnv('FORETELL_NO_ADVICE', undefined);
  const { stdout } = foretellIn(folder)('hunt', ...args);
  vi.unstubAllEnvs();
  const { failures, diagnosis } = JSON.parse(stdout);
  const chain: { event: string }[] = failures[0].minimal.chain;
  expect(chain.map(({ event }) => event)).toEqual(
    expect.arrayContaining(["connection 1: INSERT INTO notes (text) VALUES ('x')", 'connection 1: COMMIT']),
  );
  expect(diagnosis).toMatchObject({ runs: 0, tried: [] });
});

describe('errors in SQL', () => {
  const MISSPELT = 'UPDATE counters SET valeu = -1';

  test.each([
    ['a write', `${query(MEND!)} ${query(MISSPELT)}`],
    [
      'a read before the only commit',
      `${query('SELECT 1')} ${query(`BEGIN; ${BREAK}`)} ${query('SELECT valeu')} ${query('COMMIT')}`,
    ],
  ])('an error in %s prevents a pass', (_, script) => {
    expect(outcomeOf(script)).toMatchObject({
      unknown: expect.stringContaining('column "valeu"'),
      checked: 0,
    });
  });

  test('an error in a read is only named if writes are committed', () => {
    expect(outcomeOf(`${query(MEND!)} ${query('SELECT valeu + 1')}`)).toMatchObject({
      ...CLEAN,
      sqlErrors: ['column "valeu" does not exist (42703), in SELECT valeu + ?'],
    });
  });

  test('a statement that succeeds later and an object that exists are no mistakes', () => {
    const create = 'CREATE TABLE own (id int)';
    const script = ['INSERT INTO own VALUES (1)', create, create, 'INSERT INTO own VALUES (2)'].map(query);
    expect(outcomeOf(script.join(''))).toMatchObject({ ...CLEAN, sqlErrors: undefined });
  });

  test.each(['run', 'hunt'])('%s names the error on its first screen', (command) => {
    write({ 'misspelt.yaml': scenarioOf(`${query('SELECT 1')} ${query(MISSPELT)}`, expecting()) });
    const args = ['misspelt.yaml', '--runs', '1', '--jobs', '1', '--no-report'];
    const text = foretellIn(folder)(command, ...args).stdout.replace(/\s+/g, ' ');
    expect(text).toMatch(/^INCONCLUSIVE/);
    expect(text).toContain('An SQL statement never succeeded: column "valeu" of relation "counters"');
  });
});
