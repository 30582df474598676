/** The order of callbacks, as far as Node guarantees it, and the handlers for uncaught errors. */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import * as timers from 'node:timers/promises';
import { each, sleep, suite } from './suite.mjs';

const WITHIN_TURN = [
  (run) => process.nextTick(run),
  (run) => queueMicrotask(run),
  (run) => Promise.resolve().then(run),
  (run) => (async () => Promise.resolve())().then(run),
  (run) => Promise.reject().catch(run),
];

/** Runs a random tree of callbacks, and returns their order. Node does not order timers against immediates. */
function randomOrder(seed, later) {
  let state = seed * 7919;
  const draw = (count) => {
    state = (state * 48271) % 2147483647;
    return state % count;
  };
  const ways = [...WITHIN_TURN, later, later];
  const order = [];
  let started = 0;
  let pending = 0;
  return new Promise((resolve) => {
    const add = (way, depth) => {
      const id = started++;
      pending++;
      way(() => {
        order.push(id);
        for (let i = depth < 4 ? 1 + draw(3) : 0; i > 0; i--) add(ways[draw(ways.length)], depth + 1);
        if (--pending === 0) resolve(order.join());
      });
    };
    add(later, 0);
  });
}

const random = Object.entries({ immediates: setImmediate, timers: (run) => setTimeout(run, 1) }).flatMap(
  ([name, later]) => Array.from({ length: 100 }, (_, i) => [`${name} ${i}`, () => randomOrder(i + 1, later)]),
);

/** Returns what the listeners of `process` see while `cause` runs. */
async function seenBy(names, cause) {
  const seen = [];
  for (const name of names)
    process.on(name, (error, origin) =>
      seen.push([name, error?.code ?? error?.message ?? error, String(origin)]),
    );
  await new Promise((resolve) =>
    setImmediate(() => {
      setImmediate(resolve);
      cause(seen);
    }),
  );
  for (const name of names) process.removeAllListeners(name);
  return seen;
}

const thrower = (message) => () => {
  throw new Error(message);
};

export const read = suite({
  ...Object.fromEntries(random),
  async 'timer objects'() {
    const seen = [];
    clearTimeout(setTimeout(() => seen.push('cleared'), 1));
    clearTimeout(Number(setTimeout(() => seen.push('cleared by number'), 1)));
    clearImmediate(setImmediate(() => seen.push('cleared immediate')));
    for (const delay of [0, -1, NaN, undefined, '1'])
      setTimeout((...args) => seen.push(args), delay, delay, 2);
    await sleep(1);
    await new Promise((resolve) => {
      const interval = setInterval(() => seen.push('interval') === 8 && resolve(clearInterval(interval)), 1);
    });
    await new Promise((resolve) => {
      const timer = setTimeout(() => (seen.push('refreshed') < 10 ? timer.refresh() : resolve()), 1);
    });
    return [
      seen,
      setTimeout(() => {})
        .unref()
        .hasRef(),
      await each(() => setTimeout('text')),
    ];
  },
  'an immediate precedes a timer that a timer has set': () =>
    sleep(1).then(() => Promise.race([timers.setTimeout(1, 'timer'), timers.setImmediate('immediate')])),
  'timers/promises': () =>
    each(
      () => timers.setTimeout(5000, 1, { signal: AbortSignal.timeout(1) }),
      () => timers.setImmediate(1, { signal: AbortSignal.abort() }),
      async () => {
        const values = [];
        for await (const value of timers.setInterval(1, 'v')) if (values.push(value) === 3) return values;
      },
    ),
  'uncaught exceptions': () =>
    seenBy(['uncaughtExceptionMonitor', 'uncaughtException'], () => {
      queueMicrotask(thrower('microtask'));
      Promise.reject(new Error('rejection'));
      Promise.reject('text');
    }),
  'an exception in a listener': () =>
    seenBy(['uncaughtException'], (seen) => {
      const target = new EventTarget();
      target.addEventListener('x', thrower('listener'));
      target.addEventListener('x', () => seen.push('next listener'));
      seen.push(target.dispatchEvent(new Event('x')));
    }),
  'unhandled rejections': () =>
    seenBy(['unhandledRejection'], (seen) => {
      Promise.reject(new Error('first'));
      const handled = Promise.reject(new Error('handled'));
      queueMicrotask(() => process.nextTick(() => handled.catch(() => seen.push('caught'))));
      Promise.reject(2).finally(() => {});
    }),
  async AsyncLocalStorage() {
    const storage = new AsyncLocalStorage();
    const other = new AsyncLocalStorage();
    const get = () => storage.getStore() ?? null;
    const emitter = new EventEmitter();
    const shared = sleep(1);
    const flow = async () => {
      const seen = [get(), await shared.then(get), other.run('other', () => [get(), other.getStore()])];
      for (const way of [...WITHIN_TURN, setImmediate, setTimeout])
        seen.push(await new Promise((resolve) => way(() => resolve(get()))), get());
      emitter
        .on('x', () => seen.push(get()))
        .on(
          'x',
          AsyncResource.bind(() => seen.push(get())),
        );
      return seen;
    };
    const seen = await Promise.all(['a', 'b'].map((name) => storage.run(name, flow)));
    storage.run('emitter', () => emitter.emit('x'));
    const entered = await sleep(1).then(async () => {
      storage.enterWith('entered');
      await sleep(1);
      return get();
    });
    return [seen, entered, get(), storage.run('c', () => storage.exit(get))];
  },
});
