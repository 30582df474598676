import { once } from 'node:events';
import { createServer } from 'node:http';
import { WebSocket, WebSocketServer } from 'ws';

const server = createServer(async (request, response) => {
  const socket = new WebSocket('ws://web:3000');
  await once(socket, 'open');
  socket.send(request.url!.slice(1).padEnd(70_000));
  const [message] = await once(socket, 'message');
  socket.close();
  await once(socket, 'close');
  response.end(String(message).trim());
}).listen(3000);

new WebSocketServer({ server }).on('connection', (socket) =>
  socket.on('message', (data) => socket.send(data)),
);
