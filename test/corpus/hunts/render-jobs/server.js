import { every, pool, serve, sleep, transaction } from './lib.js';

async function submit(document) {
  const { rows } = await pool.query('INSERT INTO jobs (document) VALUES ($1) RETURNING id', [document]);
  return rows[0].id;
}

async function render() {
  await sleep(40 + Math.random() * 160);
  return Math.random() < 0.65;
}

function close(db, { id, attempt }, outcome) {
  return db.query('UPDATE attempts SET outcome = $3 WHERE job_id = $1 AND number = $2 AND outcome IS NULL', [id, attempt, outcome]);
}

async function claim(db) {
  const { rows: [job] } = await db.query(`SELECT id, state, attempt FROM jobs
    WHERE state = 'queued' OR (state = 'running' AND deadline < now()) ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`);
  if (!job) return null;
  if (job.state === 'running') await close(db, job, 'expired');
  const attempt = job.attempt + 1;
  await db.query("UPDATE jobs SET state = 'running', attempt = $2, deadline = now() + interval '250 ms' WHERE id = $1", [job.id, attempt]);
  await db.query('INSERT INTO attempts (job_id, number, worker) VALUES ($1, $2, $3)', [job.id, attempt, process.env.HOSTNAME]);
  return { id: job.id, attempt };
}

async function work() {
  const job = await transaction(claim);
  if (!job) return;
  const rendered = await render();
  await transaction(async (db) => {
    if (rendered) await db.query("UPDATE jobs SET state = 'done' WHERE id = $1 AND attempt = $2", [job.id, job.attempt]);
    else await db.query("UPDATE jobs SET state = 'queued' WHERE id = $1 AND state = 'running'", [job.id]);
    await close(db, job, rendered ? 'rendered' : 'failed');
  });
}

every(40, work);
every(70, work);
serve({ submit });
