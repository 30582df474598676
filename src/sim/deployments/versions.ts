/**
 * Applies the versions of a group during a run. A version sets the parameters of a node and the defects of its process.
 */
import type { Misfit } from '../../analysis/results/machines.js';
import { greatest, put } from '../../kernel/collect.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { FIRST_VERSION } from '../../model/control-plane.js';
import type { NodeId } from '../../model/message.js';
import { leakPerRequest, leakRate } from '../pods/memory-use.js';
import { compileDraw } from '../world/draw.js';
import { failRequests, slowDown, speedUp, stopFailing } from '../world/lifecycle.js';
import type { FailBy, Group, Node, SlowBy } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Defects } from './defects.js';

export interface DeployedVersion {
  readonly name: string;
  readonly defects: Defects;
  /** Creates the parameters of one node. `undefined` if the version overrides none. */
  readonly params: ((node: NodeId, name: string) => unknown) | undefined;
}

interface VersionsPort {
  readonly world: World;
  after(delay: Duration, run: () => void): void;
}

/** Defects that depend on age or load are adjusted at this interval, and the load is measured over it. */
const ADJUSTMENT = 5 * SECOND;

/** The effects of a version on one process. */
interface Symptoms {
  readonly failing: { -readonly [K in keyof FailBy]: FailBy[K] };
  slowBy: SlowBy | undefined;
  /** When each delayed defect of the process is due, by the key that it has in `Versions.begun`. */
  readonly due: Map<string, Instant>;
}

export class Versions {
  private readonly params = new Map<string, unknown>();
  private readonly streams = new Map<string, Stream>();
  private readonly running = new Map<NodeId, Symptoms>();
  /** The delayed defects that have begun at some node. */
  private readonly begun = new Set<string>();

  constructor(
    private readonly port: VersionsPort,
    private readonly group: Group,
    private readonly all: readonly DeployedVersion[],
  ) {}

  private of({ version }: Node): DeployedVersion | undefined {
    return this.all.find(({ name }) => name === version);
  }

  private stream(node: Node, purpose: string): Stream {
    const name = `versions/${this.group.name}/${node.version}/${purpose}`;
    return this.streams.get(name) ?? put(this.streams, name, this.port.world.stream(name));
  }

  canBeReady(node: Node): boolean {
    return this.of(node)?.defects.neverReady !== true;
  }

  assign(node: Node, version: string): void {
    if (node.version === version) return;
    this.params.set(`${node.name}/${node.version}`, node.ctx.params);
    node.version = version;
    const name = `${node.name}/${version}`;
    const params =
      this.params.get(name) ??
      this.of(node)?.params?.(node.id, name) ??
      this.params.get(`${node.name}/${FIRST_VERSION}`);
    Object.assign(node.ctx, { params });
  }

  /** The process of the node has begun to run its version. */
  begin(node: Node): void {
    const defects = this.of(node)?.defects;
    if (defects === undefined) return;
    const failure = { kind: 'error' } as const;
    const draw = this.stream(node, 'errors');
    const symptoms = {
      failing: { error: 'internal error', failure, share: 0, draw, affected: 0 },
      slowBy: undefined,
      due: new Map(),
    };
    this.running.set(node.id, symptoms);
    const later = (delay: Duration, run: () => void) =>
      this.port.after(delay, () => this.running.get(node.id) === symptoms && run());
    const delayed = (defect: string, delay: Duration, run: () => void) => {
      const key = `${node.version} ${defect}`;
      symptoms.due.set(key, this.port.world.kernel.now + delay);
      later(delay, () => {
        this.begun.add(key);
        run();
      });
    };
    const { after, rampUp, above, crashAfter, leak } = defects;
    node.memory?.setLeak(leakRate(leak, 0), leakPerRequest(leak));
    const crash = () => this.group.restarts!.kill(node, 'defect');
    if (crashAfter !== undefined)
      delayed('crash', compileDraw(crashAfter).of(this.stream(node, 'crash')()), crash);
    const received = () => node.requests + symptoms.failing.affected;
    const adjust = (age: Duration, before: number): void => {
      const now = received();
      const growth = rampUp === 0 ? 1 : Math.min(1, age / rampUp);
      const isLoaded = above === undefined || ((now - before) * SECOND) / ADJUSTMENT > above;
      this.apply(node, symptoms, defects, isLoaded ? growth : 0);
      if (growth < 1 || above !== undefined) later(ADJUSTMENT, () => adjust(age + ADJUSTMENT, now));
    };
    if (after === 0) adjust(0, received());
    else delayed('symptoms', after, () => adjust(0, received()));
  }

  /** The first defective version that a node still runs. */
  lasting(): readonly Misfit[] {
    for (const id of this.running.keys()) {
      const own = this.of(this.port.world.nodes[id]!);
      if (own === undefined) continue;
      const { name: version, defects } = own;
      const fails = defects.errors > 0 || (defects.crashAfter ?? defects.leak) !== undefined;
      if (fails || defects.slowdown > 1)
        return [{ kind: 'lasting defect', group: this.group.name, version, fails }];
    }
    return [];
  }

  /** A defect that running nodes still await, and that has begun nowhere. Half of a longer run should follow its start. */
  dormant(): readonly Misfit[] {
    const awaited = [...this.running].flatMap(([node, { due }]) =>
      [...due].flatMap(([key, at]) => (this.begun.has(key) ? [] : { node, at })),
    );
    const first = greatest(awaited, ({ at }) => -at);
    if (first === undefined) return [];
    const { version } = this.port.world.nodes[first.node]!;
    return [
      {
        kind: 'dormant defect',
        group: this.group.name,
        version,
        needs_s: 60 * Math.ceil((2 * first.at) / SECOND / 60),
      },
    ];
  }

  end(node: Node): void {
    const symptoms = this.running.get(node.id);
    if (symptoms !== undefined) this.apply(node, symptoms, this.of(node)!.defects, 0);
    this.running.delete(node.id);
    node.memory?.setLeak(0, 0);
  }

  /** `strength` is from 0 for no effect to 1 for the full effect. */
  private apply(node: Node, symptoms: Symptoms, { errors, slowdown }: Defects, strength: number): void {
    const { world } = this.port;
    const { failing, slowBy } = symptoms;
    if (failing.share > 0) stopFailing(node, failing);
    failing.share = errors * strength;
    if (failing.share > 0) failRequests(node, failing);
    const factor = 1 + (slowdown - 1) * strength;
    if (factor === (slowBy?.factor ?? 1)) return;
    if (slowBy !== undefined) speedUp(world, node, slowBy);
    symptoms.slowBy = factor === 1 ? undefined : { factor, affected: 0 };
    if (symptoms.slowBy !== undefined) slowDown(world, node, symptoms.slowBy);
  }
}
