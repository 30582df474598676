/**
 * Decompresses gzip and zstd as synchronous streams. The streams of `node:zlib` are asynchronous, so the scenario
 * parser could not use them.
 */
import {
  Z_BUF_ERROR,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  ZStream,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
} from 'pako';
import { ZSTDDecoder } from 'zstddec/stream';
import { BrokenTrace } from '../traces/requests.js';

type Chunks = Iterable<Uint8Array>;

/**
 * Each decompressor yields all the data that it can, and then throws {@link BrokenTrace} if the input is damaged or
 * truncated.
 */
export type Decompressors = Readonly<Record<'gzip' | 'zstd', (chunks: Chunks) => Chunks>>;

export async function loadDecompressors(): Promise<Decompressors> {
  await new ZSTDDecoder().init();
  return { gzip, zstd };
}

/** zlib's code for a window of 32 KiB with a gzip header. */
const GZIP = 15 + 16;

function* gzip(chunks: Chunks): Chunks {
  const stream = new ZStream();
  const output = new Uint8Array(2 ** 18);
  let status = zlibInflateInit2(stream, GZIP);
  for (const input of chunks) {
    Object.assign(stream, { input, next_in: 0, avail_in: input.length });
    do {
      if (status === Z_STREAM_END) zlibInflateReset(stream); // a file may have several members
      Object.assign(stream, { output, next_out: 0, avail_out: output.length });
      status = zlibInflate(stream, Z_NO_FLUSH);
      yield output.subarray(0, stream.next_out);
      if (status !== Z_OK && status !== Z_STREAM_END && status !== Z_BUF_ERROR)
        throw new BrokenTrace(`the gzip data is damaged at or before this line (${stream.msg})`);
    } while (stream.avail_in > 0 || (stream.avail_out === 0 && status !== Z_STREAM_END));
  }
  if (status !== Z_STREAM_END) throw new BrokenTrace('the gzip data ends early; the file is truncated');
}

/**
 * Decompresses zstd. The decoder yields empty chunks endlessly on damaged data, so the data counts as damaged after more
 * than one empty chunk per 8 bytes of input.
 */
function* zstd(chunks: Chunks): Chunks {
  let emptyChunksLeft = 0;
  let ended = false;
  function* counted(): Chunks {
    for (const chunk of chunks) {
      emptyChunksLeft = chunk.length / 8 + 2;
      yield chunk;
    }
    ended = true;
  }
  try {
    for (const chunk of new ZSTDDecoder().decodeStreaming(counted())) {
      if (chunk.length > 0) yield chunk;
      else if (--emptyChunksLeft < 0)
        throw new BrokenTrace(
          'the zstd data is damaged at or before this line, or its window is larger than 128 MiB',
        );
    }
  } catch (error) {
    throw ended ? new BrokenTrace('the zstd data ends early; the file is truncated') : error;
  }
}
