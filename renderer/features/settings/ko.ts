import type { settingsEn } from './en.ts';

/** Korean text for the Settings area. */
export const settingsKo: Record<keyof typeof settingsEn, string> = {
  'area.settings': '설정',
  'settings.appearance': '화면',
  'settings.language.help': 'Kafka의 설정, API, 오류 이름은 번역하지 않습니다.',
  'settings.theme': '테마',
  'settings.theme.help': '시스템 테마는 운영 체제의 라이트·다크 모드 설정을 따릅니다.',
  'settings.theme.system': '시스템',
  'settings.theme.light': '라이트',
  'settings.theme.dark': '다크',
  'settings.shortcuts.help': '어느 화면에서든 ? 키를 누르면 단축키 목록이 열립니다.',
  'settings.shortcuts.show': '단축키 보기',
  'settings.bootstrap.help': '직접 만든 Kafka 클라이언트를 이 주소로 연결할 수 있습니다.',
  'settings.data': '데이터',
  'settings.logFolder': '로그 폴더',
  'settings.logFolder.help':
    '지금 실행 중인 브로커가 로그를 저장하는 폴더입니다. 브로커 수에 따라 다른 폴더를 씁니다.',
  'settings.dataFolder.helpWithoutLogs':
    '설정과 학습 진도를 저장하는 폴더입니다. 브로커 수가 지금과 다를 때 쓴 로그도 여기에 있습니다.',
  'settings.dataFolder': '데이터 폴더',
  'settings.dataFolder.help':
    '로그, 설정, 학습 진도를 저장하는 폴더입니다. 다른 폴더를 쓰려면 --data 옵션으로 Fencepost를 시작하세요.',
  'settings.reset.help': '확인을 거친 뒤 실습 환경의 토픽, 클라이언트, 요청 기록을 삭제합니다.',
  'settings.help': '도움말',
  'settings.about.help': '버전, 라이선스, 오픈 소스 고지를 확인합니다.',
  'settings.diagnostics': '진단 정보',
  'settings.diagnostics.help':
    '버그 신고에 첨부할 수 있도록 버전, 마지막 오류, 최근 이벤트 종류를 텍스트 파일로 저장합니다. 비밀번호와 레코드 내용은 제외하며 외부로 전송하지 않습니다.',

  'about.title': 'Fencepost 정보',
  'about.body': 'Kafka의 메시지 전송 보장을 직접 확인하는 데스크톱 실습 도구입니다.',
  'about.version': '버전',
  'about.kafka': '동작 기준 버전',
  'about.runtime': '런타임',
  'about.system': '운영 체제',
  'about.license': '라이선스',
  'about.trademark':
    'Apache Kafka는 Apache Software Foundation의 상표이며, Fencepost는 이 재단과 관련이 없습니다.',
  'about.notices': '오픈 소스 고지',
  'about.noNotices': '이 빌드에는 오픈 소스 고지가 포함되어 있지 않습니다.',

  'brokerCount.help':
    '브로커가 3대이면 모든 파티션이 복제되므로 리더를 강제 종료하고 ISR 변화를 관찰할 수 있습니다. 브로커가 1대일 때와 3대일 때의 토픽은 따로 보관합니다.',
  'brokerCount.title': '브로커 {count}대로 실습을 다시 시작할까요?',
  'brokerCount.warning':
    '실습의 프로듀서와 컨슈머가 종료되고 외부 클라이언트의 연결이 끊어집니다. 열어 둔 로그와 원격 클러스터는 닫히고, 타임라인은 지워집니다. 샌드박스 실행과 데모는 먼저 저장됩니다.',
  'brokerCount.kept':
    '토픽, 오프셋, 클라이언트 설정은 디스크에 남아 있으며 브로커 {count}대로 되돌리면 다시 나타납니다.',
  'brokerCount.folder': '브로커 {count}대 환경의 데이터 폴더: {directory}',
  'brokerCount.confirm': '다시 시작',
  'brokerCount.failed': '브로커 {count}대로 실습을 시작하지 못했습니다.',

  'diskUsage.measuring': '디스크 사용량 계산 중…',
  'diskUsage.total': '실습 환경의 디스크 사용량은 {size}입니다.',
  'diskUsage.savedRuns': '이 중 저장된 실행은 {size}입니다.',
  'diskUsage.otherCluster': '브로커 수가 지금과 다를 때 만든 데이터({size})는 별도이며 삭제하지 않습니다.',

  'reset.action': '실습 초기화',
  'reset.title': '실습을 초기화할까요?',
  'reset.warning': '실행 중인 작업을 모두 멈추고 다음 항목을 영구 삭제합니다.',
  'reset.topics': '{directory} 폴더의 모든 토픽과 레코드(외부 클라이언트가 쓴 것 포함)',
  'reset.clients': '모든 프로듀서 프로세스, 레코드 목록, transactional.id, 컨슈머 그룹, 커밋된 오프셋',
  'reset.history': '타임라인과 데모 실행 기록',
  'reset.savedRuns': '브로커 수가 지금과 같을 때 저장한 실행(제목이 있는 실행 포함)',
  'reset.progress': '학습 진도도 삭제',
  'reset.kept': '설정, 내보낸 파일, 다른 폴더에서 연 로그는 그대로 유지됩니다.',
  'reset.confirm': '삭제하고 초기화',
};
