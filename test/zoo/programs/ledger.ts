/** Account balances. A deposit is applied once, however often it is sent. */
import { Hono } from 'hono';
import { cas, get } from './store.js';

interface Account {
  readonly balance: number;
  readonly applied: readonly string[];
}

export const app = new Hono();

app.get('/items/:key', async (c) => c.json((await get<Account>(c.req.param('key')))?.balance ?? 0));

app.post('/items/:key', async (c) => {
  const key = c.req.param('key');
  const amount = await c.req.json<number>();
  const id = c.req.header('idempotency-key')!;
  for (let tries = 0; tries < 5; tries++) {
    const account = await get<Account>(key);
    const { balance = 0, applied = [] } = account ?? {};
    if (applied.includes(id)) return c.json(null);
    const next = { balance: balance + amount, applied: [...applied, id] };
    if (await cas(key, account, next)) return c.json(null);
  }
  return c.json('too many conflicts', 500);
});
