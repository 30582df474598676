import { randomUUID } from 'node:crypto';
import { pool, serve } from './lib.js';

async function requestPayout(order, amount) {
  try {
    const options = { method: 'POST', signal: AbortSignal.timeout(300) };
    const response = await fetch(`http://treasury/payout/${randomUUID()}/${order}/${amount}`, options);
    return response.ok ? await response.json() : 'pending';
  } catch {
    return 'unavailable';
  }
}

async function refund(order, amount) {
  const { rowCount } = await pool.query(
    'UPDATE orders SET refunded = refunded + $2 WHERE id = $1 AND refunded + $2 <= total', [order, amount]);
  if (!rowCount) return 'exceeds total';
  const status = await requestPayout(order, amount);
  if (status === 'paid' || status === 'pending') return status;
  await pool.query('UPDATE orders SET refunded = refunded - $2 WHERE id = $1', [order, amount]);
  return status;
}

serve({ refund });
