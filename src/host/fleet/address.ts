/** Parses the address of `--on`, and keeps its password out of messages. */
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { UsageError } from '../../kernel/thrown.js';

export interface Address {
  /** The URL for ioredis, with the password. */
  readonly url: string;
  /** The address without the user, the password and the query, which may also hold a password. */
  readonly shown: string;
  /** Absent without TLS. */
  readonly tls?: ConnectionOptions;
}

/** The variable with the password for an address that has none. Its value is not percent-encoded. */
export const PASSWORD_VARIABLE = 'FORETELL_REDIS_PASSWORD';

/** Throws a `UsageError` that does not quote the text, because any part of a malformed address may be the password. */
export function parseAddress(text: string, env: NodeJS.ProcessEnv = process.env): Address {
  const url = URL.parse(text);
  if (url === null || !isWellFormed(url)) {
    const hint = `\nhint: percent-encode the password (/ is %2F, ? is %3F, # is %23, % is %25), or leave it out and set ${PASSWORD_VARIABLE}`;
    throw new UsageError(
      `--on takes the address of a Redis server, such as redis://localhost:6379 or rediss://:password@host:6380/0${text.includes('@') ? hint : ''}`,
    );
  }
  const shown = `${url.protocol}//${url.username || url.password ? '…@' : ''}${url.host}${url.pathname}`;
  if (!url.searchParams.has('password')) url.password ||= encodeURIComponent(env[PASSWORD_VARIABLE] ?? '');
  if (url.protocol === 'redis:') return { url: url.href, shown };
  // Node sends a server name only on request, and the name must not be an IP address (RFC 6066, section 3).
  const isName = isIP(url.hostname.replace(/^\[|\]$/g, '')) === 0;
  return { url: url.href, shown, tls: isName ? { servername: url.hostname } : {} };
}

/** A `/`, `?` or `#` in a password ends the host early, and moves the `@` into the path, the query or the fragment. */
function isWellFormed({ protocol, username, password, hostname, pathname, search, hash }: URL): boolean {
  try {
    decodeURIComponent(`${username}:${password}`);
  } catch {
    return false;
  }
  return (
    /^rediss?:$/.test(protocol) &&
    hostname !== '' &&
    /^\/?\d*$/.test(pathname) &&
    !(search + hash).includes('@')
  );
}
