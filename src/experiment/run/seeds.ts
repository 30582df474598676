/** Lists of seeds, and commands that repeat runs. */
import { quoted } from '../../kernel/text.js';
import type { Override } from '../../scenario/settings.js';

/** An ordered list of unique seeds, which may be computed on demand. An array satisfies this interface. */
export interface Seeds {
  readonly length: number;
  at(index: number): string | undefined;
}

/** The seed of the run at `index`, from 0. A numeric seed is incremented; any other seed gets a suffix `/2`, `/3`, … */
export function seedAt(first: string, index: number): string {
  if (index === 0) return first;
  return /^\d{1,15}$/.test(first) ? String(Number(first) + index) : `${first}/${index + 1}`;
}

/** The position of `seed` in the sequence that starts at `first`, or -1 if it is absent. Inverse of {@link seedAt}. */
export function seedIndex(first: string, seed: string): number {
  const index = /^\d{1,15}$/.test(first)
    ? Number(seed) - Number(first)
    : Number(seed.slice(first.length + 1) || 1) - 1;
  return index >= 0 && Number.isSafeInteger(index) && seedAt(first, index) === seed ? index : -1;
}

/** Returns the seeds of one shard. The `count` seeds are assigned round-robin to `of` shards, numbered from 1. */
export function shardOf(first: string, count: number, shard = 1, of = 1): Seeds {
  const length = Math.max(0, Math.ceil((count - (shard - 1)) / of));
  const at = (index: number) =>
    index < 0 || index >= length ? undefined : seedAt(first, shard - 1 + index * of);
  return { length, at };
}

/** A setting as on the command line: `nodes.db.count=3`. */
export const settingText = ({ path, value }: Override): string => `${path}=${value}`;

/** Options that affect the run. */
export interface Flags {
  readonly shuffleTies?: boolean;
  /** Settings as on the command line: `nodes.db.count=3`. */
  readonly settings?: readonly string[];
}

/** Builds the shell command that repeats `runs` runs, starting with `seed`. Without `runs`, the stopping rule applies. */
export function runCommand(file: string, seed: string, runs: number | undefined, flags: Flags = {}): string {
  return `foretell run ${quoted(file)} --seed ${quoted(seed)}${runs === undefined ? '' : ` --runs ${runs}`}${flagsText(flags)}`;
}

/** The options as text, each with a leading space. */
export function flagsText({ shuffleTies, settings = [] }: Flags): string {
  const set = settings.map((setting) => ` --set ${quoted(setting)}`).join('');
  return `${set}${shuffleTies === true ? ' --shuffle-ties' : ''}`;
}
