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
    '수동 커밋을 선택하면 커밋하기 전에 프로세스를 일시 정지하거나 강제 종료해 볼 수 있습니다.',
  'member.status.dead': '컨슈머를 재시작하면 커밋된 오프셋부터 이어서 읽습니다.',
  'member.status.deadInTransaction':
    '트랜잭션이 아직 열려 있습니다. 재시작하면 이를 중단하고 같은 입력을 다시 처리합니다.',
  'member.status.failed':
    '프로세서의 프로듀서에 치명적 오류가 발생했습니다. 프로세서를 강제 종료한 뒤 재시작하세요.',
  'member.status.oldEpoch':
    '프로세서가 이전 에포크를 사용하고 있어 브로커가 커밋을 거부합니다. 프로세서를 강제 종료한 뒤 재시작하세요.',
  'member.status.paused':
    '일시 정지된 컨슈머는 하트비트를 보내지 않습니다. 10초 뒤 그룹이 파티션을 다시 할당합니다.',
  'member.status.brokerDown': '브로커가 시작되기를 기다리는 중입니다.',
  'member.status.noTopic': '입력 토픽이 없습니다. 토픽을 만들면 이어서 읽습니다.',
  'member.status.joining': '그룹에 참여하는 중…',
  'member.status.unassigned': '그룹에서 할당받은 파티션이 없습니다.',
  'member.status.findingOffsets':
    '그룹의 커밋된 오프셋을 조회하는 중입니다. 오프셋을 커밋 중인 트랜잭션이 있으면 끝날 때까지 기다립니다.',
  'member.status.inTransaction':
    '출력 레코드와 컨슈머 오프셋을 담은 트랜잭션이 열려 있습니다. 커밋하거나 프로세서를 강제 종료해 보세요.',
  'member.status.uncommitted': '재시작하면 마지막 커밋 이후의 레코드를 다시 읽습니다.',
  'member.status.polling': '새 레코드를 기다리는 중입니다.',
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
