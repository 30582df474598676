/** Plants a bug in a protocol, and notes the steps in which it makes a difference. */
import type { AnyModel } from '../../../../src/model/index.js';

/** A protocol calls it where the named bug would change its behaviour, and misbehaves if it returns true. */
export type Misbehaves = (bug: string) => boolean;

export interface Protocol {
  readonly bugs: readonly string[];
  model(misbehaves: Misbehaves): AnyModel;
  /** The scenario, without the model of its group `n`. */
  readonly scenario: { readonly count: number } & Record<string, unknown>;
}

export const HEAD = { about: 'a protocol for tests', source: 'made up', leavesOut: 'much', params: {} };

export interface FaultyStep {
  readonly node: string;
  readonly at: number;
}

/** @param spared the number of the one faulty step, from 0, that behaves correctly instead */
export function planted(protocol: Protocol, bug: string | undefined, spared = -1) {
  const steps: FaultyStep[] = [];
  let calls = 0;
  let isFaulty = false;
  const own = protocol.model((name) => {
    if (name !== bug || calls++ === spared) return false;
    isFaulty = true;
    return true;
  });
  const model: AnyModel = {
    ...own,
    monitor(group) {
      const monitor = own.monitor?.(group);
      [steps.length, calls] = [0, 0];
      return {
        ...monitor,
        hasNoRules: own.rules === undefined,
        after(node, state, at) {
          if (isFaulty) steps.push({ node: group.name(node), at });
          isFaulty = false;
          return monitor?.after(node, state, at);
        },
      };
    },
  };
  const { count, ...rest } = protocol.scenario;
  return { model, steps, scenario: { nodes: { n: { model, count } }, ...rest } };
}
