// A list of items for each key. The lists are in the store `db`, and the service keeps no state.
import { Hono } from 'hono';

const app = new Hono();

async function load(key: string): Promise<number | null> {
  const response = await fetch(`http://db/${key}`);
  if (!response.ok) throw new Error(`the store responded ${response.status}`);
  return (await response.json()) as number | null;
}

app.get('/items/:key', async (c) => c.json(await load(c.req.param('key'))));

app.put('/items/:key', async (c) => {
  const response = await fetch(`http://db/${c.req.param('key')}`, {
    method: 'PUT',
    body: await c.req.text(),
  });
  if (!response.ok) throw new Error(`the store responded ${response.status}`);
  return c.json(null);
});

export default app;
