/** What both services share: an HTTP server with routes such as `GET /products/:id`, which its parent process controls. */
const { exportTo } = require('./tracing.cjs');
const { createServer } = require('node:http');
const { monitorEventLoopDelay } = require('node:perf_hooks');
const { trace } = require('@opentelemetry/api');

/** Draws from a lognormal distribution with this mean, whose p99 is 3.2 times its median. */
exports.varied = (mean) => {
  const sigma = 0.5;
  const normal = Math.sqrt(-2 * Math.log(1 - Math.random())) * Math.cos(2 * Math.PI * Math.random());
  return mean * Math.exp(sigma * normal - (sigma * sigma) / 2);
};

/**
 * A request is processed to its end even if its client has left, as in most Node.js services.
 * `ownCommands` must include `configure`, which applies settings without losing the code that V8 has compiled.
 */
exports.serve = (routes, ownCommands) => {
  let requests = 0;
  let used = { at: 0, cpu: process.cpuUsage() };
  const server = createServer(async (request, response) => {
    requests++;
    const [, collection, id] = request.url.split('/');
    const route = `/${collection}/:id`;
    trace.getActiveSpan()?.setAttribute('http.route', route);
    try {
      response.end(await routes[`${request.method} ${route}`](Number(id)));
    } catch (error) {
      response.statusCode = 503;
      response.end(error.message);
    }
  });
  server.keepAliveTimeout = 0;
  const delays = monitorEventLoopDelay({ resolution: 20 });
  delays.enable();
  const commands = {
    listen: () => new Promise((resolve) => server.listen(Number(process.env.PORT), '127.0.0.1', resolve)),
    /** The longest time for which the event loop did not run, since this was last asked. */
    pauseMs() {
      const longest = delays.max / 1e6;
      delays.reset();
      return longest;
    },
    /** The busy cores and the CPU time of a request, with all threads, since this was last asked. */
    use() {
      const { user, system } = process.cpuUsage(used.cpu);
      const ms = (user + system) / 1000;
      const result = { cores: ms / (performance.now() - used.at), cpuMs: ms / requests };
      used = { at: performance.now(), cpu: process.cpuUsage() };
      requests = 0;
      return result;
    },
    exportTo,
    ...ownCommands,
  };
  process.on('message', async ({ command, argument }) =>
    process.send({ value: await commands[command](argument) }),
  );
  process.on('disconnect', () => process.exit());
  process.send({});
};
