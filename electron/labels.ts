/** Labels for the menu and dialogs. They use the window's language, or the system's until the window opens. */

import type { LogRecoveryEvent } from '#core/host/start-lab.ts';

const en = {
  file: 'File',
  openFile: 'Open File…',
  openDirectory: 'Open Directory…',
  close: 'Close Window',
  quit: 'Quit Fencepost',
  edit: 'Edit',
  undo: 'Undo',
  redo: 'Redo',
  cut: 'Cut',
  copy: 'Copy',
  paste: 'Paste',
  delete: 'Delete',
  selectAll: 'Select All',
  view: 'View',
  resetZoom: 'Actual Size',
  zoomIn: 'Zoom In',
  zoomOut: 'Zoom Out',
  fullScreen: 'Full Screen',
  reload: 'Reload',
  developerTools: 'Developer Tools',
  window: 'Window',
  minimize: 'Minimize',
  help: 'Help',
  about: 'About Fencepost',
  hide: 'Hide Fencepost',
  hideOthers: 'Hide Others',
  unhide: 'Show All',
  services: 'Services',
  openFileTitle: 'Open a Kafka file or a log snapshot (read-only)',
  openDirectoryTitle: 'Open a log directory or a partition directory (read-only)',
  saveTitle: 'Save as',
  snapshot: 'Log snapshot',
  log: 'Kafka log segment',
  archive: 'ZIP archive',
  csv: 'CSV',
  json: 'JSON',
  cannotStart: 'Fencepost could not start',
  invalidOption: {
    data: '--data needs a directory, as in --data my-lab.',
    port: '--port needs a number from 0 (any free port) to 65535.',
  },
  pageLate: 'The window did not load. Restart Fencepost; if that does not help, rebuild it.',
  labLate: 'The lab has not started yet',
  labLateDetail: 'Log recovery after an unclean shutdown can take a while for a large data directory.',
  labRecovering: ({ topic, partition, number, count }: LogRecoveryEvent, percent: number) =>
    `Recovering ${topic}-${partition}, ${number} of ${count}: ${percent} %`,
  wait: 'Wait',
};

export type DesktopLabels = Readonly<typeof en>;

const ko: DesktopLabels = {
  file: '파일',
  openFile: '파일 열기…',
  openDirectory: '디렉터리 열기…',
  close: '창 닫기',
  quit: 'Fencepost 종료',
  edit: '편집',
  undo: '실행 취소',
  redo: '다시 실행',
  cut: '잘라내기',
  copy: '복사',
  paste: '붙여넣기',
  delete: '삭제',
  selectAll: '모두 선택',
  view: '보기',
  resetZoom: '실제 크기',
  zoomIn: '확대',
  zoomOut: '축소',
  fullScreen: '전체 화면',
  reload: '다시 불러오기',
  developerTools: '개발자 도구',
  window: '창',
  minimize: '최소화',
  help: '도움말',
  about: 'Fencepost 정보',
  hide: 'Fencepost 가리기',
  hideOthers: '기타 가리기',
  unhide: '모두 보기',
  services: '서비스',
  openFileTitle: 'Kafka 파일이나 로그 스냅샷을 읽기 전용으로 열기',
  openDirectoryTitle: '로그 디렉터리나 파티션 디렉터리를 읽기 전용으로 열기',
  saveTitle: '다른 이름으로 저장',
  snapshot: '로그 스냅샷',
  log: 'Kafka 로그 세그먼트',
  archive: 'ZIP 파일',
  csv: 'CSV',
  json: 'JSON',
  cannotStart: 'Fencepost를 시작하지 못했습니다',
  invalidOption: {
    data: '--data 뒤에 디렉터리를 지정하세요. 예: --data my-lab',
    port: '--port 뒤에 0(임의의 빈 포트)부터 65535 사이의 숫자를 지정하세요.',
  },
  pageLate: '창의 화면을 불러오지 못했습니다. Fencepost를 다시 시작하고, 그래도 안 되면 다시 빌드하세요.',
  labLate: '실습 환경이 아직 시작되지 않았습니다',
  labLateDetail: '비정상 종료 후에는 로그를 복구하므로 데이터가 많으면 시간이 걸립니다.',
  labRecovering: ({ topic, partition, number, count }, percent) =>
    `${topic}-${partition} 복구 중, ${count}개 중 ${number}번째: ${percent} %`,
  wait: '기다리기',
};

/** Returns the labels for a language or locale. */
export function getLabels(locale: string): DesktopLabels {
  return { en, ko }[resolveLanguage(locale)];
}

/** Maps a locale such as `ko-KR` to a supported language, defaulting to English. */
export function resolveLanguage(locale: string): 'en' | 'ko' {
  return locale.startsWith('ko') ? 'ko' : 'en';
}
