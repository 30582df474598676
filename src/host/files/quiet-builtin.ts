/** Loads a module of Node.js without the warning that a deprecated or experimental one prints. */
import { createRequire } from 'node:module';

export function quietBuiltin(name: string): unknown {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return createRequire(import.meta.url)(`node:${name}`);
  } finally {
    process.emitWarning = emitWarning;
  }
}
