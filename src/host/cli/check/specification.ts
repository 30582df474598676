/** Loads the user's own data type for `foretell check --object FILE`. */
import { pathToFileURL } from 'node:url';
import { isSpecification, type Specification } from '../../../analysis/check/objects/specification.js';
import { checkRunnable } from '../../files/confinement.js';
import { statOf } from '../../files/read.js';
import { UsageError } from '../exit.js';

export async function loadSpecification(path: string): Promise<Specification> {
  checkRunnable(path);
  statOf(path);
  const { importUserModule, notLoaded } = await import('../../files/model-files.js');
  const module = await importUserModule(pathToFileURL(path).href).catch(notLoaded);
  if (typeof module === 'string') throw new UsageError(`${path}: ${module}`);
  const found = Object.values(module).filter(isSpecification);
  if (found.length === 1) return found[0]!;
  throw new UsageError(
    `${path}: exports ${found.length} specifications; expected one, made by defineSpecification({ … })`,
  );
}
