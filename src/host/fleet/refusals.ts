/** Recognises the errors that waiting does not cure, such as a wrong password or a read-only replica. */
import { UsageError } from '../../kernel/thrown.js';
import { PASSWORD_VARIABLE } from './address.js';

export interface Refusals {
  /** Records an error, and returns whether it is a refusal. */
  note(error: Error): boolean;
  /** The most recent refusal. */
  readonly last: UsageError | undefined;
  /** Aborts with the most recent refusal when refusals have continued for {@link LASTING_MS}. */
  readonly lasting: AbortSignal;
}

/** In a failover, the address may lead to the former primary for a few seconds. */
const LASTING_MS = 15_000;
/** Workers and commands write every second, so a pause of this length means that the refusals have ended. */
const PAUSE_MS = 3000;
/** The codes of the replies of a server that is starting, busy or failing over. */
const TEMPORARY = new Set(['LOADING', 'BUSY', 'TRYAGAIN', 'CLUSTERDOWN', 'UNBLOCKED']);

/** @param address the address without its password */
export function watchRefusals(address: string): Refusals {
  const lasting = new AbortController();
  let last: UsageError | undefined;
  let firstAt = -Infinity;
  let lastAt = -Infinity;
  return {
    note(error) {
      const reason = reasonOf(error);
      if (reason === undefined) return false;
      const now = performance.now();
      if (now - lastAt > PAUSE_MS) firstAt = now;
      lastAt = now;
      last = new UsageError(`${address}: ${reason}`);
      if (now - firstAt >= LASTING_MS) lasting.abort(last);
      return true;
    },
    get last() {
      return last;
    },
    lasting: lasting.signal,
  };
}

/** Redis 6 wraps the error of a command in a script, so the code is not always the first word. */
export const isReadOnly = ({ message }: Error): boolean => /\bREADONLY\b/.test(message);

function reasonOf(error: NodeJS.ErrnoException): string | undefined {
  const { name, message, code = '' } = error;
  if (/CERT|_VERIFY_/.test(code))
    return `the server's certificate is not accepted (${code})\nhint: use a host name of the certificate, and set NODE_EXTRA_CA_CERTS to the file of a private authority`;
  const [replyCode = ''] = message.split(' ');
  if (name !== 'ReplyError' || TEMPORARY.has(replyCode)) return undefined;
  if (replyCode === 'NOAUTH' || replyCode === 'WRONGPASS')
    return `the password is wrong or missing; set ${PASSWORD_VARIABLE}, or percent-encode it in the address, as in redis://:password@host:6379`;
  if (isReadOnly(error) || replyCode === 'MASTERDOWN')
    return 'this server is a read-only replica; use the address of its primary';
  // The reply to an unknown command repeats its arguments, which may be the password.
  return `Redis refuses a command: ${message.replace(/(, with args| script: ).*/s, '')}`;
}
