/**
 * Configures all property tests to stop at the first failing case, without shrinking.
 *
 * Shrinking may take minutes; `SHRINK=1 npx vitest …` enables it. This module runs before each test file.
 */
import { configureGlobal } from 'fast-check';

configureGlobal({ endOnFailure: process.env.SHRINK === undefined });
