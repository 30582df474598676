/** The page's side of a worker that runs scenarios. Only replies to the newest request are passed on. */
import type { Reply, Request, Sent } from './messages.js';

/** @param timeoutMs if the worker has not started on a request within this time, it is terminated and replaced */
export function createWorker(spawn: () => Worker, timeoutMs: number, receive: (reply: Reply) => void) {
  let newest: Sent | undefined;
  let requests = 0;
  /**
   * The request that the worker has not read yet. Newer requests wait in the page, so that they do not pile up in the
   * worker.
   */
  let unread: number | undefined;
  let timer: number | undefined;
  let worker: Worker | undefined;

  function send(): void {
    if (worker !== undefined) timer = setTimeout(restart, timeoutMs);
    worker ??= start();
    unread = newest!.id;
    worker.postMessage(newest);
  }

  function start(): Worker {
    const fresh = spawn();
    fresh.onmessage = ({ data: { id, reply } }: MessageEvent<{ id: number; reply: Reply }>) => {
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
    worker?.terminate();
    worker = unread = undefined;
  }

  function restart(): void {
    stop();
    send();
  }

  return {
    stop,
    run(request: Request): void {
      newest = { request, id: ++requests };
      if (unread === undefined) send();
    },
  };
}
