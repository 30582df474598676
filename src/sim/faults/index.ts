/** Faults and their timing. Each kind of fault is defined in its own file. */

import type { Choose } from '../../kernel/choose.js';
import { filtered, mapped } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import { type CustomKeywordData, type Keyword, keywordOf } from '../../language/keyword.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { World } from '../world/world.js';
import type { Active, FaultTiming } from './action.js';
import type { Administrator } from './administrator.js';
import { clock } from './clock.js';
import { crash } from './crash.js';
import { degrade } from './degrade.js';
import { delay } from './delay.js';
import { disk } from './disk.js';
import { fail } from './fail.js';
import type { FaultKeyword } from './fault.js';
import { force } from './force.js';
import type { Cluster, Moment, Target } from './generate/cluster.js';
import { interrupt } from './interrupt.js';
import { dropNext, holdNext } from './next-message.js';
import { outage } from './outage.js';
import { hold, partition } from './partition.js';
import { pause } from './pause.js';
import { request } from './request.js';
import { reset } from './reset.js';
import { restart } from './restart.js';
import type { Scope } from './shrink/selectors.js';
import { slow } from './slow.js';
import { twin } from './twin.js';

// biome-ignore lint/suspicious/noExplicitAny: each keyword takes its own data, which is looked up together with it.
export type AnyFault = FaultKeyword<any>;

export interface Fault extends FaultTiming {
  /** Printed form: `partition isolate(leader(db)) at 10s for 10s`. */
  readonly text: string;
  readonly action: FaultAction;
  /**
   * The number of identical faults earlier in the original plan. It is part of the name of the fault's random stream,
   * which therefore stays the same when other faults are removed.
   */
  readonly alikeBefore?: number;
  /** Set if the fault is never tried at other times. */
  readonly isPinned?: true;
  /** For a fault with `every`: its interval, the end of its repetitions or `Infinity`, and the number of this one from 0. */
  readonly repeats?: { readonly every: number; readonly until: number; readonly index: number };
}

/** Maximum number of faults in a plan, repetitions included. */
export const FAULTS_MAX = 10_000;

/** The occurrences of an entry of the file in a run that ends at `end`. There is at most one more than `FAULTS_MAX`. */
export function occurrencesOf(fault: Omit<Fault, 'text'>, end: number): Fault[] {
  const named = (each: Omit<Fault, 'text'>) => ({ ...each, text: faultText(each) });
  const { at, repeats } = fault;
  if (repeats === undefined) return [named(fault)];
  const { every, until } = repeats;
  const length = Math.max(1, Math.min(FAULTS_MAX + 1, Math.ceil((Math.min(end, until) - at) / every)));
  return Array.from({ length }, (_, index) =>
    named({ ...fault, at: at + Math.round(index * every), repeats: { every, until, index } }),
  );
}

/** Whether the fault is in effect for the whole run. */
export const isPermanent = ({ at, duration, action }: Fault): boolean =>
  at === 0 && duration === undefined && !isInstant(action);

/** The built-in kinds of fault, in the order in which the documentation lists them. */
const BUILT_IN = [
  partition,
  hold,
  crash,
  restart,
  pause,
  slow,
  fail,
  delay,
  degrade,
  clock,
  disk,
  request,
  holdNext,
  dropNext,
  interrupt,
  reset,
  outage,
  twin,
  force,
] as const;
export const FAULTS: readonly AnyFault[] = BUILT_IN;

/** A cluster with the kinds of faults to generate for it. */
export interface HuntedCluster extends Cluster {
  readonly kinds: readonly AnyFault[];
}

/**
 * Returns the built-in faults and those of model families, in the order in which hunts choose from them. A family's
 * opt-in faults (generated only if `kinds` lists them) are placed after `fail`, which is also opt-in.
 */
export function faultsWith(keywords: readonly Keyword[] = []): readonly AnyFault[] {
  const others = keywords as readonly AnyFault[];
  if (others.length === 0) return FAULTS;
  const onRequest = others.filter(({ isDrawnByDefault }) => isDrawnByDefault === false);
  return [
    ...FAULTS.toSpliced(FAULTS.indexOf(fail) + 1, 0, ...onRequest),
    ...others.filter((each) => !onRequest.includes(each)),
  ];
}

export type FaultAction = DataOf<(typeof BUILT_IN)[number]> | CustomKeywordData<AnyFault>;
type DataOf<W> = W extends FaultKeyword<infer A> ? A : never;

/** Returns the key that names the fault's kind in a scenario file, including kinds that model families define. */
export const kindOf = (action: FaultAction): string => keywordOf(FAULTS, action)[0].name;

/** Returns the fault's keys and values as written in a scenario file, without its times. */
export function printAction(action: FaultAction): Readonly<Record<string, Json | undefined>> {
  const [keyword, data] = keywordOf(FAULTS, action);
  return keyword.print(data);
}

/** Entries of a file, as the value of the setting `faults`. */
export const faultList = (faults: readonly Pick<Fault, 'at' | 'duration' | 'action' | 'repeats'>[]): string =>
  JSON.stringify(
    faults.map(({ at, duration, action, repeats }) => ({
      at: durationNotation(at),
      for: duration && durationNotation(duration),
      every: repeats && durationNotation(repeats.every),
      until: repeats && repeats.until < Infinity ? durationNotation(repeats.until) : undefined,
      ...printAction(action),
    })),
  );

/** The fault as one line: `crash db/1 (disk: lose) at 10s for 2s`. A bare text has no brackets. */
export function faultText({ at, duration, action }: Omit<Fault, 'text'>, isBare = false): string {
  const lasts = duration === undefined ? '' : ` for ${durationNotation(duration)}`;
  return `${actionText(action, isBare)} at ${durationNotation(at)}${lasts}`;
}

/** The same without the times. */
export function actionText(action: FaultAction, isBare = false): string {
  const printed = printAction(action);
  const keys = filtered(Object.keys(printed), (key) => printed[key] !== undefined);
  const kind = keys.shift()!;
  const isBy = keys.length === 1 && keys[0] === 'by';
  const options = mapped(keys, (key) =>
    printed[key] === true && key !== 'checksum' ? key : `${key}: ${shown(printed[key]!)}`,
  );
  const details = isBy ? ` by ${printed.by}` : isBare || keys.length === 0 ? '' : ` (${options.join(', ')})`;
  return `${kind} ${shown(printed[kind]!)}${details}`;
}

function shown(value: Json): string {
  if (Array.isArray(value)) return `[${mapped(value, shown).join(', ')}]`;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** All selectors in a fault. */
export function selectorsOf(action: FaultAction): readonly Selector[] {
  const [keyword, data] = keywordOf(FAULTS, action);
  return keyword.selectors(data);
}

/** The same fault with each selector replaced. */
export const withSelectors = (action: FaultAction, other: (selector: Selector) => Selector): FaultAction =>
  changed(action, (keyword, data) => keyword.withSelectors(data, other));

function changed(
  action: FaultAction,
  change: (keyword: AnyFault, data: { readonly kind: string }) => FaultAction,
): FaultAction {
  const [keyword, data] = keywordOf(FAULTS, action);
  const other = change(keyword, data);
  return action.kind === 'own' && other.kind === (data.kind as string) ? { ...action, of: other } : other;
}

/** Whether the fault is instantaneous, provided that it has no duration. */
export function isInstant(action: FaultAction): boolean {
  const [keyword, data] = keywordOf(FAULTS, action);
  return keyword.instant ?? keyword.isInstant?.(data) ?? false;
}

export const isScaleFree = (action: FaultAction): boolean =>
  keywordOf(FAULTS, action)[0].isScaleFree === true;

/** Starts a fault; `undefined` if no node matches at this instant. */
export function inject(
  world: World,
  action: FaultAction,
  draw: Stream,
  administrator: Administrator,
): Active | undefined {
  const [keyword, data] = keywordOf(FAULTS, action);
  return keyword.inject(world, data, draw, administrator);
}

/** Proposes simpler actions, the simplest first. */
export function* shrinkActions(action: FaultAction, scope: Scope): Iterable<FaultAction> {
  const [keyword, data] = keywordOf(FAULTS, action);
  for (const candidate of keyword.shrink(data, scope)) yield changed(action, () => candidate as FaultAction);
}

/** Returns the complexity score that shrinking minimises. */
export function complexityOf(action: FaultAction): number {
  const [keyword, data] = keywordOf(FAULTS, action);
  return keyword.complexity(data);
}

/** Generates an action for a group; `undefined` if none is possible at that moment. */
export function generateAction(
  choose: Choose,
  keyword: AnyFault,
  cluster: Cluster,
  group: Target,
  moment: Moment,
): FaultAction | undefined {
  const data = keyword.draw(choose, cluster, group, moment);
  return data === undefined || FAULTS.includes(keyword) ? data : { kind: 'own', keyword, of: data };
}
