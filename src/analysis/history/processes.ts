/**
 * Identifies the process of each event, which may be a number or a name.
 *
 * If no event names a process, all events belong to a single process. `0` and `"0"` name the same process. An `info`
 * event without a process is assigned to the nemesis if no client uses its operation.
 */
import type { Json } from './history.js';

type Fields = { readonly [name: string]: Json };

export interface Processes {
  /** Returns the process of an event, or `undefined` if the field is missing or invalid. */
  of(fields: Fields): number | string | undefined;
  readonly notes: readonly string[];
}

const isMissing = (value: Json | undefined) => value === undefined || value === null;

export function readProcesses(records: readonly Fields[]): Processes {
  const named = records.filter(({ process }) => !isMissing(process));
  if (named.length === 0) return { of: () => 0, notes: [] };
  const seen = new Set(named.map(({ process }) => process));
  const twice = [...seen].find((process) => typeof process === 'string' && isNumber(process, seen));
  const clients = named.filter(({ process }) => process !== 'nemesis');
  const done = named.length === records.length ? undefined : new Set(clients.map(({ f }) => f));
  const notes =
    twice === undefined
      ? []
      : [`process ${JSON.stringify(twice)} and process ${twice} were treated as the same process`];
  return {
    notes,
    of({ process, type, f }) {
      if (isMissing(process))
        return type === 'info' && done?.has(f as Json) === false ? 'nemesis' : undefined;
      if (typeof process === 'number') return process;
      if (typeof process !== 'string') return undefined;
      return twice !== undefined && /^\d+$/.test(process) ? Number(process) : process;
    },
  };
}

const isNumber = (text: string, seen: ReadonlySet<Json | undefined>): boolean =>
  /^(0|[1-9]\d{0,14})$/.test(text) && seen.has(Number(text));
