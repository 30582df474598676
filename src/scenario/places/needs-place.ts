/** Which groups are placed by default. */
import { hostsNodes, resizes } from '../../model/control-plane.js';
import type { AnyModel } from '../../model/model.js';
import { nameService } from '../../model/places.js';

/** Controllers and name services have no place unless the scenario gives them one, so no zone takes them with it. */
export const needsPlace = (model: AnyModel | undefined): boolean =>
  nameService.of(model) === undefined &&
  (resizes.of(model) === undefined || model!.operations === undefined || hostsNodes.of(model) !== undefined);
