/** A bound on a store must name one of its measures, resources or operations. */
import { expect, test } from 'vitest';
import { parsed } from '../support/evaluated.js';

const withBound = (part: string) =>
  parsed(`duration: 60s
operations: { view: read }
nodes:
  api: { model: service, params: { operations: [ call db.view ] } }
  db: { model: database, count: 3, params: { cores: 4 } }
clients: { app: { target: api, arrivals: poisson(1/s) } }
observe: [ max(db.${part}) < 1s ]
`);

test.each(['write-outage', 'wait', 'txn', 'view'])('db.%s is accepted', (part) => {
  expect(withBound(part)).toMatchObject({ ok: true });
});

test.each(['rto', 'write-outgae'])('db.%s is refused, and is not read as an operation', (part) => {
  expect(withBound(part)).toMatchObject({ problems: [{ line: 7, path: 'observe[0]', received: part }] });
});
