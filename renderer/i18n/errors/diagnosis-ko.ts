import type { Translation } from '#core/base/message.ts';
import type { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';

/** The Korean text of the Doctor's findings. */
export const diagnosisMessagesKo: Translation<typeof diagnosisMessage> = {
  'diagnosis.title.corrupt-file': '손상된 파일',
  'diagnosis.title.missing-indexes': '인덱스 파일 누락',
  'diagnosis.title.offline-partition': '오프라인 파티션',
  'diagnosis.title.below-min-isr': '최소 ISR 미달',
  'diagnosis.title.under-replicated': '복제가 부족한 파티션',
  'diagnosis.title.hanging-transaction': '행잉 트랜잭션',
  'diagnosis.title.lso-blocked': '멈춘 LSO',
  'diagnosis.title.stuck-in-prepare': 'Prepare 상태에 멈춘 트랜잭션',
  'diagnosis.title.fencing-loop': '서로 펜싱하는 인스턴스',
  'diagnosis.title.producer-fenced': '펜싱된 프로듀서',
  'diagnosis.title.transactional-id-expired': '만료된 트랜잭션 ID',
  'diagnosis.title.producer-error': '기타 프로듀서 오류',
  'diagnosis.title.pending-offsets': '커밋 대기 중인 트랜잭션 오프셋',
  'diagnosis.title.lag-without-records': '읽을 레코드가 없는 랙',
  'diagnosis.title.key-skew': '키 쏠림',
  'diagnosis.title.tiny-batches': '너무 작은 배치',

  'diagnosis.ms': '{count}ms',
  'diagnosis.seconds': '{count}초',
  'diagnosis.minutes': '{count}분',
  'diagnosis.hours': '{count}시간',
  'diagnosis.days': '{count}일',
  'diagnosis.unknownDuration': '알 수 없는 시간',
  'diagnosis.producer': 'PID {producerId} (에포크 {epoch})',
  'diagnosis.namedProducer': '{transactionalId} (PID {producerId}, 에포크 {epoch})',

  'diagnosis.offline-partition':
    '{topic} 토픽의 파티션 {count}개에 리더가 없습니다(레플리카가 있는 브로커 ID: {brokers}).',
  'diagnosis.offline-partition.advice':
    '클라이언트가 읽거나 쓸 수 없으므로 마지막 리더였던 브로커를 시작하세요. ISR 밖의 레플리카를 리더로 선출하면 ACK를 받은 레코드도 유실될 수 있습니다.',
  'diagnosis.below-min-isr':
    '{topic} 토픽의 파티션 {count}개에서 ISR 크기가 min.insync.replicas={minIsr}보다 작습니다(ISR에서 빠진 브로커 ID: {brokers}).',
  'diagnosis.below-min-isr.advice':
    '레플리카가 충분히 따라잡을 때까지 acks=all 쓰기가 NOT_ENOUGH_REPLICAS로 실패하므로 해당 브로커를 시작하거나 복구하세요.',
  'diagnosis.under-replicated':
    '{topic} 토픽의 파티션 {count}개에 동기화되지 않은 레플리카가 있습니다(ISR에서 빠진 브로커 ID: {brokers}).',
  'diagnosis.under-replicated.advice':
    '새 레코드의 사본 수가 복제 팩터보다 적습니다. 해당 브로커가 중지되었는지, 느린지, 아직 따라잡는 중인지 확인하세요.',

  'diagnosis.lso':
    '{producer}의 트랜잭션이 오프셋 {firstOffset}부터 열려 있어 {partition}의 LSO가 {lso}에 멈춰 있습니다(로그 끝 {end}).',
  'diagnosis.lso.open':
    '{age} 동안 열려 있으며, 커밋, 중단 또는 타임아웃으로 끝날 때까지 read_committed 컨슈머는 그 뒤를 읽지 못합니다.',
  'diagnosis.lso.young':
    '열린 지 {age}밖에 되지 않아 정상 범위이며, 트랜잭션이 끝나면 read_committed 컨슈머가 이어서 읽습니다.',
  'diagnosis.lso.stored':
    '기록된 데이터가 끝나는 시점까지 {age} 동안 열려 있었으며, 커밋, 중단 또는 타임아웃으로 끝날 때까지 read_committed 컨슈머는 그 뒤를 읽지 못합니다.',
  'diagnosis.hanging':
    '{producer}의 트랜잭션이 {partition}의 오프셋 {firstOffset}부터 열려 있지만, 코디네이터는 {state} 상태이고 이 파티션을 추적하지 않습니다.',
  'diagnosis.hanging.noOwner':
    '{producer}의 트랜잭션이 {partition}의 오프셋 {firstOffset}부터 {age} 동안 열려 있지만, 이 소스에서 조회되는 트랜잭션 ID 중 이 PID를 쓰는 것이 없습니다.',
  'diagnosis.hanging.advice':
    '코디네이터가 추적하지 않는 트랜잭션은 타임아웃되지 않으므로, 직접 중단할 때까지 read_committed 컨슈머와 컴팩션을 막습니다. Flink처럼 2단계 커밋을 쓰는 싱크가 아직 커밋해야 하는 트랜잭션이라면 중단할 때 데이터가 유실됩니다.',
  'diagnosis.prepare': '{transactionalId} 트랜잭션이 {age} 이상 {state} 상태에 머물러 있습니다.',
  'diagnosis.prepare.advice':
    '결과는 결정되었지만 완료되지 않았으므로, 코디네이터가 실행 중인지와 다음 파티션에 리더와 충분한 ISR이 있는지 확인하세요: {partitions}.',
  'diagnosis.fenced':
    '다른 인스턴스나 관리 클라이언트가 {transactionalId} ID를 넘겨받아 열린 트랜잭션이 중단되고 에포크 {epoch}의 프로듀서가 펜싱되었습니다.',
  'diagnosis.fenced.inferred':
    '{transactionalId}의 에포크 {epoch} 트랜잭션이 initTransactions() 호출 직전에 중단되었으므로, 다른 인스턴스에 펜싱되었을 가능성이 높습니다.',
  'diagnosis.fenced.advice':
    '장애 후 재시작했거나 직접 중단했다면 정상이지만, 두 인스턴스를 함께 실행해야 한다면 transactional.id를 서로 다르게 지정하세요.',
  'diagnosis.timeout':
    '{transactionalId}의 트랜잭션이 {age} 만에 타임아웃(transaction.timeout.ms={timeoutMs})으로 중단되고 에포크 {epoch}의 프로듀서가 펜싱되었습니다.',
  'diagnosis.timeout.advice':
    '프로듀서가 종료되거나 멈췄는지 확인하고, 처리가 느렸을 뿐이라면 더 자주 커밋하거나 타임아웃을 늘리세요.',
  'diagnosis.loop': '{transactionalId} 프로듀서가 {age} 동안 트랜잭션 도중에 {count}번 펜싱되었습니다.',
  'diagnosis.loop.idle':
    '{transactionalId}의 initTransactions()가 {age} 동안 {count}번 호출되었고, 호출할 때마다 이전 인스턴스가 펜싱됩니다.',
  'diagnosis.loop.advice':
    '두 인스턴스가 이 transactional.id를 함께 쓴다면 서로 다르게 지정하고, 아니라면 한 인스턴스가 계속 재시작하는지 확인하세요.',
  'diagnosis.restart':
    '트랜잭션이 열려 있지 않을 때 initTransactions()가 호출되어 {transactionalId}의 에포크가 {epoch}번으로 올랐습니다. 이전 인스턴스가 실행 중이었다면 펜싱되지만, 정상적인 재시작도 같은 기록을 남깁니다.',
  'diagnosis.restart.topics':
    '에포크 {epoch}에서 {transactionalId} ID를 넘겨받은 인스턴스는 {after}에 썼고 이전 인스턴스는 {before}에 썼습니다. 두 애플리케이션이 같은 ID를 쓰고 있을 수 있습니다.',
  'diagnosis.takeover': '{client} 클라이언트가 에포크 {epoch}에서 {transactionalId} ID를 넘겨받았습니다.',
  'diagnosis.takeover.anonymous': '다른 인스턴스나 관리 클라이언트가 {transactionalId} ID를 넘겨받았습니다.',
  'diagnosis.timeout.observed': '{transactionalId}의 트랜잭션이 타임아웃되었습니다.',
  'diagnosis.expired':
    '{transactionalId} ID가 브로커의 transactional.id.expiration.ms보다 오래 쓰이지 않아 만료되었습니다.',
  'diagnosis.expired.idle':
    '{transactionalId} ID가 {age} 동안 트랜잭션이 없어 브로커의 transactional.id.expiration.ms에 따라 만료되었습니다.',
  'diagnosis.expired.orRemoved':
    '{transactionalId} ID가 삭제되었습니다. 브로커는 transactional.id.expiration.ms가 지난 ID를 삭제하지만, 실습 환경이 이전 실행의 ID를 정리한 것일 수도 있습니다.',
  'diagnosis.expired.advice':
    '이 ID를 계속 쓰던 프로듀서는 INVALID_PRODUCER_ID_MAPPING으로 실패하므로 애플리케이션이 프로듀서를 새로 만들어야 합니다. 예방하려면 트랜잭션을 더 자주 실행하거나 설정값을 늘리세요.',
  'diagnosis.rejected': '{client}의 {api} 요청이 {error} 오류로 거부되었습니다.',
  'diagnosis.rejected.topic': '{client}의 {topic} 토픽 쓰기가 {error} 오류로 거부되었습니다.',
  'diagnosis.unnamedClient': 'client.id가 없는 클라이언트',
  'diagnosis.sentences': '{first} {second}',
  'diagnosis.pending':
    '{producer}의 트랜잭션이 {groupId} 그룹의 {partition} 오프셋을 포함한 채 {age} 동안 열려 있습니다.',
  'diagnosis.pending.unread':
    '{producer}의 트랜잭션이 {partition}에 컨슈머 오프셋을 기록한 채 {age} 동안 열려 있습니다.',
  'diagnosis.pending.advice':
    '트랜잭션이 끝날 때까지 커밋된 오프셋은 바뀌지 않으며, 파티션을 넘겨받은 컨슈머는 UNSTABLE_OFFSET_COMMIT을 받고 대기합니다.',
  'diagnosis.lag':
    '{groupId} 그룹의 {partition} 랙 {lag} 중에 커밋된 레코드는 없습니다(마커 {markers}개, 중단된 레코드 {aborted}개).',
  'diagnosis.lag.advice':
    'read_committed 컨슈머가 처리할 레코드는 남아 있지 않으므로, 랙 알림 기준을 정할 때 이 값을 감안하세요.',
  'diagnosis.skew':
    '파티션 {partitions}개의 오프셋 중 {share}%가 {partition}에 있고, 이 파티션의 최근 레코드 {records}개 중 {keyShare}%의 키가 "{key}"입니다.',
  'diagnosis.skew.advice':
    '키가 같은 레코드는 같은 파티션과 컨슈머로 가므로, 파티션을 늘리는 대신 더 고르게 분포하는 키를 선택하세요.',
  'diagnosis.tiny':
    '{partition}의 최근 배치 {batches}개 중 {share}%가 직전 배치 후 {gapMs}ms 안에 만들어졌는데도, 배치당 평균 레코드는 {records}개, 크기는 {bytes}바이트입니다.',
  'diagnosis.tiny.advice':
    '배치마다 61바이트 헤더가 붙고 압축도 따로 하므로, linger.ms를 늘리고 전송할 때마다 결과를 기다리지 않도록 하세요.',
  'diagnosis.missingIndexes': '{partition} 등 파티션 {count}개에 인덱스 파일이 없습니다.',
  'diagnosis.missingIndexes.advice': '레코드에는 영향이 없으며 Kafka가 시작할 때 파일을 다시 만듭니다.',
  'diagnosis.corrupt': '{file} 검증에 실패했습니다: {found}.',
  'diagnosis.corrupt.at':
    '{file}의 바이트 위치 {position}부터 손상되었습니다(예상: {expected}, 실제: {found}).',
  'diagnosis.corrupt.log':
    '컨슈머가 여기서 실패하거나 레코드를 놓칠 수 있고 복구 중에 로그가 잘릴 수 있으므로, 디렉터리를 복사해 두고 정상 레플리카에서 파티션을 복원하세요.',
  'diagnosis.corrupt.auxiliary':
    '이 파일에는 레코드가 없지만 Kafka가 시작할 때 사용할 수 있으므로, 디렉터리를 복사해 두고 파일을 먼저 재생성하거나 복원하세요.',

  'diagnosis.status.confirmed': '확인됨',
  'diagnosis.status.possible': '가능성 있음',
  'diagnosis.status.unknown': '확인 불가',
  'diagnosis.status.ruled-out': '해당 없음',
  'diagnosis.noCauses': '이 오류의 원인을 더 좁힐 수 있는 검사는 없습니다.',
  'diagnosis.unknownError':
    'Kafka 오류를 찾지 못했습니다. 예외 클래스 이름, PRODUCER_FENCED 같은 오류 이름 또는 오류 코드를 포함하세요.',
  'diagnosis.cause.injected': '장애 주입',
  'diagnosis.cause.injected.found': '브로커가 아니라 장애 주입 규칙이 반환한 오류입니다.',
  'diagnosis.cause.new-instance': 'transactional.id가 같은 다른 인스턴스',
  'diagnosis.cause.timeout': '트랜잭션 타임아웃',
  'diagnosis.cause.late-request': '트랜잭션 밖에서 도착한 요청',
  'diagnosis.cause.late-request.found':
    '요청이 도착했을 때 {transactionalId}에는 에포크 {epoch}의 열린 트랜잭션이 없었습니다.',
  'diagnosis.cause.late-request.advice':
    'Kafka는 지연되거나 재전송된 요청이 다음 트랜잭션에 섞이지 않도록 거부합니다. 트랜잭션을 중단한 뒤 다시 시도하고 네트워크 지연을 확인하세요.',
  'diagnosis.cause.new-producer-id': '트랜잭션 ID의 PID 변경',
  'diagnosis.cause.new-producer-id.found': '{transactionalId}의 PID가 바뀌었습니다({before} → {after}).',
  'diagnosis.cause.new-producer-id.advice':
    '만료된 ID를 다시 쓰거나 에포크가 소진되면 새 PID가 할당되므로, 이전 PID를 가진 프로듀서를 닫으세요.',
  'diagnosis.cause.sequence-gap': '앞선 배치의 실패',
  'diagnosis.cause.sequence-gap.advice':
    '그 배치의 시퀀스 번호가 기록되지 않았으므로 프로듀서 로그에 처음 나온 오류부터 해결하세요.',
  'diagnosis.cause.producer-state-lost': '파티션의 프로듀서 상태 유실',
  'diagnosis.cause.producer-state-lost.advice':
    '프로듀서가 producer.id.expiration.ms 동안 쓰지 않았는지, 토픽을 다시 만들었는지, 언클린 리더 선출로 로그가 잘렸는지 확인하세요.',
  'diagnosis.cause.missing-topic': '존재하지 않는 토픽',
  'diagnosis.cause.missing-topic.found': '이 소스에 {topic} 토픽이 없거나 Describe 권한이 없습니다.',
  'diagnosis.cause.missing-topic.exists': '{topic} 토픽이 있습니다.',
  'diagnosis.cause.missing-topic.unnamed': '붙여 넣은 내용에 토픽 이름이 없습니다.',
  'diagnosis.cause.unreachable': '클라이언트와 브로커 사이의 연결 실패 또는 지연',
  'diagnosis.cause.unreachable.advice':
    '클라이언트에서 advertised.listeners의 모든 주소에 접속할 수 있는지, security.protocol이 맞는지, 브로커가 처리하는 속도보다 빠르게 보내고 있지 않은지 확인하세요.',

  'diagnosis.client': '클라이언트가 낸 오류',
  'diagnosis.client.delivery-timeout': '전송 시간 초과',
  'diagnosis.client.delivery-timeout.description':
    'delivery.timeout.ms(librdkafka에서는 message.timeout.ms) 안에 ACK를 받지 못해 프로듀서가 재시도를 멈췄습니다. 이미 보낸 배치라면 저장되었을 수도 있습니다.',
  'diagnosis.client.metadata-timeout': '메타데이터 대기 시간 초과',
  'diagnosis.client.metadata-timeout.description':
    'send()가 max.block.ms 안에 토픽이나 파티션의 메타데이터를 받지 못했습니다. 레코드는 전송되지 않았습니다.',
  'diagnosis.client.buffer-exhausted': '프로듀서 버퍼 부족',
  'diagnosis.client.buffer-exhausted.description':
    '앞선 배치가 밀려 max.block.ms 동안 buffer.memory에 빈 공간이 생기지 않았습니다. 레코드는 전송되지 않았습니다.',
  'diagnosis.client.call-timeout': '클라이언트 호출 시간 초과',
  'diagnosis.client.call-timeout.description':
    '블로킹 호출이 제한 시간(Java 프로듀서의 트랜잭션 메서드는 max.block.ms)을 넘겼습니다. 작업이 뒤늦게 끝날 수 있으므로 같은 호출을 재시도하세요.',
  'diagnosis.client.commit-failed': '오프셋 커밋 실패',
  'diagnosis.client.commit-failed.description':
    '컨슈머가 그룹의 현재 세대에 속해 있지 않아 파티션이 다른 멤버에게 넘어갔을 수 있습니다. poll 간격이 max.poll.interval.ms를 넘는지 확인하세요.',

  'diagnosis.reason.noSource': '검사한 소스가 없습니다.',
  'diagnosis.reason.noRecords':
    '__transaction_state에서 {transactionalId}의 레코드를 찾지 못했습니다. 다른 브로커나 클러스터의 ID이거나, 레코드가 컴팩션되었거나 읽은 범위 밖에 있을 수 있습니다.',
  'diagnosis.reason.noIds': '이 소스에는 트랜잭션 ID가 없습니다.',
  'diagnosis.reason.notRecorded': '이 소스의 코디네이터 기록에는 해당하는 일이 없습니다.',
  'diagnosis.reason.olderRecords':
    '코디네이터의 최근 기록에는 없지만, 그 이전 기록은 컴팩션되었거나 읽지 않았습니다.',
  'diagnosis.reason.otherCause': '기록된 요청은 다른 원인으로 실패했습니다.',
  'diagnosis.reason.noRequest':
    '거부된 요청은 로그에 남지 않으며, 이 소스에는 이를 확인할 요청 기록이 없습니다.',
  'diagnosis.reason.notNow': '지금은 이 문제가 없습니다. 이전에 잠시 발생했는지는 알 수 없습니다.',
  'diagnosis.reason.needsCluster': '실행 중인 클러스터에서만 확인할 수 있습니다.',
  'diagnosis.reason.brokerLog': '브로커의 서버 로그에서만 확인할 수 있습니다.',
  'diagnosis.reason.clientLog': '클라이언트 로그에서만 확인할 수 있습니다.',

  'diagnosis.unobservable.requests':
    'Kafka는 거부한 요청을 저장하지 않으므로 애플리케이션이 받은 오류를 알 수 없고, 유휴 프로듀서의 펜싱은 재시작과 구별되지 않습니다.',
  'diagnosis.unobservable.evicted': '오래된 요청은 기록에 남아 있지 않습니다.',
  'diagnosis.unobservable.client':
    'delivery.timeout.ms 초과, 버퍼 부족, 직렬화 실패처럼 클라이언트 안에서 생긴 오류는 브로커에 전달되지 않습니다.',

  'diagnosis.abortChanged': '미리 보기 이후 상태가 바뀌어 트랜잭션을 중단하지 않았습니다. 다시 진단하세요.',
  'diagnosis.link.firstRecord': '첫 레코드',
  'diagnosis.link.committedOffset': '커밋된 오프셋',
  'diagnosis.link.tombstone': '툼스톤',
  'diagnosis.link.example': '예시',

  'diagnosis.skip.noTransactions': '이 소스에서는 트랜잭션 상태(__transaction_state)를 읽을 수 없습니다.',
  'diagnosis.skip.noGroups': '이 소스에서는 커밋된 오프셋(__consumer_offsets)을 읽을 수 없습니다.',
  'diagnosis.skip.noOwner':
    '열린 트랜잭션의 코디네이터 상태가 이 소스에 없습니다. 다른 브로커에 있거나 ACL 때문에 조회되지 않을 수 있습니다.',
  'diagnosis.skip.noFiles':
    'Kafka 프로토콜로는 파일에 접근할 수 없습니다. 검증하려면 로그 디렉터리의 복사본을 여세요.',
  'diagnosis.skip.unverified': '아직 체크섬을 검증하지 않은 배치가 있습니다.',
  'diagnosis.skip.offsets': '{partition} 등 일부 파티션의 오프셋을 조회할 수 없습니다.',
  'diagnosis.skip.missing': '{partition} 등 사용 중인 일부 파티션이 이 소스에 없습니다.',
  'diagnosis.skip.unread': '{file} 등 일부 파일을 읽지 않았습니다: {reason}',
  'diagnosis.skip.limit': '대상 {total}개 중 {count}개만 검사했습니다.',
  'diagnosis.skip.history': '__transaction_state는 파티션마다 최근 레코드를 최대 {count}개만 읽었습니다.',
  'diagnosis.skip.findings': '진단 결과 {total}개 중 {count}개만 표시합니다.',
};
