/** Failing requests: nodes respond to a share of their requests with an error. */
import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { notation } from '../../language/quantity-format.js';
import { failRequests, stopFailing } from '../world/lifecycle.js';
import { generateShare } from './generate/links.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

const ERRORS = {
  error: 'internal error',
  throttled: 'throttled',
  permanent: 'bad request',
  reset: 'connection reset',
};
type Kind = keyof typeof ERRORS;

export interface Fail extends OnNodes {
  readonly kind: 'fail';
  /** Share of requests, 0..1. */
  readonly share: number;
  /** The kind of error to respond with. The default is an ordinary error. */
  readonly as?: Kind | undefined;
  readonly retryAfter?: Duration | undefined;
}

export const fail = hitsNodes<Fail>({
  name: 'fail',
  isScaleFree: true,
  about: 'Nodes reject a share of the requests that they receive, without executing them.',
  example: 'fail: payments, share: 20%',
  hits: 'Nodes that reject requests without executing them. Each attempt is rejected independently at random. Hunts generate this fault only if `kinds` lists it.',
  fields: {
    share: { kind: 'ratio', positive: true, default: '100%', doc: 'Share of the requests that fail.' },
    as: {
      kind: 'choice',
      options: Object.keys(ERRORS),
      default: 'error',
      doc: 'The error that callers see: `error` is like HTTP 503, `throttled` like 429 and `permanent` like 400. With `reset`, the connection breaks but the node executes the request.',
    },
    retryAfter: {
      kind: 'duration',
      optional: true,
      doc: 'The retry delay that the error response requests from callers, like the HTTP header Retry-After.',
    },
  },
  read: ({ share, as, retryAfter }, nodes) =>
    share === undefined
      ? undefined
      : {
          kind: 'fail',
          nodes,
          share: share as number,
          ...(as !== 'error' && { as: as as Kind }),
          ...(retryAfter !== undefined && { retryAfter: retryAfter as Duration }),
        },
  print: ({ share, as, retryAfter }) => ({
    share: share === 1 ? undefined : notation('ratio', share),
    as,
    retryAfter: retryAfter === undefined ? undefined : notation('duration', retryAfter),
  }),
  canHit: hasModel,
  hit(_, nodes, { share, as = 'error', retryAfter }, draw) {
    const effects = nodes.map((node) => {
      const effect = { share, draw, affected: 0, error: ERRORS[as], failure: { kind: as, retryAfter } };
      failRequests(node, effect);
      return effect;
    });
    return {
      nodes: ids(nodes),
      unit: 'requests failed',
      affected: () => sumOf(effects, ({ affected }) => affected),
      end: () => {
        nodes.forEach((node, i) => {
          stopFailing(node, effects[i]!);
        });
      },
    };
  },
  presets: [{ label: 'Errors', needs: 'requests', action: (nodes) => ({ kind: 'fail', nodes, share: 0.5 }) }],
  isDrawnByDefault: false,
  weight: 1,
  canDraw: (_, { isOffline }) => !isOffline,
  draw: (choose, _, group, moment) => ({
    kind: 'fail',
    nodes: generateTargets(choose, group, moment),
    share: generateShare(choose, 0.02, 1),
  }),
  *shrink(action) {
    if (action.share < 1) yield { ...action, share: 1 };
    if (action.as !== undefined) yield { ...action, as: undefined };
    if (action.retryAfter !== undefined) yield { ...action, retryAfter: undefined };
  },
  complexity: ({ share, as, retryAfter }) =>
    (share === 1 ? 5 : 10) + [as, retryAfter].filter((each) => each !== undefined).length,
});
