/** The worker that runs scenarios. Between runs, it checks whether a newer request has arrived. */
import './jitless.js';
import type { Reply, Sent } from '../messages.js';
import { replies } from './replies.js';

/** Set by the bundler. */
declare const VERSION: string;

let newest = 0;

addEventListener('message', async ({ data: { id, request } }: MessageEvent<Sent>) => {
  const send = (reply: Reply) => postMessage({ id, reply });
  const isNewest = () => new Promise((resolve) => setTimeout(() => resolve(newest === id)));
  newest = id;
  try {
    for await (const reply of replies({ ...request, version: VERSION })) {
      send(reply);
      if (!(await isNewest())) return;
    }
  } catch (error) {
    send({ kind: 'ended', why: `The run failed. ${String(error)}` });
  }
});
