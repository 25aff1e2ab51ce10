import type { timelineEn } from './en.ts';

/** Korean text for the timeline. */
export const timelineKo: Record<keyof typeof timelineEn, string> = {
  'burst.on': '{partition}: {summary}',
  'burst.appends': '배치 {count, number}개 추가됨',
  'burst.markers': '마커 {count, number}개 추가됨',
  'burst.both': '배치 {appends, number}개와 마커 {markers, number}개 추가됨',

  'slider.name': '이력에서의 위치',
  'slider.back': '이전 시점',
  'slider.play': '이력 재생',
  'slider.pause': '재생 멈추기',
  'slider.next': '다음 시점',
  'slider.end': '{endKind, select, live {실시간} other {기록의 끝}}',
  'slider.past': '{endKind, select, live {과거 {time} 시점} other {{time} 시점}}',
  'slider.toEnd': '{endKind, select, live {현재로 돌아가기} other {끝으로 이동}}',
  'slider.commandsDisabled': '과거 시점을 보는 동안에는 명령을 실행할 수 없습니다.',
  'slider.start': '아직 아무 일도 일어나지 않았습니다.',
  'slider.evicted': '이보다 앞선 이벤트는 남아 있지 않습니다.',
  'slider.evictedShort': '이전 기록 없음',
  'slider.noHistory': '이 소스에는 기록된 이력이 없어 되감을 수 없습니다.',

  'timeline.name': '타임라인',
  'timeline.empty': '아직 이벤트가 없습니다.',
  'timeline.describeProcess': '{process} {state}',
};
