/** The page's side of the worker that runs scenarios. Only replies to the newest request are passed on. */
import { workerAddress } from './dom.js';
import type { Reply, Request } from './messages.js';

/** A worker that has run before is faster than a new one, so it gets this long to end its run. */
const PATIENCE_MS = 250;

export function createEngine(receive: (reply: Reply) => void) {
  const address = workerAddress('engine');
  let newest: Request | undefined;
  let requests = 0;
  /** The request that the worker has yet to read. Newer ones wait here, so that they do not pile up there. */
  let unread: number | undefined;
  let timer: number | undefined;
  let worker: Worker | undefined;
  const started = Promise.withResolvers<void>();

  function send(): void {
    if (worker !== undefined) timer = setTimeout(restart, PATIENCE_MS);
    worker ??= start();
    unread = newest!.id;
    worker.postMessage(newest);
  }

  function start(): Worker {
    const fresh = new Worker(address);
    fresh.onmessage = ({ data: { id, reply } }: MessageEvent<{ id: number; reply: Reply }>) => {
      started.resolve();
      if (id === unread) {
        clearTimeout(timer);
        unread = undefined;
        if (id !== requests) send();
      }
      if (id === requests) receive(reply);
    };
    fresh.onerror = ({ message }) => {
      stop();
      receive({ kind: 'ended', why: `The engine failed. ${message ?? ''}` });
    };
    return fresh;
  }

  function stop(): void {
    clearTimeout(timer);
    started.resolve();
    worker?.terminate();
    worker = unread = undefined;
  }

  function restart(): void {
    stop();
    send();
  }

  return {
    /** Resolves when the first worker has replied or ended. */
    started: started.promise,
    stop,
    run(request: Omit<Request, 'id'>): void {
      newest = { ...request, id: ++requests };
      if (unread === undefined) send();
    },
  };
}
