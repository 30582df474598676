/** `service` in the compiled tier. As in `../service.ts`, a request takes a thread, and runs the instructions of its operation. */

import {
  type Behaviour,
  type Lowering,
  type Op,
  type OperationSteps,
  Program,
  type Request,
  type RunsSteps,
  type Server,
  type Station,
} from '../../../src/sim/compiled/index.js';
import type { ScheduleMessage } from '../../kit/schedule.js';
import { NO_THREAD, serviceResources } from '../../kit/service.js';
import { service } from '../service.js';
import { OrderedStation } from './ordered.js';

const QUEUE = ['discipline', 'keyWeights', 'priorities', 'lifoAfter', 'codelTarget', 'codelInterval', 'shed'];

/** In a shorter queue for the cores, a request gets its job at once. This affects only speed and memory. */
const LONG_QUEUE = 8;

export const serviceLowering: Lowering = {
  model: service,
  params: () => ({
    any: ['threads', 'queueLimit', 'cores', 'operations', 'kind', 'schedule', ...QUEUE],
    only: { idempotencyKeyTtl: 0 },
  }),
  measures: [],
  lower(params) {
    const ordered = orderedIn(params as Parameters<typeof orderedIn>[0]);
    const { steps } = params.operations as { steps: OperationSteps[] };
    return {
      behaviourOf: (server) => new Service(server, steps, ordered),
      generalStations: ordered,
      on: {
        tick: (server, { request }: ScheduleMessage & { kind: 'tick' }) =>
          server.tier.beginOwn(request, server.id),
      },
    };
  },
};

/** The resources whose queue is not plain FIFO. */
function orderedIn(params: Parameters<typeof serviceResources>[0]): string[] {
  const { threads, cores } = serviceResources(params);
  if ('discipline' in cores) return ['threads', 'cores'];
  return threads.discipline === 'fifo' && threads.overload === undefined ? [] : ['threads'];
}

class Service implements Behaviour, RunsSteps {
  private readonly threads: Station;
  private readonly cores: Station;
  private readonly ordered: OrderedStation | undefined;
  readonly program: Program;

  constructor(
    private readonly server: Server,
    operations: readonly OperationSteps[],
    ordered: readonly string[],
  ) {
    this.threads = server.station('threads');
    this.ordered = ordered.length > 0 ? new OrderedStation(server, 'threads') : undefined;
    this.cores = server.station('cores');
    const cores = ordered.includes('cores') ? new OrderedStation(server, 'cores') : this.cores;
    this.program = new Program(server, 'operations', operations, cores);
  }

  receive(request: Request): void {
    this.server.addTasks(1);
    if (this.ordered !== undefined) this.ordered.hold(request, this.reject.bind(this, request));
    else if (this.threads.refuses()) this.server.later(0, this.reject.bind(this, request));
    else {
      if (this.cores.queueLength() >= LONG_QUEUE && this.tryWaitWithoutJob(request)) return;
      // If no thread is free, the station creates the task later, and lets it proceed.
      const task = this.threads.hold(request);
      task?.proceed(true);
    }
  }

  private tryWaitWithoutJob(request: Request): boolean {
    if (request.extras !== undefined || !this.threads.isFreeAtFullSpeed) return false;
    const step = this.program.entryOf(request.op).first;
    if (step?.station !== this.cores) return false;
    this.threads.holdAndWait(request, this.cores, step.draws === undefined ? step.time! : step.draws.take());
    return true;
  }

  started(): void {
    this.program.forgetRoutes();
  }

  private reject(request: Request): void {
    this.server.tasks--;
    this.server.respond(request, NO_THREAD, null);
  }

  needsIdentity(op: Op): boolean {
    return this.program.needsIdentity(op);
  }
}
