/** Blocking reads from a pipe whose writer waits for a response after each line. */
import { readSync } from 'node:fs';

/**
 * The next line; `undefined` if the writer has closed the pipe.
 *
 * @param {number} descriptor
 */
export function readLine(descriptor) {
  const parts = [];
  while (parts.at(-1)?.at(-1) !== 10) {
    const buffer = Buffer.allocUnsafe(65_536);
    const length = readSync(descriptor, buffer);
    if (length === 0) return undefined;
    parts.push(buffer.subarray(0, length));
  }
  return Buffer.concat(parts).toString();
}
