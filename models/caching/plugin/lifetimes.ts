/** Proposes shorter lifetimes in the headers of an origin. They are texts in a list, so no parameter can declare that change. */

import type { Proposer } from '../../../src/plugin.js';
import { headersOf } from '../http-head.js';
import { httpOrigin } from '../http-origin.js';
import { httpProxy } from '../http-proxy.js';

const LIFETIMES = ['max-age', 's-maxage'] as const;
/** Round lifetimes, in seconds. */
const SECONDS = [86_400, 21_600, 3600, 1800, 600, 300, 120, 60, 45, 30, 20, 15, 10, 5, 2, 1];

export const shorterLifetimes: Proposer = ({ nodes, expect }) => {
  const isProxy = (group: string) =>
    nodes.some(({ name, model }) => name === group && model === httpProxy.name);
  // A search takes any duration that misses its bound for a latency, including the age of the content.
  const boundsTime = expect.some(
    (each) => each.kind === 'measured' && each.unit === 'duration' && isProxy(each.group),
  );
  return nodes
    .filter(({ model }) => model === httpOrigin.name)
    .flatMap(({ name: group, params }) => {
      const tokens =
        typeof params.headers === 'object' && 'list' in params.headers ? params.headers.list : [];
      const headers = headersOf(tokens);
      // Shared caches prefer s-maxage.
      const header = LIFETIMES.findLast((each) => headers[each] !== undefined);
      if (header === undefined) return [];
      const before = headers[header]!;
      return SECONDS.filter((seconds) => seconds < before).map((seconds) => {
        const changed = tokens.map((each) => (each.startsWith(`${header}=`) ? `${header}=${seconds}` : each));
        return {
          group,
          role: 'setting',
          against: boundsTime ? ['safety', 'latency'] : ['safety'],
          subject: `the ${header} of ${group}`,
          label: `reduce the ${header} of ${group} from ${before} to ${seconds}`,
          factor: before / seconds,
          set: { [`nodes.${group}.params.headers`]: `[${changed.join(', ')}]` },
        } as const;
      });
    });
};
