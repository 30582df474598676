/** The icon and the colours of each kind of component in the system diagram. */
import type { DiagramGroup } from '../../../src/analysis/results/diagram.js';

export type Kind = DiagramGroup['kind'];

const GREY = { ink: '#526077', tint: '#ffffff', line: '#c5ccd8' };
const BALANCER = {
  icon: 'M2 10H18M6 10c4 0 3 -6 7 -6H18M6 10c4 0 3 6 7 6H18M16 2l2 2l-2 2M16 8l2 2l-2 2M16 14l2 2l-2 2',
  ink: '#0b7f93',
  tint: '#ecf9fb',
  line: '#9fd3dc',
};

const SERVICE = {
  icon: 'M10 2l7 4v8l-7 4l-7 -4v-8zM3 6l7 4l7 -4M10 10v8',
  ink: '#2f66c8',
  tint: '#f0f5fe',
  line: '#b1c7ee',
};
const QUEUE = {
  icon: 'M2 5H18V15H2M14 5V15M10 5V15M6 5V15',
  ink: '#77701c',
  tint: '#faf9ec',
  line: '#d5d09a',
};
const GLOBE = 'M2 10a8 8 0 1 0 16 0a8 8 0 1 0 -16 0H18M10 2c-5 4 -5 12 0 16c5 -4 5 -12 0 -16';

/**
 * `icon` is an SVG path in a square of 20 pixels, to be stroked and not filled. `ink` is for the icon and the bar, `tint`
 * for the box and `line` for its border. Red and amber are left out, because they mark failures and faults.
 */
export const KINDS: Readonly<Record<Kind, Readonly<Record<'icon' | 'ink' | 'tint' | 'line', string>>>> = {
  client: {
    icon: 'M4.5 6.5a3 3 0 1 0 6 0a3 3 0 1 0 -6 0M2 17c0 -6.5 11 -6.5 11 0M13 3.8c3.2 0.6 3.2 4.8 0 5.4M15 12.4c2 0.7 3 2.3 3 4.6',
    ink: '#526077',
    tint: '#f5f6f9',
    line: '#c5ccd8',
  },
  balancer: BALANCER,
  proxy: { ...BALANCER, icon: 'M2 10H7M13 10H18M7 5H13V15H7zM16 8l2 2l-2 2' },
  service: SERVICE,
  function: { ...SERVICE, icon: 'M4 3h3.5L14 17h3M10 8.5L4.5 17' },
  consumer: SERVICE,
  cache: {
    icon: 'M11.5 2L4 11.5h5.5L8.5 18L16 8.5h-5.5z',
    ink: '#2c8540',
    tint: '#f0f9f0',
    line: '#aad5b1',
  },
  store: {
    icon: 'M3.5 5a6.5 2.7 0 1 0 13 0a6.5 2.7 0 1 0 -13 0v10a6.5 2.7 0 0 0 13 0v-10M3.5 10a6.5 2.7 0 0 0 13 0',
    ink: '#7050c4',
    tint: '#f6f3fd',
    line: '#c8bbeb',
  },
  queue: QUEUE,
  log: QUEUE,
  dns: { icon: GLOBE, ...GREY },
  anycast: { icon: GLOBE, ...GREY },
  controller: { icon: 'M2 5H18M2 10H18M2 15H18M13 3V7M6 8V12M11 13V17', ...GREY },
  machines: { icon: 'M3 3H17V9H3zM3 11H17V17H3zM6 6H8M6 14H8', ...GREY },
};
