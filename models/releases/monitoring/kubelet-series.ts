/** The memory and the restarts of a group's nodes. The kubelet exports them, so a process that dies cannot hide them. */
import type { ControlPlane, Instant, NodeId } from '../../../src/model/index.js';

/** What one scrape found about the nodes of one version. `restarts` counts those since the previous scrape. */
interface Sample {
  readonly at: Instant;
  readonly version: string;
  memory: number | undefined;
  restarts: number;
}

export class KubeletSeries {
  private samples: Sample[] = [];
  private readonly counted = new Map<NodeId, number>();

  constructor(
    private readonly control: ControlPlane,
    group: string,
  ) {
    for (const node of control.nodesOf(group)) this.counted.set(node, control.statusOf(node).restarts);
  }

  scrape(at: Instant): void {
    const byVersion = new Map<string, Sample>();
    for (const [node, counted] of this.counted) {
      const { memory, restarts } = this.control.statusOf(node);
      if (memory === undefined && restarts === counted) continue;
      this.counted.set(node, restarts);
      const version = this.control.versionOf(node);
      const sample = byVersion.get(version) ?? { at, version, memory, restarts: 0 };
      byVersion.set(version, sample);
      sample.restarts += restarts - counted;
      if (memory !== undefined) sample.memory = Math.max(memory, sample.memory ?? 0);
    }
    this.samples.push(...byVersion.values());
  }

  dropBefore(time: Instant): void {
    this.samples = this.samples.filter(({ at }) => at >= time);
  }

  /** The restarts that the scrapes after `from` have found. `null` stands for all versions. */
  restarts(version: string | null, from: Instant): number {
    return this.since(version, from + 1).reduce((sum, { restarts }) => sum + restarts, 0);
  }

  /** The most memory of any node in the scrapes from `from` on, as with `max_over_time`. */
  memory(version: string | null, from: Instant): number | undefined {
    const values = this.since(version, from).flatMap(({ memory }) => memory ?? []);
    return values.length === 0 ? undefined : values.reduce((a, b) => Math.max(a, b));
  }

  private since(version: string | null, from: Instant): readonly Sample[] {
    const first = this.samples.findLastIndex(({ at }) => at < from) + 1;
    return this.samples.slice(first).filter((each) => each.version === (version ?? each.version));
  }
}
