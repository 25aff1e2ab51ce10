import type { sourcesEn } from './en.ts';

/** Korean text for selecting and opening sources. */
export const sourcesKo: Record<keyof typeof sourcesEn, string> = {
  'open.action': '디렉터리나 파일 열기',
  'open.title': '읽기 전용으로 열기',
  'open.body':
    '로그 디렉터리, 파티션 디렉터리, .log .index .timeindex .txnindex .snapshot 파일 하나, 체크포인트, 로그 스냅샷을 엽니다. 아무것도 쓰거나 잠그지 않으므로 실행 중인 브로커의 디렉터리도 됩니다.',
  'open.path': '이 컴퓨터의 경로',
  'open.go': '열기',
  'open.chooseFile': '파일 선택',
  'open.chooseDirectory': '디렉터리 선택',
  'open.noPath': '브라우저에서는 {name}의 경로를 알 수 없습니다. 경로를 직접 입력하세요.',
  'open.drop': '여기에 놓으면 읽기 전용으로 엽니다. 파일은 수정하지 않습니다.',
  'open.close': '{name} 닫기',

  'source.label': '소스',
  'source.choose': '소스 선택',
  'source.switchTo': '소스 전환: {name}',
  'source.kind.lab': '내 실습 환경',
  'source.kind.directory': '로그 파일',
  'source.kind.snapshot': '로그 스냅샷',
  'source.kind.remote': '원격 클러스터',
  'source.lab.hint': '내장 브로커',
  'source.directory.hint': 'Kafka 로그 파일, 읽기 전용',
  'source.openSnapshot': '로그 스냅샷 열기',
  'source.snapshot.hint': '.fence 파일, 읽기 전용',
  'source.export': '로그 스냅샷 내보내기',
  'source.disconnect': '{name} 연결 끊기',
  'source.readOnly': '읽기 전용',
  'source.writable': '쓰기 가능',
  'source.allowWriting': '쓰기 허용',
  'source.stale': '갱신 실패',
  'source.asOf': '{time} 기준',
  'source.asOf.hint':
    '경과 시간의 기준 시각입니다. 가장 최근 레코드의 시각이거나, 실행 중인 브로커에서 내보낸 시각입니다.',
  'source.openAt': '이 데이터가 끝나는 {time}까지 트랜잭션이 열려 있었습니다.',
  'source.unavailable': '이 소스에서는 사용할 수 없습니다',
  'source.useLab': '내 실습 환경으로 전환',
  'source.needsCluster': '데모와 자유 실습은 프로듀서를 실행하므로 실행 중인 브로커가 필요합니다.',
  'source.needsLab':
    '시나리오와 실험은 장애를 주입하고 브로커 내부를 관찰하므로 내장 브로커에서만 실행됩니다.',
  'source.lacksTopic':
    '{kind, select, snapshot {이 스냅샷에는 {topic} 파티션이 없습니다. 클러스터가 이 토픽을 사용한 적이 없거나 내보낼 때 제외되었습니다.} other {{topic} 파티션이 없습니다. 코디네이터 브로커의 로그 디렉터리 전체를 열거나 클러스터에 연결하세요.}}',
  'source.lacksRequests':
    '{kind, select, remote {Kafka는 다른 클라이언트의 요청을 제공하지 않습니다.} snapshot {이 스냅샷에는 요청이나 타임라인이 포함되지 않았습니다.} other {로그 파일에는 요청이 저장되지 않습니다.}} 요청을 캡처하려면 클라이언트를 내장 브로커에 연결하세요.',
  'source.lacksTimeline':
    '{kind, select, remote {원격 클러스터는 이벤트를 제공하지 않습니다. 실습에서 실행한 프로듀서만 여기에 표시됩니다.} snapshot {이 스냅샷에는 기록된 이벤트가 없습니다. 저장된 이력은 로그와 트랜잭션 화면에서 확인하세요.} other {로그 파일에는 이벤트가 없습니다. 저장된 이력은 로그와 트랜잭션 화면에서 확인하세요.}}',
  'source.noPartitions':
    '{kind, select, remote {이 사용자가 조회할 수 있는 토픽이 없습니다.} other {이 소스에는 파티션 로그가 없습니다.}}',
  'source.noGroups':
    '{kind, select, remote {이 사용자가 조회할 수 있는 그룹이 없습니다.} other {이 소스의 __consumer_offsets 파티션에는 그룹이 없습니다.}}',
  'source.cannotExport': '스냅샷으로 내보내려면 로그 디렉터리나 파티션 디렉터리를 여세요.',
};
