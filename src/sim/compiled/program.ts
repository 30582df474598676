/** Lowers the steps of a node to a table of instructions, which `task.ts` runs. The steps are defined in `sim/steps/`. */

import { cached } from '../../kernel/cached.js';
import { put } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import type { Distribution } from '../../language/distributions/index.js';
import type { Callee, Relayed } from '../../model/index.js';
import { type Branches, branchesOf } from '../steps/branches.js';
import { handlerFor, type OperationSteps } from '../steps/compile.js';
import { type Failures, failuresOf } from '../steps/failures.js';
import { keywordOf } from '../steps/keywords.js';
import { allSteps } from '../steps/parts.js';
import type { Step } from '../steps/step.js';
import { compileDraw } from '../world/draw.js';
import { ReadAhead } from '../world/read-ahead.js';
import { byIndex, itemAt, putAt } from './by-index.js';
import { failure, type Op } from './request.js';
import { Route } from './route.js';
import type { Server } from './server.js';
import type { Station } from './station.js';

/** The steps that can be lowered, with the fields that each may have. */
export const FIELDS = {
  compute: ['time'],
  wait: ['time'],
  call: ['group', 'f'],
  'call every': ['group', 'f'],
  'if failed': ['steps'],
  'if no': ['steps'],
  'if missing': ['steps'],
  'by chance': ['ways'],
  parallel: ['steps'],
  repeat: ['times', 'steps'],
  fail: ['share', 'samples'],
  respond: ['ok'],
};

interface Accepted {
  readonly kind: keyof typeof FIELDS;
  readonly time: Distribution;
  readonly group: string;
  readonly f: string | undefined;
  readonly steps: readonly Step[];
  readonly ways: readonly { readonly share: number; readonly steps: readonly Step[] }[];
  readonly times: number;
  readonly share: number;
  readonly ok?: true;
}

/** The first step that cannot be lowered. `calls` are the keywords of families that stand for a plain call. */
export const refusedStep = (
  operations: readonly OperationSteps[],
  calls: readonly string[],
): string | undefined =>
  operations
    .flatMap(({ steps }) => [...allSteps(steps)])
    .filter(({ kind }) => !calls.includes(kind))
    .find(({ kind, ...rest }) => {
      const known = FIELDS[kind as Accepted['kind']];
      return known === undefined || Object.keys(rest).some((field) => !known.includes(field));
    })?.kind;

const accepted = (step: Step) =>
  (step.keyword ? { ...keywordOf(step).callee!(step), kind: 'call' } : step) as Accepted;

type Opcode =
  'work' | 'call' | 'if failed' | 'if no' | 'if missing' | 'choose' | 'fork' | 'repeat' | 'again' | 'end';

const NONE: readonly never[] = [];

/** One class for all opcodes, so that the loop sees one shape. */
export class Instruction {
  /** `undefined` at the end of a request or a branch. */
  next: Instruction | undefined = undefined;
  /** Whether it is the start of a step, at which a failed call or the deadline ends the request. */
  isStep = true;
  testsResult = false;
  /** `work`: where, and for how long. `end`: a uniform number, unless it always ends. */
  station: Pick<Station, 'work'> | undefined = undefined;
  draws: ReadAhead | undefined = undefined;
  time: Duration | undefined = undefined;
  /** `call`: the callee, the route once it is known, and the operation unless it is that of the request. */
  callee: Callee | undefined = undefined;
  route: Route | undefined = undefined;
  op: Op | undefined = undefined;
  routes = byIndex<Route>();
  /** The first instruction of each body, way or branch. */
  targets: readonly (Instruction | undefined)[] = NONE;
  /** `fork`: creates the targets at its first use, because there may be one for each node of a group. */
  branches: readonly (() => Instruction['targets'])[] = NONE;
  /** `choose`: the choice among the ways. */
  choice: Branches | undefined = undefined;
  /** `end`: decides by the uniform number. */
  failures: Failures | undefined = undefined;
  /** `again`: the number of rounds. */
  amounts: readonly number[] = NONE;
  /** `end`: the response, or `undefined` for a success. */
  failure: Relayed | undefined = undefined;

  /** @param name that of its step, which names its random numbers and its counter */
  constructor(
    readonly opcode: Opcode,
    readonly name: string,
  ) {}
}

/** Where a request begins, and the operation that its calls inherit. */
export class Entry {
  constructor(
    readonly requested: Op,
    readonly first: Instruction | undefined,
    readonly op: Op,
  ) {}
}

export class Program {
  private readonly lowered = new Map<string, Instruction | undefined>();
  private readonly routed: Instruction[] = [];
  private readonly entries = byIndex<Entry>();

  /** @param param the parameter that has the steps */
  constructor(
    readonly server: Server,
    private readonly param: string,
    private readonly operations: readonly OperationSteps[],
    private readonly cores: Pick<Station, 'work'>,
  ) {}

  /** A crash has ended the edges of the node. */
  forgetRoutes(): void {
    for (const at of this.routed.splice(0)) at.route = undefined;
  }

  /** Several operations may share the steps of a call. */
  routeOf(at: Instruction, op: Op): Route {
    const { tier, node } = this.server;
    if (at.route === undefined) {
      this.routed.push(at);
      at.routes = byIndex();
    }
    at.route =
      itemAt(at.routes, op.index) ??
      putAt(
        at.routes,
        op.index,
        new Route(tier, node, op, tier.world.callers.edge(node, at.callee!, undefined)),
      );
    return at.route;
  }

  entryOf(op: Op): Entry {
    return itemAt(this.entries, op.index) ?? this.addEntry(op);
  }

  needsIdentity(op: Op): boolean {
    const { server } = this;
    const handler = handlerFor(this.operations, op.name, server.tier.world.kinds);
    return Array.from(allSteps(handler?.steps ?? []), accepted).some(
      ({ kind, group, f }) =>
        kind === 'by chance' ||
        (group !== undefined &&
          server.passesIdentity(this.membersOf(group)[0]!, server.tier.op(f ?? handler!.f))),
    );
  }

  private addEntry(op: Op): Entry {
    const { lowered } = this;
    const { tier } = this.server;
    const handler = handlerFor(this.operations, op.name, tier.world.kinds);
    if (handler !== undefined && !lowered.has(handler.operation))
      lowered.set(handler.operation, this.sequence(handler.steps, namer(handler.operation))(undefined));
    const entry = handler
      ? new Entry(op, lowered.get(handler.operation), tier.op(handler.f))
      : new Entry(op, create('end', '', { isStep: false, failure: failure(`no operation ${op.name}`) }), op);
    return putAt(this.entries, op.index, entry);
  }

  /** Steps are named from the first to the last, and linked from the last to the first. */
  private sequence(steps: readonly Step[], nameOf: Namer): Unlinked {
    const all = steps.map((step) => this.lower(accepted(step), nameOf));
    return (next) => all.reduceRight((after, link) => link(after), next);
  }

  private lower(step: Accepted, nameOf: Namer): Unlinked {
    const { node, tier } = this.server;
    const { kind } = step;
    const name = nameOf(step);
    const stream = () => tier.world.stream(`params/${node.name}/${this.param}/${name}`);
    const plain =
      (opcode: Opcode, fields: Partial<Instruction>, bodies?: readonly Unlinked[]): Unlinked =>
      (next) =>
        create(opcode, name, { next, targets: bodies?.map((link) => link(next)) ?? [], ...fields });
    switch (kind) {
      case 'compute':
      case 'wait': {
        const station = kind === 'compute' ? this.cores : this.server.station('waits');
        const { constant, of, ofAll = eachBy(of) } = compileDraw(step.time);
        return plain(
          'work',
          constant ? { station, time: of(0) } : { station, draws: new ReadAhead(stream, ofAll) },
        );
      }
      case 'call':
        return plain('call', { callee: this.membersOf(step.group), op: this.opOf(step) });
      case 'if failed':
      case 'if no':
      case 'if missing':
        return plain(kind, { testsResult: true }, [this.sequence(step.steps, nameOf)]);
      case 'by chance': {
        const ways = step.ways.map(({ steps }) => this.sequence(steps, nameOf));
        const shares = step.ways.map(({ share }) => share);
        return plain(
          'choose',
          { choice: branchesOf(tier.world.episodes, node.group.name, name, shares) },
          ways,
        );
      }
      case 'call every':
        return plain('fork', { branches: [this.branches(step, nameOf)] });
      case 'parallel':
        return plain('fork', {
          branches: step.steps.map((each) => this.branches(accepted(each), nameOf)),
        });
      case 'repeat': {
        const body = this.sequence(step.steps, nameOf);
        return (next) => {
          const again = create('again', name, { next, isStep: false, amounts: [step.times] });
          again.targets = [body(again)];
          return create('repeat', name, { next: again.targets[0] });
        };
      }
      case 'fail': {
        const chance = step.share < 1 && {
          draws: new ReadAhead(stream),
          failures: failuresOf(tier.world.episodes, node.group.name, name, step.share),
        };
        return plain('end', { ...chance, failure: failure('internal error') });
      }
      case 'respond':
        return plain('end', { failure: step.ok ? undefined : { ok: false, status: 'no', error: 'no' } });
    }
  }

  private branches(step: Accepted, nameOf: Namer): () => Instruction['targets'] {
    if (step.kind === 'call every')
      return () =>
        this.membersOf(step.group).map((callee) =>
          create('call', '', { callee, op: this.opOf(step), isStep: false }),
        );
    const first = this.lower(step, nameOf)(undefined);
    return () => [first];
  }

  private opOf({ f }: Accepted): Op | undefined {
    return f === undefined ? undefined : this.server.tier.op(f);
  }

  private membersOf(group: string): readonly number[] {
    return calleeOf(this.server.tier.world.groups.get(group)!);
  }
}

/** All steps of a node that call a group share an edge, which is found by the identity of this list. */
const calleeOf = cached(({ members }: { readonly members: readonly number[] }): readonly number[] => [
  ...members,
]);

/** Takes the instruction that follows some steps, and returns their first one. */
type Unlinked = (next: Instruction | undefined) => Instruction | undefined;
type Namer = (step: Step) => string;

const create = (opcode: Opcode, name: string, fields: Partial<Instruction>): Instruction =>
  Object.assign(new Instruction(opcode, name), fields);

const eachBy = (convert: (uniform: number) => number) => (batch: number[]) => {
  for (let i = 0; i < batch.length; i++) batch[i] = convert(batch[i]!);
};

function namer(operation: string): Namer {
  const seen = new Map<string, number>();
  return ({ kind }) => `${operation}/${kind}/${put(seen, kind, (seen.get(kind) ?? 0) + 1)}`;
}
