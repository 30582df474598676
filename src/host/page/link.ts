/**
 * Encodes a scenario's text in a URL fragment, deflated and in base64url. The paths that controls have changed follow it.
 * Browsers never send a fragment to a server.
 */

export const PREFIX = '#design=';
const VARIED = '&varied=';
export const BYTES_MAX = 64 * 1024;
const TOO_LARGE = `a link can contain at most ${BYTES_MAX / 1024} KiB of YAML`;

/** Rejects with a `RangeError` if the text is too large. */
export async function fragmentOf(text: string, varied: readonly string[] = []): Promise<string> {
  const plain = new TextEncoder().encode(text);
  if (plain.length > BYTES_MAX) throw new RangeError(TOO_LARGE);
  const bytes = await bytesOf(streamOf(plain).pipeThrough(new CompressionStream('deflate')));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const paths = varied.length === 0 ? '' : VARIED + varied.map(encodeURIComponent).join(',');
  return PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') + paths;
}

/** Throws if an escape is damaged. */
export const variedOf = (fragment: string): readonly string[] =>
  fragment.split(VARIED)[1]?.split(',').map(decodeURIComponent) ?? [];

/** Rejects with the reason if the fragment is too large or damaged. */
export async function textOf(fragment: string): Promise<string> {
  if (fragment.length > 2 * BYTES_MAX) throw new RangeError(TOO_LARGE);
  try {
    const base64 = fragment.split(VARIED)[0]!.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/');
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    return new TextDecoder().decode(await bytesOf(inflated(bytes)));
  } catch (error) {
    throw error instanceof RangeError ? error : new Error('it is damaged or cut off');
  }
}

export const inflated = (bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array> =>
  streamOf(bytes).pipeThrough(new DecompressionStream('deflate'));

/** The stream of a blob would wait for another process, and a reload could come first. */
const streamOf = (bytes: Uint8Array<ArrayBuffer>) =>
  new ReadableStream({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });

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
