/** `service` in the compiled tier. As in `../service.ts`, a request takes a thread, and runs the instructions of its operation. */

import {
  type Behaviour,
  isEmpty,
  type Jobs,
  type Lowering,
  type Op,
  type OperationSteps,
  Program,
  type Request,
  type Server,
  type Station,
  Task,
} from '../../../src/sim/compiled/index.js';
import type { ScheduleMessage } from '../../kit/schedule.js';
import { NO_THREAD } from '../../kit/service.js';
import { service } from '../service.js';

export const serviceLowering: Lowering = {
  model: service,
  params: () => ({
    any: ['threads', 'queueLimit', 'cores', 'operations', 'kind', 'schedule'],
    only: {
      discipline: 'fifo',
      keyWeights: isEmpty,
      priorities: isEmpty,
      lifoAfter: Infinity,
      codelTarget: Infinity,
      codelInterval: 0,
      shed: 'newest',
      idempotencyKeyTtl: 0,
    },
  }),
  measures: [],
  lower: ({ operations }) => ({
    behaviourOf: (server) => new Service(server, (operations as { steps: OperationSteps[] }).steps),
    on: {
      tick: (server, { request }: ScheduleMessage & { kind: 'tick' }) =>
        server.tier.beginOwn(request, server.id),
    },
  }),
};

class Service implements Behaviour {
  private readonly threads: Station;
  private readonly program: Program;

  constructor(
    private readonly server: Server,
    operations: readonly OperationSteps[],
  ) {
    this.threads = server.station('threads');
    this.program = new Program(server, 'operations', operations);
  }

  receive(request: Request): void {
    this.server.addTasks(1);
    if (this.threads.refuses()) this.server.later(0, this.reject.bind(this, request));
    else this.threads.hold(request)?.proceed(true);
  }

  createJob(jobs: Jobs, request: Request): Task {
    return new Task(jobs, request, this.program);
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
