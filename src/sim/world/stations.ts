/**
 * Creates and looks up the resources of all nodes, and dispatches their events.
 *
 * A resource is part of its node, so a pause interrupts the jobs in service and a crash drops them. Queue timeouts keep
 * running during a pause. A `slow` fault slows the servers down. A `delay` fault only makes the node handle completed
 * jobs late.
 */

import { copyOf, mapped, objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Resource } from '../../model/model.js';
import type { Node } from './node.js';
import type { StationAudit } from './resource/counters.js';
import type { Job } from './resource/job.js';
import type { NodeResource } from './resource/node-resource.js';
import type { StationPort } from './resource/port.js';
import { Station } from './resource/station.js';
import { asWaiting, NO_WATCH, type StationWatch, type WatchFor } from './resource/watch.js';

/** What stations need from the world. */
export type WorldPort = Omit<StationPort, 'event'>;

export class Stations {
  private readonly port: StationPort;
  private readonly watches = new Map<string, Map<string, StationWatch>>();
  /** All resources, in the order in which their nodes started, which is the order of node ids. */
  private readonly all = objectList<Station>();
  private measuring = false;
  private isInconsistent = false;

  constructor(
    world: WorldPort,
    nodes: readonly Node[],
    private readonly watchFor: WatchFor | undefined,
  ) {
    // Use one handler for all resources. Handler numbers are part of the digest, so they must not vary.
    const event = world.kernel.handler((id, which, payload) => {
      const node = nodes[id]!;
      if (payload === undefined) node.stations![which]!.onTimer();
      else if (node.incarnation === which) (payload as Job).station.onEvent(payload as Job);
    });
    world.kernel.describe(event, { describe: (id) => `work at a resource of ${nodes[id]!.name}` });
    this.port = Object.assign(copyOf(world), { event });
  }

  /** Creates the node's resources at its first start. */
  open(node: Node, specs: Readonly<Record<string, Resource>>): void {
    invariant(node.stations === undefined, 'stations open once');
    node.stations = Object.entries(specs).map(([name, spec], index) => {
      const shared = spec.hasMetrics === false ? NO_WATCH : this.watchOf(node, name);
      const watch = spec.isQueue === true ? asWaiting(shared) : shared;
      const station = new Station(this.port, node, name, index, spec, watch);
      if (this.measuring) station.beginMeasuring();
      this.all.push(station);
      return station;
    });
  }

  /** The node's resource with that name. */
  of(node: Node, name: string): NodeResource {
    const { stations } = node;
    if (stations !== undefined)
      for (let i = 0; i < stations.length; i++) if (stations[i]!.name === name) return stations[i]!;
    throw new Error(`${node.name} has no resource "${name}"`);
  }

  /** The number of jobs that wait for a server or have one, in all resources. */
  jobs(): number {
    let sum = 0;
    for (const station of this.all) {
      const { waiting, inService } = station.occupancy();
      sum += waiting + inService;
    }
    return sum;
  }

  /** The node resumes: continues the work that the pause interrupted. */
  thaw(node: Node): void {
    for (const job of node.frozen.splice(0)) job.station.catchUp(job);
    for (const station of node.stations ?? []) station.thaw();
  }

  /** The speed of the node has changed, possibly during a pause. */
  changeSpeed(node: Node): void {
    node.frozen.length = 0;
    for (const station of node.stations ?? []) station.changeSpeed();
  }

  crash(node: Node): void {
    for (const station of node.stations ?? []) station.crash();
  }

  /** Starts measuring, after the warm-up. */
  beginMeasuring(): void {
    invariant(!this.measuring, 'the warm-up ends once');
    this.measuring = true;
    for (const watches of this.watches.values()) for (const watch of watches.values()) watch.begin();
    for (const station of this.all) station.beginMeasuring();
  }

  /** Records that an exception ended the run during an event, so the counters may be inconsistent. */
  markInconsistent(): void {
    this.isInconsistent = true;
  }

  /** Ends the measured window: later arrivals are not counted. */
  endMeasuring(): void {
    this.measuring = false;
    for (const watches of this.watches.values()) for (const watch of watches.values()) watch.end();
    for (const station of this.all) station.endMeasuring();
  }

  /**
   * The counters of all stations, in the order of nodes and resources; empty if an exception left them inconsistent.
   */
  audits(): readonly StationAudit[] {
    if (this.isInconsistent) return [];
    return mapped(this.all, (station) => station.audit());
  }

  private watchOf(node: Node, resource: string): StationWatch {
    if (this.watchFor === undefined) return NO_WATCH;
    const { name, members } = node.group;
    const watches = this.watches.get(name) ?? new Map<string, StationWatch>();
    this.watches.set(name, watches);
    const known = watches.get(resource);
    if (known !== undefined) return known;
    const watch = this.watchFor(this.port.kernel, name, members, resource);
    if (this.measuring) watch.begin();
    watches.set(resource, watch);
    return watch;
  }
}
