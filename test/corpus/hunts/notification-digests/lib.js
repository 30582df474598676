import http from 'node:http';
import pg from 'pg';

const warn = (error) => console.warn(error.message);

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 3 });
pool.on('error', warn);
pool.on('connect', (client) => client.on('error', warn));

export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

export async function transaction(body) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await body(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

export async function every(ms, task) {
  for (;;) {
    await sleep(ms);
    await task().catch(warn);
  }
}

export function serve(routes) {
  http.createServer(async (request, response) => {
    const [, route, ...args] = request.url.split('/');
    try {
      response.end(JSON.stringify((await routes[route](...args)) ?? null));
    } catch (error) {
      response.writeHead(500).end(error.message);
    }
  }).listen(3000);
}
