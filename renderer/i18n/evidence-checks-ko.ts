import type { SnapshotCheckKey } from '#core/lab-api/views/snapshot-views.ts';

/** What is said of a pack before it is written and when it is opened, in Korean. */
export const evidenceChecksKo: { readonly [K in SnapshotCheckKey]: string } = {
  'evidence.check.oneTurn': '파티션 {partitions, number}개를 같은 시점에 캡처한 스냅샷입니다.',
  'evidence.check.closedInOrder': '브로커가 정상 종료되었습니다. 세그먼트를 그대로 복사합니다.',
  'evidence.check.notClosedInOrder':
    '비정상 종료된 디렉터리입니다. 로그는 마지막 정상 배치까지 포함되며, 인덱스는 브로커가 시작할 때 다시 만듭니다.',
  'evidence.check.openTransactions':
    '이 시점에 트랜잭션 {count, number}개가 열려 있으며, 로그 스냅샷에서도 열린 채로 남습니다.',
  'evidence.check.decidedTransactions':
    '트랜잭션 {count, number}개는 결과가 정해졌지만 마커가 일부 없습니다({ids}). 이 로그로 브로커를 시작하면 마커가 추가되고, read_committed 컨슈머는 커밋된 레코드만 받습니다.',
  'evidence.check.unknownTransactionalId': 'transactional.id {transactionalId:을/를} 찾을 수 없습니다.',
  'evidence.check.unknownTopic': '토픽 {topic:이/가} 없습니다.',
  'evidence.check.damagedFile': '손상된 {file} 파일을 그대로 포함합니다: {reason}.',
  'evidence.check.damage': '손상된 상태로 포함된 파일: {file}: {reason}. {starts}',
  'evidence.check.damageNotListed': '{partition}: 손상된 곳이 {count, number}곳 더 있습니다.',
  'evidence.check.topicIdMade':
    '{topic}에 토픽 ID가 없습니다. 최신 브로커에 필요하므로 토픽 이름으로 생성합니다.',
  'evidence.check.cutTail': '{file}: 마지막 정상 배치 뒤의 {bytes, number}바이트는 제외됩니다: {reason}.',
  'evidence.check.segmentsLeftOut':
    '{partition}: Kafka의 로그 복구와 마찬가지로 손상된 세그먼트 뒤의 세그먼트 {segments, number}개는 제외됩니다.',
  'evidence.check.recordsEnd':
    '레코드는 로그가 손상된 곳인 {file}의 {position}번 바이트에서 끝납니다: {reason}.',
  'evidence.check.leftOut': '{file:은/는} 제외됩니다: {reason}.',
  'evidence.check.framesForgotten': '요청 {count, number}개의 바이트는 더는 보관되어 있지 않습니다.',
  'evidence.check.timelineForgotten': '오래된 타임라인 이벤트는 보관 한도를 넘어 삭제되었습니다.',
  'evidence.check.onlyLogs': '로그 디렉터리로 만든 스냅샷에는 타임라인과 요청이 없습니다.',
  'evidence.check.roomEnough':
    '디스크 공간이 충분합니다. 압축 전 크기는 {neededBytes, number}바이트, 여유 공간은 {freeBytes, number}바이트입니다.',
  'evidence.check.roomMissing':
    '디스크 공간이 부족합니다. 압축 전 크기는 {neededBytes, number}바이트, 여유 공간은 {freeBytes, number}바이트입니다.',
  'evidence.check.checksumsAgree': '아카이브 검증 완료: 파일 {files, number}개의 체크섬이 일치합니다.',
};
