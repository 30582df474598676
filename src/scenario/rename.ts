/** A former name that is still accepted, with its current name. The table is in `host/renames.ts`. */

export type Rename = { readonly from: string; readonly to: string } & (
  | {
      readonly kind: 'param';
      readonly models: readonly string[];
      /**
       * Converts the value if its notation has changed too. `textOf` returns another parameter of the group as it is written.
       * If several former parameters have the same current name, they all return the same text.
       */
      readonly convert?: (textOf: (param: string) => string | undefined) => string;
    }
  | { readonly kind: 'value'; readonly models: readonly string[]; readonly param: string }
  | { readonly kind: 'measure'; readonly models: readonly string[] }
  /** An option of these commands, such as `--seeds`. */
  | { readonly kind: 'option'; readonly commands: readonly string[] }
);
