/** Tables that families contribute to results. */

/** A table that a family adds to the report and to the terminal output. */
export interface DataTable {
  readonly title: string;
  readonly columns: readonly { readonly title: string; readonly isNumeric?: true }[];
  readonly rows: readonly (readonly string[])[];
  readonly note: string;
}
