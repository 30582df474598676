/** Parses the operations of Jepsen's Kafka workload. A key is a partition, and each value is sent to a key only once. */
import { pushTo } from '../../../../kernel/collect.js';
import type { Json, Operation } from '../../../history/history.js';
import { isList, nameOfJson } from '../../objects/value.js';
import type { CountingOptions } from '../checker.js';

/** One observation of a message, by a send or a poll. */
export interface Sighting {
  readonly key: string;
  /** It is `null` if the client did not learn the offset. */
  readonly offset: number | null;
  readonly value: Json;
  readonly by: Operation;
}

export interface Step {
  readonly operation: Operation;
  /** For `send` and `poll`: the messages of each key, in the order in which the client sent or received them. */
  readonly messages: ReadonlyMap<string, readonly Sighting[]>;
  /** For `assign` and `subscribe`: the keys whose position the consumer keeps. */
  readonly kept: readonly string[];
  /** The keys that a rebalance moved during the operation. */
  readonly rebalanced: readonly string[];
}

const isOffset = (offset: Json | undefined): boolean => offset === null || Number.isInteger(offset);
const isPair = (pair: Json): boolean => isList(pair) && pair.length === 2 && isOffset(pair[0]);
const isMap = (value: Json | undefined): value is { readonly [name: string]: Json } =>
  typeof value === 'object' && value !== null && !isList(value);
const listIn = (value: Json | undefined): readonly Json[] => (isList(value) ? value : []);

const isSend = (part: Json): boolean =>
  isList(part) && part[0] === 'send' && part.length === 3 && (!isList(part[2]) || isPair(part[2]));

function isPoll(part: Json): boolean {
  if (!isList(part) || part[0] !== 'poll') return false;
  const byKey = part[1] ?? {};
  return (
    isMap(byKey) &&
    Object.values(byKey).every((pairs) => pairs === null || (isList(pairs) && pairs.every(isPair)))
  );
}

const hasForm = (f: string, value: Json): boolean =>
  isList(value) && (f === 'send' ? value.every(isSend) : f !== 'poll' || value.every(isPoll));

const FORMS: { readonly [f: string]: string } = {
  send: 'the value [["send", key, value]], and [["send", key, [offset, value]]] when it completes',
  poll: 'the value [["poll"]], and [["poll", {key: [[offset, value], …]}]] when it completes',
};

export function malformedStep({ f, input, output }: Operation): string | undefined {
  const value = output ?? input;
  return hasForm(f, value) || (f === 'poll' && value === null) ? undefined : (FORMS[f] ?? 'a list of keys');
}

export function stepOf(operation: Operation, { fieldOf }: CountingOptions): Step {
  const { f, input, output, outcome } = operation;
  // A completion can report offsets and messages even if it is not `ok`.
  const reported = outcome === 'ok' ? output : (fieldOf?.(operation, 'value') ?? null);
  const parts = listIn(hasForm(f, reported) ? reported : input);
  const messages = new Map<string, Sighting[]>();
  const add = (key: string, message: Json): void => {
    const [offset, value] = (isList(message) ? message : [null, message]) as [number | null, Json];
    pushTo(messages, key, { key, offset, value, by: operation });
  };
  if (f === 'send') for (const [, key, message] of parts.map(listIn)) add(nameOfJson(key!), message ?? null);
  if (f === 'poll')
    for (const [, byKey] of parts.map(listIn))
      for (const [key, pairs] of Object.entries(isMap(byKey) ? byKey : {}))
        for (const pair of listIn(pairs)) add(key, pair);
  const selects = f === 'assign' || f === 'subscribe';
  return {
    operation,
    messages,
    kept: selects && fieldOf?.(operation, 'seek-to-beginning?') !== true ? parts.map(nameOfJson) : [],
    rebalanced: listIn(fieldOf?.(operation, 'rebalance-log')).flatMap((event) =>
      isMap(event) ? listIn(event.keys).map(nameOfJson) : [],
    ),
  };
}
