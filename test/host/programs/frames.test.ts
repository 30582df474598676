/** The log describes WebSocket frames. The examples are those of RFC 6455, section 5.7. */
import { expect, test } from 'vitest';
import { frameReader } from '../../../src/host/programs/http/frames.js';

const FRAMES = ['810548656c6c6f', '818537fa213d7f9f4d5158', '890548656c6c6f', `827e0100${'00'.repeat(256)}`];

test('frames are the same whether they arrive together or byte by byte', () => {
  const bytes = Buffer.from(FRAMES.join(''), 'hex').toString('latin1');
  for (const chunks of [[bytes], [...bytes]]) {
    const seen: string[] = [];
    chunks.forEach(frameReader((frame) => seen.push(frame)));
    expect(seen).toEqual(['Hello', 'Hello', 'ping', '256 bytes']);
  }
});
