/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['api', 'worker'],
    model: 'service',
    about: 'Application servers or workers, described by the steps of each request.',
    approximation: 'No framework or runtime was measured. Take the times of the steps from your own traces.',
    snippet: `api:
  model: service
  count: 3
  params:
    cores: 2
    operations: [ compute 4ms, wait 10ms ]`,
  },
  {
    names: ['external', 'third-party'],
    model: 'service',
    about: 'An external dependency, such as a payment provider, with a latency and an error rate.',
    approximation: 'Its capacity is unlimited, and its failures are independent.',
    snippet: `provider:
  model: service
  params:
    operations: [ wait 200ms, fail 1% ]`,
  },
  {
    names: ['websocket', 'socket.io', 'sse'],
    model: 'service',
    about:
      'Gateways that hold the connections of users. Give the client group `sessions: 20k`, and send messages to them with the step `push users via redis`. See docs/components/traffic.md and scenarios/designs/chat.yaml.',
    approximation:
      'The default costs are those of ws and socket.io on Node.js. For other servers or protocols, set the arguments of the client group’s `connection`.',
    snippet: `gateways:
  model: service
  count: 4
  params:
    cores: 1
    operations: { connect: [ compute 0.2ms ], other: [ compute 0.1ms ] }`,
  },
  {
    names: ['graphql', 'dataloader'],
    model: 'service',
    about:
      'A GraphQL query that resolves a field for each of three rows. The step `batch` combines these calls, as DataLoader does. Without it, the query makes N + 1 calls. See scenarios/services/graphql-n-plus-one.yaml.',
    approximation:
      'No GraphQL server was measured. The number of rows is fixed, a batch can combine calls of different queries, and repeated keys are not cached.',
    snippet: `api:
  model: service
  params:
    operations: [ call db.read, parallel: [ call loader, call loader, call loader ] ]
loader:
  model: service
  params:
    operations: [ 'batch(size=100, wait=1ms, concurrency=unlimited)': [ call db.read ] ]
db:
  model: database
  params: { cores: 4, service: 1ms, servicePerItem: 50us }`,
  },
  {
    names: ['telemetry', 'opentelemetry', 'tail-sampling', 'trace'],
    model: 'service',
    about:
      'A tail sampler that holds each trace until its decision. `threads` is the size of its buffer, and a rejected request is a lost trace. See scenarios/capacity/tail-sampler.yaml.',
    approximation:
      'No collector was measured. A full buffer drops the newest trace, whereas a collector may drop the oldest.',
    snippet: `sampler:
  model: service
  runtime: { memory: { base: 100Mi, perRequest: 100Ki } }
  params: { threads: 2000, queueLimit: 0, operations: [ wait 10s ] }`,
  },
  {
    names: ['vector', 'vector-search', 'hybrid', 'hybrid-search', 'rag'],
    model: 'service',
    about:
      'A vector search with batched embedding, shards and a deadline. `degraded(users) < 1%` bounds the share of partial results. scenarios/designs/hybrid-search.yaml adds a keyword index and a reranker.',
    approximation:
      'No index was measured, and recall is not simulated. A core stands for one replica of a shard.',
    snippet: `api:
  model: service
  params: { operations: [ call embedder, call every vectors ] }
  calls: { vectors: { timeout: 80ms, fallback: value(null) } }
embedder:
  model: service
  params: { operations: [ batch(size=16): [ wait 8ms + 0.5ms per item ] ] }
vectors:
  model: service
  count: 8
  params: { cores: 3, operations: [ compute exponential(10ms) ] }`,
  },
];
