/**
 * Adds to a counter in the store `db` under a lock in Redis. The lock never expires, and is kept if the outcome of the
 * write is unknown, so it can have two holders only if Redis loses it.
 *
 * With `FENCING`, the store records the holder's token, and refuses a lower token or the write of an earlier holder.
 */
import { Redis } from 'ioredis';

const IS_FENCED = process.env.FENCING === 'true';
const WORK_MS = 300;
const redis = new Redis({ host: 'cache' }).on('error', () => {});
const ACQUIRE = `redis.call('set', KEYS[1], ARGV[1], 'NX')
  if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('incr', 'token') end`;
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end`;

async function store(path, method, body) {
  const response = await fetch(`http://db${path}`, { method, body: JSON.stringify(body) });
  if (response.status === 409) return false;
  if (!response.ok) throw new Error(`the store responded ${response.status}`);
  return method === 'GET' ? response.json() : true;
}

async function add(key, amount, token) {
  const old = await store(key, 'GET');
  const claimed = { token, sum: old?.sum ?? 0 };
  const next = { token, sum: claimed.sum + amount };
  const replace = (expected, wanted) => store(`${key}?op=cas`, 'POST', [expected, wanted]);
  if (IS_FENCED && !(token > (old?.token ?? 0) && (await replace(old, claimed)))) return false;
  await new Promise((resolve) => setTimeout(resolve, WORK_MS));
  return IS_FENCED ? replace(claimed, next) : store(key, 'PUT', next);
}

export const app = { fetch: handle };

async function handle(request) {
  const key = new URL(request.url).pathname;
  if (request.method === 'GET') return Response.json((await store(key, 'GET'))?.sum ?? 0);
  const amount = await request.json();
  const holder = crypto.randomUUID();
  const token = await redis.eval(ACQUIRE, 1, key, holder);
  const isAdded = token !== null && (await add(key, amount, token));
  await redis.eval(RELEASE, 1, key, holder);
  return Response.json(null, { status: isAdded ? 200 : 409 });
}
