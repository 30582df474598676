/** Stores a value for each key, and records the time of the last write. */
import { Hono } from 'hono';
import { get, put, StoreError } from './store.js';

const TIMEOUT_MS = Number(process.env.TIMEOUT_MS ?? 0);

const save = (key: string, value: unknown) =>
  put(key, value, TIMEOUT_MS > 0 ? AbortSignal.timeout(TIMEOUT_MS) : null);

export const app = new Hono();

app.get('/items/:key', async (c) => c.json(await get<number>(c.req.param('key'))));

app.put('/items/:key', async (c) => {
  const key = c.req.param('key');
  const value = await c.req.json<number>();
  await save(key, value);
  put(`modified/${key}`, Date.now()).catch((error) => console.warn(error.message));
  return c.json(null);
});

app.onError((error, c) => {
  const hadNoEffect = error instanceof StoreError && error.status === 503;
  return c.json(error.message, hadNoEffect ? 503 : 500);
});
