/** The JSON Schema that `foretell schema` prints: that of scenario files, and those of the commands' JSON output. */

import * as z from 'zod';
import { cheapestResult } from '../analysis/results/cheapest.js';
import { checkResult } from '../analysis/results/check-result.js';
import {
  modelsResult,
  partitionResult,
  theoryResult,
  validationResult,
} from '../analysis/results/command-results.js';
import { cacheResult } from '../analysis/results/curves.js';
import { list } from '../analysis/results/definition.js';
import { designResult } from '../analysis/results/design.js';
import { determinismResult } from '../analysis/results/determinism.js';
import { estimateResult } from '../analysis/results/estimate.js';
import { huntResult } from '../analysis/results/hunt.js';
import { limitResult } from '../analysis/results/limit.js';
import { optionsResult } from '../analysis/results/options.js';
import { huntReason, huntReasons, reason, reasons } from '../analysis/results/reason.js';
import { result } from '../analysis/results/result.js';
import { steadiness } from '../analysis/results/steadiness.js';
import { comparisonResult, sizingResult, sweepResult } from '../analysis/results/sweep.js';
import { system } from '../analysis/results/system.js';
import type { Schema } from '../language/setting.js';
import { datasetsOf } from './family.js';
import { fileJsonSchema } from './json-schema.js';
import type { Family } from './scenario.js';
import { forEditors } from './sharing/editor-schema.js';

/**
 * Returns the schema of a scenario file. Its `$defs` also contain the schemas of the commands' JSON output. With
 * `isResolved`, it describes only whole scenarios without variables, as the reference does.
 */
export function scenarioJsonSchema(
  families: readonly Family[],
  options: { readonly charts?: readonly string[]; readonly isResolved?: boolean } = {},
): Schema {
  const resolved = fileJsonSchema(families, options);
  const file = options.isResolved ? resolved : forEditors(resolved);
  return {
    ...file,
    $defs: {
      ...(file.$defs as Schema),
      ...Object.fromEntries(
        Object.entries({ ...RESULTS, sweep: sweepWith(families) }).map(([name, of]) => [name, published(of)]),
      ),
      system: published(system),
      steadiness: published(steadiness),
      reason: published(reason),
      huntReason: published(huntReason),
    },
  };
}

/** The JSON output of each command, keyed by the name of its schema. */
const RESULTS: Readonly<Record<string, z.ZodType>> = {
  result,
  sweep: sweepResult,
  comparison: comparisonResult,
  sizing: sizingResult,
  cheapest: cheapestResult,
  capacity: limitResult, // the name `limit` is taken by the call policy key
  design: designResult,
  options: optionsResult,
  hunt: huntResult,
  theory: theoryResult,
  determinism: determinismResult,
  estimate: estimateResult,
  check: checkResult,
  ownership: partitionResult, // the name `partition` is taken by the fault
  curves: cacheResult,
  models: modelsResult,
  validation: validationResult,
};

/** Extends the schema of sweep points with the datasets that the families define. */
function sweepWith(families: readonly Family[]): z.ZodType {
  const { points } = sweepResult.shape;
  const datasets = datasetsOf(families).flatMap(({ name, definition }) =>
    definition === undefined ? [] : [[name, definition.exactOptional()] as const],
  );
  const point = points.element.extend(Object.fromEntries(datasets)).describe(points.element.description!);
  return sweepResult.extend({ points: list(points.description!, point) }).describe(sweepResult.description!);
}

/** Converts a result type to its published schema. Large parts that several results contain are defined only once. */
function published(definition: z.ZodType): Schema {
  const { $schema: _, ...schema } = z.toJSONSchema(definition, {
    override({ zodSchema, jsonSchema }) {
      const { properties } = jsonSchema;
      if (zodSchema === reasons) jsonSchema.items = { $ref: '#/$defs/reason' };
      if (zodSchema === huntReasons) jsonSchema.items = { $ref: '#/$defs/huntReason' };
      if (properties?.steadiness !== undefined) properties.steadiness = { $ref: '#/$defs/steadiness' };
      if (properties?.system !== undefined) properties.system = { $ref: '#/$defs/system' };
    },
  }) as unknown as Schema;
  return schema;
}
