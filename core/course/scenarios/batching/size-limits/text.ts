import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C13: {
      statement: 'The hard size limits are max.request.size and message.max.bytes, not batch.size.',
      note: 'The client enforces max.request.size before sending. The broker enforces message.max.bytes (per topic: max.message.bytes) with error 10. Both cause RecordTooLargeException.',
    },
  },
  title: 'Sending a very large record',
  checks: {
    clientRefuses: 'Client limit: exception from send()',
    clientSays: 'Client limit: exception message',
    noFrame: 'Client limit: Produce requests',
    brokerRefuses: 'Broker limit: error code (10 is MESSAGE_TOO_LARGE)',
    brokerException: 'Broker limit: exception from send()',
    nothingStored: 'Broker limit: records stored',
    largestStored: ['Broker limit: largest accepted batch', '{value} bytes'],
    topicRefuses: 'Topic limit: error code (10 is MESSAGE_TOO_LARGE)',
    topicStored: 'Topic limit: records stored',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C13: {
      statement: '실제 크기 제한은 batch.size가 아니라 max.request.size와 message.max.bytes입니다.',
      note: 'max.request.size는 클라이언트가 전송 전에 검사합니다. message.max.bytes(토픽별로는 max.message.bytes)는 브로커가 검사해 오류 10을 반환합니다. 어느 한도를 넘든 RecordTooLargeException이 발생합니다.',
    },
  },
  title: '아주 큰 레코드 보내기',
  checks: {
    clientRefuses: '클라이언트 제한: send()의 예외',
    clientSays: '클라이언트 제한: 예외 메시지',
    noFrame: '클라이언트 제한: Produce 요청 수',
    brokerRefuses: '브로커 제한: 오류 코드(10은 MESSAGE_TOO_LARGE)',
    brokerException: '브로커 제한: send()의 예외',
    nothingStored: '브로커 제한: 저장된 레코드 수',
    largestStored: ['브로커 제한: 허용되는 최대 배치', '{value}바이트'],
    topicRefuses: '토픽 제한: 오류 코드(10은 MESSAGE_TOO_LARGE)',
    topicStored: '토픽 제한: 저장된 레코드 수',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
