/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const snippetOf = (model: string, params: string): string => `www:
  model: ${model}
  params: { upstream: [ primary, standby ], ${params} }
primary: { model: service }
standby: { model: service }`;

const approximation = 'This product was not measured. Copy the health checks from your configuration.';

export const products: readonly Product[] = [
  {
    names: ['gdnsd'],
    model: 'regions/dns',
    like: 'gdnsd',
    about: 'An authoritative DNS server with health checks and failover.',
    snippet: snippetOf('regions/dns', 'like: gdnsd'),
  },
  {
    names: ['unbound'],
    model: 'regions/resolver',
    like: 'unbound',
    about: 'A caching DNS resolver.',
    snippet: `resolver:
  model: regions/resolver
  params: { like: unbound, upstream: www }
${snippetOf('regions/dns', 'ttl: 60s')}`,
  },
  {
    names: ['route53', 'traffic-manager'],
    model: 'regions/dns',
    about: 'A managed DNS record with health checks.',
    approximation,
    snippet: snippetOf('regions/dns', 'routing: failover, checkInterval: 30s, ttl: 60s'),
  },
  {
    names: ['global-accelerator'],
    model: 'regions/anycast',
    about: 'One address that several regions announce.',
    approximation,
    snippet: snippetOf('regions/anycast', 'checkInterval: 10s'),
  },
];
