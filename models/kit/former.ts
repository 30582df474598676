/** Declares the default that a parameter had in earlier releases, which their replay files keep. */
import type { ParamSpec } from '../../src/model/index.js';

type Former = NonNullable<ParamSpec['former']>;

/** @param until the last release that had the value */
export const formerly = <const S extends object>(spec: S, value: Former['value'], until: string): S => ({
  ...spec,
  former: { value, until },
});
