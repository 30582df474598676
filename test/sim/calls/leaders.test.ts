/** A group redirects some operations to its leader. Round-robin callers send only those operations to the leader. */
import { expect, test } from 'vitest';
import { run, server } from './running.js';

/** Counts the requests that each member receives. The second member is leader until `until` seconds, then the third. */
function requestCounts(faults = '', until = Infinity) {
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
  // The service is node 0, so the members are nodes 1 to 3.
  const by = (f: string) =>
    [1, 2, 3].map((id) => db.got.filter((each) => each.f === f && each.by === id).length);
  const retries = counters.find(({ name }) => name === 'retries')?.value ?? 0;
  return { reads: by('read'), writes: by('write'), retries };
}

test('writes go to the leader after the first redirect, and reads are spread evenly', () => {
  const { reads, writes } = requestCounts();
  const [first, leader, third] = writes;
  expect(first! + third!).toBeLessThanOrEqual(1);
  expect(leader).toBeGreaterThan(250);
  expect(Math.max(...reads) - Math.min(...reads)).toBeLessThanOrEqual(2);
});

test('writes stop going to a leader that has crashed', () => {
  // The third member takes over. It serves the retries itself, so it redirects none of them.
  const { retries } = requestCounts('{ at: 10s, for: 20s, crash: db/2 }', 10);
  // Round robin sends a third of the 200 reads to the crashed node, but hardly any of the 200 writes go there.
  expect(retries).toBeGreaterThan(50);
  expect(retries).toBeLessThan(100);
});
