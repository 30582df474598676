/** The service of `server.mjs`, written with express. */
// Express is installed with the example programs.
import express from '../../scenarios/programs/node_modules/express/index.js';

async function store(key, init) {
  const response = await fetch(`http://db/${key}`, init);
  if (!response.ok) throw new Error(`the store responded ${response.status}`);
  return response.json();
}

express()
  .use(express.json({ strict: false, type: () => true }))
  .get('/items/:key', async (req, res) => res.json(await store(req.params.key)))
  .put('/items/:key', async (req, res) =>
    res.json(await store(req.params.key, { method: 'PUT', body: JSON.stringify(req.body) })),
  )
  .listen(3000);
