import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C44: {
      statement: 'If the leader fails, an acknowledged record can be lost with acks=1 but not with acks=all.',
      note: 'acks=all waits for the in-sync replicas (ISR), so it needs min.insync.replicas of 2 or more to guarantee a second copy. Sequence numbers, commit decisions and producer epochs are replicated in the same way and also survive a failover.',
      misconceptions: [
        {
          status: 'false',
          check: 'lost',
          statement: 'With acks=1, an acknowledged record is not lost.',
          note: 'The leader sends the ACK without waiting for a copy. If the leader fails before a follower copies it, it is lost.',
        },
      ],
    },
  },
  title: 'acks and a leader failure',
  checks: {
    acknowledged: 'acks=1: result of send() for D, which only the leader has',
    leader: ['acks=1: leader after the failure', 'broker {value}'],
    reused: "acks=1: records in the new leader's log",
    truncated: 'acks=1: offset to which broker 1 truncated its log',
    lost: 'acks=1: records consumed, of the acknowledged A to E',
    unacknowledged: 'acks=all: Produce responses for D while replication is held',
    retried: 'acks=all: result of send() for D, after a retry',
    kept: 'acks=all: records consumed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C44: {
      statement:
        '리더에 장애가 나면 acks=1에서는 ACK를 받은 레코드도 유실될 수 있지만, acks=all에서는 유실되지 않습니다.',
      note: 'acks=all은 ISR에 속한 레플리카만 기다리므로, 사본을 2개 이상 보장하려면 min.insync.replicas가 2 이상이어야 합니다. 시퀀스 번호, 커밋 결정, 프로듀서 에포크도 같은 방식으로 복제되어 페일오버 뒤에도 유지됩니다.',
      misconceptions: [
        {
          status: 'false',
          check: 'lost',
          statement: 'acks=1이면 ACK를 받은 레코드는 유실되지 않습니다.',
          note: 'ACK를 보내는 시점에는 레코드가 리더에만 저장되어 있을 수 있습니다. 팔로워가 복제하기 전에 리더가 죽으면 유실됩니다.',
        },
      ],
    },
  },
  title: 'acks와 리더 장애',
  checks: {
    acknowledged: 'acks=1: 리더에만 저장된 D의 send() 결과',
    leader: ['acks=1: 장애 후의 리더', '브로커 {value}'],
    reused: 'acks=1: 새 리더의 로그에 있는 레코드',
    truncated: 'acks=1: 브로커 1이 로그를 잘라 낸 오프셋',
    lost: 'acks=1: ACK를 받은 A~E 중 컨슈머가 읽은 레코드',
    unacknowledged: 'acks=all: 복제 보류 중 D에 대한 Produce 응답 수',
    retried: 'acks=all: 재전송된 D의 send() 결과',
    kept: 'acks=all: 컨슈머가 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
