/** Reads written keys, or each node, once more at the end of a run, as Jepsen does, and repeats each read until it is answered. */

import type { Json } from '../../kernel/json.js';
import type { Kernel } from '../../kernel/kernel.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { RequestSpec } from '../../model/message.js';
import type { FinalSteps, Performed } from './maelstrom/workload.js';

export interface FinalRead {
  /** The name of a read operation, or of the transaction under which the history lists the read. */
  readonly f: string;
  readonly key: Json;
  readonly isTransaction: boolean;
}

/** Sends one read that is part of the history, but of no statistic. A `reader` sends one read at a time. */
export type SendFinalRead = (read: FinalRead, reader: number, ended: (isAnswered: boolean) => void) => void;

/** The number of reads in progress. It is small, so that the reads overload nothing. */
const READERS = 16;
/** The pause of a reader after a failed read doubles within this range. */
const PAUSE = { min: 100 * MILLISECOND, max: 5 * SECOND } as const;

/** Starts the reads in their order, and calls `done` when all have been answered. `reads` must not be empty. */
export function startFinalReads(
  kernel: Kernel,
  reads: readonly FinalRead[],
  send: SendFinalRead,
  done: () => void,
): void {
  const queue = [...reads];
  const pauses: Duration[] = queue.slice(0, READERS).map(() => 0);
  let taken = 0;
  let unanswered = reads.length;
  const readNext: number = kernel.handler((reader) => {
    if (taken === queue.length) return;
    const read = queue[taken++]!;
    send(read, reader, (isAnswered) => {
      // A key that is unavailable waits behind the others.
      if (!isAnswered) queue.push(read);
      else if (--unanswered === 0) done();
      pauses[reader] = isAnswered ? 0 : Math.min(Math.max(2 * pauses[reader]!, PAUSE.min), PAUSE.max);
      kernel.post(kernel.now + pauses[reader]!, readNext, reader, 0, undefined);
    });
  });
  kernel.describe(readNext, { describe: () => 'a final read starts' });
  for (const reader of pauses.keys()) kernel.post(kernel.now, readNext, reader, 0, undefined);
}

/** The final reads of one node. `ended` receives the session of the next operation. */
export interface NodeReader {
  readonly steps: FinalSteps;
  send(request: RequestSpec, ended: (isOk: boolean, session: number) => void): void;
}

/** Starts all readers at once, and calls `done` in a later event when they have finished. */
export function takeFinalSteps(kernel: Kernel, readers: readonly NodeReader[], done: () => void): void {
  let open = readers.length;
  const resume: number = kernel.handler((i, _, last) => {
    const step = readers[i]?.steps.next(last as Performed);
    if (step === undefined || step.done) {
      if (--open <= 0) done();
    } else if (typeof step.value === 'number') kernel.post(kernel.now + step.value, resume, i, 0, last);
    else
      readers[i]!.send(step.value, (isOk, session) =>
        kernel.post(kernel.now, resume, i, 0, { isOk, session }),
      );
  });
  kernel.describe(resume, { describe: () => 'a final read starts' });
  for (let i = 0; i < Math.max(1, readers.length); i++) kernel.post(kernel.now, resume, i, 0, undefined);
}
