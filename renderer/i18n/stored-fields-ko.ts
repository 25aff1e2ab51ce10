import type { StoredField } from '#core/lab-api/views/stored-fields.ts';

/** What the byte ruler says of the fields in the internal topics, in Korean: this value in this record. */
export const storedFieldsKo = {
  'bytes.stored.is.transactionalId':
    'transactional.id {value}입니다. 같은 프로듀서의 모든 인스턴스가 함께 씁니다.',
  'bytes.stored.is.producerId': '이 transactional.id의 프로듀서 ID는 {value}입니다.',
  'bytes.stored.is.previousProducerId':
    '마지막 트랜잭션이 끝날 때의 프로듀서 ID는 {value}였습니다. 다시 보낸 EndTxn에는 이 값이 남아 있을 수 있습니다.',
  'bytes.stored.is.nextProducerId':
    '에포크가 소진되면 사용할 프로듀서 ID는 {value}입니다. −1이면 아직 없습니다.',
  'bytes.stored.is.producerEpoch':
    '현재 프로듀서 에포크는 {value}입니다. 에포크가 더 낮은 프로듀서는 펜싱됩니다.',
  'bytes.stored.is.nextProducerEpoch': '마커 기록 후 사용할 에포크는 {value}입니다. −1이면 아직 없습니다.',
  'bytes.stored.is.transactionTimeoutMs':
    '트랜잭션이 {value}ms보다 오래 열려 있으면 코디네이터가 중단합니다.',
  'bytes.stored.is.transactionPartitions':
    '트랜잭션에 파티션이 들어 있는 토픽 수는 {value}입니다. 그 파티션마다 마커를 하나씩 씁니다. null이면 없습니다.',
  'bytes.stored.is.topic': '토픽은 {value}입니다.',
  'bytes.stored.is.partitionIds': '트랜잭션에 들어 있는 이 토픽의 파티션 수는 {value}입니다.',
  'bytes.stored.is.transactionLastUpdateTimestampMs':
    '상태가 마지막으로 바뀐 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.transactionStartTimestampMs':
    '트랜잭션 시작 시각은 {value}입니다(Unix 시간, ms). 타임아웃의 기준이며, −1이면 진행 중인 트랜잭션이 없습니다.',
  'bytes.stored.is.clientTransactionVersion':
    '클라이언트의 트랜잭션 버전은 {value}입니다. 2부터는 트랜잭션마다 에포크가 따로 있습니다.',
  'bytes.stored.is.group': '그룹은 {value}입니다.',
  'bytes.stored.is.partition': '파티션 번호는 {value}입니다.',
  'bytes.stored.is.offset': '커밋된 오프셋입니다. 그룹은 오프셋 {value}부터 이어서 읽습니다.',
  'bytes.stored.is.leaderEpoch':
    '마지막으로 읽은 레코드의 리더 에포크는 {value}입니다. −1이면 알 수 없습니다.',
  'bytes.stored.is.metadata': '컨슈머가 지정한 메타데이터는 {value}입니다.',
  'bytes.stored.is.commitTimestamp':
    '커밋 시각은 {value}입니다(Unix 시간, ms). offsets.retention.minutes는 커밋 시각 또는 그룹이 빈 시각부터 계산합니다.',
  'bytes.stored.is.expireTimestamp':
    '오프셋 만료 시각은 {value}입니다. −1이면 브로커의 offsets.retention.minutes를 따릅니다.',
  'bytes.stored.is.topicId': '토픽 ID는 {value}입니다. 같은 이름으로 다시 만든 토픽은 ID가 다릅니다.',
  'bytes.stored.is.protocolType': '프로토콜 타입은 {value}입니다. 컨슈머 그룹은 “consumer”를 사용합니다.',
  'bytes.stored.is.generation':
    '그룹 세대(generation)는 {value}입니다. 리밸런스마다 증가하며, 이전 세대의 요청은 ILLEGAL_GENERATION (22) 오류로 거부됩니다.',
  'bytes.stored.is.protocol': '그룹의 파티션 할당 전략은 {value}입니다. null이면 아직 없습니다.',
  'bytes.stored.is.leader': '할당을 계산하는 멤버는 {value}입니다. null이면 없습니다.',
  'bytes.stored.is.currentStateTimestamp':
    '그룹이 이 상태가 된 시각은 {value}입니다(Unix 시간, ms). −1이면 지정되지 않은 것입니다.',
  'bytes.stored.is.members': '이 세대의 멤버 수는 {value}입니다.',
  'bytes.stored.is.memberId': '멤버 ID는 {value}입니다.',
  'bytes.stored.is.groupInstanceId':
    'group.instance.id는 {value}입니다. 재시작해도 파티션 할당이 유지됩니다. null이면 동적 멤버입니다.',
  'bytes.stored.is.clientId': '멤버의 client.id는 {value}입니다.',
  'bytes.stored.is.clientHost': '멤버의 호스트는 {value}입니다.',
  'bytes.stored.is.rebalanceTimeout': '리밸런스에서 이 멤버를 {value}ms까지 기다립니다.',
  'bytes.stored.is.sessionTimeout': '하트비트가 {value}ms 동안 없으면 멤버를 그룹에서 제거합니다.',
  'bytes.stored.is.subscription': '직렬화된 멤버의 구독 정보: {value}.',
  'bytes.stored.is.assignment': '직렬화된 멤버의 파티션 할당 정보: {value}.',
  'bytes.stored.is.length': '{value}바이트가 이어집니다.',
  'bytes.stored.is.version': '버전 {value}입니다.',
  'bytes.stored.is.topics': '토픽 수는 {value}입니다.',
  'bytes.stored.is.userData': '할당 전략이 사용하는 추가 데이터: {value}.',
  'bytes.stored.is.ownedPartitions': '참가할 때 멤버가 파티션을 가지고 있던 토픽 수는 {value}입니다.',
  'bytes.stored.is.generationId': '이 파티션을 할당받은 그룹 세대는 {value}입니다. −1이면 알 수 없습니다.',
  'bytes.stored.is.rackId': '멤버가 있는 랙은 {value}입니다. null이면 지정되지 않은 것입니다.',
  'bytes.stored.is.assignedPartitions': '멤버에게 파티션이 할당된 토픽 수는 {value}입니다.',
  'bytes.stored.is.partitions': '이 토픽의 파티션 수는 {value}입니다.',
  'bytes.stored.is.groupId': '그룹은 {value}입니다.',
  'bytes.stored.is.epoch': '그룹의 에포크는 {value}입니다. 멤버나 토픽이 바뀔 때마다 올라갑니다.',
  'bytes.stored.is.metadataHash': '구독한 토픽의 변경을 감지하는 메타데이터 해시입니다. 0이면 계산 전입니다.',
  'bytes.stored.is.instanceId': 'group.instance.id {value}, 정적 멤버입니다. null이면 동적 멤버입니다.',
  'bytes.stored.is.subscribedTopicNames': '멤버가 이름으로 구독한 토픽 수는 {value}입니다.',
  'bytes.stored.is.subscribedTopicRegex': '멤버가 구독한 패턴은 {value}입니다. null이면 없습니다.',
  'bytes.stored.is.rebalanceTimeoutMs': '리밸런스 때 멤버는 {value}ms 안에 파티션을 반납해야 합니다.',
  'bytes.stored.is.serverAssignor':
    '멤버가 요청한 할당 전략은 {value}입니다. null이면 지정하지 않은 것입니다.',
  'bytes.stored.is.classicMemberMetadata': 'classic 프로토콜을 사용하는 멤버의 메타데이터: {value}.',
  'bytes.stored.is.sessionTimeoutMs': '하트비트가 {value}ms 동안 없으면 멤버를 그룹에서 제거합니다.',
  'bytes.stored.is.supportedProtocols': '멤버가 지원하는 할당 전략 수는 {value}입니다.',
  'bytes.stored.is.name': '이름은 {value}입니다.',
  'bytes.stored.is.assignmentEpoch': '할당은 그룹 에포크 {value}에 맞춰 계산되었습니다.',
  'bytes.stored.is.assignmentTimestamp': '할당을 계산한 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.topicPartitions': '멤버의 목표 할당에 포함된 토픽 수는 {value}입니다.',
  'bytes.stored.is.memberEpoch':
    '멤버 에포크는 {value}입니다. 새 할당을 반영하면서 그룹 에포크와 같아집니다.',
  'bytes.stored.is.previousMemberEpoch':
    '이전 멤버 에포크는 {value}입니다. 이 값으로 재시도한 하트비트도 허용됩니다.',
  'bytes.stored.is.partitionsPendingRevocation': '반납 대기 중인 파티션이 있는 토픽 수는 {value}입니다.',
  'bytes.stored.is.assignmentEpochs': '각 파티션이 할당된 시점의 에포크입니다. 개수는 {value}입니다.',
  'bytes.stored.is.regularExpression': '패턴은 {value}입니다.',
  'bytes.stored.is.timestamp': '패턴에 맞는 토픽을 조회한 시각은 {value}입니다(Unix 시간, ms).',
  'bytes.stored.is.topicName': '토픽은 {value}입니다.',
  'bytes.stored.is.numPartitions': '토픽의 파티션 수는 {value}였습니다.',
  'bytes.stored.is.partitionMetadata': '랙 정보가 있는 파티션 수는 {value}입니다.',
  'bytes.stored.is.racks': '복제본이 있는 랙 수는 {value}입니다.',
  'bytes.stored.is.tags': '{value, plural, =0 {태그된 필드가 없습니다.} other {태그된 필드가 #개 있습니다.}}',
} as const satisfies { readonly [K in `bytes.stored.is.${StoredField}`]: string };
