import { serve, sleep, transaction } from './lib.js';

function transfer(id, source, target, amount) {
  return transaction(async (db) => {
    await db.query("SET LOCAL lock_timeout = '100ms'");
    const { rowCount } = await db.query(
      'INSERT INTO transfers VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', [id, source, target, amount]);
    if (!rowCount) return id;
    const legs = [[source, -Number(amount)], [target, Number(amount)]];
    let retries = 0;
    await db.query('SAVEPOINT posting');
    while (legs.length) {
      try {
        await db.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', legs[0]);
        legs.shift();
      } catch (error) {
        if (error.code !== '55P03' || ++retries > 3) throw error;
        await db.query('ROLLBACK TO SAVEPOINT posting');
        await sleep(20 * retries);
      }
    }
    return id;
  });
}

serve({ transfer });
