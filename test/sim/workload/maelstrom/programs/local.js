/** echo and unique-ids. */
import { flaw, node, serve } from './node.js';

let count = 0;

serve({
  echo: ({ echo }) => ({ echo: flaw === 'truncates' ? echo.slice(0, 13) : echo }),
  generate: () => ({ id: flaw === 'no-node-id' ? ++count : `${node.id}-${++count}` }),
});
