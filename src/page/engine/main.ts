/** The worker that runs scenarios. Between two runs it looks for a newer request. */
import './jitless.js';
import type { Reply, Request } from '../messages.js';
import { replies } from './replies.js';

let newest = 0;

addEventListener('message', async ({ data: request }: MessageEvent<Request>) => {
  const { id } = request;
  const send = (reply: Reply) => postMessage({ id, reply });
  const isNewest = () => new Promise((resolve) => setTimeout(() => resolve(newest === id)));
  newest = id;
  try {
    for (const reply of replies(request)) {
      if (reply !== undefined) send(reply);
      if (!(await isNewest())) return;
    }
  } catch (error) {
    send({ kind: 'ended', why: `The run failed. ${String(error)}` });
  }
});
