/** The client of socket.io, for a client group with sessions. */
import { MICROSECOND, SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, type Program } from './program.js';

export const socketIo: Program = {
  name: 'socket.io@4.8',
  about:
    'The client and server of socket.io, for a client group with `sessions`. A session notices a silent server within 45 s, and reconnects after 1 to 5 s. It buffers its operations while it knows that it is disconnected.',
  source:
    'measured with socket.io 4.8.4 and Node.js 20.20.2 in December 2026, with the WebSocket transport only',
  leavesOut:
    'HTTP long polling, connectionStateRecovery, compression, and the CPU time of heartbeats. A message goes only to the nodes that hold its receivers, whereas the Redis adapter sends it to all nodes',
  policy: {
    ...COMMON_DEFAULTS,
    connection: {
      kind: 'websocket',
      maxAge: Infinity,
      connectTimeout: 20 * SECOND,
      heartbeat: 25 * SECOND,
      heartbeatTimeout: 20 * SECOND,
      roundTrips: 3,
      cpu: 400 * MICROSECOND,
      memory: 11_000,
      message: 24 * MICROSECOND,
      buffer: true,
    },
    reconnect: {
      kind: 'capped-exponential',
      base: SECOND,
      cap: 5 * SECOND,
      factor: 2,
      jitter: 0.45,
      extra: 0.05,
    },
  },
  options: {
    'pingInterval: 10000, pingTimeout: 5000': 'connection: websocket(heartbeat=10s, heartbeatTimeout=5s)',
    'reconnectionDelayMax: 30000': 'reconnect: capped-exponential(cap=30s)',
    'reconnection: false': 'reconnect: none',
    'socket.timeout(5000).emit(…)': 'timeout: 5s',
  },
};
