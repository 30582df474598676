/** Ten bugs in five protocols that Foretell does not ship: each is found, shown in the terminal, and kept by its regression. */

import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatStepTime } from '../../../src/analysis/format.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { assertHolds, loadScenario } from '../../../src/host/testing/index.js';
import type { AnyModel } from '../../../src/model/index.js';
import { once } from '../../support/once.js';
import { goBackN } from './planted/go-back-n.js';
import { hermes } from './planted/hermes.js';
import { hiLo } from './planted/hi-lo.js';
import { omega } from './planted/omega.js';
import { type FaultyStep, type Protocol, planted } from './planted/plant.js';
import { ricartAgrawala } from './planted/ricart-agrawala.js';
import { messageOf } from './register.js';

const OUT = 'out/test-planted';
const PROTOCOLS = { hermes, ricartAgrawala, goBackN, hiLo, omega };
const BUGS = Object.values(PROTOCOLS).flatMap((protocol) => protocol.bugs.map((bug) => ({ bug, protocol })));
const protocolOf = (bug: string): Protocol => BUGS.find((each) => each.bug === bug)!.protocol;

const found = once((bug: string) => {
  const { scenario } = planted(protocolOf(bug), bug);
  const message = messageOf(() => assertHolds(loadScenario(scenario), { out: OUT }));
  return { message, file: /foretell replay (\S+)/.exec(message)![1]! };
});

/** The faulty steps of the minimal case without which it passes. If no single one decides, all count. */
function decidingSteps(bug: string): readonly FaultyStep[] {
  const run = (spared?: number) => {
    const { model, steps } = planted(protocolOf(bug), bug, spared);
    const { scenario, models } = loadScenario(found(bug).file, {
      models: { [`../../../../${model.name}.js`]: model },
    });
    return { steps, fails: runCase(scenario, models).failures.length > 0 };
  };
  const { steps } = run();
  const deciding = steps.filter((_, i) => !run(i).fails);
  return deciding.length > 0 ? deciding : steps;
}

const isListed = (message: string, { node, at }: FaultyStep): boolean =>
  message
    .split('\n')
    .some((line) => new RegExp(`\\d\\. ${formatStepTime(at / 1e9)} (n/\\d, )*${node}\\b`).test(line));

test.each(Object.entries(PROTOCOLS))('control: %s passes without a bug', (_, protocol) => {
  expect(assertHolds(loadScenario(planted(protocol, undefined).scenario), { runs: 300 }).runs).toBe(300);
});

describe.each(BUGS)('a node that $bug', ({ bug, protocol }) => {
  test('is found with the defaults, and the terminal lists the faulty step', () => {
    const { message } = found(bug);
    const steps = decidingSteps(bug);
    expect(steps).not.toEqual([]);
    expect(
      steps.filter((step) => !isListed(message, step)),
      message,
    ).toEqual([]);
  });

  test('is found by its regression after edits that shift its timers', () => {
    const corpus = `${OUT}/${bug}`;
    rmSync(corpus, { recursive: true, force: true });
    mkdirSync(corpus);
    copyFileSync(found(bug).file, `${corpus}/past.yaml`);
    const check = (model: AnyModel) => () =>
      assertHolds(
        loadScenario({
          ...planted(protocol, bug).scenario,
          nodes: { n: { model, count: protocol.scenario.count } },
        }),
        {
          corpus,
          runs: 1,
          out: OUT,
        },
      );
    for (const factor of [0.8, 1.2])
      expect(check(withOtherTimers(planted(protocol, bug).model, factor))).toThrow('1 past failure recurred');
    expect(check(planted(protocol, undefined).model)().regressions).toBe(1);
  });
});

test('the median failure takes at most 60 lines', () => {
  const lengths = BUGS.map(({ bug }) => found(bug).message.split('\n').length).sort((a, b) => a - b);
  expect(lengths).toHaveLength(10);
  expect(lengths[5]).toBeLessThanOrEqual(60);
});

/** The same protocol, whose timers are longer by a factor. */
function withOtherTimers(model: AnyModel, factor: number): AnyModel {
  type Ctx = Parameters<AnyModel['init']>[1];
  const edited = (ctx: Ctx): Ctx =>
    new Proxy(ctx, {
      get(target, name: keyof Ctx) {
        if (name === 'setTimer')
          return (message: object, after: number) => ctx.setTimer(message, Math.round(factor * after));
        const part = target[name];
        return typeof part === 'function' ? part.bind(target) : part;
      },
    });
  const handlers = Object.entries(model.on).map(([kind, handler]) => [
    kind,
    (state: unknown, message: never, ctx: Ctx) => handler(state, message, edited(ctx)),
  ]);
  return { ...model, init: (saved, ctx) => model.init(saved, edited(ctx)), on: Object.fromEntries(handlers) };
}
