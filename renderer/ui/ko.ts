import type { uiEn } from './en.ts';

/** Korean text for the shared controls. */
export const uiKo: Record<keyof typeof uiEn, string> = {
  'action.cancel': '취소',

  'word.none': '없음',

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
  'ui.percent': '{n} %',
  'ui.follow': '새 항목 {count, number}개 보기',
};
