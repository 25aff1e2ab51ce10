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
  'figure.delivery.verdict': '{count, plural, =0 {중복 전달 없음} other {{keys} 중복 전달}}',
  'figure.lanes': '파티션',
  'figure.noPartitions': '아직 토픽이 없습니다.',
  'figure.currentEpoch': '현재 에포크',
  'figure.producers': '프로듀서',
  'figure.producerName': '프로듀서 {id}',
  'figure.coordinator': '코디네이터',
  'batches.stickyFilling':
    '{event, select, sent {{subject:이/가} 레코드 {count, number}개짜리 배치를 보냈습니다.} closed {다음 레코드가 들어가지 않아 {subject:이/가} 레코드 {count, number}개짜리 배치를 닫고 새 배치를 시작했습니다.} other {{subject}의 {partition}번 파티션 배치에 레코드 {count, number}개가 있습니다.}} {partition}번 파티션에 지금까지 {bytes, number} B를 할당했습니다. 파티셔너는 batch.size({batchSize, number} B)만큼 할당할 때마다 파티션을 무작위로 다시 고릅니다. 덜 찬 배치가 있으면 최대 {maxBytes, number} B까지 선택을 미룹니다. 같은 파티션이 뽑힐 수도 있습니다.',
  'batches.stickySwitched':
    '{subject:이/가} {partition}번 파티션에 {bytes, number} B를 할당한 뒤 {next}번 파티션으로 옮겼습니다. 파티셔너는 배치가 아니라 바이트를 셉니다. batch.size의 두 배({maxBytes, number} B)에 이르면 배치가 덜 찼어도 파티션을 다시 고르고, 남은 배치는 linger.ms가 지나야 전송됩니다.',
};
