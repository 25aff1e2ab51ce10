/**
 * ListConfigResources (74), v0 to v1: lists topics, the brokers, their logger resources and groups with config overrides.
 * v0 lists only client metrics resources.
 *
 * Not implemented: client metrics resources, so none are listed.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { ListConfigResources } from '#core/protocol/messages/74-list-config-resources.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import { RESOURCE_TYPES } from '../settings/config-resources.ts';

/** The supported resource types, in the order in which Kafka lists them. */
const SUPPORTED_TYPES: readonly number[] = [
  RESOURCE_TYPES.group,
  RESOURCE_TYPES.clientMetrics,
  RESOURCE_TYPES.brokerLogger,
  RESOURCE_TYPES.broker,
  RESOURCE_TYPES.topic,
];
const RESOURCE_TYPES_SINCE = 1;

export const listConfigResources = defineHandler(ListConfigResources, handle);

function handle(
  { resourceTypes }: RequestData<typeof ListConfigResources>,
  { version, services }: RequestContext,
): EncodableResponse<typeof ListConfigResources> {
  if (resourceTypes.some((type) => !SUPPORTED_TYPES.includes(type))) {
    return { errorCode: errorCode('UNSUPPORTED_VERSION'), configResources: [] };
  }
  const requestedTypes = version < RESOURCE_TYPES_SINCE ? [RESOURCE_TYPES.clientMetrics] : resourceTypes;
  const selectedTypes =
    requestedTypes.length === 0
      ? SUPPORTED_TYPES
      : SUPPORTED_TYPES.filter((type) => requestedTypes.includes(type));
  return {
    errorCode: 0,
    configResources: selectedTypes.flatMap((resourceType) =>
      listResourceNames(resourceType, services).map((resourceName) => ({ resourceName, resourceType })),
    ),
  };
}

function listResourceNames(type: number, { metadata, groupSettings }: BrokerServices): string[] {
  switch (type) {
    case RESOURCE_TYPES.topic:
      return metadata.topics().map(({ name }) => name);
    case RESOURCE_TYPES.broker:
    case RESOURCE_TYPES.brokerLogger:
      return metadata.nodeIds.filter((id) => metadata.isAlive(id)).map(String);
    case RESOURCE_TYPES.group:
      return [...groupSettings.groupIds()];
    default:
      return [];
  }
}
