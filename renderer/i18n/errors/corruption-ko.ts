import type { Translation } from '#core/base/message.ts';
import type { corruptionMessage } from '#core/format/corruption-messages.ts';

/** Korean templates for `corruptionMessage`. */
export const corruptionMessagesKo: Translation<typeof corruptionMessage> = {
  'lab.corruption.bytes': '{count}바이트',
  'lab.corruption.batch': '배치',
  'lab.corruption.header': '{size}바이트 배치 헤더',
  'lab.corruption.lengthFrom': '{least} 이상의 길이',
  'lab.corruption.magic': '매직 값 0, 1 또는 2',
  'lab.corruption.batchOf': '{size}바이트 배치',
  'lab.corruption.checksum': '일치하는 체크섬',
  'lab.corruption.lastOffsetDelta': '0 이상의 lastOffsetDelta',
  'lab.corruption.recordCount': '레코드 0~{most}개',
  'lab.corruption.messages': '디코딩 가능한 메시지',
  'lab.corruption.records': '디코딩 가능한 레코드',
  'lab.corruption.offsetInSegment': '세그먼트 범위에 속하는 {from} 이상의 오프셋',
  'lab.corruption.offsetFrom': '{from} 이상의 오프셋',
  'lab.corruption.offsetBetween': '{from} 이상 {below} 미만의 오프셋',
  'lab.corruption.endOfFile': '파일 끝',
  'lab.corruption.zeros': '0으로 채워진 영역',
  'lab.corruption.checksums': '저장된 CRC {stored}, 계산한 CRC {computed}',
  'lab.corruption.offset': '오프셋 {offset}',
  'lab.corruption.cutField': '{count}바이트: {field} 필드 {size}바이트 중 {there}바이트만 있음',
  'lab.corruption.cutFieldWithout':
    '{count}바이트: {field} 필드 {size}바이트 중 {there}바이트만 있음, 누락된 필드: {fields}',
  'lab.corruption.without': '{count}바이트, 누락된 필드: {fields}',
  'lab.corruption.crcMismatch': '배치 체크섬이 일치하지 않습니다',
  'lab.corruption.trailingBytes': '마지막 {size}바이트는 완전한 배치가 아닙니다',
  'search.unreadableBatch': '오프셋 {offset}의 배치는 형식이 잘못되었거나 너무 커서 검색할 수 없습니다',
  'search.changedLog':
    '오프셋 {offset}의 배치에서 나중에 레코드가 제거되어, 남아 있는 레코드만 검색했습니다. 제거 원인은 로그 탭에 표시됩니다',
  'lab.side.cannotRead': '읽을 수 없습니다: {reason}',
  'lab.side.missing': '파일이 없습니다',
  'lab.side.missingAborted':
    '오프셋 {offset}에 프로듀서 ID {producerId}의 ABORT 마커가 있지만 인덱스 파일이 없습니다',
  'lab.side.oddSize':
    '파일 크기({size}바이트)가 {entrySize}의 배수가 아닙니다. 마지막 {rest}바이트는 불완전한 엔트리입니다',
  'lab.side.indexUnsorted':
    '{entry}번 엔트리(오프셋 {offset}, 바이트 위치 {position})가 이전 엔트리(오프셋 {previousOffset}, 바이트 위치 {previousPosition})와 순서가 맞지 않습니다',
  'lab.side.pastLog':
    '{entry}번 엔트리(오프셋 {offset})가 가리키는 바이트 위치({position})가 세그먼트({size}바이트)를 벗어납니다',
  'lab.side.noBatch':
    '{entry}번 엔트리(오프셋 {offset})가 가리키는 바이트 위치({position})는 배치의 시작이 아닙니다',
  'lab.side.otherBatch':
    '{entry}번 엔트리(오프셋 {offset})가 가리키는 바이트 위치({position})에는 오프셋 {first}의 배치가 있습니다',
  'lab.side.timesUnsorted':
    '{entry}번 엔트리(타임스탬프 {timestamp}, 오프셋 {offset})가 이전 엔트리(타임스탬프 {previousTimestamp}, 오프셋 {previousOffset})와 순서가 맞지 않습니다',
  'lab.side.entryVersion':
    '{entry}번 엔트리(바이트 위치 {byte})의 버전({version})은 지원하지 않습니다 (지원 버전: {known})',
  'lab.side.endsBelow': '{entry}번 엔트리의 마지막 오프셋({offset})이 {previous}보다 작습니다',
  'lab.side.beginsBehind': '{entry}번 엔트리의 첫 오프셋({offset})이 마지막 오프셋({end})보다 큽니다',
  'lab.side.endsStart':
    '파일 형식이 잘못되어 Kafka가 시작되지 않습니다. 파일이 없으면 Kafka가 새로 생성합니다',
  'lab.side.lostEnd':
    '프로듀서 스냅샷은 오프셋 {offset}에서 생성되었지만 로그는 {end}에서 끝납니다. 로그 끝부분이 유실되었습니다',
  'lab.side.snapshotCut': '프로듀서 스냅샷이 {size}바이트에서 잘렸습니다',
  'lab.side.notIndexed': '오프셋 {offset}에서 중단된 트랜잭션(프로듀서 ID {producerId})의 엔트리가 없습니다',
  'lab.side.otherProducer':
    '오프셋 {offset}에서 중단된 트랜잭션의 프로듀서 ID가 다릅니다: 로그 {producerId}, 인덱스 {found}',
  'lab.side.otherFirst':
    '오프셋 {offset}에서 중단된 트랜잭션(프로듀서 ID {producerId})의 첫 오프셋이 다릅니다: 로그 {first}, 인덱스 {found}',
  'lab.side.otherStable':
    '오프셋 {offset}에서 트랜잭션(프로듀서 ID {producerId})이 중단된 직후의 LSO가 다릅니다: 로그 {stable}, 인덱스 {found}',
  'lab.side.notAborted':
    '프로듀서 ID {producerId}의 엔트리는 오프셋 {offset}에서 끝나지만 로그의 해당 오프셋에 ABORT 마커가 없습니다',
  'lab.side.noTopicId': '"version: 0"과 22자 ID를 포함한 "topic_id: …" 줄이 필요합니다',
  'lab.side.indexTooLarge': '인덱스({size}바이트)가 최대 크기인 {most}바이트를 초과합니다',
  'lab.side.indexCut': '읽는 도중 인덱스가 {size}바이트 미만으로 줄었습니다',
  'lab.side.snapshotTooLarge': '프로듀서 스냅샷({size}바이트)이 최대 크기인 {most}바이트를 초과합니다',
  'lab.side.noOffset':
    '파일 이름이 오프셋으로 시작하지 않습니다. NumberFormatException이 발생하여 Kafka가 시작되지 않습니다',
  'lab.side.notTwentyDigits': '파일 이름이 {digits}자리 숫자가 아니므로 Kafka가 무시합니다',
  'lab.side.beforeOffsets': 'Kafka가 이 파일을 베이스 오프셋이 음수({offset})인 세그먼트로 로드합니다',
  'lab.side.otherName': 'Kafka가 이름에서 오프셋({offset})만 읽고, 이 파일 대신 빈 {file} 파일을 생성합니다',
  'lab.side.noLog':
    '디렉터리에 .log 파일이 없습니다. Kafka는 시작할 때 인덱스를 삭제하고 빈 로그를 생성합니다',
};
