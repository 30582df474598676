/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const API = `api:
  model: service
  count: 3
  params:
    threads: 16
    operations: [ 'wait lognormal(p50=20ms, p99=100ms)' ]`;

export const products: readonly Product[] = [
  {
    names: ['nginx'],
    model: 'traffic/load-balancer',
    like: 'nginx',
    about:
      'nginx as a load balancer. Retries and passive health checks follow measurements of 1.22. Version 1.30 adds its documented differences, and was not measured.',
    snippet: `lb:
  model: traffic/load-balancer
  params:
    like: nginx
    upstream: api
${API}`,
  },
  {
    names: ['haproxy'],
    model: 'traffic/load-balancer',
    like: 'haproxy',
    about:
      'HAProxy as a load balancer. Queueing, retries and health checks follow measurements of 2.6. Version 3.5 adds its documented differences, and was not measured.',
    snippet: `lb:
  model: traffic/load-balancer
  params:
    like: haproxy
    upstream: api
${API}`,
  },
  {
    names: ['envoy', 'istio', 'alb', 'elb', 'traefik'],
    model: 'traffic/load-balancer',
    about: 'A layer 7 load balancer with active health checks.',
    approximation:
      'This product was not measured, so the parameter "like" has no preset for it. Copy the algorithm, timeouts and retries from your configuration. The ring hash of Envoy and Istio is `balance: consistent-hash` with `ringSize: 1024`.',
    snippet: `lb:
  model: traffic/load-balancer
  params:
    upstream: api
    balance: round-robin
    check: connect
    timeout: 15s
${API}`,
  },
  {
    names: ['grpc'],
    model: 'traffic/load-balancer',
    about:
      'gRPC servers behind a balancer that chooses a server for each connection. Give the callers `like: grpc-js@1.14`. New servers stay idle unless the callers also have `connection: tcp(maxAge=30s)`. See scenarios/traffic/grpc-new-pods.yaml.',
    approximation:
      'Only the client grpc-js was measured. The maximum age of a connection is a setting of the caller, and not of the server.',
    snippet: `lb:
  model: traffic/load-balancer
  params:
    upstream: api
    balancePer: connection
${API}`,
  },
  {
    names: ['nginx'],
    model: 'traffic/gateway',
    about: 'nginx as a rate limiter (limit_req).',
    snippet: `gateway:
  model: traffic/gateway
  params:
    like: nginx
    upstream: api
    limit: 100
    burst: 20
${API}`,
  },
  {
    names: ['kong', 'api-gateway'],
    model: 'traffic/gateway',
    about: 'An API gateway with a rate limit.',
    approximation:
      'This product was not measured, so the parameter "like" has no preset for it. Choose the algorithm that your gateway uses.',
    snippet: `gateway:
  model: traffic/gateway
  params:
    upstream: api
    algorithm: token-bucket
    limit: 100
${API}`,
  },
];
