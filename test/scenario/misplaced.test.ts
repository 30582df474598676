/** An error in a value or path that is nearly right shows how to write it. */
import { expect, test } from 'vitest';
import { parseVary } from '../../src/scenario/vary.js';
import { parsed } from '../support/evaluated.js';

const TEXT = `regions: { us: {} }
nodes:
  gw: { model: traffic/gateway, placement: us, params: { upstream: api } }
  api: { model: service, placement: us, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: gw, placement: us, arrivals: poisson(5/s) }
faults: [ { at: 1s, outage: zone(us-a) } ]
`;

test.each([
  ['faults.0.outage', 'us-a', 'did you mean zone(us-a)?'],
  ['faults.0.outage', 'us', 'did you mean region(us)?'],
  ['faults.0.outage', 'elsewhere', undefined],
  ['nodes.gw.params.limit', '1000/s', 'write 1000 here, and set period: 1s'],
  ['nodes.gw.params.limit', '30/10s', 'write 30 here, and set period: 10s'],
  ['nodes.gw.params.limit', '5/user', undefined],
  ['nodes.api.params.cores', '2/s', undefined],
  ['nodes.api.cores', '2', expect.stringContaining('Under nodes.api.params, write:\ncores: 2')],
  ['nodes.api.upstream', 'gw', undefined],
  ['api.count', '2', 'did you mean nodes.api?'],
  ['users.count', '2', 'did you mean clients.users?'],
  ['elsewhere.count', '2', undefined],
])('%s=%s has the hint: %s', (path, value, hint) => {
  expect(parsed(TEXT, { [path]: value })).toMatchObject({ ok: false, problems: [{ hint }] });
});

test('an incomplete path to vary is completed if that leads to a value', () => {
  const known = ['nodes.api.count', 'nodes.api.params.cores'];
  const hintFor = (path: string) => {
    const read = parseVary(path, (each) => ({ text: known.includes(each) ? '2' : undefined }));
    return read.ok ? undefined : read.problem.hint;
  };
  expect(hintFor('api.count')).toBe('did you mean nodes.api.count?');
  expect(hintFor('api.cores')).toBe('did you mean nodes.api.params.cores?');
  expect(hintFor('nodes.api.cores')).toBe('did you mean nodes.api.params.cores?');
  expect(hintFor('nodes.api.count')).toBeUndefined();
  expect(hintFor('db.count')).not.toContain('did you mean');
});
