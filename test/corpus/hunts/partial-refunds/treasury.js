import { pool, serve } from './lib.js';

async function payout(id, order, amount) {
  if (Math.random() < 0.2) return 'declined';
  await pool.query('INSERT INTO payouts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, order, amount]);
  return 'paid';
}

serve({ payout });
