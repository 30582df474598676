/** A hono service that keeps its items in the store `db`. With `REJECT_EVERY`, it also leaves rejections unhandled. */
import { Hono } from 'hono';

const rejectEvery = Number(process.env.REJECT_EVERY);
let requests = 0;

async function store(key, init) {
  if (++requests === rejectEvery) Promise.reject(new Error('unhandled'));
  const response = await fetch(`http://db/${key}`, init);
  if (!response.ok) throw new Error(`the store responded ${response.status}`);
  return response.json();
}

export const app = new Hono()
  .get('/items/:key', async (c) => c.json(await store(c.req.param('key'))))
  .put('/items/:key', async (c) =>
    c.json(await store(c.req.param('key'), { method: 'PUT', body: await c.req.text() })),
  );
