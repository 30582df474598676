/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const API = `api:
  model: service
  count: 10
  versions: { v2: { errors: 2% } }
  params:
    operations: [ compute 10ms ]`;

const rollout = (...params: readonly string[]) => `deploy:
  model: releases/rollout
  params:
    ${['group: api', 'version: v2', ...params].join('\n    ')}`;

const gated = (...params: readonly string[]) => `${rollout(...params, 'monitoring: prom')}
prom:
  model: releases/monitoring
  params: { targets: api }
${API}`;

const BY_NODES =
  'This product was not measured. Traffic is divided by nodes, not by the weights of a service mesh, and the first failed check rolls back.';

export const products: readonly Product[] = [
  {
    names: ['prometheus'],
    model: 'releases/monitoring',
    like: 'prometheus',
    about:
      'Prometheus with an alert on the burn rate. Its queries and alerts follow measurements of the real program.',
    snippet: `prom:
  model: releases/monitoring
  params:
    like: prometheus
    targets: api
    alerts:
      fast-burn: { when: burn-rate(api) > 14.4, window: [ 1h, 5min ] }
api:
  model: service
  params:
    operations: [ compute 10ms ]`,
  },
  {
    names: ['kubernetes', 'k8s', 'deployment'],
    model: 'releases/rollout',
    about:
      'The rolling update of a Kubernetes Deployment. Its steps follow measurements of the real controller.',
    snippet: `${rollout('like: kubernetes', 'maxSurge: 25%', 'maxUnavailable: 0')}\n${API}`,
  },
  {
    names: ['argo-rollouts', 'argo'],
    model: 'releases/rollout',
    about: 'A canary of Argo Rollouts, with an analysis after each step.',
    approximation: BY_NODES,
    snippet: gated('strategy: canary', 'stages: [ 20%, 50% ]', 'bake: 5min', 'gate: error-rate < 1%'),
  },
  {
    names: ['flagger'],
    model: 'releases/rollout',
    about: 'A canary of Flagger, which checks its metrics at each interval and then raises the weight.',
    approximation: BY_NODES,
    snippet: gated(
      'strategy: canary',
      'stages: [ 10%, 20%, 30%, 40%, 50% ]',
      'bake: 1min',
      'gate: [ error-rate < 1%, p99 < 500ms ]',
    ),
  },
  {
    names: ['strangler', 'data-migration', 'shadow-reads'],
    model: 'releases/migration',
    about:
      'A move to a new store under load. Callers send their reads and writes to it instead of the old store.',
    approximation:
      'The model follows the pattern and no particular tool. It moves single keys, and has no transactions.',
    snippet: `data:
  model: releases/migration
  params: { from: old, to: new, backfillRows: 1000, backfillRate: 100/s }
old: { model: database }
new: { model: consensus/raft, count: 3 }`,
  },
  {
    names: ['feature-flags', 'launchdarkly', 'unleash'],
    model: 'releases/rollout',
    about: 'A feature flag or a configuration, which reaches running nodes in stages.',
    approximation:
      'These products were not measured. A stage is a share of the nodes, not of the users. Set propagation to the polling interval of your client.',
    snippet: gated(
      'strategy: config',
      'propagation: uniform(0s, 15s)',
      'stages: [ 10%, 50% ]',
      'bake: 2min',
      'gate: error-rate < 1%',
    ),
  },
];
