/** Loads fast-check on demand, so that it is needed only for arbitraries. */
import { createRequire } from 'node:module';
import { UsageError } from '../../kernel/thrown.js';

export function fastCheck(): typeof import('fast-check') {
  try {
    return createRequire(import.meta.url)('fast-check');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    throw new UsageError(
      'random cases are drawn by fast-check, which is not installed\nhint: npm install --save-dev fast-check',
    );
  }
}
