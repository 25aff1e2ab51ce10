import type { uiEn } from './en.ts';

/** Korean text for the shared controls. */
export const uiKo: Record<keyof typeof uiEn, string> = {
  'action.cancel': '취소',

  'word.none': '없음',
  'word.omitted': '+ {side, select, earlier {이전} later {이후} other {그 외}} {count, number}개',
  'word.omitted.atLeast':
    '+ {side, select, earlier {이전} later {이후} other {그 외}} {count, number}개 이상',
  'word.omitted.producers': '+ 그 외 프로듀서 {count, number}개',
  'word.omitted.clients': '+ {side, select, earlier {이전} other {그 외}} 클라이언트 {count, number}개',
  'word.omitted.groups': '+ {side, select, earlier {이전} other {그 외}} 컨슈머 그룹 {count, number}개',
  'word.omitted.offsets':
    '+ {side, select, earlier {이전} later {이후} other {그 외}} 오프셋 {count, number}개',
  'word.omitted.partitions':
    '+ {side, select, earlier {이전} later {이후} other {그 외}} 파티션 {count, number}개',
  'word.omitted.topics': '+ 그 외 토픽 {count, number}개',
  'word.omitted.scrolled': '+ 화면 밖 파티션 {count, number}개',

  'known.stale': '마지막 갱신: {time}',
  'known.unknown': '알 수 없음',
  'known.evicted': '이 데이터는 더 이상 남아 있지 않습니다.',
  'known.notRecorded': '이 소스에는 해당 데이터가 기록되지 않았습니다.',
  'known.redacted': '내보낼 때 제외된 데이터입니다.',
  'known.offline':
    '이 파티션의 리더에 연결할 수 없습니다. 모든 브로커가 실행 중이고 접속 가능한지 확인하세요.',
  'known.denied': '이 사용자에게는 해당 토픽의 Read 권한이 없습니다.',
  'known.failed': '데이터를 읽지 못했습니다.',

  'question.correctOption': '실제 결과',

  'stepper.step': '{count}단계 중 {step}단계',
  'ui.close': '닫기',
  'ui.panelFailed': '이 패널을 표시하지 못했습니다.',
  'ui.retry': '다시 시도',
  'ui.copy': '복사',
  'ui.copied': '복사됨',
  'ui.notKnown': '알 수 없음',
  'ui.loading': '불러오는 중',
  'ui.findName': '이름으로 찾기',
  'ui.noMatchingName': '일치하는 이름이 없습니다.',
  'ui.percent': '{n}%',
  'ui.follow': '새 항목 {count, number}개 보기',
};
