/**
 * Encodes a scenario's text in a URL fragment, deflated and in base64url. Browsers never send a fragment to a server.
 */

export const PREFIX = '#design=';
export const BYTES_MAX = 64 * 1024;
const TOO_LARGE = `a link can contain at most ${BYTES_MAX / 1024} KiB of YAML`;

/** Rejects with a `RangeError` if the text is too large. */
export async function fragmentOf(text: string): Promise<string> {
  const plain = new TextEncoder().encode(text);
  if (plain.length > BYTES_MAX) throw new RangeError(TOO_LARGE);
  // The stream of a blob would wait for another process, and a reload could come first.
  const source = new ReadableStream({
    start(controller) {
      controller.enqueue(plain);
      controller.close();
    },
  });
  const bytes = await bytesOf(source.pipeThrough(new CompressionStream('deflate')));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Rejects with the reason if the fragment is too large or damaged. */
export async function textOf(fragment: string): Promise<string> {
  if (fragment.length > 2 * BYTES_MAX) throw new RangeError(TOO_LARGE);
  try {
    const base64 = fragment.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/');
    return new TextDecoder().decode(await bytesOf(inflated(base64)));
  } catch (error) {
    throw error instanceof RangeError ? error : new Error('it is damaged or cut off');
  }
}

export function inflated(base64: string): ReadableStream<Uint8Array> {
  const characters = atob(base64);
  // The engine has a million bytes, for which `Uint8Array.from` is many times slower than this loop.
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = characters.charCodeAt(i);
  return new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
}

/** Reads a stream of at most `BYTES_MAX` bytes. The limit guards against links that are decompression bombs. */
async function bytesOf(stream: ReadableStream<Uint8Array>): Promise<Uint8Array> {
  const bytes = new Uint8Array(BYTES_MAX);
  let length = 0;
  const write = (chunk: Uint8Array) => {
    if (length + chunk.length > BYTES_MAX) throw new RangeError(TOO_LARGE);
    bytes.set(chunk, length);
    length += chunk.length;
  };
  await stream.pipeTo(new WritableStream({ write }));
  return bytes.subarray(0, length);
}
