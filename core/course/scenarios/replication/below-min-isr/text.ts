import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'min.insync.replicas',
  checks: {
    three: 'Error from send() with 3 in-sync replicas',
    two: 'Error from send() with 2 in-sync replicas',
    isr: 'ISR after both followers are killed (broker IDs)',
    one: 'Error from send() with 1 in-sync replica',
    stored: "Records in the leader's log",
    readable: 'Records consumed with 1 in-sync replica',
    recovered: 'Error from send() after broker 2 has rejoined',
    readableAgain: 'Records consumed after broker 2 rejoined',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: 'min.insync.replicas',
  checks: {
    three: 'ISR 크기가 3일 때 send() 오류',
    two: 'ISR 크기가 2일 때 send() 오류',
    isr: '팔로워를 모두 종료한 뒤의 ISR(브로커 ID)',
    one: 'ISR 크기가 1일 때 send() 오류',
    stored: '리더의 로그에 있는 레코드',
    readable: 'ISR 크기가 1일 때 컨슈머가 읽은 레코드',
    recovered: '브로커 2가 복귀한 뒤의 send() 오류',
    readableAgain: '브로커 2가 복귀한 뒤 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
