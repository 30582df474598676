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

  function send(): void {
    if (worker !== undefined) timer = setTimeout(restart, PATIENCE_MS);
    worker ??= start();
    unread = newest!.id;
    worker.postMessage(newest);
  }

  function start(): Worker {
    const started = new Worker(address);
    started.onmessage = ({ data: { id, reply } }: MessageEvent<{ id: number; reply: Reply }>) => {
      if (id === unread) {
        clearTimeout(timer);
        unread = undefined;
        if (id !== requests) send();
      }
      if (id === requests) receive(reply);
    };
    started.onerror = ({ message }) => {
      stop();
      receive({ kind: 'ended', why: `The engine failed. ${message ?? ''}` });
    };
    return started;
  }

  function stop(): void {
    clearTimeout(timer);
    worker?.terminate();
    worker = unread = undefined;
  }

  function restart(): void {
    stop();
    send();
  }

  return {
    stop,
    run(request: Omit<Request, 'id'>): void {
      newest = { ...request, id: ++requests };
      if (unread === undefined) send();
    },
  };
}
