/** The estimate of a scenario, as the tests of the generator compare it. */
import { estimate } from '../../src/experiment/predict/estimate/estimate.js';
import { parsed } from '../support/evaluated.js';
import { models, type Settings } from '../support/small-scenario.js';

export function estimated(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return estimate(read.scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 });
}

/** The first bottleneck as `GROUP RESOURCE`, and the requests per second at which it saturates. */
export function bottleneckOf(scenario: object, settings: Settings = {}) {
  const { load, resources } = estimated(JSON.stringify(scenario), settings);
  const [first] = resources;
  return { named: `${first?.group} ${first?.resource}`, capacity: load * (first?.saturatesAt ?? Infinity) };
}
