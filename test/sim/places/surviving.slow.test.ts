/** `size` and `limit` with the loss of any zone or region. */
import { expect, test } from 'vitest';
import { designs } from '../../support/designs.js';

const { runCommand } = designs();

/** A server handles 10 requests a second. The client stays with a node until that node fails. */
const file = (regions: string, placement: string, clients: string) => `
duration: 20s
warmUp: 5s
${regions}
nodes:
  api:
    model: service
    count: 2
    placement: ${placement}
    price: { node: $1/h, core: $1/h }
    params: { cores: 2, operations: [compute 100ms] }
clients:
  users: { target: api, placement: ${clients}, arrivals: constant(15/s), timeout: 1s, balance: sticky }
expect:
  - p50(users) < 500ms
`;
// The first node is not in the first place, so a search that tries only that place finds too small a size.
const ZONES = file('regions: { us: { zones: 2 } }', '[us-b, us-a]', 'us');
const REGIONS = file('regions: { us: { like: us-east-1 }, eu: { like: eu-west-1 } }', '[eu, us]', 'us');
const COUNT = ['--vary', 'nodes.api.count=1..3', '--runs', '10'];

test('size finds the size that survives the worst region, and names it in the answer', () => {
  const { json, output } = runCommand('size', REGIONS, ...COUNT, '--surviving', 'region');
  expect(json).toMatchObject({ answer: { number: 2 }, worstPlace: 'eu' });
  expect(output).toMatch(/any region \(worst case: eu\)/);
  expect(json).toMatchObject({ rerun: expect.stringMatching(/--surviving region( |$)/) });
  expect(output).not.toContain('Warning');
  const other = runCommand('size', REGIONS, ...COUNT, '--surviving', 'region(us)');
  expect(other.json).toMatchObject({ answer: { number: 1 } });
});

test('limit tries each region too', () => {
  const { json } = runCommand('limit', REGIONS, ...COUNT, '--surviving', 'region');
  expect(json).toMatchObject({ answer: { number: 2 }, worstPlace: 'eu' });
});

test('the cheapest design survives the loss of every zone', () => {
  const cheapest = (lost: string) =>
    runCommand('size', ZONES, ...COUNT, '--vary', 'nodes.api.params.cores=1,2', '--surviving', lost);
  const { json } = cheapest('zone');
  expect(json).toMatchObject({
    answer: { values: ['2', '2'] },
    worstPlace: expect.stringMatching(/^us-[ab]$/),
  });
  expect(cheapest('zone(us-a)').json).toMatchObject({ answer: { values: ['1', '2'] } });
});
