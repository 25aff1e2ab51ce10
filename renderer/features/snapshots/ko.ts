import type { snapshotsEn } from './en.ts';

/** Korean text for log snapshots. */
export const snapshotsKo: Record<keyof typeof snapshotsEn, string> = {
  'snapshots.check.oneTurn': '파티션 {partitions, number}개를 같은 시점에 캡처한 스냅샷입니다.',
  'snapshots.check.closedInOrder': '브로커가 정상 종료되었습니다. 세그먼트를 그대로 복사합니다.',
  'snapshots.check.notClosedInOrder':
    '브로커가 비정상 종료되었습니다. 로그는 마지막 정상 배치까지 포함되며, 인덱스는 브로커가 시작할 때 다시 만듭니다.',
  'snapshots.check.openTransactions':
    '내보내는 시점에 트랜잭션 {count, number}개가 열려 있으며, 로그 스냅샷에서도 열린 채로 남습니다.',
  'snapshots.check.decidedTransactions':
    '트랜잭션 {count, number}개(트랜잭션 ID: {ids})는 커밋 또는 중단이 결정되었지만 마커가 아직 다 기록되지 않았습니다. 이 로그로 브로커를 시작하면 빠진 마커가 기록됩니다.',
  'snapshots.check.unknownTransactionalId': 'transactional.id {transactionalId:을/를} 찾을 수 없습니다.',
  'snapshots.check.unknownTopic': '토픽 {topic:이/가} 없습니다.',
  'snapshots.check.damagedFile': '손상된 {file} 파일을 그대로 포함합니다: {reason}.',
  'snapshots.check.damage': '{file} 파일은 손상된 상태로 포함됩니다. 원인: {reason}. {starts}',
  'snapshots.check.indexesMissing':
    '인덱스 파일이 없습니다. 레코드에는 영향이 없으며 Kafka가 시작할 때 다시 만듭니다.',
  'snapshots.check.damageNotListed': '{partition} 파티션에 손상이 {count, number}건 더 있습니다.',
  'snapshots.check.topicIdMade':
    '{topic} 토픽에는 토픽 ID가 없습니다. 최신 브로커는 토픽 ID를 요구하므로 토픽 이름을 바탕으로 ID를 생성합니다.',
  'snapshots.check.cutTail':
    '{file} 파일에서 마지막 정상 배치 뒤의 {bytes, number}바이트는 제외됩니다. 원인: {reason}.',
  'snapshots.check.segmentsLeftOut':
    '{partition} 파티션의 세그먼트 {segments, number}개는 손상된 세그먼트 뒤에 있어 제외됩니다. Kafka도 로그를 복구할 때 이런 세그먼트를 삭제합니다.',
  'snapshots.check.recordsEnd':
    '{file} 파일이 바이트 위치 {position}에서 손상되어 그 앞의 레코드만 포함됩니다. 원인: {reason}.',
  'snapshots.check.leftOut': '{file} 파일은 스냅샷에서 제외됩니다: {reason}.',
  'snapshots.check.unfilteredRequests':
    '요청 {count, number}개에는 {topic} 등 선택하지 않은 토픽도 함께 담겨 있습니다.',
  'snapshots.check.sensitiveRequestsOmitted':
    '비밀번호가 들어 있을 수 있는 요청 {count, number}개는 스냅샷에서 제외됩니다.',
  'snapshots.check.mixedRequestsOmitted':
    '요청 {count, number}개는 선택 범위 밖의 이름이나 레코드를 포함할 수 있어 스냅샷에서 제외됩니다.',
  'snapshots.check.internalTopicsRewritten':
    'Kafka 내부 토픽을 파일에 담을 때는 선택한 범위의 트랜잭션 ID와 컨슈머 그룹만 남깁니다.',
  'snapshots.check.internalTopicsUnfiltered':
    '모든 토픽을 선택하면 Kafka 내부 토픽을 그대로 복사합니다. 그래서 삭제된 토픽의 이름과 그 토픽을 사용한 트랜잭션 ID, 컨슈머 그룹이 파일에 남을 수 있습니다.',
  'snapshots.check.selectedByName':
    '토픽 {count}개의 생성 시각을 알 수 없어 트랜잭션 ID와 컨슈머 그룹을 토픽 이름으로 고릅니다. 이름이 같은 예전 토픽의 ID와 그룹도 들어갈 수 있습니다.',
  'snapshots.check.unsentRecordsOmitted':
    '내보내는 단계에서 보내지 않은 목록 레코드 {count, number}개는 제외됩니다.',
  'snapshots.check.unsentPatternsOmitted':
    '내보내는 단계에서 보내지 않은 패턴 {count, number}개는 제외됩니다.',
  'snapshots.check.deletedTopicsOmitted': '삭제된 토픽 {count}개는 제외됩니다.',
  'snapshots.check.deletedRecordsOmitted':
    '파티션 {count}개의 삭제된 레코드는 제외됩니다. 남은 레코드가 함께 들어 있는 세그먼트는 삭제된 레코드 없이 다시 씁니다.',
  'snapshots.check.deletedRequestsOmitted': '삭제된 레코드가 들어 있는 요청 {count}개는 제외됩니다.',
  'snapshots.check.notFilterable':
    '{file}: 손상되었거나 읽을 수 없는 데이터는 필터링할 수 없어 {bytes, number}바이트가 제외됩니다.',
  'snapshots.check.itemsSkipped':
    '{file}에서 읽을 수 없는 항목 {count, number}개를 건너뛰었습니다. 다른 버전에서 만들었거나 수정된 스냅샷일 수 있습니다.',
  'snapshots.check.entriesSkipped':
    'Fencepost가 내보내지 않는 종류의 파일 {count, number}개를 건너뛰었습니다: {names}. 더 새로운 버전에서 만들었거나 수정된 스냅샷일 수 있습니다.',
  'snapshots.check.framesForgotten':
    '요청 {count, number}개는 원본 데이터가 남아 있지 않아 스냅샷에 포함되지 않습니다.',
  'snapshots.check.timelineForgotten':
    '오래된 타임라인 이벤트는 삭제되었고, 그중 장애 전후의 이벤트만 남아 있습니다.',
  'snapshots.check.fetched':
    '인덱스 파일은 내려받은 레코드로 다시 만듭니다. 내보내는 도중에 끝난 트랜잭션은 일부 파티션에서 진행 중으로 남을 수 있습니다.',
  'snapshots.check.fetchedAtomically':
    '인덱스는 다시 만들었습니다. 끝 오프셋을 조회하는 동안 끝난 트랜잭션이 없으므로 트랜잭션 상태는 모든 파티션에서 일치합니다.',
  'snapshots.check.fetchIncomplete':
    '{partition} 파티션의 로그를 하이 워터마크({highWatermark})까지 가져오지 못하고 오프셋 {offset}에서 멈췄습니다. 나머지 레코드는 컴팩션되었거나 손상되었거나 읽을 수 없는 상태입니다.',
  'snapshots.check.partitionsOffline':
    '{count, plural, =1 {{first} 파티션} other {{first} 등 파티션 #개}}의 리더에 연결할 수 없습니다. 브로커를 시작하거나 다른 토픽을 선택하세요.',
  'snapshots.check.topicUnreadable': '읽기 권한이 없거나 오프라인 파티션이 있어 {topic} 토픽은 제외합니다.',
  'snapshots.check.topicTooLarge':
    '{topic} 토픽은 너무 커서 제외합니다. “fencepost export --topic”으로 따로 내보내세요.',
  'snapshots.check.logOmitted':
    '{topic} 토픽의 로그는 용량 제한 때문에 이 실행에 저장되지 않았습니다. 실습 환경에 토픽이 남아 있다면 그곳에서 내보내세요.',
  'snapshots.check.onlyLogs': '원본에 로그만 있어 스냅샷에는 타임라인과 요청이 없습니다.',
  'snapshots.check.notesOmitted':
    '메모 {count, number}개는 메모를 붙인 시점, 레코드 또는 토픽이 파일에 없어 제외됩니다.',
  'snapshots.check.questionsOmitted':
    '‘만약에’ 슬라이드 {count, number}개는 파일에 담긴 단계와 레코드로 답을 구할 수 없어 제외됩니다.',
  'snapshots.check.redacted':
    '키, 값, 헤더 값은 마스킹되고 요청, 프로세스 출력, 레슨 결과는 제외됩니다. 토픽 이름, 클라이언트 ID, 트랜잭션 ID, 그룹 이름, 헤더 키, 호스트 주소, 설정(비밀번호 제외)은 그대로 남습니다. 타임라인의 레코드 크기와 레슨 본문, 직접 입력한 제목·설명·메모도 남습니다.',
  'snapshots.check.notRedactable':
    '{file}: 손상되었거나 읽을 수 없는 {bytes, number}바이트는 마스킹할 수 없어 제외됩니다.',
  'snapshots.check.noSteps': '선택한 범위에 재생할 기록이 없어 페이지에는 파티션만 표시됩니다.',
  'snapshots.check.partitionsOmitted':
    '오프라인이거나 페이지에 다 담을 수 없는 파티션 {count, number}개는 제외됩니다. 공간이 부족하면 토픽을 더 적게 선택하세요.',
  'snapshots.check.foldersOmitted':
    '…-stray처럼 이름이 파티션 형식이 아닌 폴더 {count, number}개는 제외됩니다.',
  'snapshots.check.filesOmitted': 'Kafka가 읽지 않는 파일 {count, number}개는 제외됩니다.',
  'snapshots.check.checksumsAgree': '파일 {files, number}개의 체크섬이 일치합니다.',
  'snapshots.topics': '토픽',
  'snapshots.span.between': '시간 범위 직접 지정',
  'snapshots.span.from': '시작 시각',
  'snapshots.span.to': '종료 시각',
  'snapshots.span.hint': '예: 2026-11-30 20:50:01',
  'snapshots.span.bad':
    '{text:은/는} 올바른 시각 형식이 아닙니다. 20:50, 2026-11-30 20:50:01 또는 @1764499320900(Unix 시간, ms) 형식으로 입력하세요.',
  'snapshots.span.reversed': '종료 시각이 시작 시각보다 빠릅니다.',
  'snapshots.span': '이벤트 시간 범위',
  'snapshots.span.all': '전체 기간',
  'snapshots.span.minutes': '최근 {minutes}분',
  'snapshots.part.logs': '로그 디렉터리',
  'snapshots.part.frames': '요청',
  'snapshots.part.timeline': '타임라인',
  'snapshots.part.scenario': '시나리오 결과',
  'snapshots.checks': '내보내기 전 점검',
  'snapshots.verified': '내보내기 점검 결과',
  'snapshots.written': '{name:을/를} 저장했습니다(파일 크기 {size}).',
  'snapshots.showInFolder': '폴더에서 보기',
  'snapshots.writtenTo': '저장 위치: {path}',
  'snapshots.downloaded': '브라우저의 다운로드 폴더를 확인하세요',
  'snapshots.cancelled': '취소했습니다. 파일은 저장되지 않았습니다.',
  'snapshots.phase.logs': '로그를 파일에 저장 중',
  'snapshots.phase.timeline': '타임라인을 파일에 저장 중',
  'snapshots.phase.frames': '요청을 파일에 저장 중',
  'snapshots.phase.verify': '체크섬 비교 중',
  'snapshots.phase.read': '로그를 읽는 중',
  'snapshots.phase.records': '레코드를 파일에 저장 중',
  'snapshots.phase.redact': '레코드를 마스킹하는 중',
  'snapshots.phase.compare': '‘만약에’ 슬라이드를 계산하는 중',
  'snapshots.phase.fetch': '다운로드 중',
  'snapshots.phase.receive': '업로드 중',
  'snapshots.progress': '{total} 중 {done}',
  'snapshots.details.title': '로그 스냅샷',
  'snapshots.details.writtenBy': '만든 프로그램',
  'snapshots.details.point': '스냅샷 원본',
  'snapshots.details.point.turn': '실행 중인 실습 환경',
  'snapshots.details.point.fetched': '원격 클러스터',
  'snapshots.details.point.closed': '정상 종료된 브로커의 로그 디렉터리',
  'snapshots.details.point.crashed': '비정상 종료된 브로커의 로그 디렉터리',
  'snapshots.details.timeline': '타임라인',
  'snapshots.details.events': '이벤트 {count, number}개',
  'snapshots.details.frames': '요청',
  'snapshots.details.selectedTopics': '선택한 토픽',
  'snapshots.details.cluster': '클러스터',
  'snapshots.details.tool': 'Kafka 도구로 읽기',
  'snapshots.details.readme':
    '스냅샷의 압축을 푸세요. 로그를 덤프하고 이 로그로 Apache Kafka를 시작하는 명령이 README.md에 있습니다.',
  'snapshots.notWritten': '파일을 저장하지 못했습니다',
  'snapshots.details': '스냅샷 정보',
  'snapshots.problems': '문제 {count, number}건',
  'snapshots.redacted': '마스킹됨',
  'snapshots.logsOmitted':
    '{count, plural, =1 {{topic}의 로그} other {토픽 #개의 로그(스냅샷 정보 참고)}}는 용량 제한 때문에 저장되지 않았습니다.',

  'export.action': '내보내기',
  'export.hint': '로그 스냅샷(.fence) 또는 웹 페이지(.html)',
  'export.title': '내보내기: {source}',
  'export.format': '형식',
  'export.format.fence': '로그 스냅샷',
  'export.format.html': '웹 페이지',
  'export.format.fence.hint':
    '{hasHistory, select, true {Kafka 로그 파일과 리플레이를 담은 ZIP입니다.} other {리플레이 없이 Kafka 로그 파일만 담은 ZIP입니다.}} Fencepost에서 엽니다.',
  'export.format.html.hint':
    '{hasHistory, select, true {로그 파일 없이 리플레이만 담습니다.} other {리플레이 없이 로그 그림만 담습니다.}} 최신 브라우저라면 어디서나 오프라인으로 열립니다.',
  'export.storyTitle': '제목',
  'export.description': '설명',
  'export.redact': '키, 값, 헤더 마스킹',
  'export.more': '추가 옵션, 메모, 파일에 담기는 이름',
  'export.names.fence': '파일에 담기는 이름',
  'export.names.html': '페이지에 담길 수 있는 이름',
  'export.names.topic': '토픽',
  'export.names.transactionalId': '트랜잭션 ID',
  'export.names.group': '그룹',
  'export.names.clientId': '클라이언트 ID',
  'export.names.list': '{names}{more, plural, =0 {} other { 외 #개}}',
  'export.names.expand': '이름 더 보기',
  'export.names.collapse': '이름 접기',
  'export.names.unavailable':
    '토픽이 너무 크거나 오프라인 파티션이 있어 트랜잭션 ID와 컨슈머 그룹을 미리 볼 수 없습니다. 토픽 선택은 내보내는 파일에 그대로 적용됩니다.',
  'export.save': '저장',
  'export.filter': '토픽 검색',
  'export.selectAll': '모두 선택',
  'export.selectNone': '모두 해제',
  'export.topicsOfId': 'transactional.id로 토픽 선택',
  'export.chooseId': 'ID 선택',
  'export.unticked': '포함하지 않는 토픽: {topics}',
  'export.origin':
    '{origin, select, recipe {이 실습} external {외부{count, plural, =0 { 프로그램} other {: {programs}}}} demo {데모} other {샌드박스}}',
  'export.counts': '레코드 {records, number}개{markers, plural, =0 {} other {, 마커 #개}}',
  'export.deleted': '삭제됨',
  'export.deletedAt': '{time}에 삭제됨',
  'export.deletedTopic': '{topic}(삭제됨)',
  'export.nothingTicked': '토픽을 하나 이상 선택하세요.',
  'export.noLog': '로그 없음, 파일에는 레코드가 남을 수 있음',
  'export.summary':
    '토픽 {total, number}개 중 {count, number}개{steps, plural, =-1 {} =0 {, 단계 없음} other {, #단계}}{notes, plural, =0 {} other {, 메모 #개}}{omitted, plural, =0 {} other { (메모 #개 제외)}}{hasDescription, select, true {, 설명 포함} other {}}',
  'export.unsentRecords':
    '{isNeeded, select, true {그 레코드와 함께 다음도 담기} other {보내지 않은 레코드도 담기(실습 과제용)}}: 이 파일의 단계에서 보내지 않은 {records, plural, =0 {} other {목록 레코드 #개{patterns, plural, =0 {} other {와 }}}}{patterns, plural, =0 {} other {패턴 #개}}',
  'export.unsentRecords.shown': '보내지 않은 레코드 중 이 파일에 표시되는 것도 담기',
  'export.unsentRecords.needed':
    '변경한 이 실행은 원래 실행에서 보낸 적 없는 레코드를 보냅니다. 내보내려면 보내지 않은 레코드도 담거나 마스킹을 켜세요.',
  'export.sentRecords': '이 단계들에는 목록의 레코드 {count, number}개가 들어 있습니다.',
  'export.experiment':
    '{state, select, whole {샌드박스에서 한 조작이 담기므로 이 파일은 다시 실행할 수 있습니다.} partial {이 파일은 다시 실행할 수 있지만, 담기지 않는 데이터와 관련된 단계는 빠집니다.} redacted {마스킹한 파일은 다시 실행할 수 없습니다.} unexported {필요한 데이터가 담기지 않아 이 파일은 다시 실행할 수 없습니다.} older {원본에 샌드박스 조작 기록이 없어 이 파일은 다시 실행할 수 없습니다.} tooLarge {실험이 너무 커서 이 파일은 다시 실행할 수 없습니다.} other {올바르지 않은 단계나 목록이 있어 이 파일은 다시 실행할 수 없습니다.}}',
  'export.questions':
    '{isRedacted, select, true {마스킹한 파일에는 ‘만약에’ 슬라이드가 담기지 않습니다.} other {파일 끝에 ‘만약에’ 슬라이드 {count, number}개가 담깁니다.}}',
  'export.questions.unsent': '보낸 적 없는 레코드가 필요한 슬라이드는 그 레코드를 담을 때만 들어갑니다.',
  'export.rewound': '지금은 지난 시점을 보고 있지만, 파일에는 그 뒤에 일어난 일까지 모두 담깁니다.',
  'export.wholeRun': '지금 보고 있는 단계뿐 아니라 이후 단계도 파일에 담깁니다.',
  'export.stepLimit':
    '리플레이에는 최대 {count}단계만 담기므로 반복된 단계는 오래된 것부터 빠집니다. 토픽을 적게 선택하면 그 토픽의 단계가 더 많이 담깁니다.',
  'export.earlierSteps':
    '이전 실행의 단계는 이 파일에 담기지 않습니다. 이전 실행을 내보내려면 먼저 그 실행을 여세요.',
  'export.showSavedRuns': '저장된 실행 보기',
  'runName.demo':
    '데모: {ending, select, recovered {복구} rejected {좀비} compared {펜싱 유무 비교} other {중간까지 진행}}',
  'runName.sandbox': '샌드박스 실행',
  'runName.stored': '브로커가 {client}의 레코드를 저장했습니다',
  'unsavedRun.title': '이번 실행을 저장하지 못했습니다',
  'unsavedRun.warning':
    '실습 환경을 재시작하면 이번 실행과 데모의 단계 기록이 사라집니다. 임시 실습 환경에서 작업 중이라면 그 토픽도 사라집니다. 작업 내용을 보관하려면 취소하고 원인을 해결한 뒤 다시 시도하세요.',
  'unsavedRun.confirm': '저장하지 않고 재시작',

  'notes.title': '메모',
  'notes.purpose': '내보낸 파일에서 이 단계나 레코드를 보면 메모가 표시됩니다.',
  'notes.list': '메모',
  'notes.empty': '아직 메모가 없습니다. 타임라인, 리플레이, 레코드 인스펙터의 메모 버튼으로 추가하세요.',
  'notes.atPosition': '이 위치에 메모 추가',
  'notes.add': '메모 추가',
  'notes.edit': '메모 수정',
  'notes.done': '완료',
  'notes.delete': '메모 삭제',
  'notes.deleted': '메모를 삭제했습니다.',
  'notes.undo': '되돌리기',
  'notes.pin.record': '{partition}, 오프셋 {offset}',
  'notes.pin.replaced': '토픽 삭제 전의 {partition}, 오프셋 {offset}',
  'notes.pin.start': '기록된 첫 이벤트 이전',
  'notes.unsaved':
    '데이터 폴더에 메모를 저장하지 못해 계속 다시 시도하고 있습니다. 그 전에 창을 새로 고치거나 닫으려면 먼저 이번 실행을 내보내세요.',
  'notes.unexported': '다른 소스나 실행에서 작성한 뒤 내보내지 않은 메모 {count, number}개({time})',
  'notes.omitted': '이 파일에 없는 단계나 레코드에 붙인 메모 {count, number}개',
  'notes.attach': '같은 오프셋의 레코드에 붙이기',
  'notes.discard': '이 메모 모두 삭제',
  'notes.discard.confirm': '영구 삭제',
};
