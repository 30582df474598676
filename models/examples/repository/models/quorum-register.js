/**
 * A register per key, replicated on all nodes (Attiya, Bar-Noy and Dolev, 1995). The node that receives a request first
 * queries all nodes for the newest version, and then stores that version or a new one at all nodes. Each phase needs a
 * majority, because two majorities always have a node in common.
 */
import { defineModel } from 'foretell/model';

/** A version consists of a counter, the writing node and that node's operation id, which makes it unique. */
const NOTHING = { version: [0, 0, 0], value: null };
const isNewer = ([a, b, c], [x, y, z]) => a > x || (a === x && (b > y || (b === y && c > z)));

/** Counts a node's response, once per phase. Returns true when it completes a majority. */
function isMajority(operation, phase, from, ctx) {
  if (operation?.phase !== phase || operation.responders.includes(from)) return false;
  operation.responders.push(from);
  return operation.responders.length === Math.floor(ctx.members.length / 2) + 1;
}

export const quorumRegister = defineModel({
  name: 'quorum-register',
  about: 'A register per key, read and written through majorities.',
  source: 'Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", JACM 1995',
  leavesOut: 'Retransmission of lost messages, and client retries at another node (attempts).',
  params: {},
  sometimes: ['a read repairs a node'],

  init: (saved) => ({ durable: saved ?? { values: {}, lastId: 0, seen: {} }, pending: {} }),

  on: {
    request({ durable, pending }, request, ctx) {
      if (request.sequence <= (durable.seen[request.session] ?? 0)) return; // a duplicate message
      durable.seen[request.session] = request.sequence;
      const id = ++durable.lastId;
      ctx.persist(durable); // so that responses to requests from before a crash are ignored
      pending[id] = { request, phase: 'query', newest: NOTHING, responders: [] };
      for (const node of ctx.members) ctx.send(node, { kind: 'query', id, key: request.key });
    },
    query({ durable }, { from, id, key }, ctx) {
      ctx.send(from, { kind: 'found', id, entry: durable.values[key] ?? NOTHING });
    },
    found({ pending }, { from, id, entry }, ctx) {
      const operation = pending[id];
      if (operation?.phase === 'query' && isNewer(entry.version, operation.newest.version))
        operation.newest = entry;
      if (!isMajority(operation, 'query', from, ctx)) return;
      const { request, newest } = operation;
      const next = { version: [newest.version[0] + 1, ctx.self, id], value: request.value };
      const kept = request.f === 'write' ? next : newest; // reads store their result too, so that no later read returns an older one
      pending[id] = { request, phase: 'store', kept, responders: [] };
      for (const node of ctx.members)
        ctx.send(node, { kind: 'store', id, key: request.key, entry: kept, by: request.f });
    },
    store({ durable }, { from, id, key, entry, by }, ctx) {
      if (isNewer(entry.version, (durable.values[key] ?? NOTHING).version)) {
        if (by === 'read') ctx.sometimes('a read repairs a node');
        durable.values[key] = entry;
        ctx.persist(durable);
      }
      ctx.send(from, { kind: 'stored', id });
    },
    stored({ pending }, { from, id }, ctx) {
      if (!isMajority(pending[id], 'store', from, ctx)) return;
      ctx.ok(pending[id].request, pending[id].kept.value);
      delete pending[id];
    },
  },
});
