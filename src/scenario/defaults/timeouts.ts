/**
 * The timeouts that a file leaves out. Each is finite, outlasts the work of a healthy callee, and exceeds every bound on
 * a latency that it is part of. The rule is explained in `docs/explanation/defaults.md`.
 */
import { sumOf } from '../../kernel/collect.js';
import { roundedUp } from '../../kernel/samples.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import { type Distribution, mean, quantile } from '../../language/distributions/index.js';
import { durationNotation } from '../../language/quantity-format.js';
import { defaultRules } from '../../model/defaults.js';
import { delivers, pullsFrom } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import type { ParamSpec } from '../../model/params.js';
import { nameService } from '../../model/places.js';
import type { Policy } from '../../model/policy.js';
import { POLICY_DEFAULTS, TIMEOUT_MIN, withTimeoutOfDeadline } from '../../sim/calls/defaults.js';
import { longestOf } from '../../sim/calls/longest.js';
import { programOf } from '../../sim/calls/programs.js';
import { rttBetween } from '../../sim/places/regions.js';
import { isBatch } from '../../sim/steps/batch.js';
import { insideOf, keywordOf } from '../../sim/steps/keywords.js';
import { allSteps, timesOf } from '../../sim/steps/parts.js';
import type { Step } from '../../sim/steps/step.js';
import { groupsNamed, reachedFrom } from '../called-groups.js';
import { boundedBy, isStatistical } from '../expectations/bounded.js';
import { groupOf, withoutWindow } from '../expectations/index.js';
import { stepsOf } from '../node-group.js';
import { resizedBy } from '../resized.js';
import type { NodeGroup, ParamSetting, Scenario } from '../scenario.js';
import { hasStickyClients, type ModelOf } from './balance.js';
import type { IsStated, Unstated } from './unstated.js';

const TIMEOUT_MAX = 7 * 86_400 * SECOND;
/** In an M/M/1 queue at 90 % utilisation, one response in 22,000 takes longer than this many mean service times. */
const SERVICE_TIMES = 100;
/** The quantile that stands for the longest value of a distribution. */
const LONGEST = 1 - 1e-6;
/** A timeout is at least this multiple of a bound, so that a latency that misses the bound can still be measured. */
const BOUND_FACTOR = 2;

/** How long a healthy response can take: all its `work`, and the one call that `stalls` longest under its policy. */
interface Allowance {
  readonly work: Duration;
  readonly stall: Duration;
}

export function unstatedTimeouts(scenario: Scenario, modelOf: ModelOf, isStated: IsStated): Unstated[] {
  const { clients, nodes } = scenario;
  const timeoutOf = createTimeouts(scenario, modelOf, isStated);
  const entry = (callees: readonly string[], timeout: Duration, hunt: Duration | undefined) => ({
    text: durationNotation(timeout),
    values: { ordinary: timeout, hunt },
    watch: {
      kind: 'timeout' as const,
      // A request to a name travels directly to the group that the name resolves to.
      callees: callees.flatMap((to) => (nameService.of(modelOf(to)) ? [...reachedFrom(nodes, to)] : to)),
      timeout,
    },
  });
  const ofClients = clients.flatMap((client): Unstated[] => {
    const { name, target, timeout, like } = client;
    const stated = Object.entries(client).filter(([key]) => isStated('clients', name, key));
    if (client.workload || hasTimeout({ ...programOf(like)?.policy, ...Object.fromEntries(stated) }))
      return [];
    // Only a timeout moves a sticky client off a silent node, so it starts from the engine's one second.
    const called = scenario.nodes.find((each) => each.name === target);
    const least = hasStickyClients(modelOf(target), called) ? timeout : TIMEOUT_MIN;
    const ordinary = timeoutOf(name, target, client, least);
    return [{ section: 'clients', group: name, path: ['timeout'], ...entry([target], ordinary, timeout) }];
  });
  const ofNodes = nodes.flatMap((group): Unstated[] => {
    const { name, params, calls } = group;
    const model = modelOf(name);
    const owner = { section: 'nodes', group: name } as const;
    const leastOf = (callee: string) =>
      drivenBy(group, model).includes(callee) ? POLICY_DEFAULTS.timeout : TIMEOUT_MIN;
    const ofPolicies = untimedCallees(group, model).map((callee) => ({
      ...owner,
      path: ['calls', callee, 'timeout'],
      ...entry([callee], timeoutOf(name, callee, calls[callee], leastOf(callee)), undefined),
    }));
    const param = defaultRules.of(model)?.timeout;
    if (param === undefined || isStated('nodes', name, 'params', param) || params[param] === Infinity)
      return ofPolicies;
    const own = params[param] as Duration;
    const callees = awaitedBy(group, model);
    // A model that imitates a program keeps that program's timeout, also in the variants of an experiment.
    const isPreset = model.like?.[String(params.like)] !== undefined;
    const timeout = Math.max(own, ...(isPreset ? [] : callees).map((to) => timeoutOf(name, to, {}, own)));
    const { values, ...observed } = entry(callees, timeout, own);
    return [...ofPolicies, { ...owner, path: ['params', param], ...observed, ...(!isPreset && { values }) }];
  });
  return [...ofClients, ...ofNodes];
}

/** The groups that a group calls with a timeout that neither its policies nor its model set. */
export function untimedCallees(group: NodeGroup, model: AnyModel | undefined): readonly string[] {
  const ofSteps = [...allSteps(stepsOf(group).flatMap(({ steps }) => steps))].flatMap((step) =>
    keywordOf(step).hasOwnTimeout ? [] : (keywordOf(step).callee?.(step)?.group ?? []),
  );
  const ofModel = defaultRules.of(model)?.timeout === undefined ? awaitedBy(group, model) : [];
  const callees = new Set([
    ...ofSteps,
    ...ofModel,
    ...drivenBy(group, model),
    ...Object.values(group.calls).flatMap(fallbacksOf),
  ]);
  return [...callees].filter((callee) => !hasTimeout(group.calls[callee]));
}

const hasTimeout = (policy: Partial<Policy> = {}): boolean =>
  withTimeoutOfDeadline(policy).timeout !== undefined;

const fallbacksOf = ({ fallback }: Partial<Policy>): string[] =>
  fallback?.kind === 'call' ? [fallback.group] : [];

const awaitedBy = ({ params }: NodeGroup, model: AnyModel | undefined): readonly string[] =>
  (defaultRules.of(model)?.waitsFor ?? []).flatMap((param) => groupsNamed(params[param] ?? false));

const drivenBy = ({ params }: NodeGroup, model: AnyModel | undefined): readonly string[] =>
  (defaultRules.of(model)?.drives ?? []).flatMap((param) => groupsNamed(params[param] ?? false));

/** Returns a function that computes the timeout of the calls from one group to another. */
function createTimeouts(scenario: Scenario, modelOf: ModelOf, isStated: IsStated) {
  const { nodes } = scenario;
  const boundOf = createBounds(scenario);
  const roundTrip = working(longestRoundTrip(scenario));
  const known = new Map<string, Allowance>();

  function timeoutOf(caller: string, callee: string, policy: Partial<Policy> | undefined, least: Duration) {
    const { work, stall } = ofGroup(callee);
    const hedge = policy?.hedge?.kind === 'after' ? policy.hedge.delay : 0;
    const needed = Math.max(work + stall + hedge, BOUND_FACTOR * boundOf(caller, callee));
    return needed <= least ? least : roundedUp(Math.ceil(Math.min(needed, TIMEOUT_MAX)), 1);
  }

  function ofCall({ name, calls }: NodeGroup, callee: string, isHandled = false): Allowance {
    const stated = withTimeoutOfDeadline(calls[callee] ?? {});
    const policy = { ...POLICY_DEFAULTS, timeout: timeoutOf(name, callee, stated, TIMEOUT_MIN), ...stated };
    // A retry or a fallback helps only if the caller's own caller is still waiting.
    const goesOn = isHandled || policy.attempts > 1 || policy.fallback.kind !== 'none';
    const longest = finite(longestOf(policy)) || finite(policy.timeout);
    const stall = goesOn || hasTimeout(stated) ? longest : 0;
    return inTurn([...[callee, ...fallbacksOf(policy)].map(ofGroup), { work: 0, stall }]);
  }

  /** The number of concurrent branches that a step stands for. */
  function widthOf(step: Step): number {
    const { branches, callee } = keywordOf(step);
    return (branches && nodes.find(({ name }) => name === callee?.(step)?.group)?.count) ?? 1;
  }

  function ofSteps(group: NodeGroup, steps: readonly Step[]): Allowance {
    const all = steps.map((step, i) => {
      const callee = keywordOf(step).callee?.(step)?.group;
      const {
        ways,
        limit,
        times = limit === undefined ? 1 : Math.ceil(sumOf(ways.flat(), widthOf) / limit),
      } = insideOf(step);
      const inner = longestWay(ways.map((way) => ofSteps(group, way)));
      return inTurn([
        working(sumOf(timesOf(step), withQueueing) + (isBatch(step) ? finite(step.wait) : 0)),
        callee === undefined ? working(0) : ofCall(group, callee, steps[i + 1]?.kind === 'if failed'),
        { ...inner, work: times * inner.work },
      ]);
    });
    return inTurn(all);
  }

  function ofGroup(name: string): Allowance {
    if (known.has(name)) return known.get(name)!;
    // A cycle of calls counts once.
    known.set(name, working(0));
    const group = nodes.find((each) => each.name === name)!;
    const model = modelOf(name);
    const { params } = group;
    const param = defaultRules.of(model)?.timeout;
    const stall = param && isStated('nodes', name, 'params', param) ? finite(params[param] as Duration) : 0;
    const allowance = inTurn([
      roundTrip,
      { work: ownWork(group, model) + coldStart(group, model, nodes), stall },
      longestWay(stepsOf(group).map(({ steps }) => ofSteps(group, steps))),
      longestWay(calledByModel(group, model).map((callee) => ofCall(group, callee))),
    ]);
    known.set(name, allowance);
    return allowance;
  }

  return timeoutOf;
}

/** Returns a function that finds the largest bound on a latency that includes a call, or that the call includes. */
function createBounds({ expect, observe, nodes, clients }: Scenario) {
  const bounds = [...expect, ...observe].filter(isStatistical).flatMap((expectation) => {
    const { unit, bound, isRecovery } = boundedBy(expectation)!;
    const subject = groupOf(expectation);
    const reached = reachedFrom(nodes, clients.find(({ name }) => name === subject)?.target ?? subject);
    // A caller waits for the response time of a group, but not for its lag or its other measures.
    const awaited = withoutWindow(expectation).kind === 'bound' ? subject : undefined;
    return unit === 'duration' && !isRecovery ? { subject, awaited, reached, bound } : [];
  });
  return (caller: string, callee: string): Duration =>
    Math.max(
      0,
      ...bounds.flatMap(({ subject, awaited, reached, bound }) =>
        subject === caller || awaited === callee || reached.has(caller) ? bound : [],
      ),
    );
}

/** The groups that the model's own code may call for a request. Nobody waits for the consumers of a queue. */
const calledByModel = ({ params }: NodeGroup, model: AnyModel): readonly string[] =>
  Object.entries(params)
    .filter(([key]) => key !== pullsFrom.of(model) && !delivers.of(model)?.to.includes(key))
    .flatMap(([key, setting]) => (model.params[key].kind === 'steps' ? [] : groupsNamed(setting)));

/** The service times among the parameters. If a model declares no changes, each of its delays may be one. */
function ownWork({ params }: NodeGroup, model: AnyModel): Duration {
  const specs = Object.entries<ParamSpec>(model.params);
  const isDeclared = specs.some(([, { changes }]) => changes !== undefined);
  return sumOf(specs, ([key, { changes }]) =>
    !isDeclared || changes?.some(({ role }) => role === 'work')
      ? Math.max(0, ...distributionsIn(params[key]!).map(withQueueing))
      : 0,
  );
}

function distributionsIn(setting: ParamSetting): readonly Distribution[] {
  if (typeof setting !== 'object') return [];
  if ('delays' in setting) return [setting.other, ...setting.delays.map((each) => each.distribution)];
  return 'distribution' in setting ? [setting.distribution] : [];
}

/** The time for which a request can wait for a node that this group starts on demand. */
function coldStart({ params }: NodeGroup, model: AnyModel, nodes: readonly NodeGroup[]): Duration {
  const resized = resizedBy(model, params);
  const lifecycle = resized?.isOnDemand && nodes.find(({ name }) => name === resized.group)?.lifecycle;
  return lifecycle ? sumOf([lifecycle.provision, lifecycle.start, lifecycle.ready], longestValue) : 0;
}

/** Two round trips on the slowest link: one for the request, and one for a handshake or for replication. */
function longestRoundTrip({ network, regions = [] }: Scenario): Duration {
  const oneWay = Math.max(...[network, ...network.links].map(({ latency }) => longestValue(latency)));
  const between = regions.flatMap((a) => regions.map((b) => rttBetween(a, b) ?? 0));
  return 2 * (2 * oneWay + Math.max(0, ...between));
}

const finite = (time: Duration): Duration => (Number.isFinite(time) ? time : 0);
const longestValue = (time: Distribution): Duration => quantile(time)(LONGEST);
const withQueueing = (time: Distribution): Duration =>
  Math.max(SERVICE_TIMES * finite(mean(time)), longestValue(time));

const working = (work: Duration): Allowance => ({ work, stall: 0 });

const longestWay = (ways: readonly Allowance[]): Allowance => ({
  work: ways.reduce((most, { work }) => Math.max(most, work), 0),
  stall: ways.reduce((most, { stall }) => Math.max(most, stall), 0),
});

const inTurn = (parts: readonly Allowance[]): Allowance => ({
  ...longestWay(parts),
  work: sumOf(parts, ({ work }) => work),
});
