import type { clientsEn } from './en.ts';

/** Korean text for consumers, processors and external clients. */
export const clientsKo: Record<keyof typeof clientsEn, string> = {
  'member.add.consumer': '컨슈머 추가',
  'member.add.processor': '프로세서 추가',
  'member.about.consumer':
    'group.id가 같은 컨슈머는 파티션을 나누어 읽습니다. 새 그룹은 가장 오래된 오프셋부터 읽습니다.',
  'member.about.processor':
    '프로세서는 입력 토픽의 레코드를 읽어 값에 “done” 접두사를 붙인 뒤 출력 토픽에 쓰는 클라이언트입니다.',
  'member.start': '시작',
  'member.input': '입력 토픽',
  'member.output': '출력 토픽',
  'member.newTopic': '이 토픽은 새로 만들어집니다.',
  'member.sameTopic': '출력 토픽은 입력 토픽과 달라야 합니다.',
  'member.invalidGroup': 'group.id를 1~200자로 입력하세요.',
  'member.guarantee': '전송 보장 방식',
  'member.exactlyOnce': '정확히 한 번(트랜잭션)',
  'member.atLeastOnce': '적어도 한 번',
  'member.commitMode': '커밋 시점',
  'member.commitMode.auto': 'poll()마다 자동',
  'member.commitMode.manual': '수동',
  'member.commitHint':
    '수동 커밋을 선택하면 오프셋을 커밋하기 전에 프로세스를 일시 정지하거나 강제 종료해 볼 수 있습니다.',
  'hint.brokerDown': '브로커를 기다리는 중입니다.',
  'hint.wouldFence': '재시작하면 새 인스턴스를 펜싱합니다.',
  'hint.bufferLost': 'ACK를 받지 못한 레코드 {count, number}개가 버퍼와 함께 사라졌습니다.',
  'hint.leftOpen': '재시작하면 열린 트랜잭션이 중단됩니다.',
  'hint.noHeartbeats': '그룹은 session.timeout.ms(10초)가 지나야 파티션을 다시 할당합니다.',
  'hint.fatalReplaced': '{error}: 치명적 오류입니다. 강제 종료하고 새 인스턴스를 사용하세요.',
  'hint.fatal': '{error}: 치명적 오류입니다. 강제 종료한 뒤 재시작하세요.',
  'hint.callRetried':
    '{call, select, commit {커밋} other {중단}} 호출이 타임아웃되어 프로듀서는 결과를 알 수 없습니다. 재시도하는 중…',
  'hint.callTimedOut':
    '{call, select, commit {커밋} other {중단}} 호출이 타임아웃되어 프로듀서는 결과를 알 수 없습니다. {call, select, commit {커밋} other {중단}}을 다시 누르세요.',
  'hint.replaced': '이 에포크로는 새 레코드를 커밋할 수 없습니다.',
  'hint.timedOutV1':
    'TV1에서는 타임아웃 후에 트랜잭션을 중단하려 해도 치명적 오류가 납니다. 강제 종료한 뒤 재시작하세요.',
  'hint.timedOutV2': '트랜잭션이 타임아웃되었습니다. 중단을 누르면 새 에포크로 계속 실행됩니다.',
  'hint.mustAbort': '트랜잭션이 실패했습니다. 중단을 누르세요.',
  'hint.pending': '레코드 {count, number}개가 버퍼에서 대기 중입니다.',
  'hint.endWaits': '레코드 {count, number}개의 ACK를 기다리느라 EndTxn을 아직 보내지 않았습니다.',
  'hint.queued': '레코드 {queued, number}개가 대기 중인 메시지 뒤에서 차례를 기다립니다.',
  'hint.unacknowledged': '레코드 {count, number}개의 ACK를 아직 받지 못했습니다.',
  'hint.begun': '프로듀서만 트랜잭션을 진행 중입니다. 코디네이터에는 열린 트랜잭션이 없습니다.',
  'hint.noTopic': '입력 토픽을 만들면 이어서 읽습니다.',
  'hint.joining': '그룹에 참여하는 중…',
  'hint.findingOffsets':
    '그룹의 오프셋을 기다리는 중입니다. 열린 트랜잭션 때문에 오프셋이 확정되지 않았을 수 있습니다.',
  'hint.otherVersion':
    '아직 TV{version}로 동작합니다. 강제 종료한 뒤 재시작하면 TV{selected} 설정이 적용됩니다.',
  'hint.lag': '그룹의 랙: 오프셋 {lag, number}개(마커 포함)',
  'member.offsets': '파티션별 오프셋',
  'member.partition': '파티션',
  'member.position': '현재 위치',
  'member.committed': '커밋된 오프셋',
  'member.lag': '랙',
  'member.notAssigned': '미할당',
  'member.received': '받은 레코드 {count, number}개(최신순)',
  'member.offset': '오프셋',
  'member.key': '키',
  'member.value': '값',
  'member.redelivered': '재수신',
  'member.consumerId': '컨슈머',
  'member.osProcess': 'OS 프로세스',
  'member.software': '라이브러리',
  'member.noSoftware': '클라이언트가 보고하지 않음',
  'member.topics': '토픽',
};
