import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A retry reaches a new leader',
  intro:
    'An idempotent producer sends a record with acks=all. All three replicas store it, but the leader is killed before its ACK reaches the producer.',
  result: 'The new leader recognised the retry, and B is stored once.',
  cause:
    'Every batch contains its PID and sequence number, so followers rebuild the producer state as they replicate.',
  observation: 'The retry of B was acknowledged at offset {offset}. A consumer receives {consumed}.',
  keywords: ['failover', 'idempotence', 'deduplication', 'duplicate', 'producer state', 'leader election'],
  stepLabels: { send: 'Send A', hold: 'Send B', kill: 'Kill broker 1', retry: 'Retry' },
  steps: {
    send: 'Record A is replicated to all three brokers and acknowledged.',
    hold: 'Record B is replicated too, but its ACK has not reached the producer yet.',
    kill: 'Broker 1 is killed and the ACK is lost. The producer resends B to broker 2.',
    retry: 'Broker 2 stores nothing and returns the original offset, {offset}.',
  },
  checks: {
    replicated: 'High watermark before the failure (offset)',
    leader: 'Leader after the failure (broker ID)',
    duplicates: 'Batches that the new leader detected as duplicates',
    offset: 'Offset returned by send() for B',
    consumed: 'Records consumed',
  },
  question: {
    prompt: 'Broker 2 has never handled a write from this producer. What does it do with the retry of B?',
    options: {
      once: {
        label: 'Acknowledges it without storing it',
        reason: "Broker 2 took the producer's last sequence numbers from the batches that it replicated.",
      },
      twice: {
        label: 'Stores it again',
        reason: 'That happens only without idempotence, when a batch has no sequence number.',
      },
      error: {
        label: 'Rejects the unknown PID',
        reason: 'The PID is in every batch that broker 2 replicated.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '새 리더가 받은 재전송',
  intro:
    '멱등성 프로듀서가 acks=all로 레코드를 보냅니다. 레플리카 3개가 모두 저장했지만, ACK가 프로듀서에 도착하기 전에 리더가 강제 종료됩니다.',
  result: '새 리더가 재전송을 감지해 B는 한 번만 저장되었습니다.',
  cause: '배치마다 PID와 시퀀스 번호가 들어 있어, 팔로워도 복제하면서 프로듀서 상태를 갱신합니다.',
  observation: '재전송한 B가 받은 오프셋은 {offset}입니다. 컨슈머가 받은 레코드는 {consumed}입니다.',
  keywords: ['페일오버', '멱등성', '중복 제거', '재시도', '프로듀서 상태', '리더 선출'],
  stepLabels: { send: 'A 전송', hold: 'B 전송', kill: '리더 강제 종료', retry: '재전송' },
  steps: {
    send: '레코드 A가 브로커 3대에 복제되고 ACK가 도착합니다.',
    hold: '레코드 B도 복제되었지만 ACK는 아직 프로듀서에 도착하지 않았습니다.',
    kill: '브로커 1이 종료되어 ACK가 유실됩니다. 프로듀서는 B를 브로커 2에 재전송합니다.',
    retry: '브로커 2는 다시 저장하지 않고 원래 오프셋({offset})을 반환합니다.',
  },
  checks: {
    replicated: '장애 전의 하이 워터마크(오프셋)',
    leader: '장애 후의 리더(브로커 ID)',
    duplicates: '새 리더가 중복으로 감지한 배치 수',
    offset: 'B의 send()가 반환한 오프셋',
    consumed: '컨슈머가 읽은 레코드',
  },
  question: {
    prompt: '브로커 2는 이 프로듀서의 쓰기를 처리한 적이 없습니다. 재전송된 B를 어떻게 처리할까요?',
    options: {
      once: {
        label: '저장하지 않고 ACK만 보낸다',
        reason: '브로커 2는 복제한 배치에서 이 프로듀서의 최근 시퀀스 번호를 읽어 두었습니다.',
      },
      twice: {
        label: '다시 저장한다',
        reason: '멱등성을 꺼서 배치에 시퀀스 번호가 없을 때만 그렇습니다.',
      },
      error: {
        label: '모르는 PID라서 거부한다',
        reason: '브로커 2가 복제한 모든 배치에 PID가 들어 있습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
