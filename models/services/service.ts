/** A service that runs the scenario's steps for each operation. The steps are implemented in `src/sim/steps`. */
import {
  change,
  choice,
  defaultRules,
  demand,
  duration,
  followsSchedule,
  holdsSessions,
  type Model,
  orNone,
  type ParamsOf,
  type Request,
  SECOND,
  scalable,
  startsOperations,
  withChanges,
} from '../../src/model/index.js';
import { KEY_IGNORED, serveOnce } from '../kit/idempotency.js';
import { noChanges } from '../kit/params.js';
import {
  followSchedule,
  runTick,
  type Schedule,
  type ScheduleMessage,
  scheduleParam,
  startSchedule,
} from '../kit/schedule.js';
import { checkService, serve, serviceDemand, serviceParams, serviceResources } from '../kit/service.js';

const definitions = {
  ...serviceParams,
  schedule: scheduleParam,
  idempotencyKeyTtl: orNone(
    duration(
      'none',
      'Time for which an idempotency key is stored. A retry or a redelivered message within this time gets the first response, and the steps do not run again. With none, the service is not idempotent',
      { unlimited: true },
    ),
    0,
  ),
  kind: choice(
    ['service', 'balancer', 'cache', 'store', 'queue'],
    'service',
    'The kind of component that the service stands for. It selects only the icon and colour in the system diagram',
  ),
};

const params = withChanges(definitions, {
  idempotencyKeyTtl: change.more('safety'),
  ...noChanges('schedule', 'kind'),
});

interface Service {
  readonly params: typeof params;
  readonly state: null;
  readonly messages: Request | ScheduleMessage;
  readonly resources: 'threads' | 'cores' | 'waits';
}

export const service: Model<Service> = {
  name: 'service',
  about:
    'A service defined by steps for each operation: it computes, waits, calls other services, and branches on their responses. Use it for an app server, a web backend or a microservice.',
  source:
    'Rolia and Sevcik, The Method of Layers, IEEE TSE 21(8), 1995, on software servers that hold one resource ' +
    'while they wait for another',
  leavesOut: 'the cost of switching between threads, request content other than the key and the value',
  params,
  kind: ({ kind }) => kind,
  callees: ['named'],
  traits: [
    scalable(true),
    defaultRules({ events: () => ({ idempotencyKeyTtl: KEY_IGNORED }) }),
    holdsSessions(({ operations }: ParamsOf<typeof params>) => operations.operations.includes('connect')),
    startsOperations((p) => Object.keys(p.schedule ?? {})),
    followsSchedule((p) => (p.schedule ?? {}) as Schedule),
  ],
  checkParams: checkService,
  resources: serviceResources,
  demand: {
    request: (p, { operation }) => serviceDemand(p, operation),
    perSecond: (p) => [
      // The cores are idle if no step computes.
      demand.use('cores', p.cores, 0),
      Object.entries(p.schedule ?? {}).map(([operation, period]) =>
        demand.on('every', demand.times(SECOND / period, demand.job(serviceDemand(p, operation)))),
      ),
    ],
  },
  init(_durable, ctx) {
    startSchedule(ctx);
    return null;
  },
  on: {
    request: (_state, request, ctx) =>
      ctx.params.idempotencyKeyTtl > 0 ? serveOnce(request, ctx) : serve(request, ctx),
    schedule: (_state, { operation }, ctx) => followSchedule(operation, ctx),
    tick: (_state, { request }, ctx) => runTick(request, ctx),
  },
};
