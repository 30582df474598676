/** Takes the place of `web` in the system that is limited by its CPU. It parses, ranks, allocates and serialises, and never sleeps. */
const { serve, varied } = require('./serve.cjs');
const { createHash } = require('node:crypto');
const Redis = require('ioredis');
const { Pool } = require('pg');

const ITEMS = 60;
const OFFERS = 500;
const ORDER_LINES = 900;
/** Recent results stay in memory, so that objects reach the old generation. */
const RESULTS_KEPT = 200;

const ignore = () => {};
const redis = new Redis(Number(process.env.REDIS_PORT), '127.0.0.1', { retryStrategy: () => 20 }).on(
  'error',
  ignore,
);
const pool = new Pool(JSON.parse(process.env.POSTGRES)).on('error', ignore);
const category = Array.from({ length: ITEMS }, (_, id) => ({
  id,
  name: `Product ${id}`,
  cents: 199 + ((id * 7919) % 5000),
  tags: ['new', `brand-${id % 7}`, `size-${id % 5}`],
}));
const recent = [];

function offersOf(items, count) {
  const offers = Array.from({ length: count }, (_, i) => {
    const { id, name, cents, tags } = items[i % items.length];
    const price = (cents * (0.8 + 0.4 * Math.random())) / 100;
    return {
      id,
      title: `${name}, offer ${i}`,
      price: price.toFixed(2),
      tags: [...tags],
      score: Math.log(price) * Math.random(),
    };
  });
  return offers.sort((a, b) => b.score - a.score);
}

function pageOf(offers) {
  const text = JSON.stringify(offers);
  const first = JSON.parse(text).slice(0, 50);
  if (recent.push(first) > RESULTS_KEPT) recent.shift();
  return JSON.stringify({ etag: createHash('sha256').update(text).digest('hex'), first });
}

const product = async () => pageOf(offersOf(JSON.parse(await redis.get('category')), varied(OFFERS)));

async function order(id) {
  const page = pageOf(offersOf(category, varied(ORDER_LINES)));
  await pool.query('UPDATE stock SET sold = sold + 1 WHERE id = $1', [id]);
  return page;
}

serve(
  { 'GET /products/:id': product, 'POST /orders/:id': order },
  { configure: () => redis.set('category', JSON.stringify(category)) },
);
