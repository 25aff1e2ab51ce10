/**
 * DescribeConfigs (32), v1 to v4: returns topic, broker and group configs with their sources and, from v3, their
 * documentation.
 *
 * Not implemented: broker loggers and client metrics, which return no entries.
 */
import { ERROR_TEXTS, type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import type { ConfigEntry } from '../settings/config-entry.ts';
import { isInteger, matchesNodeId, RESOURCE_TYPES } from '../settings/config-resources.ts';
import { describeTopicConfigs } from '../settings/topic-settings.ts';
import { validateTopicName } from '../topics/topic-names.ts';

type DescribeRequest = RequestData<typeof DescribeConfigs>;
type Resource = DescribeRequest['resources'][number];

interface DescribeResult {
  readonly error: ErrorName;
  readonly message: string;
  readonly entries: readonly ConfigEntry[];
}

/**
 * Maximum number of config entries in a response. Each requested resource takes a few bytes but returns dozens of
 * entries.
 */
const ENTRIES_MAX = 100_000;

export const describeConfigs = defineHandler(DescribeConfigs, handle);

function handle(
  request: DescribeRequest,
  { services }: RequestContext,
): EncodableResponse<typeof DescribeConfigs> {
  let entriesLeft = ENTRIES_MAX;
  return {
    results: request.resources.map((resource) => {
      const { error, message, entries } =
        entriesLeft > 0
          ? describeResource(resource, services)
          : toErrorResult('INVALID_REQUEST', 'Too many resources in one request');
      entriesLeft -= entries.length;
      const keys = resource.configurationKeys ?? [];
      return {
        errorCode: errorCode(error),
        errorMessage: message,
        resourceType: resource.resourceType,
        resourceName: resource.resourceName,
        configs: entries
          .filter(({ name }) => keys.length === 0 || keys.includes(name))
          .map(({ synonyms, documentation, ...entry }) => ({
            ...entry,
            synonyms: request.includeSynonyms ? synonyms : [],
            documentation: request.includeDocumentation ? documentation : null,
          })),
      };
    }),
  };
}

function describeResource(
  { resourceType, resourceName }: Resource,
  services: BrokerServices,
): DescribeResult {
  switch (resourceType) {
    case RESOURCE_TYPES.topic:
      return describeTopicResource(resourceName, services);
    case RESOURCE_TYPES.broker:
      return describeBroker(resourceName, services);
    case RESOURCE_TYPES.group:
      return describeGroup(resourceName, services);
    case RESOURCE_TYPES.clientMetrics:
      if (resourceName === '') {
        return toErrorResult('INVALID_REQUEST', 'Client metrics subscription name must not be empty');
      }
      return { error: 'NONE', message: '', entries: [] };
    case RESOURCE_TYPES.brokerLogger:
      return describeLoggers(resourceName, services);
    default:
      return toErrorResult('INVALID_REQUEST', ERROR_TEXTS.INVALID_REQUEST.description);
  }
}

/** Validates the broker ID and returns no entries, because this broker has no loggers. */
function describeLoggers(name: string, { nodeId }: BrokerServices): DescribeResult {
  if (name === '') return toErrorResult('INVALID_REQUEST', 'Broker id must not be empty');
  if (!isInteger(name)) return toInvalidBrokerIdResult(name);
  if (matchesNodeId(name, nodeId)) return { error: 'NONE', message: '', entries: [] };
  return toErrorResult('INVALID_REQUEST', `Unexpected broker id, expected ${nodeId} but received ${name}`);
}

function describeTopicResource(name: string, { metadata, settings }: BrokerServices): DescribeResult {
  const nameError = validateTopicName(name);
  if (nameError !== undefined) return toErrorResult('INVALID_TOPIC_EXCEPTION', nameError);
  const topic = metadata.topic(name);
  if (topic === undefined) return toErrorResult('UNKNOWN_TOPIC_OR_PARTITION', '');
  return { error: 'NONE', message: '', entries: describeTopicConfigs(topic.overrides, settings) };
}

function describeGroup(groupId: string, { groupSettings }: BrokerServices): DescribeResult {
  if (groupId === '') return toErrorResult('INVALID_REQUEST', 'Group name must not be empty');
  return { error: 'NONE', message: '', entries: groupSettings.describe(groupId) };
}

function describeBroker(name: string, { settings, nodeId }: BrokerServices): DescribeResult {
  if (matchesNodeId(name, nodeId)) return { error: 'NONE', message: '', entries: settings.describe() };
  // An empty name selects the dynamic cluster-wide defaults.
  if (name === '') return { error: 'NONE', message: '', entries: settings.describeDefaults() };
  if (!isInteger(name)) return toInvalidBrokerIdResult(name);
  return toErrorResult(
    'INVALID_REQUEST',
    `Unexpected broker id, expected ${nodeId} or empty string, but received ${name}`,
  );
}

function toInvalidBrokerIdResult(name: string): DescribeResult {
  return toErrorResult('INVALID_REQUEST', `Broker id must be an integer, but it is: ${name}`);
}

function toErrorResult(error: ErrorName, message: string): DescribeResult {
  return { error, message, entries: [] };
}
