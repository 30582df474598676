/** A replica count, a number of acknowledgements or a quorum that the group cannot meet is an error. */
import { expect, test } from 'vitest';
import { parsed } from '../support/evaluated.js';

const textOf = (model: string, count: number, params: string) => `nodes:
  it: { model: ${model}, count: ${count}, params: { ${params} } }
  three: { model: partitioning/shard, count: 3 }`;

function pathsOf(text: string): readonly string[] {
  const read = parsed(text);
  return read.ok ? [] : read.problems.map(({ path }) => path);
}

// The columns are the model, its number of nodes, the parameter, its largest valid value, and other parameters.
test.each([
  ['streaming/log', 2, 'replicas', 2, ''],
  ['streaming/log', 2, 'minInsyncReplicas', 2, ''],
  ['streaming/log', 5, 'minInsyncReplicas', 3, ''],
  ['database', 3, 'acks', 2, 'replication: semi-sync'],
  ['replication/leader-follower', 2, 'acks', 1, 'replication: semi-sync'],
  ['replication/leaderless', 4, 'replicas', 4, ''],
  ['replication/leaderless', 2, 'r', 2, ''],
  ['replication/leaderless', 4, 'r', 4, 'replicas: 0'],
  ['replication/leaderless', 4, 'w', 4, 'replicas: 0'],
  ['replication/leaderless', 5, 'w', 3, ''],
  ['consensus/raft', 3, 'initialMembers', 3, ''],
  ['partitioning/sharded-store', 4, 'replicas', 3, ''],
  ['partitioning/sharded-store', 4, 'initialMembers', 3, ''],
  ['transactions/store', 2, 'replicas', 2, ''],
  ['caching/cache', 2, 'replicas', 2, 'partitioner: ring'],
  ['queueing/fork-join', 1, 'fanOut', 3, 'upstream: three'],
  ['queueing/fork-join', 1, 'quorum', 3, 'upstream: three'],
  ['queueing/dispatcher', 1, 'choices', 3, 'upstream: three, balance: redundant'],
  ['partitioning/hot-keys', 1, 'copies', 3, 'upstream: three, mitigation: copy'],
  ['partitioning/tenants', 1, 'workersPerTenant', 3, 'upstream: three'],
])('%s with %i nodes accepts %s up to %i { %s }', (model, count, param, most, others) => {
  const withValue = (value: number) => pathsOf(textOf(model, count, `${param}: ${value}, ${others}`));
  expect(withValue(most)).toEqual([]);
  expect(withValue(most + 1)).toEqual([`nodes.it.params.${param}`]);
});

test.each(['database', 'replication/leader-follower'])('a single node of %s cannot be semi-sync', (model) => {
  expect(pathsOf(textOf(model, 1, 'replication: semi-sync'))).toEqual(['nodes.it.params.acks']);
});

test.each([
  ['streaming/log', 2, { replicas: 2 }],
  ['streaming/log', 5, { replicas: 3 }],
  ['replication/leaderless', 1, { replicas: 1, r: 1, w: 1 }],
])('the defaults of %s fit a group of %i', (model, count, params) => {
  expect(parsed(textOf(model, count, ''))).toMatchObject({ scenario: { nodes: [{ params }, {}] } });
});

test.each([
  ['database', 'replication', 'replication: sync', 1, 2],
  ['messaging/queue', 'confirm', 'confirm: disk', 3, 1],
  ['messaging/queue', 'deliverEarly', 'deliverEarly: true', 3, 1],
])('%s refuses %s at a size at which it has no effect', (model, param, params, refused, accepted) => {
  expect(pathsOf(textOf(model, refused, params))).toEqual([`nodes.it.params.${param}`]);
  expect(pathsOf(textOf(model, accepted, params))).toEqual([]);
  // An experiment may still vary the size.
  expect(parsed(textOf(model, accepted, params), { 'nodes.it.count': String(refused) }).ok).toBe(true);
});

test('a mirrored queue accepts confirm', () => {
  expect(pathsOf(textOf('messaging/queue', 3, 'replication: mirrors, confirm: disk'))).toEqual([]);
});
