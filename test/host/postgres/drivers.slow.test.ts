/** Unchanged drivers and query builders use a real PostgreSQL server, with pools, prepared statements and locks. */
import { describe, expect, test } from 'vitest';
import { logged, programFolder } from '../../support/programs.js';

const { load } = programFolder({
  'schema.sql': `
    CREATE TABLE counters (id integer PRIMARY KEY, total integer NOT NULL);
    INSERT INTO counters VALUES (1, 0);
    CREATE TABLE jobs (id integer PRIMARY KEY);
    INSERT INTO jobs SELECT generate_series(1, 3);`,
});

/**
 * Each has a pool of three connections. `transaction` passes a handle to the other functions. `read` uses a named prepared
 * statement if the library can.
 */
const DRIVERS = {
  pg: `import pg from 'pg';
    const pool = new pg.Pool({ connectionString: URL, max: 3 });
    async function transaction(work) {
      const client = await pool.connect();
      await client.query('BEGIN');
      try {
        const result = await work(client);
        await client.query('COMMIT');
        return result;
      } catch (error) {
        await client.query('ROLLBACK');
        throw error;
      } finally {
        client.release();
      }
    }
    const lock = (tx, id) => tx.query('SELECT pg_advisory_xact_lock($1)', [id]);
    const read = async (tx) =>
      (await tx.query({ name: 'read', text: 'SELECT total FROM counters WHERE id = $1', values: [1] })).rows[0].total;
    const write = (tx, total) => tx.query('UPDATE counters SET total = $1', [total]);
    const claim = async (tx) => (await tx.query('SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED')).rows[0].id;
    const rows = async (tx, text) => (await tx.query(text)).rows;
    const close = () => pool.end();`,
  postgres: `import postgres from 'postgres';
    const sql = postgres(URL, { max: 3 });
    const transaction = (work) => sql.begin(work);
    const lock = (tx, id) => tx\`SELECT pg_advisory_xact_lock(\${id})\`;
    const read = async (tx) => (await tx\`SELECT total FROM counters WHERE id = \${1}\`)[0].total;
    const write = (tx, total) => tx\`UPDATE counters SET total = \${total}\`;
    const claim = async (tx) => (await tx\`SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED\`)[0].id;
    const rows = (tx, text) => tx.unsafe(text);
    const close = () => sql.end();`,
  knex: `import knex from 'knex';
    const db = knex({ client: 'pg', connection: URL, pool: { min: 0, max: 3 } });
    const transaction = (work) => db.transaction(work);
    const lock = (tx, id) => tx.raw('SELECT pg_advisory_xact_lock(?)', [id]);
    const read = async (tx) => (await tx('counters').where({ id: 1 }).first('total').options({ name: 'read' })).total;
    const write = (tx, total) => tx('counters').update({ total });
    const claim = async (tx) => (await tx('jobs').orderBy('id').forUpdate().skipLocked().first('id')).id;
    const rows = async (tx, text) => (await tx.raw(text)).rows;
    const close = () => db.destroy();`,
  kysely: `import { Kysely, PostgresDialect, sql } from 'kysely';
    import pg from 'pg';
    const db = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ connectionString: URL, max: 3 }) }) });
    const transaction = (work) => db.transaction().execute(work);
    const lock = (tx, id) => sql\`SELECT pg_advisory_xact_lock(\${id})\`.execute(tx);
    const read = async (tx) => (await tx.selectFrom('counters').select('total').where('id', '=', 1).executeTakeFirst()).total;
    const write = (tx, total) => tx.updateTable('counters').set({ total }).execute();
    const claim = async (tx) =>
      (await tx.selectFrom('jobs').select('id').orderBy('id').limit(1).forUpdate().skipLocked().executeTakeFirst()).id;
    const rows = async (tx, text) => (await sql.raw(text).execute(tx)).rows;
    const close = () => db.destroy();`,
};

const STEPS = `
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const atOnce = (count, work) => Promise.all(Array.from({ length: count }, () => transaction(work)));
  async function increment(tx) {
    const total = await read(tx);
    await sleep(50);
    await write(tx, total + 1);
  }
  const seen = {};
  await atOnce(6, async (tx) => {
    await lock(tx, 7);
    await increment(tx);
  });
  seen.withLock = await transaction(read);
  await atOnce(6, increment);
  seen.withoutLock = (await transaction(read)) - seen.withLock;
  seen.claimed = (await atOnce(3, async (tx) => (await Promise.all([claim(tx), sleep(50)]))[0])).sort();
  seen.error = await transaction(async (tx) => {
    await write(tx, -1);
    await rows(tx, 'INSERT INTO jobs VALUES (1)');
  }).catch((error) => error.code);
  seen.isRolledBack = (await transaction(read)) !== -1;
  const [{ count }] = await transaction((tx) =>
    rows(tx, "SELECT count(*)::int FROM pg_prepared_statements WHERE statement ~* '^select .{0,1}total'"));
  seen.named = count;
  await close();
  console.log(JSON.stringify(seen));`;

const SCENARIO = `
duration: 2s
nodes:
  web: { code: ./web.mjs }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
network: { latency: exponential(1ms) }`;

describe.each(Object.entries(DRIVERS))('%s', (name, driver) => {
  test('runs transactions in a pool, with advisory locks and SKIP LOCKED, and gives the same digest twice', () => {
    const loaded = load(SCENARIO, { 'web.mjs': `const URL = 'postgres://app@db/shop';\n${driver}${STEPS}` });
    const { record, printed } = logged(loaded);
    expect([record.stopped, record.violations]).toEqual([undefined, []]);
    expect(printed.map((line) => JSON.parse(line))).toEqual([
      {
        withLock: 6,
        // The negative control: three connections read the same total in each of two rounds.
        withoutLock: 2,
        claimed: [1, 2, 3],
        error: '23505',
        isRolledBack: true,
        // Kysely prepares only unnamed statements.
        named: name === 'kysely' ? 0 : 1,
      },
    ]);
    expect(logged(loaded).record.digest).toBe(record.digest);
    expect(logged(loaded, '2').record.digest).not.toBe(record.digest);
  });
});
