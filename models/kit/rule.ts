/** A helper for validating parameters in a model's `checkParams`. */

/**
 * Returns a validation error for `param` if `broken` is true. `problem` describes the expected value. `causes` names the
 * parameters whose values make `param` ineffective.
 */
export const rule = <const P extends string>(
  broken: boolean,
  param: P,
  problem: string,
  ...causes: string[]
) => broken && { param, problem, ...(causes.length > 0 && { causes }) };
