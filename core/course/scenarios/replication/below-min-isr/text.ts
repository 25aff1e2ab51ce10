import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  statement: 'The leader rejects acks=all while the ISR is smaller than min.insync.replicas.',
  title: 'min.insync.replicas=2',
  checks: {
    three: 'Result of send() with 3 in-sync replicas',
    two: 'Result of send() with 2 in-sync replicas',
    isr: 'ISR after both followers are killed (broker IDs)',
    one: 'Result of send() with 1 in-sync replica',
    stored: "Records in the leader's log",
    readable: 'Records consumed with 1 in-sync replica',
    recovered: 'Result of send() after broker 2 has rejoined',
    readableAgain: 'Records consumed after broker 2 rejoined',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  statement: 'ISR이 min.insync.replicas보다 작으면 리더는 acks=all 쓰기를 거부합니다.',
  title: 'min.insync.replicas=2',
  checks: {
    three: 'ISR 크기가 3일 때 send() 결과',
    two: 'ISR 크기가 2일 때 send() 결과',
    isr: '팔로워를 모두 종료한 뒤의 ISR(브로커 ID)',
    one: 'ISR 크기가 1일 때 send() 결과',
    stored: '리더의 로그에 있는 레코드',
    readable: 'ISR 크기가 1일 때 컨슈머가 읽은 레코드',
    recovered: '브로커 2가 복귀한 뒤의 send() 결과',
    readableAgain: '브로커 2가 복귀한 뒤 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
