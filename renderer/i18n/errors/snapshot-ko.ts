import type { Translation } from '#core/base/message.ts';
import type { snapshotMessage } from '#core/snapshot/snapshot-messages.ts';

/** Korean templates for `snapshotMessage`. */
export const snapshotMessagesKo: Translation<typeof snapshotMessage> = {
  'snapshot.version': '포맷 버전({version})을 지원하지 않습니다. 지원하는 버전은 {supported}입니다.',
  'snapshot.invalidJson': '{name} 파일이 올바른 JSON이 아니거나 구조가 너무 복잡합니다.',
  'snapshot.invalidManifest': '{name} 파일이 올바른 매니페스트가 아닙니다: {detail}',
  'snapshot.noSpace':
    '압축을 풀려면 {needed}바이트가 필요하지만 여유 공간은 {free}바이트입니다. 디스크 공간을 확보하세요.',
  'snapshot.notASnapshot': '로그 스냅샷이 아닌 ZIP 파일입니다. {name} 파일이 없습니다.',
  'snapshot.invalidChecksums': '{name} 파일이 체크섬 목록 형식이 아닙니다.',
  'snapshot.listedButMissing': '체크섬 목록에 있는 {name} 파일이 없습니다.',
  'snapshot.duplicateChecksum': '{name} 파일의 체크섬이 중복되었습니다.',
  'snapshot.noChecksum': '{name} 파일의 체크섬이 없습니다.',
  'snapshot.checksumMismatch': '{name} 파일의 SHA-256 체크섬이 일치하지 않습니다.',
  'snapshot.nameCollision': '이 파일 시스템에서는 {name} 항목의 이름이 다른 항목과 충돌합니다.',
  'snapshot.entryMissing': '{name} 파일이 없습니다.',
  'snapshot.entryTooLarge': '{name} 파일이 너무 큽니다({size}바이트). 한도는 {max}바이트입니다.',
  'snapshot.tooManyLines': '{name} 파일이 너무 큽니다. 한도인 {max}줄을 넘습니다.',
  'snapshot.tooManyPackets': '패킷 캡처가 너무 큽니다. 패킷 수가 한도인 {max}개를 넘습니다.',
  'snapshot.eventCount': '매니페스트의 이벤트 수는 {declared}개이지만 {file}에는 {found}개가 있습니다.',
  'snapshot.packetCount': '매니페스트의 패킷 수는 {declared}개이지만 {file}에는 {found}개가 있습니다.',
  'snapshot.logMissing': '매니페스트에 있는 {name} 파티션의 로그가 없습니다.',
  'snapshot.logUnlisted': '{name} 파티션의 로그가 매니페스트에 없습니다.',
  'snapshot.logStartOffset': '{name}의 로그 시작 오프셋({found})이 매니페스트의 값({declared})과 다릅니다.',
  'snapshot.logEndOffset': '{name}의 로그 끝 오프셋({found})이 매니페스트의 값({declared})과 다릅니다.',
  'snapshot.lastStableOffset': '{name}의 LSO({found})가 매니페스트의 값({declared})과 다릅니다.',
  'snapshot.highWatermark': '{name}의 하이 워터마크({found})가 매니페스트의 값({declared})과 다릅니다.',
  'snapshot.logSize': '{name}의 로그 크기({found}바이트)가 매니페스트의 값({declared}바이트)과 다릅니다.',
  'snapshot.segmentExists': '같은 이름의 파일이 있습니다. 로그 세그먼트는 덮어쓰지 않습니다.',
  'snapshot.otherFileExists': '같은 이름의 파일이 있습니다. .{kind} 파일만 덮어쓸 수 있습니다.',
  'snapshot.replacesSource': '읽기 전용으로 연 파일({source})은 덮어쓸 수 없습니다.',
  'snapshot.insideLogDirectory': 'Kafka 로그 디렉터리({folder}) 안에는 저장할 수 없습니다.',
  'snapshot.tooManyNames':
    '선택한 범위에 트랜잭션 ID, 그룹, 클라이언트가 너무 많습니다. 토픽을 더 적게 선택하세요.',
  'snapshot.sourceDeleted': '읽는 동안 {path} 파일이 삭제되었습니다. 다시 시도하세요.',
  'snapshot.sourceTruncated': '내보내는 동안 {path} 파일이 잘렸습니다. 다시 내보내세요.',
  'snapshot.sourceChanged':
    '내보내는 동안 {directory} 디렉터리가 변경되었습니다. 쓰기 중인 프로세스를 중지하고 다시 내보내세요.',
  'snapshot.sourceLocked':
    'OS 프로세스 {holder}에서 {directory} 디렉터리를 사용 중입니다. 프로세스를 중지하거나 복사본을 내보내세요. 실행 중인 실습의 데이터는 로그 스냅샷 화면에서 내보낼 수 있습니다.',
};
