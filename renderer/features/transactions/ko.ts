import type { transactionsEn } from './en.ts';

/** Korean text for the transactions screen. */
export const transactionsKo: Record<keyof typeof transactionsEn, string> = {
  'transactions.summary':
    '{partitions, plural, =0 {} other {코디네이터 파티션 #개에 }}transactional.id {ids, number}개',
  'transactions.list': 'transactional.id 목록',
  'transactions.match.epoch': 'PID와 에포크로 찾은 트랜잭션 하나',
  'transactions.match.time': 'PID, 에포크, 마커의 타임스탬프로 찾은 트랜잭션 하나',
  'transactions.match.open': '이 PID와 에포크로 진행 중인 트랜잭션',
  'transactions.match.ambiguous': '에포크와 타임스탬프로는 이 트랜잭션을 특정할 수 없음',
  'transactions.match.notFound': '일치하는 상태 레코드 없음(컴팩션으로 삭제되었을 수 있음)',
  'transactions.match.unsearched': 'transactional.id나 트랜잭션 결과를 알 수 없어 검색하지 않음',
  'transactions.match.unavailable': '상태 로그를 읽을 수 없음',
  'transactions.showingAll': '{match}, 전체 표시',
  'transactions.allRecords': '모든 레코드 보기',
  'transactions.latestRecords': '최근 상태 레코드 {count, number}개. 이전 레코드는 로그 탭에서 확인하세요',
  'transactions.recordsSub': '디코딩한 상태 레코드, 최신순',
  'transactions.noSelection': 'transactional.id를 선택하면 해당 __transaction_state 레코드를 볼 수 있습니다.',
  'transactions.noRecentRecords':
    '상태 레코드를 찾지 못했습니다. 원격 클러스터에서는 최근 레코드만 검색합니다.',
  'transactions.empty': '아직 트랜잭션이 없습니다',
  'transactions.empty.body':
    'transactional.id가 있는 프로듀서가 initTransactions를 호출하면 이 목록에 표시됩니다.',
  'transactions.openFor': '{age}초(제한 {timeout}초)',
  'transactions.noLabProcess': '실습 프로세스 없음',
  'transactions.tombstone': '툼스톤',
  'transactions.version': '스키마 v{version}{protocol, select, 0 {} other {, 트랜잭션 버전 {protocol}}}',
  'transactions.col.state': '상태',
  'transactions.col.openFor': '경과 / 타임아웃',
  'transactions.col.note': '비고',
  'transactions.col.version': '스키마 버전',
  'transactions.note.blocksLso': '{partition}의 LSO를 {offset}에 고정',
  'transactions.note.empty': '이 에포크에서는 아직 트랜잭션 없음',
  'transactions.note.abortedByTimeout': '타임아웃으로 중단',
  'transactions.note.abortedByFence': 'InitProducerId 요청으로 중단됨',
  'transactions.note.prepare': '마커 확인 대기 중',
  'transactions.note.paused': '이 ID의 프로듀서가 일시 정지됨',
  'transactions.seconds': '{age}초',

  'inspector.transaction.openFor': '{age}초 경과, 타임아웃 {timeout}초',
  'inspector.transaction.countdown':
    '타임아웃이 지나도 트랜잭션이 끝나지 않으면 다음 주기 검사에서 코디네이터가 에포크를 올리고 트랜잭션을 중단합니다.',
  'inspector.transaction.pidEpoch': 'PID, 현재 에포크',
  'inspector.transaction.updatedAt': '마지막 변경',
  'inspector.transaction.rules':
    '{version, select, 2 {트랜잭션 버전 2(KIP-890)} other {트랜잭션 버전 0 또는 1(KIP-890 이전)}}',
  'inspector.transaction.protocol': '클라이언트 프로토콜',
  'inspector.epoch': '에포크 {epoch}',
  'inspector.epoch.heldBy': '마지막으로 사용한 프로듀서',
  'inspector.epoch.initTransactions':
    '{process:이/가} InitProducerId로 이 에포크를 발급받았습니다. 프로듀서는 initTransactions()를 호출할 때와 일부 오류에서 복구할 때 이 요청을 보냅니다.',
  'inspector.epoch.endTxnCommit':
    '{process:이/가} 커밋했습니다. EndTxn v5는 트랜잭션마다 에포크를 올리므로, 이전 트랜잭션의 쓰기 요청이 뒤늦게 도착하면 거부됩니다.',
  'inspector.epoch.endTxnAbort':
    '{process:이/가} 트랜잭션을 중단했습니다. EndTxn v5는 트랜잭션마다 에포크를 올립니다.',
  'inspector.epoch.fence':
    '트랜잭션이 열려 있을 때 InitProducerId 요청이 도착했습니다. 같은 ID의 새 프로듀서가 시작할 때 이런 일이 생깁니다. 코디네이터가 ABORT 마커를 쓰려고 올린 에포크이며, 어느 프로듀서에게도 발급되지 않았습니다.',
  'inspector.epoch.timeout': '코디네이터가 타임아웃된 트랜잭션을 중단하려고 에포크를 올렸습니다.',
  'inspector.epoch.producerIdRotated':
    '에포크가 최댓값에 도달해 새 프로듀서 ID가 발급되었습니다. 에포크는 0부터 다시 시작합니다.',
  'inspector.epoch.unknown': '에포크가 올라간 원인이 기록되어 있지 않습니다.',
};
