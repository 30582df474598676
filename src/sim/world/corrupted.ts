/** Alters messages, for links that corrupt them and have no checksum. */
import type { Stream } from '../../kernel/random.js';
import type { Message } from '../../model/message.js';

/**
 * A copy of the message with one of its numbers, strings or booleans changed; unchanged if it has none. Sender and kind
 * are never changed.
 */
export function corrupted(message: Message, draw: Stream): Message {
  const fields = Object.entries(message).filter(
    ([key, value]) =>
      key !== 'kind' && key !== 'from' && ['number', 'string', 'boolean'].includes(typeof value),
  );
  if (fields.length === 0) return message;
  const [key, value] = fields[Math.floor(draw() * fields.length)]!;
  return { ...message, [key]: altered(value, draw) };
}

function altered(value: unknown, draw: Stream): unknown {
  if (typeof value === 'number') return value + 1 + Math.floor(draw() * 8);
  return typeof value === 'boolean' ? !value : `${String(value)}\u0000`;
}
