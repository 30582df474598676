/** The protocol, for the programs of this folder. The variable FLAW selects a planted flaw. */
import { createInterface } from 'node:readline';

export const flaw = process.env.FLAW;
export const node = { id: '', others: [] };

const TIMEOUT_MS = 1000;
const waiting = new Map();
let sent = 0;

export const send = (dest, body) => console.log(JSON.stringify({ src: node.id, dest, body }));

export const call = (dest, body) =>
  new Promise((resolve) => {
    waiting.set(++sent, resolve);
    send(dest, { ...body, msg_id: sent });
    setTimeout(() => resolve({ type: 'error', code: 0 }), TIMEOUT_MS);
  });

/** Each handler returns the fields of its reply. */
export function serve(handlers) {
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const { src, body } = JSON.parse(line);
    if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
    const reply = (fields) => send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
    if (body.type === 'init') {
      Object.assign(node, { id: body.node_id, others: body.node_ids.filter((id) => id !== body.node_id) });
      return reply({});
    }
    const isOperation = src.startsWith('c') && body.type !== 'topology';
    if (flaw === 'silent' && isOperation) return;
    if (flaw === 'errors' && isOperation) return reply({ type: 'error', code: 11 });
    const fields = await handlers[body.type](body, src);
    if (body.msg_id !== undefined) reply(fields);
  });
}

/** Changes a value in lin-kv. `change` returns the new value and a result. */
export async function update(key, initial, change) {
  for (;;) {
    const { value: from = initial } = await call('lin-kv', { type: 'read', key });
    const [to, result] = change(structuredClone(from));
    const write =
      flaw === 'blind-write'
        ? { type: 'write', key, value: to }
        : { type: 'cas', key, from, to, create_if_not_exists: true };
    const reply = await call('lin-kv', write);
    if (reply.code !== 22) return reply.type === 'error' ? { type: 'error', code: 13 } : result;
  }
}
