/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const api = (lifecycle: string) => `api:
  model: service
  count: 2
  lifecycle: { ${lifecycle} }
  params:
    cores: 1
    operations: [ compute 10ms ]`;

export const products: readonly Product[] = [
  {
    names: ['kubernetes', 'k8s', 'hpa'],
    model: 'scaling/autoscaler',
    about:
      'The HorizontalPodAutoscaler of Kubernetes. Its decisions follow measurements of the real controller.',
    snippet: `hpa:
  model: scaling/autoscaler
  params:
    like: kubernetes
    group: api
    min: 2
    max: 20
    target: 60%
${api('start: 30s')}`,
  },
  {
    names: ['kubernetes', 'k8s', 'pod', 'throttling', 'oom'],
    model: 'service',
    about:
      'Pods with requests and limits. A pod is throttled when it has used its CPU quota, and is killed when it exceeds its memory limit. To find the cheapest count, CPU and memory, run "foretell size FILE --pods api". See the guide "Size pods".',
    approximation:
      'The quota follows the documentation of Linux, and was not compared with a kernel. Only compute steps and garbage collection use CPU time.',
    snippet: `api:
  model: service
  count: 2
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { cpu: 500m, memory: 512Mi }
  runtime:
    memory: { base: 200Mi, perRequest: 2Mi }
  params:
    cores: 4
    operations: [ compute 10ms ]`,
  },
  {
    names: ['keda'],
    model: 'scaling/autoscaler',
    like: 'keda',
    about: 'Consumers that scale from zero on their backlog.',
    approximation: 'This product was not measured. The model follows its documentation.',
    snippet: `keda:
  model: scaling/autoscaler
  params:
    like: keda
    group: workers
    max: 20
    metric: backlog(workers)
    target: 10 per node
jobs:
  model: messaging/queue
  params: { consumers: workers, prefetch: 1 }
workers:
  model: service
  count: 0
  lifecycle: { start: 10s }
  params:
    operations: [ compute 10ms ]`,
  },
  {
    names: ['asg', 'ec2-auto-scaling'],
    model: 'scaling/autoscaler',
    about: 'An auto scaling group of virtual machines, with step scaling.',
    approximation:
      'This product was not measured. Copy the thresholds, the period of the alarms and the cooldown from your configuration.',
    snippet: `asg:
  model: scaling/autoscaler
  params:
    group: api
    min: 2
    max: 20
    adjustments: [ { above: 70%, add: 2 }, { below: 30%, remove: 1 } ]
    decisionInterval: 1min
    window: 1min
    cooldown: 5min
${api('provision: 1min, start: 30s')}`,
  },
  {
    names: ['cluster-autoscaler', 'karpenter'],
    model: 'scaling/machine',
    about: 'A pool of machines that grows when pods have no room.',
    approximation: 'This product was not measured. All machines of a pool are alike.',
    snippet: `pool:
  model: scaling/machine
  lifecycle: { provision: 1min, start: 1min }
  params: { allocatableCpu: 4, allocatableMemory: 16Gi }
pool-scaler:
  model: scaling/autoscaler
  params: { group: pool, max: 5 }
hpa:
  model: scaling/autoscaler
  params: { group: api, min: 2, max: 20, target: 60% }
${api('start: 30s, machines: pool')}
  resources: { requests: { cpu: 1, memory: 2Gi } }`,
  },
];
