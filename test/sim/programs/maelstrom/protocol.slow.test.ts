/** The node's side of Maelstrom's protocol, with JavaScript programs. */
import { expect, test } from 'vitest';
import { programFolder, stepped } from '../../../support/programs.js';

const { load } = programFolder();

/** `code` handles each message but `init`, which is passed on as the type `start`. */
const nodeWith = (code: string) => `import { createInterface } from 'node:readline';
  for await (const line of createInterface({ input: process.stdin })) {
    const { src, dest: self, body } = JSON.parse(line);
    const send = (dest, body, src = self) => console.log(JSON.stringify({ src, dest, body }));
    const reply = (more) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...more });
    if (body.type === 'init') reply();
    ${code}
  }`;

const run = (code: string, { group = 'count: 2', nodes = '', more = '' } = {}) =>
  stepped(
    load(
      `{ duration: 1s, nodes: { n: { code: ./node.mjs, protocol: maelstrom, ${group} }, ${nodes} }, ${more} }`,
      {
        'node.mjs': nodeWith(code),
      },
    ),
  );

const READER = 'clients: { app: { target: n, arrivals: constant(4/s), operations: { read: 100% } } }';

test('each start is followed by init and the topology', () => {
  const { printed } = run(
    "if (self === 'n1') console.error(body.node_ids ?? body.topology.n1); if (body.topology) reply();",
    {
      group: 'count: 3, topology: line',
      more: 'faults: [{ at: 100ms, for: 1ms, crash: n }]',
    },
  );
  const start = ["[ 'n0', 'n1', 'n2' ]", "[ 'n0', 'n2' ]"];
  expect(printed).toEqual([...start, ...start]);
});

test.each(['ping', 'request', 'reply', 'handshake'])('a message of the type %s reaches its node', (type) => {
  const code = `if (body.type !== 'init') console.error(src, self, body.type, body.from);
    else if (self === 'n0') send('n1', { type: '${type}', from: 7 });`;
  expect(run(code).printed).toEqual([`n0 n1 ${type} 7`]);
});

test('a fault selects messages by their type', () => {
  const code = `if (body.type !== 'init') console.error(body.type);
    else if (self === 'n0') setTimeout(() => ['a', 'b'].forEach((type) => send('n1', { type })), 10);`;
  const more = 'faults: [{ at: 0s, for: 1s, degrade: n, message: a, loss: 100% }]';
  expect(run(code, { more }).printed).toEqual(['b']);
});

test('an integer of 64 bits keeps its digits in a service', () => {
  const code = `if (body.type === 'init') send('lin-kv', { type: 'write', key: 0, value: JSON.rawJSON('9007199254740993') });
    if (body.type === 'write_ok') send('lin-kv', { type: 'read', key: 0 });
    if (body.type === 'read_ok') console.error(/\\d{16}/.exec(line)[0]);`;
  const { printed } = run(code, { group: 'count: 1', nodes: 'lin-kv: { model: maelstrom/lin-kv }' });
  expect(printed).toEqual(['9007199254740993']);
});

test.each([
  ['reply({ value: 1 })', 'ok'],
  ["reply({ type: 'error', code: 11 })", 'fail'],
  ["reply({ type: 'error', code: 13 })", 'unknown'],
  ["reply({ type: 'error', code: 1000 })", 'unknown'],
  ["self === 'n0' ? send('n1', body, src) : reply({ value: 1 })", 'ok'],
])('%s ends an operation as %s', (code, status) => {
  const { steps } = run(`if (body.type === 'read') ${code};`, { more: READER });
  const replies = steps.flatMap(({ sent }) => sent.filter(({ message }) => message.kind === 'reply'));
  expect(replies.length).toBeGreaterThan(2);
  expect(new Set(replies.map(({ message }) => message.status))).toEqual(new Set([status]));
});

test.each([
  ["console.log('hello')", 'printed a line that is not JSON: hello; logs belong on standard error'],
  ['console.log(\'{"src":"n0"}\')', 'printed a line that has no dest'],
  ["send('n9', {})", 'sent a message to "n9", which is no node, client or service'],
  ["send('seq-kv', {})", 'add the group seq-kv: { model: maelstrom/seq-kv }'],
  ["for (const _ of [1, 2]) send(self === 'n0' ? 'n1' : 'n0', { type: 'echo' })", 'over 20000 messages a second at one node, such as echo'],
  ['process.exit(0)', 'exited with code 0'],
])('%s ends the run with its reason', (code, reason) => {
  expect(run(code).failure).toContain(reason);
});

test('a program that ignores init makes the run inconclusive', () => {
  const silent = load('{ duration: 11s, nodes: { n: { code: ./silent.mjs, protocol: maelstrom } } }', {
    'silent.mjs': 'process.stdin.resume();',
  });
  expect(stepped(silent).failure).toBe('n has not responded to init within 10 s');
});

test('a CommonJS program is strict only if it says so', () => {
  const failureOf = (directive: string) =>
    stepped(
      load('{ duration: 1s, nodes: { n: { code: ./old.cjs, protocol: maelstrom } } }', {
        'old.cjs': `${directive} undeclared = require('readline');`,
      }),
    ).failure;
  expect(failureOf('')).toBeUndefined();
  expect(failureOf("'use strict';")).toContain('undeclared is not defined');
});

test('a Python script is refused with what can run', () => {
  expect(() => load('nodes: { n: { code: ./node.py } }', { 'node.py': '#!/usr/bin/env python3' })).toThrow(
    /Foretell runs JavaScript, TypeScript, Go and WASI modules/,
  );
});
