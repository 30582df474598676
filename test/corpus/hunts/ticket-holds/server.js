import { every, pool, serve, transaction } from './lib.js';

async function hold(show) {
  const { rows } = await pool.query(
    "INSERT INTO holds (show_id, expires_at) VALUES ($1, now() + interval '300 ms') RETURNING id", [show]);
  return rows[0].id;
}

function confirm(id) {
  return transaction(async (db) => {
    const { rowCount } = await db.query(
      "UPDATE holds SET status = 'confirmed' WHERE id = $1 AND status = 'held' AND expires_at > now()", [id]);
    if (!rowCount) return null;
    const { rows } = await db.query('INSERT INTO tickets (hold_id) VALUES ($1) RETURNING id', [id]);
    return rows[0].id;
  });
}

async function sweep() {
  const { rows } = await pool.query("SELECT id FROM holds WHERE status = 'held' AND expires_at <= now() LIMIT 20");
  for (const { id } of rows) await pool.query("UPDATE holds SET status = 'expired' WHERE id = $1", [id]);
}

every(150, sweep);
serve({ hold, confirm });
