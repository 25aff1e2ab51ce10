import type { sourcesEn } from './en.ts';

/** Korean text for selecting and opening sources. */
export const sourcesKo: Record<keyof typeof sourcesEn, string> = {
  'open.action': '디렉터리나 파일 열기',
  'open.title': '읽기 전용으로 열기',
  'open.body':
    '로그·파티션 디렉터리, 개별 파일(.log, .index, .timeindex, .txnindex, .snapshot, 체크포인트), 로그 스냅샷을 열 수 있습니다. 여러 브로커의 로그 디렉터리를 모은 폴더나 .zip, .tar.gz 파일은 하나의 클러스터로 엽니다. 파일을 수정하거나 잠그지 않으므로 브로커가 실행 중이어도 됩니다.',
  'open.path': '로컬 파일 또는 디렉터리 경로',
  'open.extracting': '압축을 푸는 중',
  'open.go': '열기',
  'open.chooseFile': '파일 선택',
  'open.chooseDirectory': '디렉터리 선택',
  'open.noPath': '브라우저에서는 파일이나 폴더({name})의 경로를 알 수 없습니다. 경로를 직접 입력하세요.',
  'open.drop': '파일이나 폴더를 여기에 놓으면 읽기 전용으로 엽니다. 파일은 수정하지 않습니다.',
  'open.close': '{name} 닫기',
  'recent.title': '최근 항목',
  'recent.clear': '최근 항목 지우기',
  'recent.clear.hint': '파일은 삭제하지 않습니다',

  'source.label': '소스',
  'source.choose': '소스 선택',
  'source.switchTo': '소스 전환: {name}',
  'source.kind.lab': '내 실습 환경',
  'source.kind.run': '임시 클러스터',
  'source.kind.directory': '로그 파일',
  'source.kind.snapshot': '로그 스냅샷',
  'source.kind.remote': '원격 클러스터',
  'source.lab.hint': '내장 브로커',
  'source.run.hint': '다음 레슨을 실행할 때까지 보관',
  'source.directory.hint': 'Kafka 로그 파일, 읽기 전용',
  'source.openSnapshot': '로그 스냅샷 열기',
  'source.snapshot.hint': '.fence 파일, 읽기 전용',
  'source.openSample': '예제 로그 열기',
  'source.sample.hint': '실제 Kafka 로그, orders-2의 LSO가 멈춘 상태',
  'savedRun.replay': '이전 실행 다시 보기',
  'savedRun.list': '저장된 실행',
  'savedRun.open': '저장된 실행: {title}',
  'savedRun.space': '{count, number}개, {max} MiB 중 {size}',
  'savedRun.space.hint':
    '저장된 실행이 용량 한도를 넘으면 가장 큰 실행부터 삭제합니다. 제목이나 메모가 있는 실행과 가장 최근 실행은 삭제하지 않습니다.',
  'savedRun.omitted': '로그가 빠진 토픽: {topics}',
  'savedRun.corrupt': '파일이 손상되었거나 읽을 수 없음',
  'savedRun.delete': '삭제',
  'savedRun.delete.label': '“{title}” 삭제',
  'savedRun.delete.title': '저장된 실행을 삭제할까요?',
  'savedRun.delete.warning':
    '이 실행의 단계와 로그 사본을 영구 삭제합니다. 실습 환경의 토픽과 내보낸 파일은 그대로 남습니다.',
  'savedRun.notice': '일부 내용이 보관되지 않았습니다.',
  'savedRun.notice.notSaved':
    'Fencepost가 강제 종료되었거나 저장할 디스크 공간 또는 시간이 부족해 마지막 실행을 다시 볼 수 없습니다. 그보다 앞선 실행은 남아 있습니다. 디스크가 가득 찬 동안 추가한 클라이언트는 빠져 있을 수 있습니다.',
  'savedRun.notice.corrupt':
    '저장된 실행 {title}({time}) 파일이 손상되었거나 읽을 수 없어 다시 볼 수 없습니다.',
  'savedRun.notice.removed': '공간을 확보하려고 저장된 실행을 삭제했습니다: “{title}”({time}, {size}).',
  'savedRun.notice.logsOmitted':
    '마지막 실행에서 다음 토픽의 로그는 너무 커서 저장하지 못했습니다: {topics}. 단계는 저장했고, 내 실습 환경의 토픽은 삭제하지 않았습니다.',
  'savedRun.notice.clients':
    '일부 클라이언트의 저장된 설정이 손상되었습니다. 해당 클라이언트를 다시 추가하세요.',
  'source.disconnect': '{name} 연결 끊기',
  'source.readOnly': '읽기 전용',
  'source.writable': '쓰기 가능',
  'source.allowWriting': '쓰기 허용',
  'source.cleaningUp': '정리하는 중…',
  'source.cleanup.title': '원격 클러스터를 정리하고 있습니다',
  'source.cleanup.body':
    '실습 클라이언트를 종료하고, 열려 있는 트랜잭션을 중단하고, 데모 토픽을 삭제합니다. 브로커가 응답하지 않으면 {seconds}초 뒤에 멈추고 남은 항목을 알려 드립니다.',
  'source.cleanup.skip': '정리 건너뛰기',
  'source.stale': '갱신 실패',
  'source.asOf': '{time} 기준',
  'source.asOf.hint':
    '트랜잭션 경과 시간은 이 시각을 기준으로 계산합니다. 임시 클러스터에서는 레슨이 끝난 시각이 기준입니다. 실행 중인 브로커의 스냅샷에서는 스냅샷을 만든 시각이, 그 밖의 소스에서는 가장 최근 레코드나 이벤트의 시각이 기준입니다.',
  'source.openAt': '로그의 마지막 시점({time})까지 트랜잭션이 열려 있었습니다.',
  'source.lacksData':
    '표시할 {area, select, requests {요청이} groups {컨슈머 그룹이} other {트랜잭션 상태가}} 없습니다',
  'source.lacksTopic':
    '{kind, select, remote {그룹이나 트랜잭션 목록을 반환하지 않은 브로커가 있습니다. 모든 브로커에 접속할 수 있는지 확인하세요. 트랜잭션 조회에는 Kafka 3.0 이상이 필요합니다.} snapshot {이 스냅샷에는 {topic} 파티션이 없습니다. 클러스터가 이 토픽을 사용한 적이 없거나 내보낼 때 제외되었습니다.} other {{topic} 파티션이 없습니다. 코디네이터 브로커의 로그 디렉터리 전체를 열거나 클러스터에 연결하세요.}}',
  'source.lacksRequests':
    '{kind, select, remote {Kafka는 다른 클라이언트의 요청을 제공하지 않습니다.} snapshot {이 스냅샷에는 요청이나 타임라인이 포함되지 않았습니다.} other {로그 파일에는 요청이 저장되지 않습니다.}} 요청을 캡처하려면 클라이언트를 내장 브로커에 연결하세요.',
  'source.lacksTimeline':
    '{kind, select, remote {원격 클러스터는 이벤트를 제공하지 않습니다. 실습에서 실행한 프로듀서만 여기에 표시됩니다.} snapshot {이 스냅샷에는 기록된 이벤트가 없습니다. 저장된 이력은 로그와 트랜잭션 화면에서 확인하세요.} other {로그 파일에는 이벤트가 없습니다. 저장된 이력은 로그와 트랜잭션 화면에서 확인하세요.}}',
  'source.noPartitions':
    '{kind, select, remote {현재 계정으로 조회할 수 있는 토픽이 없습니다.} other {이 소스에는 파티션 로그가 없습니다.}}',
  'source.noGroups':
    '{kind, select, remote {현재 계정으로 조회할 수 있는 그룹이 없습니다.} run {이 레슨은 컨슈머 그룹을 사용하지 않았습니다.} other {이 소스의 __consumer_offsets 파티션에는 그룹이 없습니다.}}',
  'source.cannotExport': '스냅샷으로 내보내려면 로그 디렉터리나 파티션 디렉터리를 여세요.',

  'connect.title': '원격 클러스터에 연결',
  'connect.hint': 'bootstrap.servers 또는 client.properties로 연결',
  'connect.body': '쓰기를 허용하기 전까지는 읽기 전용입니다. 토픽을 만들거나 오프셋을 커밋하지 않습니다.',
  'connect.saved': '저장된 연결',
  'connect.new': '새 연결',
  'connect.remove': '삭제',
  'connect.mode': '입력 방식',
  'connect.mode.form': '직접 입력',
  'connect.mode.file': 'client.properties 파일',
  'connect.mode.text': '설정 붙여넣기',
  'connect.username': '사용자 이름',
  'connect.password': '비밀번호',
  'connect.trustStore': '트러스트스토어(PEM 또는 PKCS12)',
  'connect.trustStore.placeholder': '파일 경로(공인 CA라면 비워 두세요)',
  'connect.trustStorePassword': '트러스트스토어 비밀번호',
  'connect.keyStore': '키스토어(PEM 또는 PKCS12)',
  'connect.keyStore.placeholder': '파일 경로(상호 TLS에만 필요)',
  'connect.keyStorePassword': '키스토어 비밀번호',
  'connect.verifyHostName': '브로커 호스트 이름 검증',
  'connect.unencrypted': 'TLS 없이 PLAIN을 쓰면 비밀번호가 암호화되지 않은 채 전송됩니다.',
  'connect.path': 'client.properties 경로',
  'connect.path.placeholder': '로컬 파일 경로',
  'connect.override': '선택 사항입니다. 입력하면 설정의 bootstrap.servers 대신 사용합니다.',
  'connect.name': '저장할 이름(선택)',
  'connect.storage':
    '{storage, select, file {파일 내용은 저장하지 않고 경로만 저장합니다.} keychain {비밀번호와 붙여넣은 설정은 시스템 키체인으로 암호화해 저장합니다.} browser {브라우저 모드에서는 비밀번호와 붙여넣은 설정을 저장하지 않습니다. 매번 입력하거나 파일을 사용하세요.} other {시스템 키체인을 사용할 수 없어 비밀번호와 붙여넣은 설정은 저장하지 않습니다.}}',
  'connect.replaces': '이 클러스터에 연결하면 기존 클러스터({name})의 연결은 끊어집니다.',
  'connect.cancelled': '연결을 취소했습니다.',
  'connect.running': '연결 중…',
  'connect.go': '연결',
};
