/**
 * Creates and looks up the resources of all nodes, and dispatches their events.
 *
 * A resource is part of its node, so a pause interrupts the jobs in service and a crash drops them. Queue timeouts keep
 * running during a pause. A `slow` fault slows the servers down. A `delay` fault only makes the node handle completed
 * jobs late.
 */

import { copyOf, objectList, sumOf } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Instant } from '../../kernel/time.js';
import type { Resource } from '../../model/model.js';
import type { Node } from './node.js';
import type { Job } from './resource/job.js';
import type { NodeResource } from './resource/node-resource.js';
import type { StationPort } from './resource/port.js';
import { Station } from './resource/station.js';

/** What stations need from the world. */
export type WorldPort = Omit<StationPort, 'event'>;

export type OpenStation = NodeResource & Pick<Station, 'series' | 'awaitJobs' | 'recordUnfinished'>;

/** Returns the class of a node's resource, if it is not the general one. */
type StationClassOf = (
  node: Node,
  name: string,
) => (new (...parts: ConstructorParameters<typeof Station>) => OpenStation) | undefined;

export class Stations {
  private readonly port: StationPort;
  /** All resources, in the order in which their nodes started, which is the order of node ids. */
  private readonly all = objectList<OpenStation>();
  /** Set if an exception has ended the run during an event, so that the counts may not balance. */
  isInconsistent = false;
  /** Set in a compiled run. */
  classOf: StationClassOf | undefined = undefined;

  constructor(world: WorldPort, nodes: readonly Node[]) {
    // Use one handler for all resources.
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
      const station = new (this.classOf?.(node, name) ?? Station)(this.port, node, name, index, spec);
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

  /** Like `Station.awaitJobs`, for the resources with metrics of these groups or of all. */
  awaitJobs(before: Instant, left: () => void, groups?: ReadonlySet<string>): number {
    return sumOf(this.all, (each) =>
      each.series && groups?.has(each.series.group) !== false ? each.awaitJobs(before, left) : 0,
    );
  }

  /** Records the jobs that are present when the run is read. */
  recordUnfinished(): void {
    if (!this.isInconsistent) for (const station of this.all) station.recordUnfinished();
  }
}
