/** Stock levels. A node takes a lease on an item before it changes the item. */
import { Hono } from 'hono';
import { cas, get, sleep } from './store.js';

interface Item {
  readonly stock: number;
  readonly lease?: { readonly holder: string; readonly until: number };
}

const LEASE_MS = 400;

async function acquire(key: string): Promise<Required<Item> | undefined> {
  for (let tries = 0; tries < 4; tries++) {
    const item = await get<Item>(key);
    const lease = { holder: crypto.randomUUID().slice(0, 13), until: Date.now() + LEASE_MS };
    const leased = { stock: item?.stock ?? 0, lease };
    if ((item?.lease?.until ?? 0) < Date.now() && (await cas(key, item, leased))) return leased;
    await sleep(20);
  }
  return undefined;
}

export const app = new Hono();

app.get('/items/:key', async (c) => c.json((await get<Item>(c.req.param('key')))?.stock ?? 0));

app.post('/items/:key', async (c) => {
  const key = c.req.param('key');
  const amount = await c.req.json<number>();
  const leased = await acquire(key);
  if (leased === undefined) return c.json('the item is locked', 503);
  const next = { stock: leased.stock + amount };
  if (!(await cas(key, leased, next))) return c.json('the lease has expired', 503);
  return c.json(null);
});
