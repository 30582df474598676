/** The keys of a node group. */

import { MORE_BANDWIDTH } from '../../language/links/link.js';
import { estimable, ruled, settings } from '../../language/setting.js';
import { DEFECTS } from '../../sim/deployments/defects.js';
import { LIFECYCLE } from '../../sim/deployments/lifecycle.js';
import { POD } from '../../sim/pods/resources.js';
import { TOPOLOGY_NAMES } from '../../sim/programs/maelstrom/topology.js';
import { CLOCK, DISK } from '../../sim/world/hardware.js';
import { CONNECTIONS } from '../../sim/world/server-connections.js';
import { TRAFFIC_OF_NODES } from '../../sim/world/wire/sizes.js';
import { PLACEMENT_OF_NODES } from '../places/keys.js';
import { PRICES } from '../price.js';
import { NEVER } from './never.js';
import { byName, listOf, ref, sizes, supported, TOTAL_MAX } from './shared.js';

/** The keys of `bandwidth`, if it is a mapping. */
export const BANDWIDTH = settings({
  in: { kind: 'bandwidth', positive: true, optional: true, doc: 'The bandwidth at which a node receives.' },
  out: { kind: 'bandwidth', positive: true, optional: true, doc: 'The bandwidth at which a node sends.' },
});

/** The keys of an entry under `versions`. */
export const VERSION = settings({
  params: estimable({
    ...ruled('The parameters that differ from those of the group.', { type: 'object' }),
    compiles: (params: object) => Object.keys(params).length === 0,
  }),
  ...DEFECTS,
});

export const NODE = settings({
  model: estimable({
    kind: 'text',
    expected: 'the name of a model, such as consensus/raft',
    optional: true,
    compiles: true,
    doc: 'The model that the nodes run: the name of a model, a product such as kafka or rabbitmq@3.10, or a file with a custom model, such as ./register.mjs. A product means its model with that `like`.',
  }),
  code: estimable({
    kind: 'text',
    expected: 'the path of a program, such as ./src/server.ts',
    optional: true,
    doc: 'The program that the nodes run in place of a model: a TypeScript or JavaScript file such as ./src/server.ts, a WASI module such as ./node.wasm, or a folder of Go source.',
  }),
  protocol: estimable({
    kind: 'choice',
    options: ['maelstrom'],
    optional: true,
    doc: 'With `maelstrom`, the program exchanges lines of JSON on its standard input and output, by the protocol of Maelstrom. WASI modules and Go programs always do. Otherwise a JavaScript program uses HTTP or TCP.',
  }),
  topology: estimable({
    kind: 'choice',
    options: TOPOLOGY_NAMES,
    optional: true,
    doc: 'The neighbours that a program with `protocol: maelstrom` is told in a `topology` message, after each `init`.',
  }),
  env: estimable(
    ruled('The environment variables of a program.', {
      type: 'object',
      additionalProperties: { anyOf: [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }] },
    }),
  ),
  files: estimable(
    ruled(
      'The files and folders that a program can read, such as [./.env, ./migrations], or the contents of files by their paths.',
      { anyOf: [{ type: 'string' }, listOf({ type: 'string' }), { type: 'object' }] },
    ),
  ),
  count: estimable({
    kind: 'count',
    min: 0,
    max: TOTAL_MAX.nodes,
    default: 1,
    compiles: true,
    changes: [{ role: 'hardware', to: 'more', against: ['overload', 'faults'] }],
    doc: 'The number of nodes (instances, pods or replicas) in the group. For a group that changes size, it is the initial number, and may be 0.',
  }),
  placement: PLACEMENT_OF_NODES,
  leader: estimable({
    kind: 'text',
    expected: 'a region, a zone or a node such as db/1',
    optional: true,
    doc: 'For a model that elects its leader: the region, zone or node that leads when the run begins. By default, the places take turns over the seeds.',
  }),
  params: supported('Parameters of the model.', { type: 'object' }),
  ...POD,
  bandwidth: estimable({
    ...ruled(
      'The bandwidth of the network card (NIC) of each node, such as 1Gbps, or { in: 10Gbps, out: 1Gbps }. All transfers in one direction share it fairly. The default is unlimited.',
      (schemaOf) => ({
        ...schemaOf({ kind: 'mapping', keys: BANDWIDTH }),
        title: 'a bandwidth, or a mapping with in and out',
        type: ['string', 'number', 'object'],
      }),
    ),
    fact: {
      range: ['1Gbps', '100Gbps'],
      source:
        'The rounded baseline bandwidths of machines of Amazon EC2, from 0.78 Gbit/s for m6i.large with two vCPUs',
      seenIn: TRAFFIC_OF_NODES,
    },
    changes: [MORE_BANDWIDTH],
  }),
  requestSize: sizes(
    'The size of the requests that the group receives, and of the values that it stores. The default is the size of the request for which the call is made. A single size skips reads, unless one list of steps serves all operations.',
  ),
  responseSize: sizes(
    'The size of the successful responses of the group. The default is the size that the clients state, or else that of the data which the group holds or has fetched. A single size skips writes, unless one list of steps serves all operations.',
  ),
  calls: supported('The call policy for each node group that these nodes call.', byName(ref('policy'))),
  connections: estimable({
    kind: 'mapping',
    keys: CONNECTIONS,
    optional: true,
    doc: 'How the nodes treat the connections and sessions of their callers.',
  }),
  disk: { kind: 'mapping', keys: DISK, doc: 'The sync latency and crash behaviour of the nodes’ disks.' },
  clock: { kind: 'mapping', keys: CLOCK, doc: 'The offset and drift of the nodes’ clocks.' },
  lifecycle: estimable({
    kind: 'mapping',
    keys: LIFECYCLE,
    optional: true,
    compiles: true,
    doc: 'How nodes start and stop in a group that changes size, or that has `runtime.memory`. An orchestrator then lists the ready nodes, so callers and balancers stop using a crashed node after `discovery`, even without health checks.',
  }),
  versions: supported(
    'The versions that a rollout can release. The nodes run v1 when the run begins.',
    (schemaOf) => byName(schemaOf({ kind: 'mapping', keys: VERSION })),
  ),
  price: estimable({
    kind: 'mapping',
    keys: PRICES,
    optional: true,
    compiles: true,
    doc: 'The prices from which the cost of the group is computed.',
  }),
  never: estimable(NEVER),
});
