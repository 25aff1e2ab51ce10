import type { replayPageEn } from './en.ts';

/** Korean text for the exported replay page. */
export const replayPageKo: { readonly [K in keyof typeof replayPageEn]: string } = {
  'page.title.fencing': 'Kafka가 트랜잭션 프로듀서를 펜싱하는 과정',
  'page.title.recovery': '프로듀서가 멈추면 Kafka 트랜잭션에 일어나는 일',
  'page.title.story': '단계별로 보는 Kafka 실행 기록',
  'page.title.logs': 'Kafka 파티션',
  'page.description.demo':
    '실제 실행 기록입니다. 프로듀서는 transactional.id에 지정한 이름으로 트랜잭션을 열어 레코드를 쓰고, 브로커 안의 코디네이터가 그 트랜잭션을 관리합니다.',
  'page.otherLanguage': 'English',
  'page.darkTheme': '어두운 테마',
  'page.program': '프로그램',
  'page.report': '보고서',
  'page.logs.headline': '내보낸 시점의 파티션',
  'page.logs.noHistory': '이 소스에는 실행 기록이 없어 재생할 단계가 없습니다.',
  'page.logs.noSteps': '이 실행의 단계는 파일에 들어 있지 않습니다.',
  'page.otherLogs.headline': '내보낸 시점의 나머지 토픽',
  'page.otherLogs': '레코드는 있지만 이 리플레이의 단계에는 나오지 않는 토픽입니다.',
  'page.legend.epochs':
    '프로듀서 카드는 프로듀서의 에포크를 현재 에포크와 비교해 보여 줍니다. e1은 에포크 1을 뜻합니다.',
  'page.closeDetails': '상세 정보 닫기',
  'page.term.partition':
    '파티션: 토픽을 나누는 단위로, 레코드가 순서대로 쌓이는 로그입니다. 오프셋은 그 안에서의 위치입니다.',
  'page.term.transaction': '트랜잭션: 여러 파티션에 걸쳐 함께 커밋되거나 함께 중단되는 레코드 묶음입니다.',
  'page.selectHint': '레코드나 마커를 선택하면 자세한 내용을 볼 수 있습니다.',
  'page.notes': '메모',
  'page.terms': '용어',
  'page.details': '상세 정보',
  'page.record': '{partition}, 오프셋 {offset}',
  'page.rejectedWrite': '{partition}, 거부된 쓰기',
  'page.key': '키',
  'page.value': '값',
  'page.noContents': '내보내기 전에 삭제된 레코드이거나, 키와 값이 모두 없는 레코드입니다.',
  'page.error': '오류',
  'page.currentEpoch': '{checker, select, coordinator {현재} other {이 PID로 저장된}} 에포크',
  'page.omitted.partial': '일부 단계는 기록되지 않았거나 선택 범위 밖에 있어 빠졌습니다.',
  'page.omitted.partitions': '파티션 {count, number}개는 파일에 들어 있지 않습니다.',
  'page.omitted.offsets':
    '{partition}: 로그의 오프셋 {logOffsets} 가운데 {offsets, select, none {파일에 담긴 것은 없습니다} other {{offsets}만 담았습니다}}.',
  'page.redacted': '키, 값, 헤더 값은 토큰으로 바꿨습니다. 로그에서는 내용이 같으면 토큰도 같습니다.',
  'page.builtInBroker': 'Fencepost가 직접 구현한 Kafka 호환 브로커에서 실행한 기록입니다.',
  'page.origin': '{date}에 {writtenBy}에서 내보냈습니다. 긴 키와 값은 일부만 담았습니다.',
};
