import { expect, it } from 'vitest';
import { EVENTS } from '#core/events/events.ts';
import { APIS } from '#core/protocol/api-registry.ts';
import type { Field } from '#core/protocol/schema/field.ts';
import { listNames } from '#core/snapshot/scope/names.ts';
import { FILTERABLE_APIS } from '#core/snapshot/scope/narrow-history.ts';

/** The names of the fields that lead to a string, outermost first. */
type Path = readonly string[];

interface EventSchema {
  readonly type: string;
  readonly entries?: Readonly<Record<string, EventSchema>>;
  readonly wrapped?: EventSchema;
  readonly item?: EventSchema;
  readonly options?: readonly EventSchema[];
}

function listEventStrings(
  { type, entries = {}, wrapped, item, options = [] }: EventSchema,
  path: Path,
): Path[] {
  if (type === 'string') return [path];
  return [
    ...[wrapped, item, ...options].flatMap((inner) => (inner ? listEventStrings(inner, path) : [])),
    ...Object.entries(entries).flatMap(([key, inner]) => listEventStrings(inner, [...path, key])),
  ];
}

function listMessageStrings(type: Field['type'], path: Path): Path[] {
  if (type.kind === 'array') return listMessageStrings(type.of.type, path);
  if (type.kind !== 'struct') return type.kind === 'string' ? [path] : [];
  return Object.entries(type.shape).flatMap(([key, field]) => listMessageStrings(field.type, [...path, key]));
}

/** Returns the fields in which the export's filter finds no name. A field called `name` is listed with its parent. */
function listUnfiltered(paths: readonly Path[]): string[] {
  const missed = paths.filter(
    (path) =>
      listNames(path.reduceRight<unknown>((value, key) => ({ [key]: value }), 'orders-0')).length === 0,
  );
  return [...new Set(missed.map((path) => path.slice(path.at(-1) === 'name' ? -2 : -1).join('.')))].sort();
}

function toSorted(...lists: string[]): string[] {
  return lists.flatMap((list) => list.split(' ')).sort();
}

it('filters every string of an event that can name a topic, group, transactional ID or client', () => {
  const paths = Object.entries(EVENTS).flatMap(([type, { payload }]) => listEventStrings(payload, [type]));
  expect(listUnfiltered(paths)).toEqual(
    toSorted(
      // Record contents and free text, which their field types filter.
      'key keyField keySeparator keys list.name message reason stack text value',
      // These are omitted with the topic, group or client beside them.
      'id instanceId memberId process.configured.name process.started.name state.name topicId',
      // `clearSettings` handles these.
      'launchTopics.name recordTopics.name',
      // These name nothing of the user's.
      'api assignor cause commitApi compressionType doing error exception experiment from letter opened release',
      'remoteAddress scenario signal software state to what',
    ),
  );
});

it('filters every such string of the requests and responses that a filtered export contains', () => {
  const paths = APIS.filter(({ name }) => FILTERABLE_APIS.has(name)).flatMap(({ name, request, response }) =>
    [request, response].flatMap((shape) => listMessageStrings({ kind: 'struct', shape }, [name])),
  );
  expect(listUnfiltered(paths)).toEqual(
    toSorted(
      // `decodeFrame` and `narrowMessage` handle these.
      'coordinatorKeys key resourceName subscribedTopicRegex transactionalIdPattern',
      // These are omitted with the topic or group beside them, or in their request.
      'batchIndexErrorMessage committedMetadata errorMessage groupInstanceId instanceId leader',
      'memberId metadata reason responses.name results.name value',
      // These name no topic, group, transactional ID or client.
      'assignorName clientHost clientSoftwareName clientSoftwareVersion clusterId configs.name',
      'configurationKeys documentation feature finalizedFeatures.name groupState groupType host',
      'protocolData protocolName protocolType protocols.name rack rackId requestedMetrics',
      'serverAssignor stateFilters statesFilter supportedFeatures.name synonyms.name',
      'transactionState typesFilter unknownStateFilters',
    ),
  );
});
