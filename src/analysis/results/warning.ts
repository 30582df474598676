/** The warnings of a result. `../warnings.ts` has their kinds and values. */
import * as z from 'zod';
import type { Warning } from '../warnings.js';
import { list, text } from './definition.js';

const warning = z
  .looseObject({
    kind: text('The kind. docs/reference/warnings.md lists the kinds, and the further fields of each.'),
    text: text('The same information in words. The wording may change between versions.'),
  })
  .describe('A warning.') as unknown as z.ZodType<Warning>;

export const warnings = list(
  'Warnings, which do not affect the verdict. Absent if there are none.',
  warning,
).exactOptional();
