/** The JSON Schema of `regions`, `stacks` and `placement`. */
import type { Fields } from '../../language/section.js';
import { CLOUD_REGIONS } from '../../sim/places/cloud-regions.js';
import { GROUP_NAME, type Schema } from '../params-schema.js';
import { placementFields, placesField, regionFields, rttField, shareField, stackFields } from './fields.js';

/** `section` builds the schema of a mapping from its fields. */
export function placeSchemas(section: (fields: Fields, more?: Schema) => Schema) {
  const { places, rtt, share } = section({ places: placesField, rtt: rttField, share: shareField })
    .properties as Record<string, Schema>;
  const byName = (of: Schema): Schema => ({
    type: 'object',
    propertyNames: { pattern: GROUP_NAME },
    additionalProperties: of,
  });
  const region = section(regionFields, {
    rtt: {
      ...byName(rtt!),
      description:
        'The round-trip times to other regions. If both directions are stated, their mean is used.',
    },
  });
  return {
    regions: {
      ...byName({ ...region, type: ['object', 'null'] }),
      type: ['object', 'array'],
      items: { enum: Object.keys(CLOUD_REGIONS) },
      description: 'The regions, keyed by name, or a list of cloud regions.',
    },
    stacks: {
      ...byName(section(stackFields)),
      description:
        'Sets of groups that are repeated for each region or cell. Within a copy, the names of these groups refer to that copy. An entry such as api-eu under nodes overrides values of one copy.',
    },
    ofNodes: {
      description:
        'The regions and zones of the nodes, from those declared under `regions`. In a scenario with one region, the default is that region.',
      anyOf: [places!, section(placementFields)],
    },
    ofClients: {
      description:
        'The regions or zones of the clients, from those declared under `regions`, as in us, [us, eu] or { us: 60%, eu: 40% }. In a scenario with one region, the default is that region. The default count is one client for each place.',
      anyOf: [places!, byName(share!)],
    },
  };
}
