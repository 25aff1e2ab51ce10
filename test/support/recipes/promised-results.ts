/**
 * Judges whether a run shows what its recipe promises, from the bytes of the log files and the raw events. It shares no code with the
 * recipes, the history or the lab's log reader.
 */
import fs from 'node:fs';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { RecipeRun } from '../../../renderer/features/sandbox/recipes/recipe-run.ts';

const HEADER_BYTES = 61;
const TRANSACTIONAL_FLAG = 0x10;
const CONTROL_FLAG = 0x20;
const [INVALID_PRODUCER_EPOCH, PRODUCER_FENCED] = [47, 90];

/** Returns the batches of a partition's folder. `content` is the encoded records, without the header. */
function readBatches(folder: string) {
  const batches = [];
  for (const segment of fs
    .readdirSync(folder)
    .filter((name) => name.endsWith('.log'))
    .sort()) {
    const file = fs.readFileSync(`${folder}/${segment}`);
    for (let position = 0; position < file.length;) {
      const bytes = file.subarray(position, position + 12 + file.readInt32BE(position + 8));
      const isControl = (bytes.readInt16BE(21) & CONTROL_FLAG) !== 0;
      position += bytes.length;
      batches.push({
        path: `${folder}/${segment}`,
        offset: Number(bytes.readBigInt64BE(0)),
        timeMs: Number(bytes.readBigInt64BE(35)),
        producerId: Number(bytes.readBigInt64BE(43)),
        epoch: bytes.readInt16BE(51),
        isTransactional: (bytes.readInt16BE(21) & TRANSACTIONAL_FLAG) !== 0,
        marker: isControl ? ['ABORT', 'COMMIT'][bytes.readInt16BE(HEADER_BYTES + 7)] : undefined,
        content: bytes.toString('latin1', HEADER_BYTES),
      });
    }
  }
  return batches;
}

function collectEvidence(
  lab: Lab,
  directories: readonly string[],
  { process, recorded: { sinceSeq } }: RecipeRun,
) {
  const { topic } = process.settings;
  const events = lab.listEvents().filter(({ seq }) => seq > sinceSeq);
  const list = <Type extends EventType>(wanted: Type) =>
    events.flatMap(({ type, seq, data }) =>
      type === wanted ? { ...(data as EventPayload<Type>), seq } : [],
    );
  const appends = list('log.appended').filter((each) => each.topic === topic);
  /** The batches with records on each broker, with the markers that ended them. */
  const replicas = directories.map((directory) =>
    fs
      .readdirSync(directory)
      .filter((name) => name.replace(/-\d+$/, '') === topic)
      .flatMap((name) =>
        readBatches(`${directory}/${name}`)
          .map((batch) => ({
            ...batch,
            seq:
              appends.findLast(
                (each) => `${topic}-${each.partition}` === name && each.baseOffset === batch.offset,
              )?.seq ?? 0,
          }))
          .map((batch, index, all) => ({
            ...batch,
            end: all.slice(index).find(({ marker, producerId }) => marker && producerId === batch.producerId),
          }))
          .filter(({ marker }) => marker === undefined),
      ),
  );
  const requests = list('frame.exchanged').filter(({ clientId }) => clientId === process.clientId);
  const death = list('process.stateChanged').find(
    (each) => each.process === process.id && each.state === 'dead',
  );
  const deathSeq = death?.seq ?? Infinity;
  const batches = replicas[0] ?? [];
  return {
    list,
    processId: process.id,
    replicas,
    batches,
    appends,
    requests,
    deathSeq,
    endedAfterDeath: batches.filter(({ end }) => end && end.seq > deathSeq),
    fenced: requests.filter((request) =>
      [request, ...request.partitionErrors].some(({ errorCode }) =>
        [INVALID_PRODUCER_EPOCH, PRODUCER_FENCED].includes(errorCode),
      ),
    ),
    hasRepetition: new Set(batches.map(({ content, timeMs }) => content + timeMs)).size < batches.length,
    initSeqs: list('frame.exchanged').flatMap(({ api, seq }) => (api === 'InitProducerId' ? seq : [])),
  };
}

type Evidence = ReturnType<typeof collectEvidence>;

const PROMISES: Record<RecipeRun['recipe']['id'], (evidence: Evidence) => boolean> = {
  zombie: ({ fenced, initSeqs: [, second = Infinity], batches }) =>
    fenced.some(
      ({ seq, producerId, producerEpoch }) =>
        seq > second &&
        !batches.some(
          (each) => each.seq > seq && each.producerId === producerId && each.epoch <= producerEpoch,
        ),
    ),
  lateWrite: ({ fenced, deathSeq, appends, initSeqs: [, second = Infinity] }) =>
    fenced.some(
      ({ api, seq, frame }) =>
        api === 'Produce' && seq > deathSeq && seq > second && !appends.some((each) => each.frame === frame),
    ),
  decided: ({ endedAfterDeath, deathSeq }) =>
    endedAfterDeath.some(({ seq, end }) => seq < deathSeq && end?.marker === 'COMMIT'),
  // A request's number is its order of arrival, and its event follows its handling.
  lateEndTxn: ({ requests, list }) =>
    requests.some(
      (late) =>
        late.api === 'EndTxn' &&
        list('fault.released').some(({ frame, outcome }) => frame === late.frame && outcome === 'released') &&
        requests.some(
          (retry) =>
            retry.api === 'EndTxn' &&
            retry.frame > late.frame &&
            list('txn.stateChanged').some(
              ({ to, seq }) => to === 'Ongoing' && retry.seq < seq && seq < late.seq,
            ),
        ),
    ),
  lso: ({ endedAfterDeath, batches }) =>
    endedAfterDeath.some(
      ({ offset, end }) =>
        end?.marker === 'ABORT' &&
        batches.some((each) => !each.isTransactional && offset < each.offset && each.offset < end.offset),
    ),
  processor({ batches }) {
    const listValues = (marker: string) =>
      batches.flatMap(
        ({ content, end }) => (end?.marker === marker && content.match(/[a-z]-\d+.[ -~]*/gs)) || [],
      );
    return listValues('ABORT').some(
      (value) => listValues('COMMIT').filter((each) => each === value).length === 1,
    );
  },
  duplicate: ({ hasRepetition }) => hasRepetition,
  idempotence: ({ list, hasRepetition }) => list('log.duplicate').length > 0 && !hasRepetition,
  loss: ({ list, processId, requests, appends }) =>
    list('producer.batchCompleted').filter((each) => each.process === processId).length >
    appends.filter(({ frame }) => requests.some((each) => each.frame === frame)).length,
  failover: ({ appends, requests, replicas }) =>
    appends.some(
      ({ frame, seq }) =>
        requests.some((each) => each.frame === frame && each.errorCode === 0) &&
        replicas.flat().every((batch) => batch.seq !== seq),
    ),
  batch({ list, processId }) {
    const records = list('producer.recordAppended').filter((each) => each.process === processId);
    return records.some(
      ({ partition }, index) =>
        partition === records[index + 1]?.partition && partition !== records.at(-1)?.partition,
    );
  },
  segments: ({ batches }) =>
    batches.some(
      ({ path, end }) =>
        end?.marker === 'ABORT' &&
        end.path !== path &&
        fs.statSync(end.path.replace(/log$/, 'txnindex')).size > 0,
    ),
  // Only the leader's log is rolled. A null value has the length −1, which is 1 as a varint.
  compaction: ({ replicas }) =>
    replicas.some(
      (batches) =>
        batches.some(({ content, offset }) => offset > 0 && content.includes('alice\x01')) &&
        !batches.some(({ content }) => /alice.v\d/s.test(content)),
    ),
};

/** Returns true if the logs show the result. @param directories The log directory of each broker. */
export function showsPromisedResult(lab: Lab, directories: readonly string[], run: RecipeRun): boolean {
  return PROMISES[run.recipe.id](collectEvidence(lab, directories, run));
}
