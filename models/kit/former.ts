/** Declares the default that a parameter had in earlier releases, which their replay files keep. */

/** @param until the last release that had the value */
export const formerly = <const S extends object>(
  spec: S,
  value: string | number | boolean,
  until: string,
): S => ({
  ...spec,
  former: { value, until },
});
