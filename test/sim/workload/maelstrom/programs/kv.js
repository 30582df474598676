/** lin-kv, as a proxy of the service. */
import { call, flaw, serve } from './node.js';

const cache = new Map();

async function forward({ msg_id: _, ...body }) {
  const { in_reply_to: __, msg_id: ___, ...reply } = await call('lin-kv', body);
  return reply;
}

async function read(body) {
  if (flaw === 'empty') return { type: 'error', code: 20 };
  const reply = cache.get(body.key) ?? (await forward(body));
  if (flaw === 'caches' && reply.type === 'read_ok') cache.set(body.key, reply);
  return flaw === 'zero-is-missing' && reply.value === 0 ? { type: 'error', code: 20 } : reply;
}

serve({ read, write: forward, cas: forward });
