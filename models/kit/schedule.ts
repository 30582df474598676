/** Operations that each node starts by itself at fixed times of its wall clock, as cron does. */
import {
  type Context,
  type Duration,
  defineChannel,
  defineMeta,
  MILLISECOND,
  type Process,
  type Request,
  structured,
} from '../../src/model/index.js';
import { perform } from './service.js';

/** The period of each scheduled operation. */
export type Schedule = Readonly<Record<string, Duration>>;

/** One start of a scheduled operation by one node. */
export interface Tick {
  /** The id of its request. */
  readonly id: number;
  readonly f: string;
  /** The number of the period, which begins when the node's wall clock shows this multiple of the period's length. */
  readonly period: number;
}

/** `admitted` means that the operation has passed a step that only some nodes pass, such as `if leader`. */
export type TickEvent =
  | (Tick & { readonly kind: 'started'; readonly wallClock: number })
  | (Tick & { readonly kind: 'admitted' })
  | (Tick & {
      readonly kind: 'ended';
      readonly status: 'ok' | 'no' | 'failed' | 'unknown';
      readonly error: string | undefined;
    });

/** Marks the definition of a step that only some nodes pass. Such a step calls {@link reportAdmission}. */
export interface Guard {
  /** The message for a period in which no node passed the step, such as `no leader started it`. */
  readonly whenNonePass: string;
}

export const ticks = defineChannel<TickEvent>('schedule/ticks');
const tickOf = defineMeta<Tick>('schedule/tick');

export type ScheduleMessage =
  | { readonly kind: 'schedule'; readonly operation: string }
  | { readonly kind: 'tick'; readonly request: Request };

// biome-ignore lint/suspicious/noExplicitAny: schedules work for every model that has the parameters of a service
type Ctx = Context<any>;

/** The session numbers and ids of ticks use a reserved range, from this number to twice this number. */
const IDS_FROM = 2e15;

export const scheduleParam = structured<Schedule>(
  'Actions that the model takes at fixed times. These are operations that each node starts by itself, with their periods, such as `{ report: 1min }`. A node starts the operation whenever its wall clock reaches a multiple of the period. After a pause or a forward jump of the clock, it makes up for the latest missed start only. After a backward jump, it repeats the starts. Starts that fall into a downtime are lost',
  (given) =>
    Object.fromEntries(
      given.fields().map(([f, value]) => {
        const operations = given.param('operations');
        const known = namesIn(operations.json);
        if (known !== undefined && !known.includes(f) && !known.includes('other'))
          value.failChoice('an operation that has steps', f, known);
        const period = value.quantity('duration');
        const isValid = period >= MILLISECOND && period < Infinity;
        return [f, isValid ? period : value.fail('a period of at least 1ms')];
      }),
    ),
  'mapping from operation to duration',
);

/** The operations that have steps, or `undefined` if all operations share their steps. */
const namesIn = (operations: unknown): readonly string[] | undefined =>
  typeof operations === 'object' && operations !== null && !Array.isArray(operations)
    ? Object.keys(operations)
    : undefined;

export function startSchedule(ctx: Ctx): void {
  const schedule = ctx.params.schedule as Schedule | undefined;
  for (const operation in schedule) ctx.after(0, { kind: 'schedule', operation });
}

/** Starts the operation in every period that begins from now on. It does not wait for the previous one to end. */
export function* followSchedule(f: string, ctx: Ctx): Process {
  const length = (ctx.params.schedule as Schedule | undefined)?.[f];
  if (length === undefined) return;
  // Skip period 0 even if this node's clock starts behind, because no other node starts that period.
  let period = Math.max(0, Math.floor(ctx.wallClock() / length));
  for (;;) {
    yield { kind: 'alarm', at: (period + 1) * length };
    const previous = period;
    period = Math.floor(ctx.wallClock() / length);
    if (period > previous && !isTerminating(ctx))
      ctx.after(0, { kind: 'tick', request: requestOf(f, period, ctx) });
  }
}

/** Runs the steps of one tick on a thread. Nobody waits for the result. */
export function* runTick(request: Request, ctx: Ctx): Process {
  const tick = tickOf.of(request)!;
  ctx.emit(ticks, { ...tick, kind: 'started', wallClock: ctx.wallClock() });
  const result = yield* perform(request, ctx);
  const error = result.ok ? undefined : String(result.error);
  ctx.emit(ticks, { ...tick, kind: 'ended', status: result.ok ? 'ok' : result.status, error });
}

/** Reports that a request has passed a step that only some nodes pass. Does nothing unless a schedule has started it. */
export function reportAdmission(request: Request, ctx: Ctx): void {
  const tick = tickOf.of(request);
  if (tick !== undefined) ctx.emit(ticks, { ...tick, kind: 'admitted' });
}

function requestOf(f: string, period: number, ctx: Ctx): Request {
  const id = Math.floor(IDS_FROM * (1 + ctx.random()));
  const identity = { id: -id, session: id, sequence: 1, operationSeed: id };
  const meta = tickOf.set({ id, f, period });
  return { kind: 'request', from: ctx.self, f, key: f, value: period, meta, ...identity };
}

const isTerminating = (ctx: Ctx): boolean =>
  ctx
    .controlPlane()
    .deployment(ctx.groupName(ctx.self))
    ?.instances()
    .some(({ node, phase }) => node === ctx.self && phase === 'terminating') === true;
