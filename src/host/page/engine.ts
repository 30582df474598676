/**
 * The page's interface to the engine. A run cannot be interrupted, so there are two workers: one runs the scenario, and
 * the other stays free to parse the next edit and to compute a quick preview.
 */

import { workerAddress } from './dom.js';
import type { Design, Reply } from './messages.js';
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
    run(design: Design, fromLink: boolean): void {
      wantsPreview = true;
      quick.run({ ...design, fromLink, task: 'preview' });
      thorough.run({ ...design, fromLink, advice, task: 'runs' });
    },
  };
}
