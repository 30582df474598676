/** A deprecated name that is still accepted, with its current name. The table is in `host/renames.ts`. */
import type { Problem } from '../language/problem.js';

export type Rename = { readonly from: string; readonly to: string } & (
  | { readonly kind: 'param'; readonly models: readonly string[] }
  | { readonly kind: 'value'; readonly models: readonly string[]; readonly param: string }
  | { readonly kind: 'measure'; readonly models: readonly string[] }
  | { readonly kind: 'model' }
  /** A top-level key of a scenario file. */
  | { readonly kind: 'key' }
  /** A key of a node group that was in one of its sections. `from` is `section.key`. */
  | { readonly kind: 'moved' }
  | { readonly kind: 'step' }
  | { readonly kind: 'fault' }
  | { readonly kind: 'expectation' }
  /** A condition of a built-in model, as listed under `hunt.sometimes`. */
  | { readonly kind: 'condition' }
  /** The keyword at the start of a field's value, such as `least-connections` in `balance`. */
  | { readonly kind: 'keyword'; readonly field: string }
  /** A named argument of a keyword in a field's value, or in the values of a field that is a mapping. */
  | { readonly kind: 'argument'; readonly field: string; readonly keyword: string }
);

/** A use of a deprecated name in a scenario file or in a setting. */
export interface Warning extends Pick<Problem, 'file' | 'setting' | 'line' | 'column'> {
  readonly from: string;
  readonly to: string;
}

export const formatWarning = ({ file, setting, line, column, from, to }: Warning): string =>
  `${setting ?? `${file}:${line}:${column}`}: warning: "${from}" is deprecated; use "${to}".`;
