/** Lets work that sends replies proceed only as long as they are read, so that an edit can cancel it. */
import type { Reply } from '../messages.js';

/** The promise is resolved when the reader asks for the next reply. */
export type Send = (reply: Reply) => Promise<void>;

export async function* inSteps(work: (send: Send) => Promise<void>): AsyncGenerator<Reply, void, void> {
  const { readable, writable } = new TransformStream<unknown, readonly [Reply, () => void]>();
  const reader = readable.getReader();
  const writer = writable.getWriter();
  work((reply) => new Promise((resume) => writer.write([reply, resume]))).then(
    () => writer.close(),
    (error) => writer.abort(error),
  );
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    const [reply, resume] = next.value;
    yield reply;
    resume();
  }
}
