/** Writes the sizes of the requests and the responses of the traced operations. */
import { listed } from '../../kernel/text.js';
import { Commented, type Draft } from '../draft.js';
import { type ByPayload, NO_BYTES, PAYLOADS } from '../sizes.js';
import { type Operation, type System, servicesOf } from './system.js';

/**
 * An operation without a size would get that of its caller or its callees, which the traces do not support. It is
 * therefore written as empty. Returns the warnings that name these operations. Call it before writing the steps.
 *
 * @param ofLoadTest the sizes for the operations that enter the system, if their spans have none
 */
export function writeSizes(draft: Draft, system: System, ofLoadTest: ByPayload<string> = {}): string[] {
  const isDelivery = (each: Operation) => system.topics.get(each.name)?.subscriptions.has(each.service);
  const isEntry = (each: Operation) =>
    !each.service.broker && system.entries.get(each.service)?.mix.has(each);
  return PAYLOADS.flatMap((key) => {
    const operations = servicesOf(system)
      .filter(({ broker }) => broker === undefined || key === 'requestSize')
      .flatMap((service) => [...service.operations.values()])
      .filter((each) => !isDelivery(each));
    const sizeOf = (each: Operation) => each[key].text() ?? (isEntry(each) ? ofLoadTest[key] : undefined);
    if (operations.every((each) => (sizeOf(each) ?? NO_BYTES) === NO_BYTES)) return [];
    for (const each of operations)
      draft.set(
        ['nodes', each.service.name, key, each.name],
        sizeOf(each) ?? new Commented(NO_BYTES, 'not measured'),
      );
    for (const { service } of operations) service.hasSizes = true;
    const unknown = operations.flatMap((each) => (sizeOf(each) ? [] : `${each.service.name}.${each.name}`));
    return unknown.length === 0
      ? []
      : `The spans hold no ${key} for ${listed(unknown, 3)}, so it is written as ${NO_BYTES}.`;
  });
}
