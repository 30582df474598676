/** The front service of a shop. Its queries sleep in PostgreSQL, so pools and row locks limit its capacity, and not the CPU. */
const { serve, varied } = require('./serve.cjs');
const { Agent, get } = require('node:http');
const { text } = require('node:stream/consumers');
const Redis = require('ioredis');
const { Pool } = require('pg');

const SELECT_S = 0.05;
const UPDATE_S = 0.06;

const ignore = () => {};
// While Redis is down, commands fail at once, and requests use the database.
const redis = new Redis(Number(process.env.REDIS_PORT), '127.0.0.1', {
  enableOfflineQueue: false,
  maxRetriesPerRequest: 0,
  retryStrategy: () => 20,
}).on('error', ignore);
let settings, pool, agent;
let slowdown = 1;

/** Waits for Redis, and replaces the pools, which drops their queues. */
async function configure(given) {
  settings = given;
  if (redis.status !== 'ready') await new Promise((resolve) => redis.once('ready', resolve));
  agent?.destroy();
  agent = new Agent({ keepAlive: true, maxSockets: settings.pricingSockets });
  await pool?.end();
  pool = new Pool({
    ...JSON.parse(process.env.POSTGRES),
    max: settings.pool.size,
    connectionTimeoutMillis: settings.pool.queueTimeoutMs,
  }).on('error', ignore);
}

function slow(by) {
  slowdown = by;
}

/** pg converts this value when it sends the query, so a query that has waited for a connection gets the current slowdown. */
const sleepOf = (mean) => ({ toPostgres: () => varied(mean * slowdown) });

async function query(sql, values) {
  if (pool.idleCount === 0 && pool.totalCount === settings.pool.size)
    if (pool.waitingCount >= (settings.pool.queueLimit ?? Infinity)) throw new Error('the pool is full');
  return (await pool.query(sql, values)).rows[0];
}

async function product(id) {
  const cached = await redis.get(`product:${id}`).catch(() => null);
  if (cached !== null) return cached;
  const { name } = await query('SELECT name, pg_sleep($2) FROM products WHERE id = $1', [
    id,
    sleepOf(SELECT_S),
  ]);
  await redis.set(`product:${id}`, name, 'PX', settings.ttlMs).catch(ignore);
  return name;
}

async function order(id) {
  const options = { host: '127.0.0.1', port: process.env.PRICING_PORT, path: `/quotes/${id}`, agent };
  const price = await text(await new Promise((resolve, reject) => get(options, resolve).on('error', reject)));
  // RETURNING is evaluated after the row has been locked.
  await query('UPDATE stock SET sold = sold + 1 WHERE id = $1 RETURNING pg_sleep($2)', [
    id,
    sleepOf(UPDATE_S),
  ]);
  return price;
}

const routes = { 'GET /products/:id': product, 'POST /orders/:id': order };
redis.once('ready', () => serve(routes, { configure, slow, backlog: () => pool.waitingCount }));
