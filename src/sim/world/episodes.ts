/** The episodes that the mechanisms of a run have declared, with their counts. They are no part of the digest. */

import type { Period } from '../../analysis/record/grid.js';
import {
  EPISODE_COUNTS,
  type EpisodeCounts,
  type ImpliedEpisode,
} from '../../analysis/record/implied-episodes.js';
import { type Timeline, Track } from '../../analysis/record/track.js';
import { put, sumOf } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { DeclareEpisode, Episode, EpisodeSpec } from '../../model/episode.js';
import type { NodeId } from '../../model/message.js';

/** What is read of a node. */
interface Node {
  readonly id: NodeId;
  readonly group: { readonly name: string };
  readonly incarnation: number;
  readonly mode: string;
}

/** The declarations of one process of a node. Those without a node belong to the whole group. */
interface Declared {
  readonly node: Node | undefined;
  readonly incarnation: number | undefined;
  readonly specs: EpisodeSpec[];
}

class EpisodeRecorder extends Track<EpisodeCounts> implements Episode {
  readonly byNode = new Map<NodeId | undefined, Declared>();
  private readonly lasting: Period[] = [];
  private latest: Instant = 0;
  private recurredAt: Instant | undefined = undefined;

  constructor(
    timeline: Timeline,
    readonly group: string,
    readonly first: EpisodeSpec,
  ) {
    super(timeline, EPISODE_COUNTS);
  }

  occurred(lasts: Duration = this.first.threshold?.lasts ?? 0): void {
    const { now } = this.clock;
    this.latest = now;
    if (lasts > 0) this.lasting.push({ from: now, to: now + lasts });
    else this.at(now).seen++;
  }

  recurred(): void {
    this.recurredAt = this.clock.now;
  }

  chanced(probability: number): void {
    this.at(this.clock.now).expected += probability;
  }

  attempted(isOk: boolean): void {
    const cell = this.at(this.clock.now);
    cell.attempts++;
    if (!isOk) cell.failures++;
  }

  peaked(lacking: number): void {
    const { peaks } = this.at(this.clock.now);
    peaks.set(lacking, (peaks.get(lacking) ?? 0) + 1);
  }

  /** The declarations of the processes that still run. */
  current(): Declared[] {
    return [...this.byNode.values()].filter(
      ({ node, incarnation }) =>
        node === undefined || (node.incarnation === incarnation && node.mode !== 'down'),
    );
  }

  read(period: Period): ImpliedEpisode {
    const { name, threshold, repeats, timer = threshold?.lasts } = this.first;
    const counts = this.total(period);
    const specs = this.current().flatMap((each) => each.specs);
    const shareIn = ({ from, to }: Period) =>
      Math.max(0, Math.min(to, period.to) - Math.max(from, period.from)) / (to - from);
    return {
      ...counts,
      group: this.group,
      name,
      units: specs.length,
      threshold,
      timer,
      ...(repeats !== undefined && { repeats: { probability: repeats, latest: this.latest } }),
      ...(this.recurredAt !== undefined && { recurredAt: this.recurredAt }),
      longest: this.lasting.reduce((most, { from, to }) => Math.max(most, to - from), 0),
      seen: counts.seen + sumOf(this.lasting, shareIn),
      expected: counts.expected + (period.to - period.from) * sumOf(specs, (each) => each.rate?.() ?? 0),
    };
  }
}

export class Episodes {
  private readonly all = new Map<string, EpisodeRecorder>();
  private readonly shared = new Map<string, unknown>();

  constructor(private readonly timeline: Timeline) {}

  /** @param node the declaration ends with its process */
  declare(group: string, spec: EpisodeSpec, node?: Node): Episode {
    const key = `${group} ${spec.name}`;
    const own = this.all.get(key) ?? put(this.all, key, new EpisodeRecorder(this.timeline, group, spec));
    const known = own.byNode.get(node?.id);
    if (known !== undefined && known.incarnation === node?.incarnation) known.specs.push(spec);
    else own.byNode.set(node?.id, { node, incarnation: node?.incarnation, specs: [spec] });
    return own;
  }

  /** Creates a mechanism that all nodes of a group share, once. */
  sharedBy<T>(group: string, name: string, create: (declare: DeclareEpisode) => T): T {
    const key = `${group} ${name}`;
    const declare: DeclareEpisode = (spec) => this.declare(group, spec);
    return (this.shared.get(key) ?? put(this.shared, key, create(declare))) as T;
  }

  /** The declarations of an episode that concern a node. */
  specsAt({ id, group }: Node, name: string): EpisodeSpec[] {
    const declared = this.all.get(`${group.name} ${name}`)?.current() ?? [];
    return declared.flatMap(({ node, specs }) => ((node?.id ?? id) === id ? specs : []));
  }

  namesIn(group: string): string[] {
    return [...this.all.values()].flatMap((each) => (each.group === group ? each.first.name : []));
  }

  /** The order does not depend on the engine. */
  read(period: Period): ImpliedEpisode[] {
    return [...this.all.keys()].sort().map((key) => this.all.get(key)!.read(period));
  }
}
