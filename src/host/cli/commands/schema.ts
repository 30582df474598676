/** `foretell schema`: prints the JSON Schema of scenario files, with the parameters of all built-in models. */

import { builtinFamilies } from '../../../../models/index.js';
import { chartNames } from '../../../../reports/charts/index.js';
import { scenarioJsonSchema } from '../../../scenario/published-schema.js';
import { schemaText } from '../../../scenario/schema-text.js';
import { printText } from '../../files/terminal.js';

export function schema(): void {
  const built = scenarioJsonSchema(builtinFamilies, { charts: chartNames(builtinFamilies) });
  printText(`${schemaText(built)}\n`);
}
