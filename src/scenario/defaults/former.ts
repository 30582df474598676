/** A replay file keeps the defaults of the release that wrote it. New replay files state the values whose defaults have changed. */

import type { ParamSpec } from '../../model/params.js';
import { DIGEST_LINE } from '../recorded.js';

type Former = NonNullable<ParamSpec['former']>;

/** The release that wrote a replay file, or `undefined` for any other text. */
export function writerOf(text: string): string | undefined {
  const [digestLine, , version = '0'] = DIGEST_LINE.exec(text) ?? [];
  return digestLine === undefined ? undefined : version;
}

/** The former default, if the release `writer` had it. */
export const formerValue = (
  former: Former | undefined,
  writer: string | undefined,
): Former['value'] | undefined =>
  former && writer !== undefined && writer.localeCompare(former.until, 'en', { numeric: true }) <= 0
    ? former.value
    : undefined;
