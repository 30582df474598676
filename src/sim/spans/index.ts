/**
 * Traces the calls between the services of one run. Tracing schedules no events and draws no random numbers, so it does
 * not change the run.
 *
 * Only a sample of the operations gets spans; see `sampler.ts`. They are added up when the operation ends, and then dropped,
 * except for a bounded number of examples.
 */

import type { NodeTimes, OperationTrace, System } from '../../analysis/results/system.js';
import { CORES } from '../pods/resources.js';
import type { Node } from '../world/node.js';
import type { JobObserver, Observer, SampledPeriod } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import { Batches } from './batches.js';
import { CallSpans } from './calls.js';
import { Hops } from './hops.js';
import { Jobs, JobsOnCpu } from './jobs.js';
import { Journeys } from './journeys.js';
import { chosenOf, Operations, pathsOf } from './operations.js';
import { Roots } from './roots.js';
import { Sample } from './sample.js';
import { prune, traceOf } from './trace.js';
import { Visits } from './visits.js';

/** `system` records critical paths and example traces. `spans` also keeps whole traces for export. */
export type Follow = 'system' | 'spans';

export interface Traced extends Pick<System, 'sampled' | 'paths' | 'traces'> {
  readonly times: ReadonlyMap<string, NodeTimes>;
  /**
   * The traces to export, in `spans` mode only. The example operations of the report come first, followed by an evenly
   * spaced sample of all operations. `sampling` is the share of all operations that are in the sample.
   */
  readonly exported: readonly (OperationTrace & { readonly sampling: number })[] | undefined;
}

export class Spans implements Observer {
  readonly calls: CallSpans;
  readonly requests: Visits;
  readonly batches: Batches;
  readonly journeys: Journeys;
  private readonly hops = new Hops();
  private readonly roots: Roots;
  private readonly operations: Operations;
  private concluded: Traced | undefined = undefined;

  constructor(
    private readonly world: WorldView,
    periods: readonly SampledPeriod[],
    readonly follow: Follow,
  ) {
    const sample = follow === 'spans' ? new Sample() : undefined;
    this.roots = new Roots(world, periods, sample);
    this.operations = new Operations(sample);
    this.requests = new Visits(world, this.hops, this.roots);
    this.journeys = new Journeys(world, this.requests, new Operations(sample));
    this.batches = new Batches(world, this.hops, this.requests);
    this.calls = new CallSpans(world, this.hops, this.roots, this.requests, this.operations);
  }

  station(node: Node, resource: string, servers: number): JobObserver {
    const group = this.hops.group(node);
    const hops = { queue: this.hops.queue(node, resource, servers === 0), work: group.work };
    const parts = [this.world.kernel, this.requests, hops, servers] as const;
    if (node.cpu === undefined || resource !== CORES) return new Jobs(...parts);
    return new JobsOnCpu(node, group, ...parts);
  }

  crashed(node: Node): void {
    this.calls.crashed(node);
    this.requests.crashed(node);
  }

  get periods(): readonly SampledPeriod[] {
    return this.roots.periods;
  }

  /** Whether tracing has not ended, and these periods begin with those so far. */
  canResume(periods: readonly SampledPeriod[]): boolean {
    const first = periods.slice(0, this.periods.length);
    return this.concluded === undefined && JSON.stringify(first) === JSON.stringify(this.periods);
  }

  resume(periods: readonly SampledPeriod[] = []): void {
    if (this.canResume(periods)) this.roots.periods = periods;
    else this.conclude();
  }

  /** Ends the tracing at the first call. */
  conclude(): Traced {
    this.concluded ??= this.summary();
    return this.concluded;
  }

  private summary(): Traced {
    const { kernel, groups } = this.world;
    const { exported: sample, isComplete } = this.roots;
    this.calls.close();
    this.requests.close();
    const clients = [...groups.keys()].flatMap((name) => this.operations.clients.get(name) ?? []);
    const stages = [...this.journeys.operations.clients.values()];
    const chosen = new Map([...stages, ...clients].flatMap((client) => [...chosenOf(client)]));
    const stageOf = new Map(
      stages.flatMap((each) => [...chosenOf(each).keys()].map((span) => [span, { stage: each.client }])),
    );
    const exported = sample && [...new Set([...chosen.keys(), ...sample.kept])];
    const sampling = 1 / (sample?.every ?? 1);
    return {
      ...(!isComplete && { sampled: true }),
      times: this.requests.times.means(),
      // Pruning changes the spans, so the export comes first.
      exported: exported?.map((span) => ({ ...traceOf(span, chosen.get(span) ?? [], kernel.now), sampling })),
      paths: [
        ...stages.flatMap(pathsOf).map((path) => ({ ...path, isEndToEnd: true as const })),
        ...clients.flatMap(pathsOf),
      ],
      traces: [...chosen].map(([span, roles]) => ({
        ...traceOf(prune(span), roles, kernel.now),
        ...stageOf.get(span),
      })),
    };
  }
}
