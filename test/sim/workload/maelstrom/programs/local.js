/** echo and unique-ids. */
import { flaw, node, serve } from './node.js';

/** The counter begins again after a crash. */
const life = flaw === 'forgets' ? 0 : Math.random();
let count = 0;

serve({
  echo: ({ echo }) => ({ echo: flaw === 'truncates' ? echo.slice(0, 13) : echo }),
  generate: () => ({ id: flaw === 'no-node-id' ? ++count : [node.id, life, ++count] }),
});
