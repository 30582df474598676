/** Caches the values of the store. A write invalidates the key on this node and on the nodes in `PEERS`. */
import { Hono } from 'hono';
import { get, put } from './store.js';

const PEERS = (process.env.PEERS?.split(',') ?? []).filter((host) => host !== process.env.HOSTNAME);

const values = new Map<string, number | null>();
const loading = new Map<string, Promise<void>>();

function load(key: string): Promise<void> {
  const isCurrent = () => loading.get(key) === loaded;
  const loaded: Promise<void> = get<number>(key)
    .then((value) => {
      if (isCurrent()) values.set(key, value);
    })
    .finally(() => isCurrent() && loading.delete(key));
  loading.set(key, loaded);
  return loaded;
}

function invalidate(key: string): void {
  values.delete(key);
  loading.delete(key);
}

async function tell(peer: string, key: string): Promise<void> {
  const response = await fetch(`http://${peer}/cache/${key}`, { method: 'DELETE' });
  if (!response.ok) throw new Error(`${peer} responded ${response.status}`);
}

export const app = new Hono();

app.get('/items/:key', async (c) => {
  const key = c.req.param('key');
  while (!values.has(key)) await (loading.get(key) ?? load(key));
  return c.json(values.get(key) ?? null);
});

app.put('/items/:key', async (c) => {
  const key = c.req.param('key');
  await put(key, await c.req.json()).finally(() => invalidate(key));
  await Promise.all(PEERS.map((peer) => tell(peer, key)));
  return c.json(null);
});

app.delete('/cache/:key', (c) => {
  invalidate(c.req.param('key'));
  return c.json(null);
});
