/** g-counter and pn-counter. Each node gossips the sum of its own additions. */
import { flaw, node, send, serve } from './node.js';

const states = {};
const own = { version: 0, sum: 0 };

setInterval(() => {
  for (const dest of node.others) send(dest, { type: 'state', state: own });
}, 500);

serve({
  add({ delta }) {
    own.version++;
    own.sum += delta;
  },
  state({ state }, src) {
    const by = flaw === 'merges-by-max' ? 'sum' : 'version';
    if (state[by] > (states[src]?.[by] ?? 0) && !(flaw === 'skips-n0' && src === 'n0')) states[src] = state;
  },
  read: () => ({
    value: flaw === 'empty' ? 0 : Object.values(states).reduce((all, { sum }) => all + sum, own.sum),
  }),
});
