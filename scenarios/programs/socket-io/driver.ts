/** A chat client. It posts messages over HTTP, and reads those that socket.io has delivered. */
import { io } from 'socket.io-client';

const messages: { room: number; value: number }[] = [];

const socket = io('http://chat', {
  transports: ['websocket'],
  reconnectionDelay: 100,
  auth: (send) => send({ received: messages.length }),
}).on('message', (message) => messages.push(message));

export async function append({ url, key, value }: { url: string; key: number; value: number }) {
  const response = await fetch(`${url}/${key}/${value}`, { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
}

export async function read({ key }: { key: number }) {
  // socket.io keeps the order of messages, so all earlier broadcasts arrive before this reply.
  await socket.emitWithAck('sync');
  return messages.filter(({ room }) => room === key).map(({ value }) => value);
}
