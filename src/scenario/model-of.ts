/** Finds the model of a node group among the families of a scenario. */
import { cached } from '../kernel/cached.js';
import type { AnyModel } from '../model/model.js';
import type { NodeGroup, Scenario } from './scenario.js';

/** Returns `undefined` if there is no group, or if its model is a custom one that belongs to no family. */
export const modelOf = (
  { families }: Pick<Scenario, 'families'>,
  group: NodeGroup | undefined,
): AnyModel | undefined => modelsIn(families).find(({ name }) => name === group?.model);

const modelsIn = cached((families: Scenario['families']) => families.flatMap(({ models }) => models));
