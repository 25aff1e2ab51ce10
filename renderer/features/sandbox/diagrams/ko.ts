import type { diagramsEn } from './en.ts';

/** Korean text that the diagrams share. */
export const diagramsKo: Record<keyof typeof diagramsEn, string> = {
  'diagram.showTable': '표',
  'diagram.showDiagram': '다이어그램',
  'keys.diagramTable': '다이어그램과 표 전환',
  'figure.fencing': '프로듀서, 코디네이터와 로그',
  'figure.delivery': '프로듀서, 로그, 전달된 레코드',
  'figure.delivery.open': '트랜잭션 진행 중',
  'figure.delivery.committed': '커밋 성공',
  'figure.delivery.aborted': '트랜잭션 중단됨',
  'figure.delivery.writeRejected': '펜싱됨: 쓰기 거부',
  'figure.delivery.fenced': '펜싱됨: 커밋 불가',
  'figure.delivery.killed': '강제 종료, {outcome}',
  'figure.delivery.repeat': '중복',
  'figure.delivery.nothing': '받은 레코드 없음',
  'figure.delivery.idempotent': '멱등성 켜짐',
  'figure.delivery.notIdempotent': '멱등성 꺼짐',
  'figure.delivery.others': '+ 결과가 다른 파티션 {count}개',
  'figure.delivery.records': '레코드 {count, number}개{isLowerBound, select, true { 이상} other {}}',
  'figure.delivery.verdict.received': '{count, plural, =0 {전달된 레코드 없음} other {레코드 #개 전달}}',
  'figure.delivery.verdict.lost': '{count, plural, =0 {ACK를 받은 레코드의 유실 없음} other {{keys} 유실}}',
  'figure.delivery.verdict.endedLate':
    '{count, plural, =0 {지연된 EndTxn의 영향 없음} other {지연된 EndTxn으로 종료됨: {keys}}}',
  'figure.delivery.verdict.repeated': '{count, plural, =0 {중복 전달 없음} other {{keys} 중복 전달}}',
  'figure.lanes': '파티션',
  'figure.noPartitions': '아직 토픽이 없습니다.',
  'figure.currentEpoch': '현재 에포크',
  'figure.producers': '프로듀서',
  'figure.producerName': '프로듀서 {id}',
  'figure.coordinator': '코디네이터',
};
