/** Each node migrates the database when it starts. It waits for a migration that another node is running. */
import { setTimeout as sleep } from 'node:timers/promises';
import migrate from 'node-pg-migrate';
import pg from 'pg';
import { createPool, serve } from '../../../scenarios/sql/shared/service.js';

const OPTIONS = {
  dir: 'migrations',
  direction: 'up',
  migrationsTable: 'pgmigrations',
  singleTransaction: true,
  log() {},
};
const TEMPORARY =
  /Another migration is already running|ECONN|EPIPE|ETIMEDOUT|Connection terminated|not queryable/;

for (let isDone = false; !isDone;) {
  const dbClient = new pg.Client('postgres://app@db/app').on('error', () => {});
  try {
    await dbClient.connect();
    await migrate.default({ ...OPTIONS, dbClient });
    isDone = true;
  } catch (error) {
    if (!TEMPORARY.test(error.message)) throw error;
    await sleep(100);
  } finally {
    dbClient.end();
  }
}

const pool = createPool();
const BALANCE = 'SELECT coalesce(sum(amount), 0)::int AS balance FROM deposits WHERE account = $1';

export const fetch = serve({
  get: async (account) => (await pool.query(BALANCE, [account])).rows[0].balance,
  post: (account, { value }) => pool.query('INSERT INTO deposits VALUES ($1, $2)', [account, value]),
});
