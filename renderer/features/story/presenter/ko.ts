import type { presenterEn } from './en.ts';

/** Korean text for the presenter view. */
export const presenterKo: Record<keyof typeof presenterEn, string> = {
  'presenter.name': '발표 화면',
  'presenter.step': '{step}단계',
  'presenter.back': '이전',
  'presenter.next': '다음',
  'presenter.details': '자세히',
  'presenter.controls': '조작 패널',
  'presenter.copyImage': '이미지 복사',
  'presenter.selectHint': '그림에서 레코드나 요청을 선택하면 자세한 내용이 나옵니다.',
  'presenter.exit': '나가기',
  'presenter.empty': '아직 보여 줄 단계가 없습니다.',
  'presenter.empty.sandbox':
    '프로듀서를 추가하고 레코드를 보내 보세요. 쓰기와 장애가 하나씩 단계로 추가됩니다.',
  'keys.presenter': '발표 화면 열기 또는 닫기',
};
