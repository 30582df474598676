/** A service that caches the values of the store `db` in lru-cache. Each write deletes its key from the cache. */
import { Hono } from 'hono';
import { LRUCache } from 'lru-cache';

const cache = new LRUCache<string, { value: number | null }>({
  max: 1000,
  ignoreFetchAbort: process.env.IGNORE_FETCH_ABORT === 'true',
  allowStaleOnFetchAbort: process.env.ALLOW_STALE_ON_FETCH_ABORT === 'true',
  async fetchMethod(key) {
    const response = await fetch(`http://db/${key}`);
    if (!response.ok) throw new Error(`the store responded ${response.status}`);
    return { value: (await response.json()) as number | null };
  },
});

/** How often each key has been deleted from the cache. */
const deletions = new Map<string, number>();

export const app = new Hono();

app.get('/items/:key', async (c) => {
  const key = c.req.param('key');
  const before = deletions.get(key);
  const entry = await cache.fetch(key);
  // A value that was loaded across a deletion can differ from the one that the cache now has.
  if (entry === undefined || deletions.get(key) !== before) return c.json('try again', 503);
  return c.json(entry.value);
});

app.put('/items/:key', async (c) => {
  const key = c.req.param('key');
  try {
    const response = await fetch(`http://db/${key}`, { method: 'PUT', body: await c.req.text() });
    return c.json(null, response.ok ? 200 : 502);
  } finally {
    // A write with an unknown outcome may have taken effect too.
    cache.delete(key);
    deletions.set(key, (deletions.get(key) ?? 0) + 1);
    console.log(`deleted ${key} from the cache`);
  }
});
