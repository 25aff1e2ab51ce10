import type { storyEn } from './en.ts';

/** Korean text for the narration of stories. */
export const storyKo: Record<keyof typeof storyEn, string> = {
  'story.subject':
    '{role, select, producer {프로듀서 } consumer {컨슈머 } processor {프로세서 } other {}}{client}',

  'caption.ready': '프로듀서 A를 시작하기 전의 로그',
  'caption.ready.detail':
    'A와 B는 {topic} 토픽에 주문을 트랜잭션으로 쓰는 한 서비스의 인스턴스이며, 같은 transactional.id({transactionalId})를 씁니다.',
  'caption.open':
    '{hasCommitted, select, true {{producer}가 첫 트랜잭션을 커밋하고 두 번째 트랜잭션을 열었습니다.} other {{producer}가 트랜잭션을 열었습니다.}}',
  'caption.restarted': '{producer}가 같은 transactional.id로 재시작해 이전 에포크가 펜싱되었습니다.',
  'caption.takenOver':
    '{producer}가 같은 transactional.id로 {hasAborted, select, true {시작하자 열려 있던 트랜잭션이 중단되었습니다} other {시작했습니다}}.',
  'caption.resent': '중단된 트랜잭션의 주문을 {producer}가 다시 보내고 커밋했습니다.',
  'caption.resent.sender':
    '중단된 레코드를 Kafka가 다시 보내 주지는 않습니다. 애플리케이션이 직접 새 트랜잭션으로 주문을 다시 보냈습니다.',
  'caption.resent.consumer': 'read_committed 컨슈머는 중단된 레코드를 건너뛰므로 주문을 한 번씩만 받습니다.',
  'caption.zombie':
    '{producer}가 {hasTimedOut, select, true {타임아웃 뒤에도 이전 에포크로 계속 실행되었습니다} other {이전 에포크를 가진 채 깨어나 좀비가 되었습니다}}.',
  'caption.clientError': '클라이언트에서 {exception} 오류가 발생했습니다.',
  'caption.abortedByInit': 'ABORT 마커는 오프셋 {abortOffset}에 기록되었습니다.',
  'caption.commitKeptEpoch': '커밋 뒤에도 에포크는 그대로 {commitEpoch}입니다.',
  'caption.commitRaisedEpoch': '커밋하면서 에포크가 {commitEpoch:으로/로} 올랐습니다.',
};
