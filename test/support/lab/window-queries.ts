/** Reads everything that the window shows of a lab, in a form that must not change once a position has passed. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';

/** The number of a batch's records that remain known after it has left the log. */
const PREVIEWED_RECORDS = 5;
const REQUEST_FILTER = {
  clientIds: [],
  apis: [],
  topics: [],
  text: '',
  onlyErrors: false,
  includeIdle: false,
  untilFrame: null,
};

/** Returns the results of all queries that take a position, by name. */
export async function readWindow(calls: LabHandlers, ref: SourceRef) {
  const { brokers, brokerState, transactionVersion } = await calls['source.describe'](ref);
  const partitions = (await calls['logs.partitions'](ref)).value;
  const transactions = (await calls['transactions.list'](ref)).value ?? [];
  const groups = (await calls['groups.list'](ref)) ?? [];
  const { requests, matchCount } = await calls['requests.list']({ ...REQUEST_FILTER, ...ref });
  const ownership = await calls['lab.ownership'](ref);
  const results = {
    source: { brokers, brokerState, transactionVersion },
    owners: [...ownership.topics, ...ownership.transactionalIds].map((each) => JSON.stringify(each)).sort(),
    topics: await calls['topics.list'](ref),
    processes: (await calls['producers.list'](ref)).value,
    externalClients: (await calls['clients.external'](ref)).value,
    faults: (await calls['faults.list'](ref)).value,
    lanes: (await calls['lanes.list']({ ...ref, topics: [], recordsMax: 12 })).value,
    // As in the other views, the position at which it was read is not compared.
    system: { ...(await calls['diagrams.system'](ref)), seq: undefined },
    headline: await calls['story.headline'](ref),
    rejectedWithoutLane: await calls['rejectedWrites.withoutLane'](ref),
    partitions,
    pages: await mapInTurn(
      partitions.filter(({ isInternal }) => !isInternal),
      async ({ topic, partition }) => {
        const page = { topic, partition, fromOffset: 0, direction: 'up', recordsMax: 6 } as const;
        return (await calls['logs.batches']({ ...ref, ...page })).value;
      },
    ),
    transactions,
    transactionRecords: await mapInTurn(
      transactions,
      async ({ transactionalId }) => (await calls['transactions.records']({ ...ref, transactionalId })).value,
    ),
    groups,
    lags: await mapInTurn(groups, async ({ groupId }) => calls['groups.lag']({ ...ref, groupId })),
    requests: { latest: requests.slice(0, 20), matchCount },
  };
  return JSON.parse(JSON.stringify(results, omitUnrecorded)) as typeof results;
}

async function mapInTurn<T, U>(items: readonly T[], map: (item: T) => Promise<U>): Promise<U[]> {
  const results: U[] = [];
  for (const item of items) results.push(await map(item));
  return results;
}

/** Omits what an earlier position reports as unknown: the sizes of files, and the details of records that are gone. */
function omitUnrecorded(this: object, field: string, value: unknown): unknown {
  if (field === 'files' || field === 'removedBy' || field === 'maxTimestampMs') return undefined;
  if (field !== 'records' || !('baseSequence' in this)) return value;
  return (value as BatchView['records'])
    .slice(0, PREVIEWED_RECORDS)
    .map(({ offset, key, sequence }) => ({ offset, key, sequence }));
}
