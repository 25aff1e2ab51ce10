import type { hexViewEn } from './en.ts';

/** Korean text for the hex view and its field descriptions. */
export const hexViewKo: Record<keyof typeof hexViewEn, string> = {
  'bytes.batch.baseOffset':
    '이 배치의 시작 오프셋은 {value}입니다. 리더가 정하는 값이며 CRC 계산에서 제외됩니다.',
  'bytes.batch.batchLength': '이 필드 뒤에 {value}바이트가 이어지므로 배치 전체는 {total}바이트입니다.',
  'bytes.batch.partitionLeaderEpoch': '이 배치가 기록될 때의 파티션 리더 에포크는 {value}입니다.',
  'bytes.batch.magic': '포맷 버전 {value}: Kafka 0.11부터 쓰는 레코드 배치입니다.',
  'bytes.batch.crc': 'attributes부터 배치 끝까지의 CRC-32C입니다. 저장된 값과 계산한 값이 일치합니다.',
  'bytes.batch.crcWrong':
    '저장된 CRC-32C가 attributes부터 배치 끝까지 계산한 값({computed})과 다릅니다. 배치가 손상되었습니다.',
  'bytes.batch.crcUnread':
    'attributes부터 배치 끝까지의 CRC-32C입니다. 배치가 일부만 있어 검증할 수 없습니다.',
  'bytes.batch.truncatedField':
    '파일이 여기서 끝납니다. {name} 필드의 {size}바이트 가운데 {there}바이트만 남았습니다.',
  'bytes.batch.truncatedRest': '파일이 중간에 잘려 {name} 시작 위치부터 {there}바이트만 남았습니다.',
  'bytes.batch.attributesNonTransactional':
    '트랜잭션에 속하지 않는 배치입니다. 압축 코덱은 {codec}, 타임스탬프 타입은 {timestampType}입니다.',
  'bytes.batch.attributesTransactional':
    '비트 4가 켜져 있으므로 트랜잭션 배치입니다. 압축 코덱은 {codec}, 타임스탬프 타입은 {timestampType}입니다.',
  'bytes.batch.attributesControl': '비트 5가 켜져 있으므로 컨트롤 배치(트랜잭션 마커 등)입니다.',
  'bytes.batch.lastOffsetDelta':
    '마지막 레코드의 오프셋은 베이스 오프셋에 {value:을/를} 더한 {lastOffset}입니다.',
  'bytes.batch.baseTimestamp': '첫 레코드의 타임스탬프입니다. 나머지 레코드는 이 값과의 차이를 저장합니다.',
  'bytes.batch.deleteHorizon': '이 시각이 지나면 컴팩션이 이 배치의 툼스톤이나 마커를 제거할 수 있습니다.',
  'bytes.batch.maxTimestamp': '이 배치에서 가장 큰 타임스탬프입니다.',
  'bytes.batch.producerId':
    'ID가 {value}인 프로듀서가 쓴 배치입니다. transactional.id가 같으면 재시작해도 프로듀서 ID가 유지됩니다.',
  'bytes.batch.noProducerId': '−1: 프로듀서 ID가 없으므로 멱등성 프로듀서가 아닙니다.',
  'bytes.batch.producerEpoch':
    '에포크 {value}에서 쓴 배치입니다. 파티션에 같은 PID의 더 높은 에포크가 기록되면 그 PID가 보낸 에포크 {value}의 배치는 INVALID_PRODUCER_EPOCH (47) 오류로 거부됩니다.',
  'bytes.batch.markerEpoch':
    '마커의 에포크는 {value}입니다. 이후 프로듀서 ID가 같고 에포크가 더 낮은 배치는 거부됩니다.',
  'bytes.batch.baseSequence':
    '첫 레코드의 시퀀스 번호는 {value}, 마지막은 {last}입니다. 다음 배치는 그다음 번호로 시작해야 합니다.',
  'bytes.batch.unusedProducerField': '배치에 프로듀서 ID가 없으므로 이 값은 무시됩니다.',
  'bytes.batch.noSequence': '−1: 이 배치에는 시퀀스 번호가 없습니다.',
  'bytes.batch.recordCount':
    '이 배치에는 레코드 {value, number}개가 들어 있습니다. 첫 레코드는 61바이트 크기의 헤더 바로 뒤에서 시작합니다.',
  'bytes.batch.compressed': '레코드 {count, number}개를 {codec:으로/로} 압축한 데이터({size}바이트)입니다.',
  'bytes.record.length': '길이 필드를 제외한 레코드 크기는 {value}바이트입니다.',
  'bytes.record.attributes': '레코드 속성은 쓰이지 않으며 항상 0입니다.',
  'bytes.record.timestampDelta':
    '레코드의 타임스탬프는 배치의 기준 타임스탬프에 {value} ms를 더한 {timestamp}입니다.',
  'bytes.record.offsetDelta': '이 레코드의 오프셋은 베이스 오프셋 + {value} = {offset}입니다.',
  'bytes.record.keyLength': '레코드 키의 길이는 {value}바이트입니다.',
  'bytes.record.keyNull': '−1: 키가 없는 레코드입니다.',
  'bytes.record.key':
    '레코드의 키입니다. 파티션 수가 그대로이면 기본 파티셔너는 같은 키를 같은 파티션으로 보냅니다.',
  'bytes.record.valueLength': '레코드 값의 길이는 {value}바이트입니다.',
  'bytes.record.valueNull': '−1: 값이 null입니다. 컴팩션 토픽에서는 해당 키를 삭제하는 툼스톤입니다.',
  'bytes.record.value': '애플리케이션이 보낸 레코드 값 그대로입니다.',
  'bytes.record.headerCount': '{value, plural, =0 {헤더가 없습니다.} other {헤더 #개가 이어집니다.}}',
  'bytes.record.headerKeyLength': '헤더 이름은 {value}바이트입니다.',
  'bytes.record.headerKey': '헤더의 이름은 {value}입니다.',
  'bytes.record.headerValueLength': '헤더 값은 {value}바이트입니다. −1이면 null입니다.',
  'bytes.record.headerValue': '헤더의 값입니다.',
  'bytes.control.keyVersion': '컨트롤 레코드 키의 스키마 버전은 {value}입니다.',
  'bytes.control.abort':
    '타입 0, ABORT: 이 파티션에서 진행 중이던 해당 프로듀서의 트랜잭션을 중단하는 마커입니다.',
  'bytes.control.commit':
    '타입 1, COMMIT: 이 파티션에서 진행 중이던 해당 프로듀서의 트랜잭션을 커밋하는 마커입니다. 커밋된 레코드는 오프셋이 LSO보다 작을 때 read_committed 컨슈머에게 전달됩니다.',
  'bytes.control.other': '컨트롤 레코드 타입은 {value}({name})입니다. 트랜잭션 마커가 아닙니다.',
  'bytes.control.valueVersion': '트랜잭션 마커 값의 스키마 버전은 {value}입니다.',
  'bytes.control.coordinatorEpoch':
    '이 마커를 쓴 코디네이터의 에포크는 {value}입니다. 코디네이터 에포크가 더 낮은 마커는 거부됩니다.',
  'bytes.index.relativeOffset':
    '이 인덱스 엔트리의 오프셋은 세그먼트의 베이스 오프셋에 {value:을/를} 더한 {offset}입니다.',
  'bytes.index.position': '이 인덱스 엔트리는 .log 파일의 {value}번 바이트에서 시작하는 배치를 가리킵니다.',
  'bytes.timeindex.timestamp': '이 엔트리의 오프셋까지 기록된 레코드의 타임스탬프 중 최댓값입니다.',
  'bytes.timeindex.relativeOffset': '이 타임 인덱스 엔트리의 타임스탬프에 대응하는 오프셋은 {offset}입니다.',
  'bytes.txnindex.version': '트랜잭션 인덱스 엔트리의 포맷 버전은 {value}입니다.',
  'bytes.txnindex.producerId': '중단된 트랜잭션의 프로듀서 ID는 {value}입니다.',
  'bytes.txnindex.firstOffset': '중단된 트랜잭션은 이 파티션의 오프셋 {value}에서 시작합니다.',
  'bytes.txnindex.lastOffset': 'ABORT 마커는 오프셋 {value}에 있습니다.',
  'bytes.txnindex.lastStableOffset':
    '이 트랜잭션이 중단된 직후 파티션의 LSO(마지막 안정 오프셋)는 {value}입니다.',
  'bytes.snapshot.version': '프로듀서 스냅샷의 포맷 버전은 {value}입니다.',
  'bytes.snapshot.crc': '이 필드 뒤부터 파일 끝까지의 CRC-32C입니다. 저장된 값과 계산한 값이 일치합니다.',
  'bytes.snapshot.crcWrong':
    '저장된 CRC-32C가 계산한 값({computed})과 다릅니다. Kafka는 이 프로듀서 스냅샷을 무시합니다.',
  'bytes.snapshot.count': '프로듀서 ID {value}개의 상태가 들어 있습니다.',
  'bytes.snapshot.producerId': '프로듀서 ID {value}의 상태를 담은 엔트리입니다.',
  'bytes.snapshot.producerEpoch':
    '저장된 에포크는 {value}입니다. 더 낮은 에포크는 INVALID_PRODUCER_EPOCH (47) 오류로 거부됩니다.',
  'bytes.snapshot.lastSequence': '마지막으로 쓴 레코드의 시퀀스는 {value}입니다.',
  'bytes.snapshot.noSequence':
    '−1: 프로듀서가 현재 에포크로 쓴 배치의 정보가 없어 마지막 시퀀스 번호도 없습니다.',
  'bytes.snapshot.lastOffset': '이 프로듀서의 마지막 레코드는 오프셋 {value}에 있습니다.',
  'bytes.snapshot.noOffset': '−1: 프로듀서가 현재 에포크로 쓴 배치의 정보가 없어 마지막 오프셋도 없습니다.',
  'bytes.snapshot.offsetDelta': '마지막 배치의 첫 오프셋과 끝 오프셋의 차이는 {value}입니다.',
  'bytes.snapshot.timestamp':
    '프로듀서가 마지막으로 쓴 시각입니다. 진행 중인 트랜잭션이 없으면 producer.id.expiration.ms 뒤에 상태가 만료됩니다.',
  'bytes.snapshot.noTimestamp': '−1: 마지막으로 쓴 시각을 알 수 없습니다.',
  'bytes.snapshot.coordinatorEpoch': '마지막 마커를 쓴 코디네이터의 에포크는 {value}입니다.',
  'bytes.snapshot.noMarker': '−1: 이 파티션에 아직 이 프로듀서의 마커가 없습니다.',
  'bytes.snapshot.noTransaction': '−1: 이 파티션에 진행 중인 트랜잭션이 없습니다.',
  'bytes.snapshot.currentTxnFirstOffset':
    '열린 트랜잭션이 오프셋 {value}에서 시작합니다. 트랜잭션이 끝날 때까지 LSO는 이 오프셋을 넘지 못합니다.',
  'bytes.epochs.version': '파일의 포맷 버전은 {value}입니다.',
  'bytes.epochs.count': '체크포인트 파일에 리더 에포크 {value, number}개가 기록되어 있습니다.',
  'bytes.epochs.entry': '리더 에포크 {epoch:은/는} 오프셋 {startOffset}에서 시작합니다.',
  'bytes.metadata.version': '파일의 포맷 버전은 {value}입니다.',
  'bytes.metadata.topicId': '토픽의 ID입니다. 같은 이름으로 토픽을 다시 만들면 ID가 달라집니다.',
  'bytes.legacy.offset':
    '이 메시지의 오프셋은 {value}입니다. 압축된 래퍼 메시지는 마지막 내부 메시지의 오프셋을 저장합니다.',
  'bytes.legacy.innerOffset':
    '이 내부 메시지의 오프셋은 {value}입니다. 압축된 래퍼 메시지 안의 오프셋은 포맷 버전 0에서는 절대 오프셋이고 버전 1에서는 상대 오프셋입니다.',
  'bytes.legacy.relativeOffset':
    '이 내부 메시지의 오프셋은 상대 오프셋 {value}에 {base:을/를} 더한 {offset}입니다. {base:은/는} 래퍼 메시지에 저장된 오프셋(마지막 내부 메시지의 오프셋)에서 마지막 내부 메시지의 상대 오프셋을 뺀 값입니다.',
  'bytes.legacy.size': '오프셋과 크기 필드를 제외한 메시지 크기는 {value}바이트입니다.',
  'bytes.legacy.crc': 'magic부터 메시지 끝까지의 CRC-32입니다. 저장된 값과 계산한 값이 일치합니다.',
  'bytes.legacy.crcWrong':
    '저장된 CRC-32가 magic부터 메시지 끝까지 계산한 값({computed})과 다릅니다. 메시지가 손상되었습니다.',
  'bytes.legacy.magic': '포맷 버전 {value}: Kafka 0.11 이전의 메시지입니다.',
  'bytes.legacy.attributes': '압축 코덱은 {codec}, 타임스탬프 타입은 {timestampType}입니다.',
  'bytes.legacy.timestamp': '메시지의 타임스탬프(밀리초)입니다. −1이면 타임스탬프가 없습니다.',
  'bytes.legacy.compressed': '내부 메시지를 {codec:으로/로} 압축한 데이터({size}바이트)입니다.',
  'bytes.codec.magic': '{codec} 압축 데이터의 시작을 나타내는 매직 바이트입니다.',
  'bytes.codec.header': '{codec} 헤더의 필드입니다. 값: {value}.',
  'bytes.codec.blockSize': '압축된 {value, number}바이트가 이어집니다.',
  'bytes.codec.block': '압축된 바이트입니다. “압축을 푼 내용”을 누르면 원본을 볼 수 있습니다.',
  'bytes.codec.storedBlock': '압축해도 크기가 줄지 않아 그대로 저장한 바이트입니다.',
  'bytes.codec.end': '{codec} 블록의 끝입니다.',
  'bytes.codec.checksum': '{codec} 압축을 푼 데이터가 원본과 같은지 검증하는 체크섬입니다.',
  'bytes.codec.length': '압축을 풀면 {value}바이트입니다.',
  'bytes.codec.headerChecksum': 'LZ4 헤더 체크섬(프레임 디스크립터 xxHash32의 둘째 바이트)이 올바릅니다.',
  'bytes.codec.headerChecksumOld':
    '초기 Kafka 방식대로 매직 바이트를 포함해 계산한 헤더 체크섬입니다. LZ4 표준 값({computed})과 다르지만 포맷 버전 0에서는 컨슈머가 허용합니다.',
  'bytes.codec.headerChecksumWrong':
    '저장된 헤더 체크섬이 계산한 값({computed})과 다릅니다. 컨슈머는 이 블록을 읽을 수 없습니다.',
  'bytes.codec.zstdSized': 'zstd 프레임 헤더({value})에 압축 전 크기가 기록되어 있습니다.',
  'bytes.codec.zstdUnsized':
    'zstd 프레임 헤더: {value}. 원본 크기 필드가 없습니다. Java 클라이언트는 이 필드를 항상 생략합니다.',
  'bytes.stored.type': '코디네이터 레코드의 타입은 {value}({name})입니다.',
  'bytes.stored.version': '값의 스키마 버전은 {value}입니다. 버전에 따라 이어지는 필드가 달라집니다.',
  'bytes.stored.unknownType':
    '알 수 없는 레코드 타입({value})이어서 나머지를 해석할 수 없습니다. 상위 버전의 Kafka가 기록했을 수 있습니다.',
  'bytes.stored.unknownVersion':
    '레코드 값의 스키마 버전({value})을 지원하지 않아 나머지를 해석할 수 없습니다. 지원 범위는 {min}~{max}입니다.',
  'bytes.stored.item': '{name} 배열의 {number}번째 원소는 {value}입니다.',
  'bytes.stored.memberState': '그룹 멤버의 상태는 {name}(코드 {value})입니다.',
  'bytes.stored.field': '{name} 필드의 값은 {value}입니다.',
  'bytes.stored.transactionStatus': '트랜잭션 상태는 {name}(코드 {value})입니다.',
  'bytes.stored.rest': '해석하지 못한 {value, number}바이트입니다.',
  'bytes.stored.tombstone': '−1: 툼스톤입니다. 이 키의 {name} 항목을 삭제합니다.',
  'bytes.checkpoint.version': '파일의 포맷 버전은 {value}입니다.',
  'bytes.checkpoint.count': '체크포인트 파일에 파티션 {value, number}개가 기록되어 있습니다.',
  'bytes.checkpoint.entry': '{topic} 파티션 {partition}의 체크포인트는 오프셋 {offset}입니다.',
  'bytes.properties.comment': '브로커가 파일 저장 시각을 남기는 주석입니다.',
  'bytes.properties.entry': '{name} 속성의 값은 {value}입니다.',
  'bytes.cleanShutdown.text':
    '브로커가 정상 종료되었음을 표시하는 파일입니다. 브로커가 시작할 때 삭제됩니다.',
  'bytes.frame.apiKey': '요청의 종류: {api}.',
  'bytes.frame.apiVersion': 'API 버전은 {value}입니다. 버전에 따라 이어지는 필드가 달라집니다.',
  'bytes.frame.correlationId': '요청과 응답을 짝짓는 correlation ID {value}입니다.',
  'bytes.frame.clientId': '요청을 보낸 클라이언트의 client.id입니다.',
  'bytes.frame.tags': '{value, plural, =0 {태그 필드가 없습니다.} other {태그 필드가 #개입니다.}}',
  'bytes.frame.errorCode': '{value, plural, =0 {NONE: 오류가 없습니다.} other {오류 {value}, {name}.}}',
  'bytes.frame.field': '{name} 필드의 값은 {value}입니다.',
  'bytes.stored.is.transactionalId':
    'transactional.id는 {value}입니다. 재시작 전후의 프로듀서를 같은 프로듀서로 식별하는 값입니다.',
  'bytes.stored.is.producerId': '이 transactional.id의 프로듀서 ID는 {value}입니다.',
  'bytes.stored.is.previousProducerId':
    '마지막 트랜잭션이 끝날 때의 프로듀서 ID는 {value}입니다. 재시도한 EndTxn 요청은 이 ID를 사용할 수 있습니다.',
  'bytes.stored.is.nextProducerId':
    '에포크가 소진되면 사용할 프로듀서 ID는 {value}입니다. −1이면 아직 정해지지 않은 것입니다.',
  'bytes.stored.is.producerEpoch':
    '현재 프로듀서 에포크는 {value}입니다. 에포크가 더 낮은 프로듀서는 펜싱됩니다.',
  'bytes.stored.is.nextProducerEpoch':
    '마커 기록 후 사용할 에포크는 {value}입니다. −1이면 아직 정해지지 않은 것입니다.',
  'bytes.stored.is.transactionTimeoutMs':
    '트랜잭션이 {value}ms보다 오래 열려 있으면 코디네이터가 그 트랜잭션을 중단합니다.',
  'bytes.stored.is.transactionPartitions':
    '트랜잭션에 포함된 토픽 수는 {value}입니다(없으면 null). 등록된 파티션마다 마커가 기록됩니다.',
  'bytes.stored.is.topic': '토픽은 {value}입니다.',
  'bytes.stored.is.partitionIds': '이 토픽에서 트랜잭션에 포함된 파티션은 {value}개입니다.',
  'bytes.stored.is.transactionLastUpdateTimestampMs':
    '트랜잭션 상태가 마지막으로 바뀐 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.transactionStartTimestampMs':
    '트랜잭션 시작 시각은 {value}입니다(Unix 시간, ms). 타임아웃의 기준이며, −1이면 진행 중인 트랜잭션이 없습니다.',
  'bytes.stored.is.clientTransactionVersion':
    '클라이언트의 트랜잭션 버전은 {value}입니다. 버전 2부터는 트랜잭션마다 에포크가 올라갑니다.',
  'bytes.stored.is.group': '그룹 ID는 {value}입니다.',
  'bytes.stored.is.partition': '파티션 번호는 {value}입니다.',
  'bytes.stored.is.offset': '커밋된 오프셋입니다. 그룹은 오프셋 {value}부터 이어서 읽습니다.',
  'bytes.stored.is.leaderEpoch':
    '마지막으로 읽은 레코드의 리더 에포크는 {value}입니다. −1이면 알 수 없습니다.',
  'bytes.stored.is.metadata': '컨슈머가 지정한 메타데이터는 {value}입니다.',
  'bytes.stored.is.commitTimestamp':
    '오프셋 커밋 시각은 {value}입니다(Unix 시간, ms). 오프셋 보존 기간(offsets.retention.minutes)은 이 시각 또는 그룹의 멤버가 모두 나간 시각부터 계산합니다.',
  'bytes.stored.is.expireTimestamp':
    '오프셋 만료 시각은 {value}입니다(Unix 시간, ms). −1이면 브로커의 offsets.retention.minutes를 따릅니다.',
  'bytes.stored.is.topicId': '토픽 ID는 {value}입니다. 같은 이름으로 다시 만든 토픽은 ID가 다릅니다.',
  'bytes.stored.is.protocolType': '프로토콜 타입은 {value}입니다. 컨슈머 그룹은 “consumer”를 사용합니다.',
  'bytes.stored.is.generation':
    '그룹 세대(generation)는 {value}입니다. 리밸런스마다 증가하며, 이전 세대의 요청은 ILLEGAL_GENERATION (22) 오류로 거부됩니다.',
  'bytes.stored.is.protocol':
    '그룹의 파티션 할당 전략은 {value}입니다. null이면 아직 선택되지 않은 것입니다.',
  'bytes.stored.is.leader': '파티션 할당을 계산하는 그룹 리더는 {value}입니다. null이면 리더가 없습니다.',
  'bytes.stored.is.currentStateTimestamp':
    '그룹이 이 상태가 된 시각은 {value}입니다(Unix 시간, ms). −1이면 지정되지 않은 것입니다.',
  'bytes.stored.is.members': '이 세대(generation)의 컨슈머 그룹 멤버 수는 {value}입니다.',
  'bytes.stored.is.memberId': '멤버 ID는 {value}입니다.',
  'bytes.stored.is.groupInstanceId':
    'group.instance.id는 {value}입니다. 정적 멤버는 재시작해도 파티션 할당이 유지됩니다. null이면 동적 멤버입니다.',
  'bytes.stored.is.clientId': '멤버의 client.id는 {value}입니다.',
  'bytes.stored.is.clientHost': '멤버의 호스트는 {value}입니다.',
  'bytes.stored.is.rebalanceTimeout':
    '리밸런스 때 코디네이터는 이 멤버가 다시 참여하기를 최대 {value}ms 기다립니다.',
  'bytes.stored.is.sessionTimeout': '하트비트가 {value}ms 동안 없으면 멤버를 그룹에서 제거합니다.',
  'bytes.stored.is.subscription': '멤버의 구독 정보(직렬화된 값): {value}.',
  'bytes.stored.is.assignment': '멤버의 파티션 할당 정보(직렬화된 값): {value}.',
  'bytes.stored.is.length': '이 길이 필드 뒤의 데이터는 {value}바이트입니다.',
  'bytes.stored.is.version': '이 데이터의 버전은 {value}입니다.',
  'bytes.stored.is.topics': '토픽 수는 {value}입니다.',
  'bytes.stored.is.userData': '할당 전략이 사용하는 추가 데이터: {value}.',
  'bytes.stored.is.ownedPartitions':
    '그룹에 참여할 당시 이 멤버는 토픽 {value}개의 파티션을 맡고 있었습니다.',
  'bytes.stored.is.generationId':
    '파티션을 할당받았을 때의 그룹 세대(generation) 번호는 {value}입니다. −1은 정보가 없다는 뜻입니다.',
  'bytes.stored.is.rackId': '멤버의 client.rack은 {value}입니다. null이면 지정되지 않은 것입니다.',
  'bytes.stored.is.assignedPartitions': '이 멤버는 토픽 {value}개의 파티션을 할당받았습니다.',
  'bytes.stored.is.partitions': '이 토픽 항목에 나열된 파티션 수는 {value}입니다.',
  'bytes.stored.is.groupId': '그룹 ID는 {value}입니다.',
  'bytes.stored.is.epoch':
    '에포크는 {value}입니다. 그룹 메타데이터에서는 멤버나 구독 토픽이 바뀔 때마다 올라가는 그룹 에포크이고, Streams 토폴로지 레코드에서는 토폴로지의 버전입니다.',
  'bytes.stored.is.metadataHash': '구독한 토픽의 변경을 감지하는 메타데이터 해시입니다. 0이면 계산 전입니다.',
  'bytes.stored.is.instanceId':
    '멤버의 group.instance.id는 {value}입니다. 값이 있으면 정적 멤버, null이면 동적 멤버입니다.',
  'bytes.stored.is.subscribedTopicNames': '멤버가 이름으로 구독한 토픽 수는 {value}입니다.',
  'bytes.stored.is.subscribedTopicRegex':
    '멤버의 토픽 구독 정규식은 {value}입니다. null이면 정규식으로 구독하지 않습니다.',
  'bytes.stored.is.rebalanceTimeoutMs': '리밸런스 때 멤버는 {value}ms 안에 파티션을 반납해야 합니다.',
  'bytes.stored.is.serverAssignor':
    '멤버가 요청한 할당 전략은 {value}입니다. null이면 지정하지 않은 것입니다.',
  'bytes.stored.is.classicMemberMetadata': 'classic 프로토콜을 사용하는 멤버의 메타데이터: {value}.',
  'bytes.stored.is.sessionTimeoutMs': '하트비트가 {value}ms 동안 없으면 멤버를 그룹에서 제거합니다.',
  'bytes.stored.is.supportedProtocols': '멤버가 지원하는 할당 전략 수는 {value}입니다.',
  'bytes.stored.is.name': '할당 전략(Streams 토폴로지에서는 내부 토픽)의 이름은 {value}입니다.',
  'bytes.stored.is.assignmentEpoch': '이 파티션 할당을 계산할 때의 그룹 에포크는 {value}입니다.',
  'bytes.stored.is.assignmentTimestamp': '파티션 할당을 계산한 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.topicPartitions': '멤버의 목표 할당에 포함된 토픽 수는 {value}입니다.',
  'bytes.stored.is.memberEpoch':
    '멤버 에포크는 {value}입니다. 멤버가 새 파티션 할당을 적용하면 그룹 에포크와 같아집니다.',
  'bytes.stored.is.previousMemberEpoch':
    '이전 멤버 에포크는 {value}입니다. 이 값으로 재시도한 하트비트도 허용됩니다.',
  'bytes.stored.is.partitionsPendingRevocation': '반납 대기 중인 파티션이 있는 토픽 수는 {value}입니다.',
  'bytes.stored.is.assignmentEpochs': '각 파티션이 할당된 시점의 에포크 목록입니다. 항목 수는 {value}입니다.',
  'bytes.stored.is.regularExpression': '토픽 구독 정규식은 {value}입니다.',
  'bytes.stored.is.timestamp': '구독 정규식에 맞는 토픽을 조회한 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.topicName': '토픽은 {value}입니다.',
  'bytes.stored.is.numPartitions': '토픽의 파티션 수는 {value}입니다.',
  'bytes.stored.is.partitionMetadata': '랙(rack) 정보가 있는 파티션 수는 {value}입니다.',
  'bytes.stored.is.racks': '이 파티션의 레플리카가 있는 랙(rack) 수는 {value}입니다.',
  'bytes.stored.is.tags': '{value, plural, =0 {태그 필드가 없습니다.} other {태그 필드가 #개 있습니다.}}',

  'hexView.bytes': '{file}의 바이트',
  'hexView.fields': '{file}의 필드',
  'hexView.positions': '16진수 바이트 위치{position, plural, =0 {} other { (0x{hex} = {position})}}',
  'hexView.fieldPositions': '필드별 바이트 범위{origin, plural, =0 {} other { (바이트 {origin} 기준)}}',
  'hexView.hoverHint': '바이트나 필드에 마우스를 올려 보세요.',
  'hexView.notDecoded': '디코딩되지 않은 바이트',
  'hexView.decodeError': '바이트 위치 {at}에 있는 필드를 해석할 수 없습니다.',
  'hexView.undecoded': '마지막 {count, number}바이트는 디코딩하지 않음',
  'hexView.partial': '{whole} 중 처음 {shown}만 표시',
  'hexView.varint':
    'varint {bits}: 각 바이트의 첫 비트는 다음 바이트가 있는지 나타냅니다. 이 비트를 뺀 7비트를 마지막 바이트부터 차례로 이어 붙인 값은 {raw}입니다.',
  'hexView.zigZag':
    'varint {bits}: 각 바이트의 첫 비트는 다음 바이트가 있는지 나타냅니다. 이 비트를 뺀 7비트를 마지막 바이트부터 차례로 이어 붙인 값은 {raw}이고, 이를 ZigZag 디코딩한 값은 {value}입니다.',
  'hexView.decompressed': '압축을 푼 내용',
  'hexView.copy': '바이트 복사',
  'hexView.copyField': '{name} 복사 형식',
  'hexView.copyAll': '전체 복사 형식',
  'hexView.copy.hex': '16진수',
  'hexView.copy.json': 'JSON 형식',
  'hexView.copy.text': '설명이 붙은 텍스트',
  'hexView.goTo': '바이트 위치로 이동',
  'hexView.goToInvalid': '{first}~{last} 범위의 바이트 위치를 입력하세요.',
  'hexView.byteName': '바이트 위치 {position}, 값 {value}, {field}',
};
