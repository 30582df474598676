/**
 * Traces the calls between the services of one run. Tracing schedules no events and draws no random numbers, so it does
 * not change the run.
 *
 * The spans of an operation are added up when it ends, and then dropped, except for a bounded number of examples. Every span
 * is counted, but a long run breaks down the time of only a sample; see `sampler.ts`.
 */

import { windowStep } from '../../analysis/metrics/windows.js';
import type { OperationTrace, System } from '../../analysis/results/system.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import { CORES } from '../pods/resources.js';
import type { ClientGroup } from '../workload/client-group.js';
import type { Node } from '../world/node.js';
import type { JobObserver, Observer } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import { Batches } from './batches.js';
import { CallSpans } from './calls.js';
import { Gauge } from './gauge.js';
import { Jobs, JobsOnCpu } from './jobs.js';
import { Journeys } from './journeys.js';
import { Ledger } from './ledger.js';
import { type Load, loadOf, type NodeLoad, nodeLoadsOf } from './loads.js';
import { edgeMetrics, nodeMetrics } from './metrics.js';
import { chosenOf, Operations, pathsOf } from './operations.js';
import { Quorums } from './quorums.js';
import { Sample } from './sample.js';
import { triggersOf } from './timeline/triggers.js';
import { type Control, type Records, timelineOf } from './timeline.js';
import { prune, traceOf } from './trace.js';
import { Visits } from './visits.js';

/** `system` records metrics, critical paths and the timeline. `spans` also keeps whole traces for export. */
export type Follow = 'system' | 'spans';

export interface Followed {
  readonly system: System;
  /** The load over time on each edge of `system`. */
  readonly loads: readonly Load[];
  readonly nodeLoads: readonly NodeLoad[];
  /**
   * The traces to export, in `spans` mode only. The example operations of the report come first, followed by an evenly
   * spaced sample of all operations. `sampling` is the share of all operations that are in the sample.
   */
  readonly traces: readonly (OperationTrace & { readonly sampling: number })[] | undefined;
}

/** The parts of a scenario that spans need. */
interface FollowedScenario {
  readonly warmUp: Instant;
  readonly duration: Instant;
  readonly nodes: readonly { readonly name: string }[];
  readonly clients: readonly ClientGroup[];
}

type Ended = Pick<RunRecord, 'seed' | 'faults' | 'endedAt' | 'stopped' | 'meters' | 'measures' | 'pods'>;

export class Spans implements Observer {
  readonly calls: CallSpans;
  readonly requests: Visits;
  readonly batches: Batches;
  readonly journeys: Journeys;
  private readonly ledger: Ledger;
  private readonly operations: Operations;
  private readonly sample: Sample | undefined;
  private readonly quorums: Quorums;

  constructor(
    private readonly world: WorldView,
    private readonly scenario: FollowedScenario,
    follow: Follow,
  ) {
    const period = { warmUp: scenario.warmUp, duration: scenario.duration };
    this.sample = follow === 'spans' ? new Sample() : undefined;
    this.ledger = new Ledger(period);
    this.quorums = new Quorums(world);
    this.operations = new Operations(period, this.sample);
    this.requests = new Visits(world, this.ledger, this.sample);
    this.journeys = new Journeys(world, period, this.requests, new Operations(period, this.sample));
    this.batches = new Batches(world, this.ledger, this.requests);
    this.calls = new CallSpans(world, this.ledger, this.requests, this.operations);
  }

  station(node: Node, resource: string, servers: number): JobObserver {
    const { ledger } = this;
    const gauge = servers === Infinity ? undefined : new Gauge(node.name, resource, servers, ledger.period);
    if (gauge !== undefined) ledger.group(node).resources.push(gauge);
    // A node that joins later is not idle before that.
    gauge?.downtimes.push({ from: 0, to: this.world.kernel.now });
    const hops = { queue: ledger.queue(node, resource, servers === 0), work: ledger.group(node).work };
    const parts = [this.world.kernel, this.requests, hops, gauge] as const;
    if (node.cpu === undefined || resource !== CORES) return new Jobs(...parts);
    return new JobsOnCpu(node, ledger.group(node), ...parts);
  }

  crashed(node: Node): void {
    this.calls.crashed(node);
    this.requests.crashed(node);
    for (const gauge of this.gaugesOf(node))
      gauge.downtimes.push({ from: this.world.kernel.now, to: Infinity });
  }

  restarted(node: Node): void {
    for (const { downtimes } of this.gaugesOf(node))
      if (downtimes.length > 0) downtimes.at(-1)!.to = this.world.kernel.now;
  }

  reachChanged(): void {
    this.quorums.check();
  }

  private gaugesOf({ name, group }: Node): readonly Gauge[] {
    return this.ledger.groups.get(group.name)?.resources.filter(({ node }) => node === name) ?? [];
  }

  /** Ends a run that serves only as the control of another. */
  asControl(run: Ended, until: Instant, clients: readonly ClientGroup[]): Control {
    const end = Math.min(run.endedAt, until);
    const records = { ...this.close(run, end), step: windowStep(until), awaited: new Set<string>() };
    return {
      records,
      end,
      triggers: triggersOf(clients, [], this.scenario.duration),
      isCutShort: run.stopped !== undefined,
    };
  }

  private close({ meters, measures, pods = [] }: Ended, end: Instant): Omit<Records, 'step' | 'awaited'> {
    const { scenario, ledger } = this;
    this.calls.close();
    this.requests.close();
    const { edges } = ledger;
    const groups = scenario.nodes
      .flatMap(({ name }) => ledger.groups.get(name) ?? [])
      .filter(
        ({ name, visits }) => visits.began > 0 || edges.some(({ from, to }) => name === from || name === to),
      );
    const clients = scenario.clients.flatMap(({ name }) => this.operations.clients.get(name) ?? []);
    for (const { resources } of groups) for (const gauge of resources) gauge.close(end);
    for (const { pools, breakers } of edges) for (const gauge of [...pools, ...breakers]) gauge.close(end);
    const sessions = measures.filter(({ group }) => scenario.clients.some(({ name }) => name === group));
    return { edges, groups, clients, meters, pods, sessions };
  }

  /** Called once, after the run. `controlUntil` is that of {@link timelineOf}. */
  conclude(run: Ended, controlUntil?: (at: Instant) => Control | undefined): Followed {
    const { scenario, world, sample } = this;
    const { seed, faults, endedAt } = run;
    const end = Math.min(endedAt, scenario.duration);
    const time = Math.max(0, end - scenario.warmUp);
    const closed = this.close(run, end);
    const { edges, groups, clients } = closed;
    const stages = [...this.journeys.operations.clients.values()];
    const chosen = new Map([...stages, ...clients].flatMap((client) => [...chosenOf(client)]));
    const stageOf = new Map(
      stages.flatMap((each) => [...chosenOf(each).keys()].map((span) => [span, { stage: each.client }])),
    );
    const exported = sample && [...new Set([...chosen.keys(), ...sample.kept])];
    const sampling = 1 / (sample?.every ?? 1);
    const traces = exported?.map((span) => ({ ...traceOf(span, chosen.get(span) ?? [], endedAt), sampling }));
    const membersOf = (name: string) => world.groups.get(name)!.members.map((id) => world.nodes[id]!);
    const samplers = [
      this.journeys,
      ...[...edges, ...groups].map(({ sampler }) => sampler),
      ...clients.flatMap(({ operations }) => [...operations.values()].flatMap((each) => each.samplers)),
    ];
    const awaitedPaths = clients.flatMap(pathsOf);
    const seen = {
      ...(samplers.some(({ isComplete }) => !isComplete) && { sampled: true as const }),
      edges: edges.map((edge) => edgeMetrics(edge, time, world.groups.get(edge.from)?.changes?.meanSize())),
      nodes: groups.map((group) => nodeMetrics(group, membersOf(group.name), time)),
      paths: [
        ...stages.flatMap(pathsOf).map((path) => ({ ...path, isEndToEnd: true as const })),
        ...awaitedPaths,
      ],
      traces: [...chosen].map(([span, roles]) => ({
        ...traceOf(prune(span), roles, endedAt),
        ...stageOf.get(span),
      })),
    };
    const awaited = new Set(awaitedPaths.flatMap(({ hops }) => hops.map(({ at }) => at)));
    const records = { ...closed, awaited, step: windowStep(scenario.duration) };
    const triggers = triggersOf(scenario.clients, faults, end);
    const events = timelineOf(records, triggers, { warmUp: scenario.warmUp, duration: end }, controlUntil);
    const timeline = this.quorums.addedTo(events, end);
    const windowed = { duration: scenario.duration, step: records.step };
    const loads = edges.map((edge) => loadOf(edge, windowed));
    const named = new Set(timeline.flatMap(({ usage }) => usage?.node ?? []));
    const nodeLoads = groups.flatMap(({ name, resources }) => nodeLoadsOf(name, resources, named, windowed));
    return { system: { seed, timeline, ...seen }, loads, nodeLoads, traces };
  }
}
