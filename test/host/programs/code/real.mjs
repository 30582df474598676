/** Runs a suite on real Node, and prints its results: `node real.mjs SUITE [SERVER]`. Each server has its own process. */
import { fork } from 'node:child_process';
import { once } from 'node:events';

const [suite, server] = process.argv.slice(2);

if (process.send === undefined) {
  const hosts = {};
  for (const name of server === undefined ? [] : ['web', 'first', 'second', 'down']) {
    const child = fork(process.argv[1], [suite, server], { stdio: 'ignore' });
    hosts[name] = `http://127.0.0.1:${(await once(child, 'message'))[0]}`;
    if (name === 'down' && child.kill()) await once(child, 'exit');
  }
  // The timer of `AbortSignal.timeout` does not keep a process alive.
  setInterval(() => {}, 1000);
  const results = await (await import(suite)).read({ hosts });
  process.stdout.write(JSON.stringify(results), () => process.exit());
} else {
  const { serve } = await import('@hono/node-server');
  const { fetch } = (await import(server)).default;
  serve({ fetch, port: 0, hostname: '127.0.0.1' }, ({ port }) => process.send(port));
  process.on('disconnect', () => process.exit());
}
