/** The values that `foretell sweep --vary` runs. */
import { expect, test } from 'vitest';
import { withVaried } from '../../../src/host/cli/varied-values.js';
import { sourceOfText } from '../../support/advice.js';

const source = sourceOfText(`
nodes: { api: { model: service, count: 2, params: { threads: 8 } } }
clients: { app: { target: api, arrivals: poisson(100/s), timeout: 1s } }
`);

test.each([
  ['nodes.api.count=3..6', '3,4,5,6'],
  ['nodes.api.count=1,2,4', '1,2,4'],
  ['nodes.api.count', '1,2,4,8'],
  [
    'nodes.api.params.queueLimit=50k..1M',
    '50000,100000,200000,300000,400000,500000,600000,700000,800000,900000,1000000',
  ],
  ['nodes.api.params.queueLimit=1k,2k', '1000,2000'],
  ['nodes.api.params.discipline=fifo,lifo', 'fifo,lifo'],
  ['clients.app.arrivals=10/s,20/s', 'poisson(10/s),poisson(20/s)'],
  ['clients.app.timeout', '0.25s,0.5s,1s,2s,4s'],
])('--vary %s sweeps %s', async (text, values) => {
  expect(await withVaried(source, [], [text])).toEqual([`${text.split('=')[0]}=${values}`]);
});

test('several --vary combine with --set, unless they name the same path', async () => {
  const set = ['nodes.api.count=1,2'];
  const varied = ['nodes.api.params.cores=1..2', 'nodes.api.params.threads=4..5'];
  expect(await withVaried(source, set, varied)).toEqual([
    ...set,
    'nodes.api.params.cores=1,2',
    'nodes.api.params.threads=4,5',
  ]);
  await expect(withVaried(source, set, ['nodes.api.count'])).rejects.toThrow('also names');
});
