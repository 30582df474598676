/** A machine on which the nodes of other groups run. The core places them; see `lifecycle.machines`. */
import { count, defineModel, hostsNodes, scalable, withChanges } from '../../src/model/index.js';

export const machine = defineModel({
  name: 'scaling/machine',
  about:
    'A pool of machines on which the nodes of other groups run. The pool can run out, and an autoscaler can grow it.',
  source: 'the manuals of the Kubernetes scheduler and cluster autoscaler',
  leavesOut:
    'nodes of different sizes, contention between the nodes on a machine, the time that Kubernetes takes to notice a lost machine (add a scaling/node-controller for that)',
  operations: {},
  params: withChanges(
    { nodesPerMachine: count(8, 'The number of nodes that fit on one machine', { min: 1, max: 1000 }) },
    { nodesPerMachine: [] },
  ),
  callees: [],
  traits: [scalable(true), hostsNodes(({ nodesPerMachine }) => nodesPerMachine as number)],
  init: () => null,
  on: { request: (_state, request, ctx) => ctx.fail(request, 'a machine serves no requests') },
});
