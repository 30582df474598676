/** The initial values of keys. */
import type { Json } from '../../history/history.js';
import { isList, nameOfJson } from '../objects/value.js';

/** Returns the initial value of a key: `null` if the key has no value, or `undefined` if the value is unknown. */
export type FirstStates = (key: Json) => Json | undefined;

/** @param initial value of every key, or a map from keys to values */
export function firstStates(initial: Json | undefined): FirstStates {
  if (typeof initial !== 'object' || initial === null || isList(initial)) return () => initial;
  const byName = new Map(Object.entries(initial as { readonly [key: string]: Json }));
  return (key) => byName.get(nameOfJson(key)) ?? null;
}
