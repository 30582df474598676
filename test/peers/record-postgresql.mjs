/**
 * Runs random interleavings of three transactions on a real PostgreSQL, and prints them as scripts with their effects.
 * Needs psql and a superuser on a scratch database, selected with PGHOST etc. It uses the table `foretell_test`.
 *
 *     node test/peers/record-postgresql.mjs 40 > test/models/transactions/postgresql.txt
 *
 * With `missing` after the number, the statements also name rows that do not exist, and insert ids that may exist.
 */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import seedrandom from 'seedrandom';

const random = seedrandom.alea('postgresql');
const pick = (list) => list[Math.floor(random() * list.length)];

async function connect(name) {
  const psql = spawn('sh', ['-c', 'psql -XqAt -F " => " 2>&1']);
  const lines = createInterface({ input: psql.stdout })[Symbol.asyncIterator]();
  async function query(sql) {
    psql.stdin.write(`${sql.replace(/\bt\b/g, 'foretell_test')};\n\\echo end\n`);
    const rows = [];
    for (let line = await lines.next(); line.value !== 'end'; line = await lines.next()) {
      if (line.done) throw new Error(rows.join('\n'));
      rows.push(line.value);
    }
    return rows;
  }
  const [pid] = await query(`set deadlock_timeout = '10ms'; select pg_backend_pid()`);
  return { name, pid, query, close: () => psql.stdin.end() };
}

function statement(connection) {
  const row = `where id = ${pick([1, 2])}`;
  const rows = `where value ${pick(['>', '<'])} ${pick([15, 25])}`;
  const value = pick([5, 18, 28]);
  if (process.argv[3] === 'missing') {
    const id = pick([1, 3, 3, 4]);
    return pick([
      `select * from t where id = ${id}`,
      `select * from t where id = ${id} for update`,
      `update t set value = ${value} where id = ${id}`,
      `insert into t values (${id}, ${value})`,
    ]);
  }
  return pick([
    `select * from t ${row}`,
    `select * from t ${row}`,
    `select * from t ${rows}`,
    `select * from t ${row} for update`,
    `update t set value = ${value} ${row}`,
    `update t set value = value + 7 ${row}`,
    `update t set value = value + 1 where value = ${pick([10, 20])}`,
    pick([`delete from t ${row}`, `insert into t values (${2 + Number(connection.name[1])}, ${value})`]),
  ]);
}

const [admin, ...connections] = await Promise.all(['admin', 'T1', 'T2', 'T3'].map(connect));

/** Waits until each statement has ended, or has been blocked for longer than the deadlock timeout. */
async function settle() {
  for (let quiet = 0; quiet < 12;) {
    await sleep(4);
    const busy = connections.filter(({ line }) => line !== undefined);
    if (busy.length === 0) return;
    const blockers = await admin.query(
      `select pg_blocking_pids(unnest('{${busy.map(({ pid }) => pid)}}'::int[]))`,
    );
    quiet = blockers.includes('{}') ? 0 : quiet + 1;
  }
  for (const { line } of connections) line?.notes.add('BLOCKS');
}

async function record(level) {
  const insert = 'insert into t values (1, 10), (2, 20)';
  await admin.query(`drop table if exists t; create table t (id int primary key, value int); ${insert}`);
  const lines = [];
  for (const each of connections)
    each.plan = [
      'begin',
      ...Array.from({ length: pick([1, 2, 2, 3]) }, () => statement(each)),
      random() < 0.9 ? 'commit' : 'rollback',
    ];
  while (connections.some(({ plan }) => plan.length > 0)) {
    const next = pick(connections.filter(({ plan, line }) => plan.length > 0 && line === undefined));
    const sql = next.plan.shift();
    next.line = { sql, notes: new Set([next.name]) };
    lines.push(next.line);
    next.query(sql === 'begin' ? `begin isolation level ${level}` : sql).then((rows) => {
      if (rows.some((row) => row.includes('ERROR'))) {
        next.line.notes.add(rows[0].includes('dependencies') ? 'ERROR (dependencies)' : 'ERROR');
        if (sql !== 'commit') next.plan = ['rollback'];
      } else if (sql.startsWith('select')) next.line.notes.add(shows(rows));
      next.line = undefined;
    });
    await settle();
  }
  const texts = lines.map(({ sql, notes }) => `${sql}; -- ${[...notes].join(', ')}`);
  return [
    `-- ${level}`,
    `${insert};`,
    ...texts,
    `select * from t; -- ${shows(await admin.query('select * from t'))}`,
  ].join('\n');
}

const shows = (rows) => `shows ${rows.sort().join(', ') || 'nothing'}`;

console.log(`-- PostgreSQL ${await admin.query('show server_version')}`);
for (let i = 0; i < Number(process.argv[2]); i++)
  for (const level of ['read committed', 'repeatable read', 'serializable'])
    console.log(`\n${await record(level)}`);
for (const { close } of [admin, ...connections]) close();
