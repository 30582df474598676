/** broadcast and g-set. Each new element goes to all neighbours but its sender, until they acknowledge it. */
import { call, flaw, node, send, serve } from './node.js';

const elements = new Set();
let neighbours;

async function pass(dest, message) {
  if (flaw === 'no-retries') send(dest, { type: 'broadcast', message });
  else while ((await call(dest, { type: 'broadcast', message })).type === 'error');
}

function add(message, src) {
  if (elements.has(message)) return;
  elements.add(message);
  for (const dest of neighbours ?? node.others)
    if (dest !== src && !(flaw === 'skips-n0' && dest === 'n0')) pass(dest, message);
}

function read() {
  if (flaw === 'empty') return null;
  return flaw === 'guesses' ? Array.from({ length: 500 }, (_, i) => i) : [...elements];
}

serve({
  topology(body) {
    neighbours = body.topology[node.id];
  },
  broadcast: ({ message }, src) => add(message, src),
  add: ({ element }) => add(element),
  read() {
    if (flaw === 'stuck-n1' && node.id === 'n1') return new Promise(() => {});
    return { [neighbours && flaw !== 'wrong-field' ? 'messages' : 'value']: read() };
  },
});
