/** Rules about how records are produced and consumed. */
import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage, joinSentences } from '#core/lab-api/texts/diagnosis-messages.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { DeletedOffset, Redelivery } from '../evidence.ts';
import { formatDescribeGroupCommand, formatGetOffsetsCommand } from '../kafka-commands.ts';
import { describeDuration, formatList, type Rule } from './rule.ts';

/** The minimum number of offsets from which a rule draws a conclusion. */
export const SAMPLE_SIZE_MIN = 100;
/** The size of a skewed partition, as a multiple of the mean of the others. */
const SKEW_FACTOR = 3;
/**
 * The minimum share of sampled records, in percent, for a key to count as hot. Below it, skew is assumed to have another
 * cause, such as sticky partitioning or added partitions.
 */
const HOT_KEY_PERCENT = 20;

const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
const toPercent = (part: number, whole: number) => Math.floor((100 * part) / whole);

/** Reports lag that consists only of markers and aborted records. */
export const findLagWithoutRecords: Rule = ({ lags, target }) =>
  lags
    .filter(({ lag, counts }) => counts.markers + counts.aborted === lag)
    .map(({ groupId, committedOffset: offset, lag, counts, ...location }) => ({
      severity: 'info',
      ...location,
      groupId,
      observation: diagnosisMessage('diagnosis.lag', {
        ...counts,
        groupId,
        lag,
        partition: partitionName(location),
      }),
      advice: diagnosisMessage('diagnosis.lag.advice'),
      evidence: [{ label: diagnosisMessage('diagnosis.link.committedOffset'), ...location, offset }],
      command: formatDescribeGroupCommand(target, groupId),
    }));

/** Reports each group and topic whose committed offset was deleted, with the partition that lacks the most offsets. */
export const findOffsetsBelowLogStart: Rule = ({ deletedOffsets, target }) => {
  const countDeleted = (each: DeletedOffset) => each.logStartOffset - each.committedOffset;
  const sorted = deletedOffsets.toSorted((a, b) => countDeleted(b) - countDeleted(a));
  return [...Map.groupBy(sorted, ({ groupId, topic }) => JSON.stringify([groupId, topic])).values()].map(
    (all) => {
      const worst = all[0] as DeletedOffset;
      const { groupId, topic, partition, committedOffset, logStartOffset, highWatermark } = worst;
      const observation = diagnosisMessage('diagnosis.belowStart', {
        groupId,
        partition: partitionName(worst),
        committedOffset,
        logStartOffset,
        deleted: countDeleted(worst),
        retained: highWatermark - logStartOffset,
      });
      const others = formatList(all.slice(1).map(partitionName));
      return {
        severity: 'warning',
        topic,
        partition,
        partitions: all.map((each) => each.partition),
        groupId,
        observation: others
          ? joinSentences(observation, diagnosisMessage('diagnosis.belowStart.others', { others }))
          : observation,
        advice: diagnosisMessage('diagnosis.belowStart.advice'),
        evidence: [{ label: diagnosisMessage('diagnosis.link.log'), topic, partition, offset: null }],
        command: formatDescribeGroupCommand(target, groupId),
      };
    },
  );
};

/** The advice for each ending. */
const REDELIVERY_ADVICE = {
  left: 'diagnosis.redelivery.shutdown',
  stopped: 'diagnosis.redelivery.shutdown',
  rebalanced: 'diagnosis.redelivery.rebalanced.advice',
  rejoined: 'diagnosis.lostPartitions.advice',
  removed: 'diagnosis.lostPartitions.advice',
  rejected: 'diagnosis.lostPartitions.advice',
  crashed: 'diagnosis.redelivery.crashed.advice',
} as const;

/** Returns true if clean stops and starts of a correct program leave the same requests. It also fetches records that it never processes. */
const isRoutine = ({ ending }: Redelivery) => ['left', 'stopped', 'rebalanced'].includes(ending);

/** Reports records that a group received again. A partition has one finding for all routine cases, and one for each other consumer. */
export const findRedeliveredRecords: Rule = ({ requests, target }) => {
  const toKey = (each: Redelivery) =>
    JSON.stringify([each.groupId, partitionName(each), isRoutine(each) || each.client]);
  return [...Map.groupBy(requests?.redeliveries ?? [], toKey).values()].map((all) => {
    const latest = all.at(-1) as Redelivery;
    const { topic, partition, fromOffset: offset, groupId, client, ending, error, atMs } = latest;
    const isInfo = isRoutine(latest);
    return {
      severity: isInfo ? 'info' : 'warning',
      isAmbiguous: error === undefined && (isInfo || ending === 'crashed'),
      cause: 'lost-partitions',
      topic,
      partition,
      groupId,
      // A finding about several consumers is not a repetition of the latest one's warning.
      client: isInfo ? undefined : client,
      error,
      sinceMs: atMs,
      ...describeRedelivery(latest, all.slice(0, -1)),
      evidence: [{ label: diagnosisMessage('diagnosis.link.firstRecord'), topic, partition, offset }],
      command: formatDescribeGroupCommand(target, groupId),
    };
  });
};

function describeRedelivery(latest: Redelivery, earlier: readonly Redelivery[]) {
  const { fromOffset: offset, toOffset, groupId, client, otherClient, ending, error = 'NONE' } = latest;
  const age = describeDuration(latest.heldMs);
  const count = toOffset - offset;
  const params = {
    client,
    otherClient,
    groupId,
    partition: partitionName(latest),
    offset,
    count,
    age,
    error,
  };
  // One restart proves nothing: any consumer that stops with one record left commits that record's offset.
  const isSameCommit = (each: Redelivery) =>
    isRoutine(each) && !each.error && each.hasCommittedLast && each.fromOffset === offset;
  const isBehind = isSameCommit(latest) && earlier.some(isSameCommit);
  const how = ending === 'rebalanced' ? 'rejected' : ending;
  const sentences = [
    diagnosisMessage('diagnosis.redelivery', params),
    diagnosisMessage(`diagnosis.redelivery.${isBehind ? 'behind' : how}`, params),
  ];
  if (isSameCommit(latest) && !isBehind)
    sentences.push(diagnosisMessage('diagnosis.redelivery.committed', params));
  const ranges = [latest, ...earlier.toReversed()].map(({ fromOffset: from, toOffset: to }) =>
    to - from > 1 ? `${from}–${to - 1}` : `${from}`,
  );
  const offsets = formatList([...new Set(ranges)].slice(1));
  if (offsets) sentences.push(diagnosisMessage('diagnosis.redelivery.earlier', { offsets }));
  return {
    observation: sentences.reduce(joinSentences),
    advice: isBehind
      ? joinSentences(
          diagnosisMessage('diagnosis.redelivery.behind.advice'),
          violationMessage('verify.fix.offsetBehind'),
        )
      : diagnosisMessage(REDELIVERY_ADVICE[ending]),
  };
}

/** Reports topics in which a frequent key makes one partition much larger than the others. */
export const findKeySkew: Rule = ({ samples, target }) =>
  samples.flatMap(({ topic, partition, offsetCounts, topKey, keysRead }) => {
    const [largest = 0, ...others] = offsetCounts;
    if (topKey === undefined || others.length === 0) return [];
    const keyShare = toPercent(topKey.count, keysRead);
    if (largest < (SKEW_FACTOR * sum(others)) / others.length || keyShare < HOT_KEY_PERCENT) return [];
    return {
      severity: 'warning',
      topic,
      partition,
      observation: diagnosisMessage('diagnosis.skew', {
        partition: partitionName({ topic, partition }),
        share: toPercent(largest, sum(offsetCounts)),
        partitions: offsetCounts.length,
        keyShare,
        records: keysRead,
        key: topKey.text,
      }),
      advice: diagnosisMessage('diagnosis.skew.advice'),
      evidence: [
        { label: diagnosisMessage('diagnosis.link.example'), topic, partition, offset: topKey.offset },
      ],
      command: formatGetOffsetsCommand(target, topic),
    };
  });
