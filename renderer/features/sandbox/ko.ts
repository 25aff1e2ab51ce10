import type { sandboxEn } from './en.ts';

/** Korean text for the sandbox. */
export const sandboxKo: Record<keyof typeof sandboxEn, string> = {
  'lab.addTopic': '토픽 추가하기',

  'producer.title': '프로듀서 추가',
  'producer.name': '이름',
  'producer.topic': '토픽',
  'producer.more': '추가 설정(producer.properties)',
  'producer.start': '프로듀서 시작하기',
  'producer.ignored':
    '프로듀서에는 {key} 설정이 없으므로 이 값은 무시됩니다.{nearest, select, none {} other { {nearest}의 오타인가요?}}',
  'producer.ok': '유효한 설정입니다.',
  'producer.problem.topic': '토픽 이름은 영문자, 숫자, 점, 밑줄, 하이픈만 사용해 1~249자로 입력하세요.',
  'producer.problem.line': '{line}번째 줄이 key=value 형식이 아닙니다.',
  'producer.problem.reserved':
    '{name} 설정은 여기서 지정할 수 없으니 해당 줄을 지우세요. 위 입력란의 값이나 자동으로 정한 값이 사용됩니다.',

  'producer.problem.name': '이름을 1~{max, number}자로 입력하세요.',
  'producer.problem.id': 'transactional.id를 1~{max, number}자로 입력하세요.',
  'producer.problem.timeout':
    'transaction.timeout.ms는 1 이상, 브로커의 transaction.max.timeout.ms({max, number}) 이하여야 합니다.',
  'producer.conflict.acks':
    '멱등성에는 acks=all이 필요합니다. acks={acks}에서는 배치가 유실되어 시퀀스 번호가 끊길 수 있습니다. Java 프로듀서에서는 ConfigException이 발생합니다. acks=all 또는 enable.idempotence=false를 선택하세요.',
  'producer.conflict.idempotence':
    '트랜잭션은 PID와 에포크를 사용하므로 멱등성이 필요합니다. Java 프로듀서에서는 ConfigException이 발생합니다. enable.idempotence=true 또는 다른 전송 방식을 선택하세요.',
  'producer.topicHint': '새 토픽은 파티션 2개로 만듭니다',
  'producer.unset': '미설정',
  'producer.default': '기본값',
  'producer.hint.batch.size': '배치 하나의 최대 크기(바이트)',
  'producer.hint.linger.ms': '배치가 차기를 기다리는 시간',
  'producer.hint.request.timeout.ms': '응답 대기 시간. Kafka 기본값: 30000 ms',
  'producer.hint.transaction.timeout.ms': 'Kafka 기본값: 60000 ms(1분)',
  'producer.partitioner.default': '기본값(키 해시 또는 스티키)',
  'producer.guarantee': '전송 방식',
  'producer.batching': '파티셔너, 배치, 압축',
  'producer.configure': '설정 변경',
  'producer.configureTitle': '프로듀서 {process} 설정',
  'producer.configureWarning':
    '설정을 적용하면 프로듀서를 강제 종료하고 재시작합니다. 보내지 않은 레코드는 사라지고, 진행 중인 트랜잭션은 커밋할 수 없습니다.',
  'producer.apply': '적용하고 재시작',

  'guarantee.atMostOnce': '최대 한 번 전송',
  'guarantee.atMostOnce.about': '재전송하지 않으므로 요청이 유실되면 레코드도 사라집니다.',
  'guarantee.atLeastOnce': '적어도 한 번 전송',
  'guarantee.atLeastOnce.about': 'ACK를 받을 때까지 재전송하므로 ACK가 유실되면 중복이 생깁니다.',
  'guarantee.leaderOnly': 'acks=1: 유실 가능',
  'guarantee.leaderOnly.about':
    'acks=1에서는 리더가 복제를 기다리지 않고 ACK를 보냅니다. 그 직후 리더가 죽으면 ACK를 받은 레코드도 유실될 수 있습니다.',
  'guarantee.idempotent': '중복 없는 전송',
  'guarantee.idempotent.about': '브로커가 PID와 시퀀스 번호로 재전송을 감지해 배치를 한 번만 저장합니다.',
  'guarantee.transactional': '트랜잭션',
  'guarantee.transactional.about':
    '여러 레코드를 함께 커밋하거나 중단합니다. transactional.id가 같은 새 프로듀서가 시작되면 이전 프로듀서는 펜싱됩니다.',

  'compose.key': '키',
  'compose.nullKey': 'null 키',
  'compose.value': '값',
  'compose.headers': '헤더',
  'compose.count': '한 번에 보낼 개수',
  'compose.rate': '초당 전송 횟수',
  'compose.auto': '자동 전송',
  'compose.sendsPerSecond': '회/초',
  'compose.transactionsPerSecond': '트랜잭션/초',
  'compose.tombstone': '툼스톤 전송',
  'compose.tombstoneHint':
    '마지막 레코드의 키에 null 값을 담아 보냅니다. 컴팩션 토픽에서는 그 키가 삭제됩니다.',
  'compose.flushHint': 'linger.ms를 기다리지 않고 대기 중인 배치를 보냅니다',
  'compose.placeholderHint':
    '{placeholder} 자리에는 레코드 번호가, {letter} 자리에는 같은 토픽의 프로듀서마다 다른 글자가 들어갑니다.',
  'compose.next': '다음',
  'compose.edit': '레코드를 편집하거나 내 목록 사용',
  'compose.invalidRate': '초당 전송 횟수를 0.1~100 사이로 입력하세요.',
  'compose.title': '프로듀서 {process}의 레코드',
  'compose.kept': '이 프로듀서에 저장되며, 같은 ID의 새 프로듀서도 함께 씁니다',
  'compose.unchanged': '프로듀서의 레코드는 바뀌지 않았습니다.',
  'compose.autoStopped': '입력 중인 레코드가 전송되지 않도록 자동 전송을 껐습니다.',
  'compose.restartAuto': '다시 켜기',
  'compose.listStays': '다른 목록을 입력하거나 패턴을 선택할 때까지 프로듀서의 목록은 그대로 남습니다.',
  'compose.hasDraft':
    '마지막 수정이 저장되지 않았습니다. 이유는 편집기에서 확인하세요. 레코드는 바뀌지 않았습니다.',
  'compose.discardsEdit':
    '프로듀서의 레코드를 수정한 내용에 오류가 있어 저장되지 않았습니다. 그 내용은 프로듀서와 함께 삭제됩니다.',
  'compose.mode': '레코드 종류',
  'compose.mode.pattern': '패턴',
  'compose.mode.list': '목록',
  'compose.more': '헤더와 파티션',
  'compose.anyPartition': '자동',
  'compose.severalLines': '이 {count, number}줄은 값 하나로 전송됩니다.',
  'compose.asList': '레코드 목록으로 읽기',
  'compose.patternReplaces':
    '이 프로듀서는 레코드 {count, number}개짜리 목록을 보냅니다. 패턴으로 바꾸면 목록이 사라집니다.',
  'compose.replaceList': '패턴으로 바꾸기',
  'compose.listDropped':
    '레코드 {count, number}개짜리 목록 대신 패턴을 씁니다. 목록을 남기려면 편집기를 닫기 전에 목록을 다시 선택하세요.',
  'compose.text': '목록 내용',
  'compose.textHint':
    'JSON Lines나 JSON 배열, 또는 한 줄에 하나씩 쓴 값을 붙여 넣으세요. CSV 같은 파일을 끌어다 놓아도 됩니다.',
  'compose.tooLong':
    '내용이 길어 앞부분만 표시하며 여기서는 편집할 수 없습니다. 바꾸려면 새 내용을 붙여 넣거나 파일을 여세요.',
  'compose.continue':
    '{isAtEnd, select, true {다시 보내지 않기} other {{number, number}번째 레코드부터 이어서 보내기}}',
  'compose.sendAll': '{count, number}개 모두 처음부터 다시 보내기',
  'compose.recent': '최근 목록',
  'compose.recentList': '{name} (레코드 {count, number}개)',
  'compose.openFile': '파일 열기…',
  'compose.recordCount': '레코드 {count, number}개',
  'compose.form': '읽는 방식',
  'compose.form.none': '선택…',
  'compose.form.jsonRecords': 'key, value 필드가 있는 JSON',
  'compose.form.jsonValues': 'JSON 값',
  'compose.form.tableRecords': 'value 열이 있는 표',
  'compose.form.tableRows': '표의 각 행을 JSON 객체로',
  'compose.form.lines': '한 줄에 값 하나',
  'compose.keySeparator': '키 구분자',
  'compose.keySeparatorHint': ': 또는 \\t',
  'compose.preview': '목록의 레코드',
  'compose.column.topic': '토픽',
  'compose.column.partition': '파티션',
  'compose.column.key': '키',
  'compose.column.value': '값',
  'compose.column.headers': '헤더',
  'compose.binary': '(바이너리 {count, number}바이트)',
  'compose.atEnd': '목록 끝',
  'compose.rewind': '처음부터',
  'compose.rewindHint': '목록의 처음부터 다시 시작',

  'topic.label': '토픽',
  'topic.name': '이름',
  'topic.partitions': '파티션 수',
  'topic.replicationFactor': '복제 팩터',
  'topic.problem.replicas': '1~{max} 범위의 정수를 입력하세요.',
  'topic.edit': '토픽 수정',
  'topic.create': '토픽 만들기',
  'topic.create.title': '토픽 추가',
  'topic.create.about':
    '여기서 만든 토픽에는 크기 제한(retention.bytes)이 있습니다. 제한을 넘으면 오래된 세그먼트부터 브로커가 주기적으로 삭제합니다.',
  'topic.save': '저장',
  'topic.save.title': '{topic} 수정',
  'topic.grow.about':
    '파티션은 늘릴 수만 있습니다. 기존 레코드는 그대로지만, 프로듀서가 메타데이터를 갱신하면(metadata.max.age.ms) 같은 키가 다른 파티션으로 갈 수 있습니다.',
  'topic.askDelete': '토픽 삭제…',
  'topic.delete': '영구 삭제',
  'topic.delete.title': '{topic} 토픽을 삭제할까요?',
  'topic.delete.about': '모든 레코드가 삭제되며 되돌릴 수 없습니다.',
  'topic.delete.recorded':
    '타임라인과 저장된 실행에는 레코드의 사본이 남습니다. 사본까지 지우려면 {isCopy, select, true {소스 메뉴에서 저장된 실행을 삭제하고 } other {}}설정에서 실습 초기화를 누르세요. 초기화하면 실습 환경 전체가 비워집니다.',
  'topic.delete.clients':
    '이 토픽에 쓰는 실습 클라이언트({clients})도 제거되며, 열려 있는 트랜잭션은 중단됩니다.',
  'topic.delete.guests':
    '레코드에 이 토픽을 지정한 프로듀서({clients})는 토픽을 다시 만들지 않도록 강제 종료됩니다. 나중에 재시작할 수 있습니다.',
  'topic.problem.partitions': '파티션을 {min}개 이상 입력하세요. 샌드박스에서는 {max}개까지 가능합니다.',

  'cleanup.controls': '{name}의 세그먼트',
  'cleanup.rollSegment': '세그먼트 롤링',
  'cleanup.rollSegment.hint':
    'segment.bytes나 segment.ms를 기다리지 않고 활성 세그먼트를 닫은 뒤 새 파일을 만듭니다',
  'cleanup.cleanLog': '로그 정리',
  'cleanup.cleanLog.hint': '토픽의 cleanup.policy에 따라 세그먼트 삭제나 컴팩션을 지금 실행합니다',
  'cleanup.confirm': '삭제 허용',
  'cleanup.confirm.title': '{name}의 레코드 삭제를 허용할까요?',
  'cleanup.confirm.external': '외부 클라이언트가 {name} 토픽에 레코드를 기록했습니다.',
  'cleanup.confirm.unknown':
    '{name} 토픽의 일부 레코드는 누가 썼는지 기록이 없어, 외부 클라이언트의 레코드일 수 있습니다.',
  'cleanup.confirm.rollSegment':
    '세그먼트를 닫으면 그 안의 레코드가 몇 초 안에 컴팩션으로 영구 삭제될 수 있습니다.',
  'cleanup.confirm.cleanLog': '로그를 정리하면 cleanup.policy에 따라 레코드가 영구 삭제됩니다.',
  'cleanup.confirm.configure': '이 설정을 적용하면 브로커가 몇 초 안에 레코드를 영구 삭제할 수 있습니다.',
  'cleanup.policy.delete': '보존 기간이나 크기를 넘으면 오래된 세그먼트부터 삭제합니다.',
  'cleanup.policy.compact': '키마다 마지막 레코드만 남기므로 모든 레코드에 키가 있어야 합니다.',
  'cleanup.policy.unbounded': '크기 제한이 없어 자동 전송을 계속하면 디스크가 가득 찰 수 있습니다.',
  'cleanup.invalid': '브로커가 설정을 거부했습니다. {reason}',
  'cleanup.limits': '세그먼트와 정리 설정',
  'cleanup.config.segment.bytes': '세그먼트를 롤링하는 크기',
  'cleanup.config.segment.ms': '세그먼트가 이보다 오래되면 다음 쓰기 때 롤링',
  'cleanup.config.retention.bytes': '파티션당 보존 크기, -1은 무제한',
  'cleanup.config.retention.ms': '세그먼트 보존 기간, -1은 무제한',
  'cleanup.config.min.cleanable.dirty.ratio': '컴팩션을 시작하는 미정리 로그 비율(0~1)',
  'cleanup.config.min.compaction.lag.ms': '이 시간이 지난 레코드만 컴팩션',
  'cleanup.config.delete.retention.ms': '툼스톤과 마커를 남겨 두는 시간',

  'sandbox.clients': '클라이언트',
  'sandbox.role.producer': '프로듀서',
  'sandbox.role.consumer': '컨슈머',
  'sandbox.role.processor': '프로세서',
  'sandbox.stopAll': '자동 전송 모두 중지',
  'sandbox.secondInstanceHint': '같은 transactional.id로 새 프로세스를 시작해 이 프로세스를 펜싱합니다',
  'sandbox.views': '보기',
  'sandbox.tab.system': '시스템',
  'sandbox.tab.sequence': '시퀀스',
  'sandbox.tab.batches': '배치',
  'sandbox.tab.replicas': '레플리카',
  'replicas.partition': '파티션',
  'replicas.offline': '{name} (오프라인)',
  'replicas.underReplicated': '{name} (복제 부족)',
  'replicas.start': '시작',
  'sandbox.noBatches': '실습 프로듀서를 선택하세요',
  'sandbox.noBatches.body':
    '배치는 프로듀서 프로세스 안에서 채워지므로 그 과정은 실습 프로듀서에서만 볼 수 있습니다.',
  'sandbox.details': '전체 출력과 상세 정보',
  'sandbox.suggestions': '추천 실습',

  'sandbox.add.consumer': '컨슈머 추가',
  'sandbox.add.consumer.hint':
    'read_committed 컨슈머를 시작합니다. 이 토픽을 읽는 그룹이 있으면 그 그룹에 참여합니다',
  'sandbox.add.consumer.other': '다른 종류의 컨슈머',
  'sandbox.add.producer': '프로듀서 추가',
  'sandbox.add.producer.hint': '트랜잭션 프로듀서를 시작합니다',
  'sandbox.add.producer.other': '다른 종류의 프로듀서',
  'sandbox.add.processor': '프로세서…',
  'sandbox.add.custom': '직접 설정…',
  'sandbox.add': '추가',
  'sandbox.more': '더 보기',
  'sandbox.more.hint': '장애 주입, 자동 전송, 설정, 출력',
  'sandbox.empty.producers':
    '추가한 클라이언트는 각각 OS 프로세스로 실행되며, 일시 정지하거나 강제 종료할 수 있습니다.',
  'sandbox.empty.broker': '아직 토픽이 없습니다. 첫 클라이언트를 추가하면 만들어집니다.',
  'sandbox.empty.consumers': '아직 컨슈머가 없습니다.',
  'sandbox.seeRejection': '늦게 도착한 쓰기가 거부되는 모습 보기',
  'sandbox.seeRejection.hint':
    '새 프로듀서와 토픽으로 추천 실습 “늦게 도착한 쓰기 전달하기”를 시작합니다. 이전 추천 실습의 클라이언트는 제거됩니다.',
  'sandbox.status': '샌드박스 상태',
  'status.empty': '프로듀서를 추가하고 레코드를 보내 보세요.',
  'status.empty.detail':
    '직접 만든 애플리케이션도 {bootstrap}에 연결할 수 있습니다. client.id가 있는 프로듀서와 컨슈머마다 카드가 생깁니다.',
  'removal.title': '브로커가 샌드박스의 데이터 일부를 삭제했습니다.',
  'removal.recovery':
    '로그 복구 중 {names}에서 손상된 데이터를 발견해 로그 {count}개를 잘라 냈습니다. 손상 지점부터의 레코드는 다른 레플리카에 없으면 유실됩니다.',
  'removal.replica': '브로커 {nodeId}의 {name}',
  'removal.size': '크기 제한(retention.bytes)을 넘어 {names}의 오래된 레코드를 삭제했습니다.',
  'removal.time': '{names}에서 보존 기간(retention.ms)이 지난 레코드를 삭제했습니다.',
  'removal.transactionalId':
    '트랜잭션 ID {count}개({names})가 transactional.id.expiration.ms 동안 쓰이지 않아 만료되었습니다. 레코드는 남아 있으며, 프로듀서를 재시작하면 새 PID를 받습니다.',
  'removal.offsets':
    '그룹 {count}개({names})의 커밋된 오프셋이 만료(offsets.retention.minutes)되었거나 클라이언트 요청으로 삭제되었습니다. 컨슈머는 auto.offset.reset에 따라 읽기 시작합니다.',
  'status.restored': '지난번에 남긴 로그입니다.',
  'status.restored.copy': '로그 스냅샷에서 복사한 로그입니다.',
  'status.restored.clients': '클라이언트는 모두 중지된 상태입니다.',
  'status.restored.open':
    '{transactionalId}의 트랜잭션은 아직 열려 있으며, 그 프로듀서를 재시작하면 중단됩니다.',
  'afresh.action': '새로 시작',
  'afresh.hint':
    '{savesRuns, select, true {이번 실행을 저장한 뒤 실습 환경을 비웁니다. 저장된 실행은 소스 메뉴에서 열 수 있습니다. 사라지는 항목이 있으면 먼저 확인을 요청합니다.} other {이번 실행을 저장하지 않고 실습 환경을 비웁니다. 비우기 전에 확인을 요청합니다.}}',
  'afresh.title': '새로 시작할까요?',
  'afresh.warning':
    '실습 환경을 비우면서 다음 항목도 삭제합니다. {isBuiltIn, select, true {따로 보관하려면 취소하고 먼저 내보내세요.} other {로그를 따로 보관하려면 취소하고 먼저 내보내세요. 원격 클러스터에서는 타임라인을 내보낼 수 없습니다.}}',
  'afresh.saved':
    '실습 환경을 비우기 전에 이번 실행을 저장하므로 나중에 소스 메뉴에서 열 수 있습니다. 저장과 비우기 사이에 프로그램이 레코드를 쓰면 그 레코드는 사라집니다.',
  'afresh.loss.external': '다른 프로그램이 만들거나 사용한 토픽과 커밋된 오프셋',
  'afresh.loss.transactionalId': '다른 프로그램의 transactional.id',
  'afresh.loss.topic': '로그를 저장할 수 없는 토픽. 레코드가 영구 삭제됩니다.',
  'afresh.loss.run': '샌드박스와 데모에서 기록한 단계. 다음 이유로 저장하지 못했습니다:',
  'afresh.loss.temporaryRun':
    '실습의 클라이언트와 그룹, 타임라인. 원격 클러스터나 임시 실습 환경의 실행은 저장하지 않습니다.',
  'afresh.loss.demo': '진행 중인 데모. 이어서 진행할 수 없게 됩니다.',
  'afresh.confirm': '삭제하고 새로 시작',
  'status.none': '이 시점까지 기록된 동작이 없습니다.',
};
