/** The HTTP clients that come with Node.js and Java. Only their use of DNS and of idle connections was measured. */
import { SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, HTTP_LEAVES_OUT, type Program } from './program.js';
import { UNDICI_FEATURES, UNDICI_RESOLVE } from './undici.js';

/** Neither client retries. If a scenario sets `attempts`, the application retries every failure. */
const retry = { kind: 'on', causes: ['error', 'throttled', 'refused', 'reset', 'timeout'] } as const;

export const nodeFetch: Program = {
  name: 'fetch@20',
  about:
    'The function fetch of Node.js. It makes one attempt, and looks a name up only for a new connection.',
  source: 'measured with Node.js 20.20.2 (undici 6.24.1) in December 2026',
  leavesOut: `several addresses for one name, ${HTTP_LEAVES_OUT}`,
  policy: { ...COMMON_DEFAULTS, retry, timeout: 300 * SECOND, resolve: UNDICI_RESOLVE },
  features: UNDICI_FEATURES,
  options: { 'signal: AbortSignal.timeout(2000)': 'timeout: 2s' },
};

export const javaHttpClient: Program = {
  name: 'java-http-client@17',
  about:
    'The HttpClient of Java. It keeps an address for 30 s and a failed look-up for 10 s, whatever the TTL.',
  source: 'measured with Java 17.0.15 and HTTP/1.1 in December 2026',
  leavesOut: `HTTP/2, several addresses for one name, the retry on a closed connection, ${HTTP_LEAVES_OUT}`,
  policy: {
    ...COMMON_DEFAULTS,
    retry,
    resolve: { kind: 'every', interval: 30 * SECOND, negative: 10 * SECOND, hold: 0, cached: true },
  },
  options: { 'HttpRequest.timeout of 2 s': 'timeout: 2s' },
};
