import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C44: {
      statement: 'If the leader fails, an acknowledged record can be lost with acks=1 but not with acks=all.',
      short: 'acks=all survives a leader failure',
      note: 'acks=all waits for the in-sync replicas (ISR), so it needs min.insync.replicas of 2 or more to guarantee a second copy. Sequence numbers, commit decisions and producer epochs are replicated in the same way and also survive a failover.',
    },
  },
  title: 'acks and a leader failure',
  intro:
    'A partition has a replica on each of three brokers. Its leader is killed before the followers have fetched the latest record. This happens once with acks=1 and once with acks=all.',
  result: 'With acks=1, record D was acknowledged and then lost. acks=all kept it.',
  cause:
    'With acks=1 the leader responds before its followers have the record, so the producer has no reason to retry.',
  observation:
    'send() {outcome, select, NONE {succeeded} other {failed with {outcome}}} for D. A consumer receives {consumed}.',
  keywords: [
    'replication',
    'data loss',
    'durability',
    'leader election',
    'truncation',
    'high watermark',
    'ISR',
  ],
  panels: { leader: { title: 'First failure' }, all: { title: 'Repeated with acks=all' } },
  stepLabels: {
    replicate: 'Send A, B, C',
    hold: 'Send D',
    kill: 'Kill broker 1',
    restart: 'Start broker 1',
    holdAll: 'acks=all',
    killAll: 'Kill again',
  },
  steps: {
    replicate: 'Broker 1 is the leader. Both followers fetch A, B and C from it.',
    hold: 'Replication is held. The leader stores D and acknowledges it at once.',
    kill: 'Broker 2 becomes the leader. It never received D, so it writes E at offset 3.',
    restart: 'Broker 1 returns as a follower and truncates the only copy of D.',
    holdAll: 'With acks=all, the leader stores D but withholds the ACK.',
    killAll: 'Broker 1 is killed. The producer has no ACK, so it resends D to broker 2.',
  },
  checks: {
    acknowledged: 'acks=1: error from send() for D',
    leader: 'acks=1: leader after the failure (broker ID)',
    reused: "acks=1: records in the new leader's log",
    truncated: 'acks=1: offset to which broker 1 truncated its log',
    lost: 'acks=1: records consumed',
    unacknowledged: 'acks=all: Produce responses for D while replication is held',
    retried: 'acks=all: error from send() for D',
    kept: 'acks=all: records consumed',
  },
  question: {
    prompt: 'The producer has the ACK for D. Broker 1 is killed and later restarted. What happens to D?',
    options: {
      kept: {
        label: 'Broker 1 restores it',
        reason:
          "A returning broker is a follower. It removes every record that is not in the new leader's log.",
      },
      resent: { label: 'The producer resends it', reason: 'The producer discarded D when the ACK arrived.' },
      lost: { label: 'It is lost', reason: 'Only broker 1 had D, and the new leader wrote E at its offset.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C44: {
      statement:
        '리더에 장애가 나면 acks=1에서는 ACK를 받은 레코드도 유실될 수 있지만, acks=all에서는 유실되지 않습니다.',
      short: 'acks=all은 리더 장애에도 유실 없음',
      note: 'acks=all은 ISR에 속한 레플리카만 기다리므로, 사본을 2개 이상 보장하려면 min.insync.replicas가 2 이상이어야 합니다. 시퀀스 번호, 커밋 결정, 프로듀서 에포크도 같은 방식으로 복제되어 페일오버 뒤에도 유지됩니다.',
    },
  },
  title: 'acks와 리더 장애',
  intro:
    '파티션 하나를 브로커 3대에 복제합니다. 팔로워가 마지막 레코드를 가져가기 전에 리더를 강제 종료합니다. acks=1과 acks=all로 한 번씩 실행합니다.',
  result: 'acks=1에서는 ACK를 받은 D가 유실되었고, acks=all에서는 보존되었습니다.',
  cause: 'acks=1이면 리더가 복제 전에 응답하므로, 프로듀서는 성공한 것으로 보고 재전송하지 않습니다.',
  observation:
    'D의 send()는 {outcome, select, NONE {성공했습니다} other {{outcome} 오류로 실패했습니다}}. 컨슈머가 받은 레코드는 {consumed}입니다.',
  keywords: ['복제', '리플리케이션', '데이터 유실', '내구성', '리더 선출', '하이 워터마크', '페일오버'],
  panels: { leader: { title: '첫 번째 장애' }, all: { title: 'acks=all로 반복' } },
  stepLabels: {
    replicate: 'A, B, C 전송',
    hold: 'D 전송',
    kill: '리더 강제 종료',
    restart: '브로커 1 시작',
    holdAll: 'acks=all',
    killAll: '다시 강제 종료',
  },
  steps: {
    replicate: '브로커 1이 리더입니다. 두 팔로워가 A, B, C를 복제합니다.',
    hold: '복제를 보류합니다. 리더는 D를 저장하고 바로 ACK를 보냅니다.',
    kill: '새 리더인 브로커 2에는 D가 없으므로 오프셋 3에 E를 씁니다.',
    restart: '브로커 1이 팔로워로 돌아와 하나뿐인 D를 로그에서 잘라 냅니다.',
    holdAll: 'acks=all이면 리더는 D를 저장해도 복제 전에는 ACK를 보내지 않습니다.',
    killAll: '브로커 1이 종료되자, ACK를 받지 못한 프로듀서가 D를 브로커 2에 재전송합니다.',
  },
  checks: {
    acknowledged: 'acks=1: D의 send() 오류',
    leader: 'acks=1: 장애 후의 리더(브로커 ID)',
    reused: 'acks=1: 새 리더의 로그에 있는 레코드',
    truncated: 'acks=1: 브로커 1이 로그를 잘라 낸 오프셋',
    lost: 'acks=1: 컨슈머가 읽은 레코드',
    unacknowledged: 'acks=all: 복제 보류 중 D에 대한 Produce 응답 수',
    retried: 'acks=all: D의 send() 오류',
    kept: 'acks=all: 컨슈머가 읽은 레코드',
  },
  question: {
    prompt: '프로듀서는 D의 ACK를 받았습니다. 브로커 1을 강제 종료했다가 다시 시작하면 D는 어떻게 될까요?',
    options: {
      kept: {
        label: '브로커 1이 복구한다',
        reason: '돌아온 브로커는 팔로워가 되어, 새 리더의 로그에 없는 레코드를 지웁니다.',
      },
      resent: { label: '프로듀서가 재전송한다', reason: '프로듀서는 ACK를 받은 뒤 D를 버퍼에서 지웠습니다.' },
      lost: { label: '유실된다', reason: 'D는 브로커 1에만 있었고, 새 리더는 그 오프셋에 E를 썼습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
