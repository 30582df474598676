/**
 * A set of registers that are read and written in transactions, as in Knossos' multi-register.
 *
 * A transaction is a list of `[f, key, value]`, where `f` is `read`, `r`, `write` or `w`. The operations `read` and
 * `write` also accept a map from keys to values. A read sees the earlier writes of its own transaction.
 */
import type { Json } from '../../history/history.js';
import { type Call, ILLEGAL, type Specification } from './specification.js';
import { isList, jsonKey, nameOfJson, sameJson, showJson } from './value.js';

type Registers = { readonly [key: string]: Json };

/** Maximum number of wrong keys in an explanation. */
const KEYS_SHOWN = 5;

interface Access {
  readonly write: boolean;
  readonly key: string;
  readonly value: Json;
  /** Whether the result of a read is unknown. */
  readonly unknown: boolean;
}

/**
 * All registers are initially `null`, or as in the given map. With `nullReads: 'unknown'`, reads with the result `null`
 * are ignored, as in Knossos.
 */
export function multiRegister(nullReads: 'value' | 'unknown' = 'value'): Specification<Registers> {
  const known = new WeakMap<Call, readonly Access[]>();
  const accesses = (call: Call): readonly Access[] => {
    const list = known.get(call) ?? accessesOf(call) ?? [];
    known.set(call, list);
    return list;
  };
  return {
    name: 'multi-register',
    functions: ['txn', 'read', 'write', 'r', 'w'],
    initial: (option) => (option === undefined || isMap(option) ? withoutNulls(option ?? {}) : ILLEGAL),
    step(state, call) {
      let written: Record<string, Json> | undefined;
      for (const access of accesses(call)) {
        const now = (written ?? state)[access.key] ?? null;
        if (access.write) {
          written ??= { ...state };
          written[access.key] = access.value;
        } else if (!access.unknown && !(nullReads === 'unknown' && access.value === null)) {
          if (!sameJson(now, access.value)) return ILLEGAL;
        }
      }
      return written === undefined ? state : withoutNulls(written);
    },
    key: jsonKey,
    describeState: showJson,
    describeCall: (call) => `${call.f} ${showJson(call.outcome === 'ok' ? call.output : call.input)}`,
    difference(state, call) {
      const wrong = accesses(call).filter(
        ({ write, key, value }) => !write && !sameJson(state[key] ?? null, value),
      );
      if (wrong.length === 0) return undefined;
      const shown = wrong.map(({ key, value }) => `${key} as ${showJson(value)}`);
      return { size: wrong.length, text: `shows ${shown.slice(0, KEYS_SHOWN).join(', ')}` };
    },
    malformed: (call) =>
      accessesOf(call) === undefined ? 'a list of [f, key, value] in which f is read or write' : undefined,
    isRead: (call) => accesses(call).every((access) => !access.write),
  };
}

function isMap(value: Json): value is Registers {
  return typeof value === 'object' && value !== null && !isList(value);
}

/** Removes registers whose value is `null`, because they are equivalent to missing registers. */
function withoutNulls(registers: Registers): Registers {
  const entries = Object.entries(registers).filter(([, value]) => value !== null);
  return Object.fromEntries(entries);
}

/** The accesses of a call, in order; `undefined` if its value is not a transaction. */
function accessesOf(call: Call): readonly Access[] | undefined {
  const known = call.outcome === 'ok';
  const value = known && call.output !== null ? call.output : call.input;
  if (call.f !== 'txn' && isMap(value)) {
    const write = call.f === 'write' || call.f === 'w';
    return Object.entries(value).map(([key, item]) => ({ write, key, value: item, unknown: !known }));
  }
  if (!isList(value)) return undefined;
  const accesses: Access[] = [];
  for (const item of value) {
    if (!isList(item) || item.length < 2) return undefined;
    const [f, key, argument] = item;
    const write = f === 'write' || f === 'w';
    if (!write && f !== 'read' && f !== 'r') return undefined;
    accesses.push({ write, key: nameOfJson(key as Json), value: argument ?? null, unknown: !known });
  }
  return accesses;
}
