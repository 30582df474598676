/** The guarantees of scheduled operations that a remedy must not give up unnoticed. */

import type { Scenario } from '../../../src/plugin.js';
import { structuredIn } from '../../kit/structured.js';
import { service } from '../service.js';
import { atLeastOncePerPeriod, atMostOncePerPeriod } from './per-period.js';

export const scheduleGuarantees = ({ nodes }: Scenario): string[] =>
  nodes
    .filter(({ model }) => model === service.name)
    .flatMap(({ name, params }) =>
      Object.keys(structuredIn<object>({ params }, 'schedule') ?? {}).flatMap((operation) =>
        [atLeastOncePerPeriod, atMostOncePerPeriod].map((each) => `${each.name}(${name}.${operation})`),
      ),
    );
