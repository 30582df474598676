/** Decides which work begins a trace. Work that it causes inherits the decision, and other work gets no spans. */
import type { Node } from '../world/node.js';
import type { SampledPeriod } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import type { Sample } from './sample.js';
import { Sampler } from './sampler.js';
import { type Choice, UNWEIGHTED } from './span.js';

/**
 * The first operations of a warm-up are traced too, and count for nothing. V8 would otherwise optimise the path of a request
 * without its spans, and start again when the warm-up ends.
 */
const REHEARSED = 50;

export class Roots {
  /** Clients have their own sample, which frequent background work cannot displace. */
  private readonly clients = new Sampler();
  private readonly background = new Sampler();
  /** The index of the current or the next period. */
  private index = 0;

  constructor(
    private readonly world: WorldView,
    public periods: readonly SampledPeriod[],
    readonly exported: Sample | undefined,
  ) {}

  get isComplete(): boolean {
    return this.periods.length === 1 && this.clients.isComplete && this.background.isComplete;
  }

  /** Returns `undefined` if the work that the node now begins is not traced. */
  choose({ group }: Node, f: string, isExportable: boolean): Choice | undefined {
    const { now } = this.world.kernel;
    const { periods } = this;
    while (this.index < periods.length - 1 && now >= periods[this.index]!.to) this.index++;
    const period = periods[this.index]!;
    const sampler = group.model === undefined && isExportable ? this.clients : this.background;
    if (now < periods[0]!.from && sampler.skip() <= REHEARSED) return UNWEIGHTED;
    if (now < period.from || now >= period.to) return undefined;
    const weight = sampler.weigh(group.name, f, now, period);
    const serial = isExportable ? this.exported?.choose() : undefined;
    return weight === 0 && serial === undefined ? undefined : { weight, serial };
  }
}
