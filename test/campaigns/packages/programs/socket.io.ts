import { createServer } from 'node:http';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';

const server = createServer(async (request, response) =>
  response.end(await client.emitWithAck('echo', request.url!.slice(1))),
).listen(3000);

new Server(server).on('connection', (socket) =>
  socket.on('echo', (text, reply) => reply(socket.conn.transport.name === 'websocket' ? text : 'no upgrade')),
);
const client = io('http://web:3000');
