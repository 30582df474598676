/**
 * The page's interface to the engine. A run cannot be interrupted, so there are two workers: one runs the scenario, and
 * the other stays free to parse the next edit and to compute a quick preview.
 */

import type { PackedFile } from '../../scenario/source.js';
import { workerAddress } from './dom.js';
import type { Reply } from './messages.js';
import { createWorker } from './worker.js';

/**
 * How long to wait for a busy worker before replacing it. Waiting pays off, because a warm worker is faster than a new
 * one.
 */
const TIMEOUT_MS = 3000;

const isOfParser = ({ kind }: Reply) => kind === 'read' || kind === 'invalid';

export async function createEngine(receive: (reply: Reply) => void, advice = false) {
  const address = await workerAddress('engine');
  let wantsPreview = false;
  const spawn = () => new Worker(address);
  const quick = createWorker(spawn, TIMEOUT_MS, (reply) => {
    if (isOfParser(reply) || (reply.kind === 'metrics' && wantsPreview)) receive(reply);
  });
  const thorough = createWorker(spawn, TIMEOUT_MS, (reply) => {
    if (isOfParser(reply)) return;
    if (reply.kind === 'metrics' || reply.kind === 'ended') wantsPreview = false;
    receive(reply);
  });
  return {
    stop: thorough.stop,
    run(file: PackedFile, fromLink: boolean, varied: readonly string[]): void {
      wantsPreview = true;
      quick.run({ ...file, fromLink, varied, task: 'preview' });
      thorough.run({ ...file, fromLink, varied, advice, task: 'runs' });
    },
  };
}
