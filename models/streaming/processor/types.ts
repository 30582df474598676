/** The types of `streaming/processor`. */
import type { Request } from '../../../src/model/index.js';
import type { params } from './params.js';
import type { Task } from './windows.js';

export interface Processor {
  params: typeof params;
  state: { task: Task; backlog: number };
  messages:
    | Request
    | { readonly kind: 'read'; readonly source: number }
    | { readonly kind: 'start' }
    | { readonly kind: 'checkpoint' };
  measures: 'result-delay' | 'completeness';
  resources: 'task';
  conditions: 'a late event is dropped' | 'a checkpoint is restored';
}
