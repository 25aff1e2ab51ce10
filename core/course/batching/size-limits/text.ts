import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C13: {
      statement: 'The hard size limits are max.request.size and message.max.bytes, not batch.size.',
      short: 'Record size limits',
      note: 'The client enforces max.request.size before sending. The broker enforces message.max.bytes (per topic: max.message.bytes) with error 10. Both cause RecordTooLargeException.',
    },
  },
  title: 'Sending a very large record',
  intro:
    'batch.size is 2 MB. A producer sends a 1.1 MB record, first with default limits and then with one limit raised. Another sends 5 KB to a topic limited to 1,000 bytes.',
  result: 'A large batch.size does not allow larger records.',
  cause:
    "The producer enforces max.request.size, and the broker message.max.bytes or the topic's max.message.bytes.",
  keywords: ['maximum message size', '1MB', 'MESSAGE_TOO_LARGE'],
  panels: {
    client: { title: 'Default limits' },
    broker: { title: 'Producer limit raised' },
    topic: { title: 'Topic limit lowered' },
  },
  stepLabels: { client: 'Default limits', broker: 'One limit raised', topic: 'Topic limit' },
  steps: {
    client: 'send() fails with RecordTooLargeException. No Produce request is sent.',
    broker: 'With a larger max.request.size it is sent, but the broker rejects it.',
    topic: 'A topic limited to 1,000 bytes rejects even a 5 KB record.',
  },
  checks: {
    clientRefuses: 'Client limit: exception from send()',
    clientSays: 'Client limit: exception message',
    noFrame: 'Client limit: Produce requests',
    brokerRefuses: 'Broker limit: error code (10 is MESSAGE_TOO_LARGE)',
    brokerException: 'Broker limit: exception from send()',
    nothingStored: 'Broker limit: records stored',
    largestStored: 'Broker limit: largest accepted batch (bytes)',
    topicRefuses: 'Topic limit: error code',
    topicStored: 'Topic limit: records stored',
  },
  question: {
    prompt: 'batch.size is 2 MB. What happens to a 1.1 MB record?',
    options: {
      client: {
        label: 'The client rejects it',
        reason: 'max.request.size is 1 MB, regardless of batch.size.',
      },
      broker: {
        label: 'The broker rejects it',
        reason: 'The client rejects it before it reaches the broker.',
      },
      nobody: {
        label: 'It is stored',
        reason: 'batch.size controls batching and does not raise the size limits.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C13: {
      statement: '실제 크기 제한은 batch.size가 아니라 max.request.size와 message.max.bytes입니다.',
      short: '레코드 크기 제한',
      note: 'max.request.size는 클라이언트가 전송 전에 검사합니다. message.max.bytes(토픽별로는 max.message.bytes)는 브로커가 검사해 오류 10을 반환합니다. 둘 다 RecordTooLargeException이 됩니다.',
    },
  },
  title: '아주 큰 레코드 보내기',
  intro:
    'batch.size는 2 MB입니다. 1.1 MB 레코드를 기본 설정으로 보내고, 제한 하나를 올려 다시 보냅니다. 이어서 1,000바이트로 제한한 토픽에 5 KB를 보냅니다.',
  result: 'batch.size를 늘려도 더 큰 레코드를 보낼 수는 없습니다.',
  cause:
    '프로듀서는 max.request.size를, 브로커는 message.max.bytes 또는 토픽의 max.message.bytes를 검사합니다.',
  keywords: ['최대 메시지 크기', '큰 메시지', '1MB'],
  panels: {
    client: { title: '기본 제한' },
    broker: { title: '프로듀서 크기 제한 올림' },
    topic: { title: '토픽 크기 제한 낮춤' },
  },
  stepLabels: { client: '기본 제한', broker: '제한 올리기', topic: '토픽 제한' },
  steps: {
    client: 'send()가 RecordTooLargeException으로 실패해 전송조차 되지 않습니다.',
    broker: 'max.request.size를 올리면 전송은 되지만 브로커가 거부합니다.',
    topic: '1,000바이트로 제한한 토픽은 5 KB 레코드도 거부합니다.',
  },
  checks: {
    clientRefuses: '클라이언트 제한: send()의 예외',
    clientSays: '클라이언트 제한: 예외 메시지',
    noFrame: '클라이언트 제한: Produce 요청 수',
    brokerRefuses: '브로커 제한: 오류 코드(10은 MESSAGE_TOO_LARGE)',
    brokerException: '브로커 제한: send()의 예외',
    nothingStored: '브로커 제한: 저장된 레코드 수',
    largestStored: '브로커 제한: 허용되는 최대 배치(바이트)',
    topicRefuses: '토픽 제한: 오류 코드',
    topicStored: '토픽 제한: 저장된 레코드 수',
  },
  question: {
    prompt: 'batch.size가 2 MB일 때 1.1 MB 레코드는 어떻게 될까요?',
    options: {
      client: {
        label: '클라이언트가 거부한다',
        reason: 'batch.size와 관계없이 max.request.size는 1 MB입니다.',
      },
      broker: { label: '브로커가 거부한다', reason: '브로커에 보내기 전에 클라이언트가 먼저 거부합니다.' },
      nobody: { label: '저장된다', reason: 'batch.size를 늘려도 크기 제한은 그대로입니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
