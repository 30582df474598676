/** A service that runs the scenario's steps for each operation. The steps are implemented in `src/sim/steps`. */
import { choice, defineModel, scalable } from '../../src/model/index.js';
import { checkService, serve, serviceParams, serviceResources } from '../kit/service.js';

export const service = defineModel({
  name: 'service',
  about:
    'A service defined by steps for each operation: it computes, waits, calls other services, and branches on their responses.',
  source:
    'Rolia and Sevcik, The Method of Layers, IEEE TSE 21(8), 1995, on software servers that hold one resource ' +
    'while they wait for another',
  leavesOut:
    'memory, garbage collection, the cost of switching between threads, request content other than the key and the value',
  params: {
    ...serviceParams,
    kind: choice(
      ['service', 'balancer', 'cache', 'store', 'queue'],
      'service',
      'The kind of component that the service stands for. It selects only the icon and colour in the system diagram',
    ),
  },
  kind: ({ kind }) => kind,
  callees: ['named'],
  traits: [scalable(true)],
  checkParams: checkService,
  resources: serviceResources,
  init: () => null,
  on: { request: (_state, request, ctx) => serve(request, ctx) },
});
