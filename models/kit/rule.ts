/** One rule of a model's `checkParams`. */

/** Returns a problem with `param` if the rule is broken. With `causes`, `param` has no effect because of these parameters. */
export const rule = <const P extends string>(
  broken: boolean,
  param: P,
  problem: string,
  ...causes: string[]
) => broken && { param, problem, ...(causes.length > 0 && { causes }) };
