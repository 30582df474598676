/** Describes the frames of a WebSocket connection for the log (RFC 6455, section 5.2). */

const TEXT = 1;
const NAMES: Readonly<Record<number, string>> = { 8: 'close', 9: 'ping', 10: 'pong' };

/** Returns a function that takes the bytes of one direction. */
export function frameReader(receive: (description: string) => void): (bytes: string) => void {
  let unread = Buffer.alloc(0);
  return (bytes) => {
    unread = Buffer.concat([unread, Buffer.from(bytes, 'latin1')]);
    while (unread.length >= 2) {
      const short = unread[1]! & 0x7f;
      const maskAt = short < 126 ? 2 : short === 126 ? 4 : 10;
      const start = maskAt + (unread[1]! & 0x80 ? 4 : 0);
      if (unread.length < start) return;
      const length = short < 126 ? short : short === 126 ? unread.readUInt16BE(2) : unread.readUIntBE(4, 6);
      if (unread.length < start + length) return;
      const mask = unread.subarray(maskAt, start);
      const payload = unread.subarray(start, start + length).map((byte, i) => byte ^ (mask[i % 4] ?? 0));
      const type = unread[0]! & 0x7f;
      unread = unread.subarray(start + length);
      receive(type === TEXT ? Buffer.from(payload).toString() : (NAMES[type] ?? `${length} bytes`));
    }
  };
}
