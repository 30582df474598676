/** Decides which work begins a trace. Work that it causes inherits the decision, and other work gets no spans. */
import type { Grid } from '../../analysis/record/grid.js';
import type { Node } from '../world/node.js';
import type { WorldView } from '../world/options.js';
import type { Sample } from './sample.js';
import { Sampler } from './sampler.js';
import type { Choice } from './span.js';

export class Roots {
  /** Clients have their own sample, which frequent background work cannot displace. */
  private readonly clients: Sampler;
  private readonly background: Sampler;

  constructor(
    private readonly world: WorldView,
    private readonly grid: Grid,
    readonly exported: Sample | undefined,
  ) {
    this.clients = new Sampler(grid);
    this.background = new Sampler(grid);
  }

  get isComplete(): boolean {
    return this.clients.isComplete && this.background.isComplete;
  }

  /** Returns `undefined` if the work that the node now begins is not traced. */
  choose({ group }: Node, f: string, isExportable: boolean): Choice | undefined {
    const { now } = this.world.kernel;
    if (now < this.grid.warmUp || now >= this.grid.duration) return undefined;
    const sampler = group.model === undefined && isExportable ? this.clients : this.background;
    const weight = sampler.weigh(group.name, f, now);
    const serial = isExportable ? this.exported?.choose() : undefined;
    return weight === 0 && serial === undefined ? undefined : { weight, serial };
  }
}
