import { pool, serve, transaction } from './lib.js';

async function list(customer) {
  const { rows } = await pool.query('SELECT slot, is_default FROM addresses WHERE customer_id = $1 ORDER BY slot', [customer]);
  return rows;
}

function setDefault(customer, slot) {
  return transaction(async (db) => {
    await db.query(`WITH owner AS (SELECT id FROM customers WHERE id = $1 FOR UPDATE)
      UPDATE addresses SET is_default = false WHERE customer_id = (SELECT id FROM owner) AND is_default`, [customer]);
    const { rowCount } = await db.query(
      'UPDATE addresses SET is_default = true WHERE customer_id = $1 AND slot = $2', [customer, slot]);
    if (!rowCount) throw new Error('no such address');
    const { rows } = await db.query('UPDATE customers SET revision = revision + 1 WHERE id = $1 RETURNING revision', [customer]);
    return rows[0].revision;
  });
}

serve({ list, setDefault });
