import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { UncreatableTopic } from '../evidence.ts';
import type { Rule } from './rule.ts';

/** Describes why a coordinator's topic cannot be created, and which settings to change. */
export function describeUncreatable(
  uncreatable: UncreatableTopic,
): Record<'observation' | 'advice', Message> {
  const kind = uncreatable.topic === TRANSACTION_STATE ? 'transactions' : 'groups';
  return {
    observation: diagnosisMessage('diagnosis.too-few-brokers', uncreatable),
    advice: diagnosisMessage(`diagnosis.too-few-brokers.${kind}`, uncreatable),
  };
}

/** Reports the coordinators' topics that need more replicas than there are brokers. */
export const findUncreatableTopics: Rule = ({ uncreatableTopics }) =>
  uncreatableTopics.map((each) => ({
    ...describeUncreatable(each),
    severity: 'error',
    topic: each.topic,
    evidence: [],
    command: null,
  }));
