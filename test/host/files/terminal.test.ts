/** Nothing that a command prints can control the terminal, apart from its own colours. */
import { afterEach, expect, test, vi } from 'vitest';
import { painter } from '../../../reports/pages/terminal-text.js';
import { harmless, INTRODUCER, printJson, printText } from '../../../src/host/files/terminal.js';

afterEach(() => vi.restoreAllMocks());

function printed(print) {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  print();
  return write.mock.calls.map(([text]) => text).join('');
}

test('escapes, returns, bells and reordering marks are replaced, and other text stays', () => {
  expect(harmless('FAIL\rPASS \u001b[2J \u009b2J \u0007 \u202e')).toBe('FAIL�PASS �[2J �2J � �');
  expect(harmless('订单\tµs 👩‍💻\r\n')).toBe('订单\tµs 👩‍💻\n');
});

test('Foretell’s colour is kept, and the same colour from a file is not', () => {
  const { green } = painter(true, INTRODUCER);
  expect(printed(() => printText(`${green('PASS')} \u001b[32mname`))).toBe(
    '\u001b[32mPASS\u001b[0m �[32mname',
  );
});

test('JSON keeps its values, and has no raw control character', () => {
  const value = { name: 'a\u001b\u009b\u007f\u202e\n' };
  const text = printed(() => printJson(value));
  expect(text).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(text)).toEqual(value);
});
