/** The negative control. A simulated program always runs in the same folder. */
import { suite } from './suite.mjs';

export const read = suite({ same: () => 1, folder: () => process.cwd() });
