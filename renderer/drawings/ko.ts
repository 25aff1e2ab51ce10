import type { drawingsEn } from './en.ts';

/** Korean text for glyphs, partition lanes and the epoch history. */
export const drawingsKo: Record<keyof typeof drawingsEn, string> = {
  'glyph.plain': '일반',
  'glyph.open': '진행 중',
  'glyph.committed': '커밋됨',
  'glyph.aborted': '중단됨',
  'glyph.marker-commit': 'COMMIT 마커',
  'glyph.marker-abort': 'ABORT 마커',
  'glyph.rejected': '거부됨',
  'glyph.duplicate': '중복',
  'glyph.gap': '오프셋 갭',
  'glyph.notStarted': '시작 전',
  'glyph.starting': '시작하는 중',
  'glyph.running': '실행 중',
  'glyph.frozen': '일시 정지됨',
  'glyph.fenced': '펜싱됨',
  'glyph.dead': '종료됨',
  'glyph.holds': '성립',
  'glyph.depends': '버전에 따라 다름',
  'glyph.fails': '성립하지 않음',
  'glyph.inconclusive': '판단 불가',
  'glyph.contradicted': 'Kafka 동작과 다름',
  'glyph.observed': '관찰만',
  'glyph.notRun': '실행 전',
  'glyph.waiting': '대기 중',

  'lane.received': '{from, select, start {실습 컨슈머 수신 건수} other {@{from}부터 수신}}',
  'lane.consumerFailed': '읽기 실패, 재시도 중',
  'lane.consumerName':
    '{partition}, 실습 컨슈머 {isolation}, {from, select, start {} other {오프셋 {from}부터 }}{count, select, reading {아직 읽는 중} failed {읽기 실패, 재시도 중} other {{count}건 수신}}{lso, select, none {} other {, LSO {lso}에서 대기}}',
  'lane.consumersHint':
    '실습에 내장된 두 컨슈머가 받은 레코드 수입니다. 직접 연결한 애플리케이션의 컨슈머와는 무관합니다.',
  'lane.offset': '오프셋',
  'lane.member': '{role, select, consumer {컨슈머 {name}} processor {프로세서 {name}} other {{name}}}',
  'lane.group': '그룹 {groupId}',
  'lane.notAssigned': '미할당',
  'lane.noCommit': '커밋된 오프셋 없음',
  'lane.committed': '커밋된 오프셋 {offset}',
  'lane.lag': '랙 {lag}',
  'lane.fromProducer': '{writer} 전송',
  'lane.bytesOnDisk': '{size} 저장됨',
  'lane.from': '오프셋 {offset}부터',
  'lane.waitsAt': 'LSO {offset}에서 대기',
  'lane.skips': '건너뜀',
  'lane.notAppended': '기록되지 않음',
  'lane.injectedFault': '주입된 장애',
  'lane.writerEpoch': '{writer}, 에포크 {epoch}',
  'lane.writerEpochShort': '{writer}, e{epoch}',
  'lane.rejectedEpoch': '{writer}, 에포크 {epoch} < {current}',
  'lane.rejectedShort': '오류 {code}',
  'lane.moreLines': '+{count}',
  'lane.moreRejected': '외 {count, number}건 거부',
  'lane.name': '{partition}, LSO {lso}, HW {hw}, LEO {leo}',
  'lane.cellName':
    '{partition}, 오프셋 {offset}, {verdict}, {hasKey, select, yes {키 {key}} other {키 없음}}{hasWriter, select, yes {, {writer} 에포크 {epoch}} other {}}',
  'lane.markerName':
    '{partition}, 오프셋 {offset}, {verdict}, {writer} 에포크 {epoch}, 코디네이터 에포크 {coordinatorEpoch}',
  'lane.rejectedName':
    '{partition}, 오류 {code}번으로 거부됨, 기록되지 않음, {hasCount, select, yes {레코드 {count}개} other {읽을 수 없는 배치}}, {writer}{epoch, select, none {} other { 에포크 {epoch}}}{current, select, none {} other {, 현재 에포크 {current}}}{isInjected, select, yes {, 주입된 장애} other {}}{earlier, select, 0 {} other {, 외 {earlier}건 거부}}',
  'lane.writer': 'PID {pid}',

  'term.LSO':
    'LSO(last stable offset): 진행 중인 가장 오래된 트랜잭션의 첫 오프셋이며, 진행 중인 트랜잭션이 없으면 HW와 같습니다. read_committed는 그 직전까지만 읽습니다.',
  'term.HW':
    'HW(하이 워터마크): 복제가 끝난 마지막 레코드의 다음 오프셋입니다. 컨슈머는 그 직전까지만 읽습니다.',
  'term.LEO': 'LEO(로그 끝 오프셋): 다음 레코드가 기록될 오프셋입니다.',

  'fencing.newInstance': '{by:이/가} {fenced:을/를} 펜싱했습니다',
  'fencing.sameName': '{by:이/가} 이전 인스턴스를 펜싱했습니다',
  'fencing.timeout': '{fenced}의 트랜잭션이 타임아웃되었습니다',

  'epochHistory.initTransactions': '{process} initTransactions',
  'epochHistory.endTxnCommit': '{process} EndTxn 커밋',
  'epochHistory.endTxnAbort': '{process} EndTxn 중단',
  'epochHistory.fence': '펜싱, 중단',
  'epochHistory.timeout': '타임아웃, 중단',
  'epochHistory.producerIdRotated': '프로듀서 ID 교체',
  'epochHistory.unknown': '원인을 알 수 없음',
  'epochHistory.entryName':
    '에포크 {epoch}, {cause}{holders, select, none {} other {, 사용한 프로듀서: {holders}}}',
  'epochHistory.folded': '… 에포크 {count, number}개 생략',
  'epochHistory.earlierProducerId': 'PID {producerId}, 에포크 {count, number}개',
  'epochHistory.name': '에포크 이력',
  'epochHistory.unknownClient': '클라이언트',
};
