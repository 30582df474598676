/** A broadcast on Maelstrom's protocol. Each node passes a new message to its neighbours. With RETRY=yes, it repeats that until they acknowledge it. */
import { createInterface } from 'node:readline';

const RETRY_MS = 500;
const seen = new Set<number>();
/** The messages to neighbours that are not acknowledged yet, by their `msg_id`. */
const pending = new Map<number, { dest: string; message: number }>();
let self = '';
let neighbours: string[] = [];
let sent = 0;

const send = (dest: string, body: object) => console.log(JSON.stringify({ src: self, dest, body }));

function pass(id: number): void {
  const { dest, message } = pending.get(id)!;
  send(dest, { type: 'broadcast', message, msg_id: id });
  if (process.env.RETRY === 'yes') setTimeout(() => pending.has(id) && pass(id), RETRY_MS);
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  const { type, message } = body;
  if (type === 'broadcast_ok') {
    pending.delete(body.in_reply_to);
    return;
  }
  if (type === 'init') self = body.node_id;
  if (type === 'topology') neighbours = body.topology[self];
  if (type === 'broadcast' && !seen.has(message)) {
    seen.add(message);
    for (const dest of neighbours.filter((each) => each !== src)) {
      pending.set(++sent, { dest, message });
      pass(sent);
    }
  }
  send(src, {
    type: `${type}_ok`,
    in_reply_to: body.msg_id,
    ...(type === 'read' && { messages: [...seen] }),
  });
});
