import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'min.insync.replicas',
  intro:
    'A partition has three replicas and min.insync.replicas=2. A producer with acks=all and no retries keeps sending while the followers are killed one after the other.',
  result: 'With one in-sync replica, the leader rejected C and did not store it.',
  cause:
    'acks=all waits only for the ISR. min.insync.replicas prevents an ACK for a record that has a single copy.',
  observation:
    'With one broker left, send() {outcome, select, NONE {succeeded} other {failed with {outcome}}} for C. A consumer receives {consumed, select, none {nothing} other {{consumed}}}.',
  keywords: ['ISR', 'in-sync replicas', 'NotEnoughReplicasException', 'availability', 'replication factor'],
  parameters: { minIsr: 'min.insync.replicas' },
  stepLabels: {
    three: 'Send A',
    two: 'Kill broker 3',
    one: 'Kill broker 2',
    send: 'Send C',
    recover: 'Start broker 2',
  },
  steps: {
    three: 'Record A is acknowledged once all three in-sync replicas have it.',
    two: 'Broker 3 leaves the ISR. B is acknowledged with two copies.',
    one: 'Broker 2 is killed too. Only the leader remains in the ISR.',
    send: 'The leader rejects C with NOT_ENOUGH_REPLICAS. A and B can still be read.',
    recover: 'Broker 2 rejoins the ISR. The application sends C again, and it is stored.',
  },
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
  question: {
    prompt: 'Only the leader is in the ISR. What does it do with the next acks=all record?',
    options: {
      stored: {
        label: 'Stores and acknowledges it',
        reason: 'That happens with min.insync.replicas=1, and the record would have a single copy.',
      },
      waits: {
        label: 'Stores it and waits for a follower',
        reason: 'The leader checks the size of the ISR before it appends the record.',
      },
      rejected: { label: 'Rejects it', reason: 'The ISR is smaller than min.insync.replicas.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: 'min.insync.replicas',
  intro:
    '레플리카가 3개이고 min.insync.replicas=2인 파티션에 acks=all 프로듀서가 재시도 없이 레코드를 보냅니다. 그동안 팔로워를 하나씩 강제 종료합니다.',
  result: 'ISR에 리더만 남자, 리더는 C를 저장하지 않고 거부했습니다.',
  cause:
    'acks=all은 ISR의 복제만 기다립니다. min.insync.replicas는 사본이 하나뿐인 레코드에 ACK를 보내지 않게 합니다.',
  observation:
    '브로커가 1대 남았을 때 C의 send()는 {outcome, select, NONE {성공했습니다} other {{outcome} 오류로 실패했습니다}}. 컨슈머가 받은 레코드는 {consumed, select, none {없습니다} other {{consumed}입니다}}.',
  keywords: ['최소 ISR', '동기화된 레플리카', '가용성', '복제 팩터', '복제 계수', '리플리케이션 팩터'],
  parameters: { minIsr: 'min.insync.replicas' },
  stepLabels: {
    three: 'A 전송',
    two: '브로커 3 강제 종료',
    one: '브로커 2 강제 종료',
    send: 'C 전송',
    recover: '브로커 2 시작',
  },
  steps: {
    three: 'ISR의 레플리카 3개가 모두 레코드 A를 저장한 뒤에 ACK가 옵니다.',
    two: '브로커 3이 ISR에서 빠집니다. B는 사본 2개만으로 ACK를 받습니다.',
    one: '브로커 2도 종료되어 ISR에는 리더만 남습니다.',
    send: '리더가 C를 NOT_ENOUGH_REPLICAS로 거부합니다. A와 B는 계속 읽을 수 있습니다.',
    recover: '브로커 2가 ISR에 복귀한 뒤 애플리케이션이 C를 다시 보내면 저장됩니다.',
  },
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
  question: {
    prompt: 'ISR에 리더만 남았습니다. 리더는 다음 acks=all 레코드를 어떻게 처리할까요?',
    options: {
      stored: {
        label: '저장하고 ACK를 보낸다',
        reason: 'min.insync.replicas=1이라면 그렇습니다. 이때 레코드의 사본은 하나뿐입니다.',
      },
      waits: {
        label: '저장하고 팔로워를 기다린다',
        reason: '리더는 레코드를 저장하기 전에 ISR의 크기를 확인합니다.',
      },
      rejected: { label: '거부한다', reason: 'ISR이 min.insync.replicas보다 작습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
