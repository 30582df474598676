/** A field of a scenario file that selects nodes. */
import * as z from 'zod';
import { parseSelector, SELECTORS, type Selector } from './selector.js';

const NODES = 'nodes, such as db, db/1, leader(db) or a list of those';

/** A selector, or a list of them. */
export const selector = (doc: string): z.ZodType<Selector> =>
  z
    .union([z.string(), z.array(z.string({ error: NODES })).min(1)], { error: NODES })
    .transform((value, context): Selector => {
      const of: Selector[] = [];
      for (const [index, text] of (Array.isArray(value) ? value : [value]).entries()) {
        const read = parseSelector(text);
        if (read.ok) of.push(read.value);
        else {
          const path = Array.isArray(value) ? [index] : [];
          context.addIssue({ code: 'custom', path, message: NODES, params: { ...read.problem } });
        }
      }
      return Array.isArray(value) || of[0] === undefined ? { kind: 'union', of } : of[0];
    })
    .meta({ description: doc, samples: SELECTORS.map(({ example }) => example) });
