import { run } from 'graphile-worker';
import { DATABASE, pending, serve } from './shared.js';

const runner = await run({
  connectionString: DATABASE,
  taskList: { echo: (payload) => pending.resolve((payload as { text: string }).text) },
});

export const fetch = serve((text) => pending.after(text, () => runner.addJob('echo', { text })));
