/** A group that redirects some operations to its leader: callers that take turns follow it for these, and only these. */
import { expect, test } from 'vitest';
import { run, server } from './running.js';

/** Reads are answered by everybody, writes by the second member, and by the third from second `until` on. */
function asked(faults = '', until = Infinity) {
  const db = server((request, ctx) => {
    const leader = ctx.members[ctx.monotonicClock() < until * 1e9 ? 1 : 2]!;
    if (request.f === 'write' && ctx.self !== leader) ctx.redirect(request, leader);
    else ctx.ok(request, 1);
  });
  const { counters } = run(
    `
duration: 30s
network: { latency: 1ms }
nodes:
  api:
    model: service
    params: { operations: [ call db ] }
    calls: { db: { timeout: 100ms, attempts: 5 } }
  db: { model: db, count: 3 }
clients: { app: { target: api, arrivals: constant(20/s), operations: { read: 50%, write: 50% }, timeout: 5s } }
faults: [ ${faults} ]
`,
    { db },
  );
  // The service has number 0.
  const by = (f: string) =>
    [1, 2, 3].map((id) => db.got.filter((each) => each.f === f && each.by === id).length);
  const retries = counters.find(({ name }) => name === 'retries')?.value ?? 0;
  return { reads: by('read'), writes: by('write'), retries };
}

test('writes go to the leader after the first redirect, reads to each in turn', () => {
  const { reads, writes } = asked();
  const [first, leader, third] = writes;
  expect(first! + third!).toBeLessThanOrEqual(1);
  expect(leader).toBeGreaterThan(250);
  expect(Math.max(...reads) - Math.min(...reads)).toBeLessThanOrEqual(2);
});

test('when the leader is down, writes do not go to it first any more', () => {
  // The third member takes over. It answers the retries itself, and so redirects none of them.
  const { retries } = asked('{ at: 10s, for: 20s, crash: db/2 }', 10);
  // A third of the 200 reads meets it in turn, but hardly any of the 200 writes.
  expect(retries).toBeGreaterThan(50);
  expect(retries).toBeLessThan(100);
});
