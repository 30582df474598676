/** Counts page views. Additions to a key are collected for a moment, and then stored together. */
import { Hono } from 'hono';
import { cas, get, sleep } from './store.js';

interface Count {
  readonly total: number;
  readonly batches: readonly string[];
}

const open = new Map<string, { amount: number }>();
const stored = new Map<string, Promise<unknown>>();

async function flush(key: string, batch: { amount: number }): Promise<void> {
  await sleep(10);
  open.delete(key);
  const id = crypto.randomUUID().slice(0, 13);
  for (;;) {
    try {
      const count = await get<Count>(key);
      const { total = 0, batches = [] } = count ?? {};
      if (batches.includes(id)) return;
      if (await cas(key, count, { total: total + batch.amount, batches: [...batches, id] })) return;
    } catch {
      await sleep(50);
    }
  }
}

export const app = new Hono();

app.get('/items/:key', async (c) => {
  const key = c.req.param('key');
  await stored.get(key);
  return c.json((await get<Count>(key))?.total ?? 0);
});

app.post('/items/:key', async (c) => {
  const key = c.req.param('key');
  const amount = await c.req.json<number>();
  const batch = open.get(key) ?? { amount: 0 };
  if (!open.has(key)) stored.set(key, Promise.all([stored.get(key), flush(key, batch)]));
  open.set(key, batch);
  batch.amount += amount;
  await stored.get(key); // acknowledge only what is stored
  return c.json(null);
});
