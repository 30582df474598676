/** Broadcasts each message that is posted to `/ROOM/VALUE`. A new client first gets the earlier messages. */
import { createServer } from 'node:http';
import { Server } from 'socket.io';

const messages: { room: number; value: number }[] = [];

const server = createServer((request, response) => {
  const [, room, value] = request.url!.split('/');
  const message = { room: Number(room), value: Number(value) };
  messages.push(message);
  io.emit('message', message);
  response.end();
}).listen(3000);

const io = new Server(server).on('connection', (socket) => {
  const { received } = socket.handshake.auth;
  if (received === 0 || process.env.CATCH_UP === 'true')
    for (const message of messages.slice(received)) socket.emit('message', message);
  socket.on('sync', (reply) => reply());
});
