/** The fault `respond`: an HTTP origin responds with a different status and headers, or closes connections. */

import type { Duration } from '../../../src/model/index.js';
import {
  applyEffect,
  durationNotation,
  generateTargets,
  hitsNodes,
  type OnNodes,
  pickOne,
} from '../../../src/plugin.js';
import { type InjectedResponse, injectedResponse } from '../http-head.js';
import { headersField } from './headers.js';

export interface Respond extends OnNodes, InjectedResponse {
  readonly kind: 'respond';
}

const ORIGIN = 'caching/http-origin';
const PLAIN: InjectedResponse = { status: 200, headers: [], close: false, service: undefined };
const DRAWN: readonly Partial<InjectedResponse>[] = [
  { status: 503 },
  { close: true },
  { headers: ['private'] },
];

export const respond = hitsNodes<Respond>({
  name: 'respond',
  about: 'An HTTP origin responds with a different status and headers, or closes connections.',
  example: 'respond: origin, status: 503',
  hits: `The ${ORIGIN} nodes whose responses are replaced during the fault. If several such faults overlap, the one that started last applies. Hunts generate this fault only if it is listed under "kinds".`,
  hitsModel: ORIGIN,
  presets: [
    {
      label: 'Status 503',
      needs: 'requests',
      action: (nodes) => ({ kind: 'respond', nodes, ...PLAIN, status: 503 }),
    },
  ],
  fields: {
    status: { kind: 'count', min: 200, max: 599, default: 200, doc: 'The HTTP status.' },
    headers: {
      ...headersField(
        'The cache headers of the response, such as [max-age=60, set-cookie]. The default is no headers.',
      ),
      optional: true,
    },
    close: {
      kind: 'flag',
      default: false,
      doc: 'Closes the connection after the service time, without responding.',
    },
    service: {
      kind: 'duration',
      optional: true,
      doc: 'The service time of a response. The default is the normal service time of the origin.',
    },
  },
  read: ({ status, headers = [], close, service }, nodes) => ({
    kind: 'respond',
    nodes,
    status: status as number,
    headers: headers as readonly string[],
    close: close === true,
    service: service as Duration | undefined,
  }),
  print: ({ status, headers, close, service }) => ({
    status: status === 200 ? undefined : status,
    headers: headers.length === 0 ? undefined : headers,
    close: close || undefined,
    service: service === undefined ? undefined : durationNotation(service),
  }),
  canHit: (node) => node.group.model?.name === ORIGIN,
  hit: (_, nodes, response) => applyEffect(nodes, injectedResponse, response, 'responses replaced'),
  isDrawnByDefault: false,
  weight: 2,
  canDraw: (_, { model }) => model === ORIGIN,
  draw: (choose, _, group, moment) => ({
    kind: 'respond',
    nodes: generateTargets(choose, group, moment),
    ...PLAIN,
    ...pickOne(choose, DRAWN),
  }),
  *shrink(action) {
    if (action.service !== undefined) yield { ...action, service: undefined };
    for (const i of action.headers.keys()) yield { ...action, headers: action.headers.toSpliced(i, 1) };
  },
  complexity: ({ headers, service }) => 5 + headers.length + Number(service !== undefined),
});
