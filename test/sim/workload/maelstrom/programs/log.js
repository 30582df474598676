/** kafka, with each log and each committed offset in one value of lin-kv. */
import { call, flaw, serve, update } from './node.js';

const read = async (key) => (await call('lin-kv', { type: 'read', key })).value;

/** A poll returns only some of the messages, as it may. */
async function messagesOf([key, from]) {
  const log = flaw === 'empty' ? [] : ((await read(`log ${key}`)) ?? []);
  const pairs = log.map((msg, offset) => [offset, msg]).slice(flaw === 'ignores-offset' ? 0 : from);
  return [key, pairs.slice(0, 3)];
}

const committedOf = async (key) => [key, flaw === 'commits-ahead' ? 1000 : ((await read(`at ${key}`)) ?? 0)];

serve({
  send: ({ key, msg }) => update(`log ${key}`, [], (log) => [[...log, msg], { offset: log.length }]),
  poll: async ({ offsets }) => ({
    msgs: Object.fromEntries(await Promise.all(Object.entries(offsets).map(messagesOf))),
  }),
  async commit_offsets({ offsets }) {
    const raise = ([key, offset]) => update(`at ${key}`, 0, (at) => [Math.max(at, offset), {}]);
    await Promise.all(Object.entries(offsets).map(raise));
  },
  list_committed_offsets: async ({ keys }) => ({
    offsets: Object.fromEntries(await Promise.all(keys.map(committedOf))),
  }),
});
