/**
 * Rules about the leaders and in-sync replicas of a cluster. Each reports a topic once, and a partition
 * matches at most one.
 */

import { verbatim } from '#core/base/message.ts';
import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { REPLICA_CODES } from '#core/lab-api/views/diagnosis-views.ts';
import type { DegradedPartition } from '../evidence.ts';
import { formatDescribeTopicCommand } from '../kafka-commands.ts';
import type { Rule } from './rule.ts';

type ReplicaCode = (typeof REPLICA_CODES)[number];

const LINKS_MAX = 3;

function classify({ leader, isr, replicas, minIsr = 1 }: DegradedPartition): ReplicaCode {
  if (leader < 0) return 'offline-partition';
  return isr.length < getEffectiveMinIsr(minIsr, replicas) ? 'below-min-isr' : 'under-replicated';
}

/** Returns the rule that reports offline, below-min-ISR or under-replicated partitions. */
export function createReplicaRule(code: ReplicaCode): Rule {
  return ({ degradedPartitions, target }) => {
    const matching = degradedPartitions.filter((each) => classify(each) === code);
    return [...Map.groupBy(matching, ({ topic }) => topic)].map(([topic, partitions]) => {
      const missing = partitions.flatMap(({ replicas, isr }) => replicas.filter((id) => !isr.includes(id)));
      const brokers = code === 'offline-partition' ? partitions.flatMap(({ replicas }) => replicas) : missing;
      return {
        severity: code === 'under-replicated' ? 'warning' : 'error',
        topic,
        partitions: partitions.map(({ partition }) => partition),
        observation: diagnosisMessage(`diagnosis.${code}`, {
          topic,
          count: partitions.length,
          brokers: [...new Set(brokers)].sort((a, b) => a - b).join(', '),
          minIsr: partitions[0]?.minIsr ?? 1,
        }),
        advice: diagnosisMessage(`diagnosis.${code}.advice`),
        evidence: partitions.slice(0, LINKS_MAX).map(({ partition, isr }) => ({
          label: verbatim(`ISR [${isr.join(', ')}]`),
          topic,
          partition,
          offset: null,
        })),
        command: formatDescribeTopicCommand(target, topic),
      };
    });
  };
}
