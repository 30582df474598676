/** A machine on which the nodes of other groups run. The core places them; see `lifecycle.machines`. */
import {
  asFact,
  change,
  count,
  defineModel,
  hostsNodes,
  type ParamsOf,
  scalable,
  structured,
  withChanges,
  worksAlone,
} from '../../src/model/index.js';
import { IF_STATED } from '../kit/params.js';

const MEBIBYTE = 1024 * 1024;

const params = withChanges(
  {
    allocatableCpu: asFact(
      structured(
        'The allocatable CPU of a machine, such as `4` or `3920m`. The CPU requests of its nodes must fit into it, and the nodes compete for it. The default is unlimited',
        (given) => given.quantity('cpu'),
        'cores or millicores',
      ),
      {
        range: [2, 192],
        source: 'The vCPUs of the machines m7i.large and m7i.48xlarge of Amazon EC2',
        noun: 'cores',
      },
    ),
    allocatableMemory: structured(
      'The allocatable memory of a machine, such as `15Gi`. The memory requests of its nodes must fit into it. The default is unlimited',
      (given) => {
        const bytes = given.quantity('memory');
        return bytes >= MEBIBYTE ? bytes : given.fail('at least 1Mi', 'a number without a unit is in bytes');
      },
      'amount of memory',
    ),
    maxPods: count(110, 'The largest number of nodes on one machine, whatever they request', {
      min: 1,
      max: 1000,
    }),
  },
  {
    allocatableCpu: change.hardware('CPU'),
    allocatableMemory: { ...change.more('overload'), role: 'hardware' },
    maxPods: change.more('overload', IF_STATED),
  },
);

export const machine = defineModel({
  name: 'scaling/machine',
  about:
    'A pool of machines on which the nodes of other groups run. Nodes are placed by their requests, and compete for the cores. The pool can run out, and an autoscaler can grow it.',
  source: 'the manuals of the Kubernetes scheduler and cluster autoscaler, which were not measured',
  leavesOut:
    'priorities and preemption, affinities, evictions when the memory of a machine runs out, contention for caches, disks and the network, the time that Kubernetes takes to notice a lost machine (add a scaling/node-controller for that)',
  operations: {},
  params,
  callees: [],
  traits: [
    worksAlone(true),
    scalable(true),
    hostsNodes((given) => {
      const {
        allocatableCpu: cpu = Infinity,
        allocatableMemory: memory = Infinity,
        maxPods,
      } = given as ParamsOf<typeof params>;
      return { cpu, memory, pods: maxPods };
    }),
  ],
  init: () => null,
  on: { request: (_state, request, ctx) => ctx.fail(request, 'a machine serves no requests') },
});
