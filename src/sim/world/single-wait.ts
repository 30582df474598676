/** A process that waits once and returns what it is resumed with. It costs a fraction of a generator. */

import type { Process, Resumed, Wait } from '../../model/process.js';

/** The process is its own iterator result, so it allocates nothing else. */
class SingleWait {
  done = false;
  private isWaiting = false;

  constructor(public value: unknown) {}

  next(result?: Resumed): this {
    if (this.isWaiting) return this.return(result);
    this.isWaiting = true;
    return this;
  }

  return(value: unknown): this {
    this.done = true;
    this.value = value;
    return this;
  }

  throw(error: unknown): never {
    throw error;
  }

  [Symbol.iterator](): this {
    return this;
  }
}

export const waitFor = <Result>(wait: Wait): Process<Result> => new SingleWait(wait) as Process<Result>;
