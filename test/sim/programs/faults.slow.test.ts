/** What programs see of faults. Each message takes 1 ms, so a request on a new connection takes 4 ms. */
import { expect, test } from 'vitest';
import { programFolder } from '../../support/programs.js';

const { run } = programFolder({
  // It counts its requests, and responds after the time in the path.
  'web.ts': `let count = 0;
    export default async ({ url }) => {
      const [path, own] = [new URL(url).pathname.slice(1), ++count];
      if (path === 'exit') process.exit(1);
      if (path === 'throw') setTimeout(() => { throw new Error('thrown'); });
      if (path === 'clock') return Response.json([Date.now() - Date.UTC(2025, 0), Math.round(performance.now())]);
      if (path !== '') await new Promise((resolve) => setTimeout(resolve, Number(path) || 50));
      return Response.json(own);
    };`,
});

/** Sends requests at the given times in ms. Returns each result, and the time at which it came. */
function requests(plan: Readonly<Record<number, string>>, faults: string, network = 'latency: 1ms') {
  const code = `for (const [at, path] of Object.entries(${JSON.stringify(plan)}))
    setTimeout(async () => console.log(await fetch('http://web/' + path).then(
      (response) => (response.ok ? response.text() : response.status),
      (error) => error.cause.code)), Number(at));`;
  const { printed, printedAtMs, record } = run(
    `duration: 30s
nodes: { web: { code: ./web.ts }, caller: { code: ./caller.ts } }
network: { ${network} }
faults: [${faults}]`,
    { 'caller.ts': code },
  );
  return { record, printed, timed: printed.map((text, i) => `${text} at ${Math.round(printedAtMs[i]!)}`) };
}

const CUT = 'partition: isolate(web)';

test.each([
  ['no fault', { 100: '', 200: '10' }, '', ['1 at 104', '2 at 214']],
  [
    'a lost handshake is repeated after a second',
    { 100: '' },
    `{ at: 50ms, for: 100ms, ${CUT} }`,
    ['1 at 1104'],
  ],
  [
    'a lost response is repeated at doubling intervals',
    { 100: '10' },
    `{ at: 110ms, for: 500ms, ${CUT} }`,
    ['1 at 714'],
  ],
  [
    'a stall affects one connection',
    { 100: '10', 130: '' },
    `{ at: 110ms, for: 10ms, ${CUT} }`,
    ['2 at 134', '1 at 314'],
  ],
  [
    'a long partition ends the handshake',
    { 100: '' },
    `{ at: 50ms, ${CUT} }`,
    ['UND_ERR_CONNECT_TIMEOUT at 10100'],
  ],
  [
    'a crash closes connections, refuses new ones and loses memory',
    { 50: '', 100: '500', 300: '', 900: '' },
    '{ at: 200ms, for: 300ms, crash: web }',
    ['1 at 54', 'UND_ERR_SOCKET at 201', 'ECONNREFUSED at 302', '1 at 904'],
  ],
  [
    'a crash after the handshake is no refusal',
    { 100: '' },
    '{ at: 102.5ms, for: 300ms, crash: web }',
    [expect.stringMatching(/^(UND_ERR_SOCKET|ECONNRESET) at 10[34]$/)],
  ],
  [
    'a pause delays requests and timers',
    { 100: '50', 200: '' },
    '{ at: 120ms, for: 20s, pause: web }',
    ['1 at 20121', '2 at 20121'],
  ],
  [
    'a clock jump moves only the date',
    { 100: 'clock' },
    '{ at: 50ms, clock: web, jump: -2s }',
    ['[-1897,133] at 104'],
  ],
  ['a clock jump leaves timers alone', { 100: '100' }, '{ at: 150ms, clock: web, jump: 1h }', ['1 at 204']],
  ['a fast clock shortens timers', { 100: '1100' }, '{ at: 50ms, clock: web, drift: 10% }', ['1 at 1104']],
  [
    'a rejected request is not executed',
    { 100: '', 300: '' },
    '{ at: 50ms, for: 100ms, fail: web }',
    ['503 at 104', '1 at 304'],
  ],
  [
    'fail as reset executes the request',
    { 100: '', 300: '' },
    '{ at: 50ms, for: 100ms, fail: web, as: reset }',
    ['UND_ERR_SOCKET at 104', '2 at 304'],
  ],
  [
    'a reset loses a request',
    { 100: '', 300: '' },
    '{ at: 50ms, for: 100ms, reset: web }',
    ['ECONNRESET at 102', '1 at 304'],
  ],
  [
    'a reset loses a response',
    { 100: '20', 300: '' },
    '{ at: 110ms, for: 50ms, reset: web }',
    ['ECONNRESET at 123', '2 at 304'],
  ],
])('%s', (_, plan, faults, expected) => {
  const { timed, record } = requests(plan, faults);
  expect([timed, record.violations, record.stopped]).toEqual([expected, [], undefined]);
});

test.each([
  ['exit', []],
  ['throw', [expect.stringMatching(/^web\/1 threw Error: thrown at web\.ts:5:/)]],
])('after %s, the node is down for a second', (path, explanations) => {
  const { printed, record } = requests({ 50: '', 100: path, 1000: '', 1200: '' }, '');
  expect(printed).toEqual(['1', 'UND_ERR_SOCKET', 'ECONNREFUSED', '1']);
  expect(record.violations.map(({ explanation }) => explanation)).toEqual(explanations);
});

test('each request is executed once, although segments are lost, duplicated and reordered', () => {
  const plan = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [10 + i, '']));
  const { printed, timed } = requests(plan, '', 'latency: "uniform(1ms, 9ms)", loss: 10%, duplicate: 30%');
  expect(printed.map(Number).sort((a, b) => a - b)).toEqual(Array.from({ length: 100 }, (_, i) => i + 1));
  expect(Number(timed.at(-1)!.split(' ')[2])).toBeGreaterThan(1000);
});

test('the parts of a stream arrive in order on such a network', () => {
  const { printed } = run(
    `duration: 60s
nodes: { web: { code: ./parts.ts }, caller: { code: ./reader.ts } }
network: { latency: "uniform(1ms, 9ms)", loss: 10%, duplicate: 30% }`,
    {
      'parts.ts':
        "export default () => new Response(ReadableStream.from([...'abcdefghijklmnopqrstuvwxyz'].map((c) => Buffer.from(c))));",
      'reader.ts': "console.log(await (await fetch('http://web')).text());",
    },
  );
  expect(printed).toEqual(['abcdefghijklmnopqrstuvwxyz']);
});
