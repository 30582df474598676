/** Reads and adapts the messages of the protocol, so that no byte depends on the real server's processes. */
import { type Frame, fieldOf, int16At, int32, int32At } from '../../kit/postgres-server.js';
import type { Statement } from './sql.js';
import { PREFIX, simulated, TIMEOUTS } from './sql.js';
import { durationOf, isTimeout, Timeouts } from './timeouts.js';
import type { SqlError } from './types.js';

/** Clients see this number plus that of the connection as a process id. No real process id is as high. */
export const FIRST_PID = 5_000_000;
const QUERY_CANCELED = '57014';

/** Reads a startup message. Returns the one for the server, without its database and its end, and the timeouts in it. */
export function loginOf(body: string, roles: readonly string[]) {
  const words = body.slice(4).split('\0');
  const settings = new Map<string, string>();
  for (let i = 0; words[i]; i += 2) settings.set(words[i]!, words[i + 1]!);
  const options = settings
    .get('options')
    ?.replace(/(?:-c\s*|--)([\w-]+)=(\S+)/g, (option, written, value) => {
      const name = written.replaceAll('-', '_');
      if (isTimeout(name) && !settings.has(name)) settings.set(name, value);
      return isTimeout(name) ? '' : option;
    });
  if (options !== undefined) settings.set('options', options);
  if (!roles.includes(settings.get('user') ?? '')) settings.set('user', 'postgres');
  settings.delete('database');
  const timeouts = TIMEOUTS.map((name) => {
    const text = settings.get(name) ?? (name === 'deadlock_timeout' ? '1s' : '0');
    settings.delete(name);
    settings.set(PREFIX + name, text);
    return [name, durationOf(text) ?? 0];
  });
  const startup = body.slice(0, 4) + [...settings].map(([name, value]) => `${name}\0${value}\0`).join('');
  return { startup, timeouts: new Timeouts(Object.fromEntries(timeouts)) };
}

/** The SQL text of a Query or Parse message, and where it begins. */
export function sqlIn({ type, body }: Frame): { readonly sql: string; readonly at: number } | undefined {
  if (type !== 'Q' && type !== 'P') return undefined;
  const at = type === 'Q' ? 0 : body.indexOf('\0') + 1;
  return { sql: body.slice(at, body.indexOf('\0', at)), at };
}

export function forServer(frame: Frame): Frame {
  const { sql, at } = sqlIn(frame) ?? {};
  if (sql === undefined) return frame;
  return { ...frame, body: frame.body.slice(0, at) + simulated(sql) + frame.body.slice(at! + sql.length) };
}

/** Lists the statements that the messages execute, and adds those that they prepare to `prepared`. */
export function statementsIn(frames: readonly Frame[], prepared: Map<string, string>): readonly Statement[] {
  return frames.flatMap((frame) => {
    const { type, body } = frame;
    if (type === 'P') prepared.set(body.slice(0, body.indexOf('\0')), sqlIn(frame)!.sql);
    if (type === 'Q') return { sql: sqlIn(frame)!.sql, values: [] };
    return type === 'B' ? boundIn(body, prepared) : [];
  });
}

function boundIn(body: string, prepared: ReadonlyMap<string, string>): Statement {
  const [portal = '', name = ''] = body.split('\0', 2);
  const start = portal.length + name.length + 2;
  const formats = int16At(body, start);
  const values: Statement['values'][number][] = [];
  let at = start + 4 + 2 * formats;
  for (let i = 0; i < int16At(body, start + 2 + 2 * formats); i++) {
    const length = int32At(body, at);
    const isBinary = formats > 0 && int16At(body, start + 2 + 2 * Math.min(i, formats - 1)) === 1;
    values.push(length < 0 ? null : isBinary ? undefined : body.slice(at + 4, at + 4 + length));
    at += 4 + Math.max(0, length);
  }
  return { sql: prepared.get(name) ?? '', values };
}

export function errorFrame({ code, message, detail }: SqlError, severity: 'ERROR' | 'FATAL'): Frame {
  const fields = [
    `S${severity}`,
    `V${severity}`,
    `C${code}`,
    `M${message}`,
    ...(detail ? [`D${detail}`] : []),
  ];
  return { type: 'E', body: `${fields.join('\0')}\0\0` };
}

/**
 * @param idOf returns the number of the connection that has a real process id
 * @param interruption the error that the simulator's cancel request stands for
 */
export function forClient(frame: Frame, idOf: (pid: number) => number, interruption?: SqlError): Frame {
  const { type, body } = frame;
  if (type === 'K' || type === 'A') {
    const rest = type === 'K' ? '\0'.repeat(body.length - 4) : body.slice(4);
    return { type, body: int32(FIRST_PID + idOf(int32At(body, 0))) + rest };
  }
  if (type === 'E' && interruption && fieldOf(frame, 'C') === QUERY_CANCELED)
    return errorFrame(interruption, 'ERROR');
  return type === 'T' ? { type, body: withoutTableIds(body) } : frame;
}

/** The size of a column's description after its name. It begins with the object id of the table. */
const COLUMN_BYTES = 18;

/** A table that a program creates has another object id in each run. */
function withoutTableIds(body: string): string {
  let result = body.slice(0, 2);
  for (let at = 2; at < body.length;) {
    const end = body.indexOf('\0', at) + 1;
    const name = body.slice(body.startsWith(PREFIX, at) ? at + PREFIX.length : at, end);
    result += name + int32(0) + body.slice(end + 4, end + COLUMN_BYTES);
    at = end + COLUMN_BYTES;
  }
  return result;
}
