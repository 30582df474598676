/** A real server follows the simulation: its waiters, its clock, its random numbers, its crashes and its notifications. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { effort } from '../../support/effort.js';
import { logged } from '../../support/programs.js';
import { scripts } from './script.js';

const { load, run } = scripts();

test('seeds with five waiters for one row and with deadlocks give the same digests twice', () => {
  const loaded = load(
    `await Promise.all([a, b, await open(), await open(), await open(), await open()].map(async (client, i) => {
      for (let round = 0; round < 2; round++) {
        await client.query('BEGIN');
        const first = i === 0 && round === 1 ? 2 : 1;
        await bump(client, first).then(() => bump(client, 3 - first)).then(
          () => client.query("INSERT INTO notes (text) VALUES ($1) RETURNING *, random()", [i]),
          (error) => console.log(error.code),
        );
        await client.query('COMMIT');
      }
    }));
    await say('order', a.query('SELECT text FROM notes'));`,
    'network: { latency: exponential(1ms) }',
  );
  const seeds = Array.from({ length: effort(6, 200) }, (_, i) => String(i));
  const [first, second] = [0, 1].map(() => seeds.map((seed) => logged(loaded, seed)));
  expect(second!.map(({ record }) => record.digest)).toEqual(first!.map(({ record }) => record.digest));
  // The seeds do reach different orders and deadlocks.
  expect(new Set(first!.map(({ printed }) => printed.at(-1))).size).toBeGreaterThan(seeds.length / 2);
  expect(first!.filter(({ printed }) => printed.includes('40P01')).length).toBeGreaterThan(seeds.length / 4);
});

test('each run begins with the schema, whatever the last one has created', () => {
  const loaded = load(`await a.query('CREATE TABLE own (id serial); INSERT INTO own DEFAULT VALUES');
    await say('ids', a.query("INSERT INTO notes (text) VALUES ('x') RETURNING id, (SELECT id FROM own) AS own"));
    await a.query('SELECT * FROM own'); await a.query('BEGIN'); await bump(a); bump(b);`);
  const first = logged(loaded);
  const second = logged(loaded);
  expect(second.printed).toEqual(['ids 1,1 at 0.0']);
  expect(second.record.digest).toBe(first.record.digest);
});

test('time in SQL is the simulated time of the server, and now() is the start of the transaction', () => {
  const seconds = (time: string) => `round(extract(epoch FROM ${time} - timestamptz '2025-01-01Z'))`;
  const times = ['now()', 'CURRENT_TIMESTAMP(3)', 'created', 'statement_timestamp()', 'clock_timestamp()'];
  const { printed, record } = run(
    `await sleep(1000); await a.query('BEGIN'); await sleep(2000); await a.query('INSERT INTO notes DEFAULT VALUES');
    await say('times', a.query("SELECT ${times.map((time, i) => `${seconds(time)} AS t${i}`).join()} FROM notes"));
    console.log((await a.query("SELECT CURRENT_DATE::text, 'CURRENT_DATE' AS text -- it's")).rows[0]);`,
    'faults: [ { at: 2s, clock: db, jump: 100s } ]',
  );
  expect(printed).toEqual([
    'times 1,1,1,103,103 at 3.0',
    "{ current_date: '2025-01-01', text: 'CURRENT_DATE' }",
  ]);
  expect(record.uncontrolled).toBeUndefined();
});

test('random numbers and UUIDs depend on the seed and on nothing else', () => {
  const loaded = load(`for (const client of [a, b])
    await say('', client.query('INSERT INTO notes DEFAULT VALUES RETURNING key, gen_random_uuid(), random()'));`);
  const valuesOf = (seed: string) =>
    logged(loaded, seed).printed.flatMap((line) => line.split(' ')[0]!.split(','));
  const values = valuesOf('1');
  expect(values[0]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  expect(valuesOf('1')).toEqual(values);
  expect(new Set([...values, ...valuesOf('2')]).size).toBe(12);
});

test('what the seed does not determine is named, but not if it is only in a string', () => {
  const { record } = run(`await a.query("SELECT txid_current(), 'pg_backend_pid()', 'now'::timestamptz");`);
  expect(record.uncontrolled).toEqual(['txid_current', "'now'"]);
});

test.each([
  ['CREATE ROLE reader', 'received CREATE ROLE, which is not simulated'],
  ["SELECT set_config('lock_timeout', (1 + 1)::text, false)", 'a computed value of lock_timeout'],
  [
    'CREATE FUNCTION f() RETURNS int SET lock_timeout = 5 RETURN 1',
    'lock_timeout as a setting of a function',
  ],
])('%s ends the run as inconclusive', (sql, reason) => {
  expect(run(`await a.query("${sql}");`).record.stopped).toContain(reason);
});

test.each([
  ['the program', 'web'],
  ['the server', 'db'],
])('a crash of %s rolls back open transactions, and keeps committed ones', (_, group) => {
  const { printed } = run(
    `if (began % 60000 < 500) { await bump(a, 2); await a.query('BEGIN'); await bump(a); await sleep(2000); }
    await say('values', (await open()).query('SELECT value FROM counters ORDER BY id FOR UPDATE'));`,
    `faults: [ { at: 1s, for: 100ms, crash: ${group} } ]`,
  );
  expect(printed.at(-1)).toMatch(/^values 0 1 /);
});

test('a crash of the server does not let a waiting statement commit', () => {
  const { printed } = run(
    `await a.query('BEGIN'); await bump(a); bump(b).catch(() => {}); await sleep(2000);
    await say('value', (await open()).query('SELECT value FROM counters WHERE id = 1'));`,
    'faults: [ { at: 1s, for: 100ms, crash: db } ]',
  );
  expect(printed).toEqual(['value 0 at 2.0']);
});

test('a notification arrives when its transaction commits, with the process id that its sender sees', () => {
  const { printed } =
    run(`a.on('notification', ({ payload, processId }) => print(payload, processId === b.processID));
    await a.query('LISTEN jobs'); await b.query("BEGIN; NOTIFY jobs, 'hello'"); await sleep(1000); await b.query('COMMIT');`);
  expect(printed).toEqual(['hello true at 1.0']);
});

test('a deferrable transaction waits for a safe snapshot', () => {
  const { printed } = run(`await a.query('BEGIN ISOLATION LEVEL SERIALIZABLE'); await bump(a);
    say('reader', b.query('BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE; SELECT 1'));
    await sleep(2000); await a.query('COMMIT');`);
  expect(printed).toEqual(['reader 1 at 2.0']);
});

test('a connection goes on after an error in a command that ends with Flush', () => {
  const { printed } = run(`const text = 'SELECT 10 / (2 - i) FROM generate_series(1, 3) AS i';
    const done = new Promise((resolve) => a.query(new pg.Query({ text, rows: 1 }, (error) => resolve(error.code))));
    print(await done); a.connection.sync(); await say('next', a.query('SELECT 1'));`);
  expect(printed).toEqual(['22012 at 0.0', 'next 1 at 0.0']);
});

test('the trigger moddatetime stores the simulated time', () => {
  const { printed } = run(`await a.query('INSERT INTO notes DEFAULT VALUES'); await sleep(2000);
    await say('touched', a.query("UPDATE notes SET text = 'x' RETURNING date_trunc('second', created)::text, text"));`);
  expect(printed).toEqual(['touched 2025-01-01 00:00:02+00,x at 2.0']);
});

test.each([
  ['100ms', 'as time had passed'],
  ['1s', undefined],
])(
  'no-rows within %s sees a row that is overdue for half a second between two transactions',
  (limit, reason) => {
    const { scenario, models } = load(
      `await a.query('INSERT INTO notes DEFAULT VALUES'); await a.query('BEGIN');
    for (let i = 0; i < 20; i++) await sleep(50).then(() => a.query('SELECT 1'));
    await a.query('DELETE FROM notes; COMMIT');`,
      `expect: [ "no-rows(db, \\"SELECT id FROM notes WHERE created < now() - interval '0.5 s'\\") within ${limit}" ]`,
    );
    const [failure] = runCase(scenario, models).failures;
    expect(failure?.explanation).toEqual(reason && expect.stringContaining(reason));
  },
);

test.each([
  ['old_notes', true],
  ['notes WHERE id < 0', false],
])('only a query that reads the clock is run as time passes: %s', (from, isTimed) => {
  const { scenario, models } = load(
    "await a.query('BEGIN'); for (let i = 0; i < 5; i++) await sleep(50).then(() => a.query('SELECT 1')); await a.query('COMMIT');",
    `expect: [ 'no-rows(db, "SELECT id FROM ${from}")' ]`,
  );
  // One check follows the commit, and one ends the run.
  expect(runCase(scenario, models).expectations[0]!.checked > 2).toBe(isTimed);
});
