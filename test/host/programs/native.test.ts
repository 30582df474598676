/** The parts of Node that the host lends to programs. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { native } from '../../../src/host/programs/native.js';

test.each([
  ['punycode', 'toASCII'],
  ['sys', 'inherits'],
  ['wasi', 'WASI'],
])('importing the deprecated or experimental module %s prints no warning', (name, exported) => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  expect(native.exportsOf(name)).toHaveProperty(exported, null);
  expect(warn).not.toHaveBeenCalled();
  expect(process.emitWarning).toBe(warn);
});
