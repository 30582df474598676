/** Types for the parts of worker-threads-pool that we use. */
declare module 'worker-threads-pool' {
  import type { Worker, WorkerOptions } from 'node:worker_threads';

  class Pool {
    constructor(options: { readonly max: number });
    /** Number of live threads. */
    readonly size: number;
    acquire(
      filename: URL,
      options: WorkerOptions,
      callback: (error: Error | null, worker: Worker) => void,
    ): void;
  }
  export = Pool;
}
