/** Ctrl-C asks a command to stop and keep its results. So does SIGTERM, which CI systems and Kubernetes send. */

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
const DUPLICATE_SIGNAL_MS = 200;

/** Calls `stop` at the first signal, until the result is disposed of. A second signal ends the process. */
export function onStopSignal(stop: () => void): Disposable {
  const unlisten = () => {
    for (const signal of SIGNALS) process.off(signal, listener);
  };
  const listener = () => {
    stop();
    // Under npx, one signal arrives twice: from the terminal and from npm. Wait for the duplicate, and discard it.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, DUPLICATE_SIGNAL_MS);
    // Without a handler, the second signal ends the process even while this thread is busy.
    unlisten();
  };
  for (const signal of SIGNALS) process.on(signal, listener);
  return { [Symbol.dispose]: unlisten };
}
