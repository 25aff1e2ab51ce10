import type { Translation } from '#core/base/message.ts';
import type { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';

/** The Korean text of the Doctor's findings. */
export const diagnosisMessagesKo: Translation<typeof diagnosisMessage> = {
  'diagnosis.title.corrupt-file': '손상된 파일',
  'diagnosis.title.too-few-brokers': '내부 토픽을 만들기에 부족한 브로커 수',
  'diagnosis.title.missing-indexes': '인덱스 파일 누락',
  'diagnosis.title.topic-id-conflict': '이름이 같은 다른 토픽',
  'diagnosis.title.duplicate-node-id': '노드 ID가 같은 디렉터리',
  'diagnosis.title.skipped-folders': '읽지 않은 폴더',
  'diagnosis.title.cluster-assumed': '클러스터 ID가 없는 디렉터리',
  'diagnosis.advice.topic-id-conflict':
    '브로커가 꺼져 있는 동안 토픽을 삭제하고 다시 만들면 생깁니다. 현재 ID는 kafka-topics --describe로 확인할 수 있습니다. 한쪽을 진단하거나 내보내려면 그 디렉터리만 여세요.',
  'diagnosis.advice.duplicate-node-id':
    'log.dirs가 여러 개인 브로커라면 정상입니다. 한 디렉터리를 서로 다른 시점에 복사한 것이라면 하나만 남기세요.',
  'diagnosis.advice.skipped-folders':
    'Kafka는 더 이상 이 브로커에 할당되지 않은 레플리카에 -stray, 삭제 중인 레플리카에 -delete, 로그 디렉터리를 옮기는 중인 레플리카에 -future를 붙입니다. 클라이언트는 이런 폴더의 레코드를 읽을 수 없습니다.',
  'diagnosis.advice.cluster-assumed': '서로 다른 클러스터의 디렉터리라면 하나씩 따로 여세요.',
  'diagnosis.title.offline-partition': '오프라인 파티션',
  'diagnosis.title.below-min-isr': '최소 ISR 미달',
  'diagnosis.title.under-replicated': '복제가 부족한 파티션',
  'diagnosis.title.hanging-transaction': '행잉 트랜잭션',
  'diagnosis.title.lso-blocked': '멈춘 LSO',
  'diagnosis.title.stuck-in-prepare': 'Prepare 상태에 멈춘 트랜잭션',
  'diagnosis.title.held-markers': '보류된 메시지를 기다리는 트랜잭션',
  'diagnosis.title.fencing-loop': '소유자가 반복해서 바뀐 트랜잭션 ID',
  'diagnosis.title.producer-fenced': '펜싱된 프로듀서',
  'diagnosis.title.transactional-id-expired': '만료된 트랜잭션 ID',
  'diagnosis.title.producer-error': '기타 거부된 요청',
  'diagnosis.title.rejected': '{error} 오류로 거부된 요청',
  'diagnosis.title.abort-then-init': '중단 직후의 initTransactions()',
  'diagnosis.title.topic-change': '같은 트랜잭션 ID로 다른 토픽에 쓰기',
  'diagnosis.title.removed-id': '삭제된 트랜잭션 ID',
  'diagnosis.title.sequence-gap': '시퀀스 번호 누락',
  'diagnosis.title.offset-below-log-start': '로그 시작보다 앞에 있는 커밋된 오프셋',
  'diagnosis.title.redelivery': '그룹이 두 번 받은 레코드',
  'diagnosis.title.pending-offsets': '커밋 대기 중인 트랜잭션 오프셋',
  'diagnosis.title.lag-without-records': '읽을 레코드가 없는 랙',
  'diagnosis.title.key-skew': '키 쏠림',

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
    '레플리카가 충분히 따라잡을 때까지 acks=all 쓰기가 NOT_ENOUGH_REPLICAS로 실패합니다. 해당 브로커를 시작하거나 복구하세요.',
  'diagnosis.under-replicated':
    '{topic} 토픽의 파티션 {count}개에 동기화되지 않은 레플리카가 있습니다(ISR에서 빠진 브로커 ID: {brokers}).',
  'diagnosis.under-replicated.advice':
    '새 레코드의 사본 수가 복제 팩터보다 적습니다. 해당 브로커가 중지되었는지, 느린지, 아직 따라잡는 중인지 확인하세요.',
  'diagnosis.too-few-brokers':
    '{topic} 토픽이 없으며, 복제 팩터({setting}={replicationFactor})가 실행 중인 브로커 수({brokerCount}대)보다 큽니다.',
  'diagnosis.too-few-brokers.transactions':
    '브로커가 {replicationFactor}대가 될 때까지 Kafka가 이 토픽을 만들 수 없어 initTransactions()가 타임아웃됩니다. 브로커를 늘리거나, 복제 팩터 설정과 transaction.state.log.min.isr 값을 {brokerCount} 이하로 낮추고 재시작하세요.',
  'diagnosis.too-few-brokers.groups':
    '브로커가 {replicationFactor}대가 될 때까지 Kafka가 이 토픽을 만들 수 없어 컨슈머가 그룹에 참여하거나 오프셋을 커밋하지 못합니다. 브로커를 늘리거나, 복제 팩터 설정을 {brokerCount} 이하로 낮추고 재시작하세요.',
  'diagnosis.too-few-brokers.check':
    '기본 설정에서 __transaction_state와 __consumer_offsets에는 브로커 3대가 필요합니다. 그보다 적다면 transaction.state.log.replication.factor, transaction.state.log.min.isr, offsets.topic.replication.factor를 낮추세요.',

  'diagnosis.lso':
    '{producer}의 트랜잭션이 오프셋 {firstOffset}부터 열려 있어 {partition}의 LSO가 {lso}에 멈춰 있습니다(로그 끝 {end}).',
  'diagnosis.lso.open':
    '트랜잭션이 {age} 동안 열려 있습니다. 커밋, 중단 또는 타임아웃으로 끝날 때까지 read_committed 컨슈머는 그 뒤를 읽지 못합니다.',
  'diagnosis.lso.decided':
    '코디네이터가 트랜잭션의 결과를 이미 기록했습니다. 파티션에 마커가 기록되면 read_committed 컨슈머가 이어서 읽습니다.',
  'diagnosis.lso.young':
    '트랜잭션이 열린 지 {age}밖에 되지 않아 정상 범위입니다. 트랜잭션이 끝나면 read_committed 컨슈머가 이어서 읽습니다.',
  'diagnosis.lso.stored':
    '기록된 데이터가 끝나는 시점까지 트랜잭션이 {age} 동안 열려 있었습니다. 커밋, 중단 또는 타임아웃으로 끝날 때까지 read_committed 컨슈머는 그 뒤를 읽지 못합니다.',
  'diagnosis.hanging':
    '{producer}의 트랜잭션이 {partition}의 오프셋 {firstOffset}부터 열려 있지만, 코디네이터에 기록된 상태는 {state}이며 코디네이터는 이 파티션을 추적하지 않습니다.',
  'diagnosis.hanging.noOwner':
    '{producer}의 트랜잭션이 {partition}의 오프셋 {firstOffset}부터 {age} 동안 열려 있지만, 이 소스에서 조회되는 트랜잭션 ID 중 이 PID를 쓰는 것이 없습니다.',
  'diagnosis.hanging.advice':
    '코디네이터가 추적하지 않는 트랜잭션은 타임아웃되지 않으므로, 직접 중단할 때까지 read_committed 컨슈머의 읽기와 컴팩션이 멈춥니다. Flink처럼 2단계 커밋을 쓰는 싱크가 아직 커밋해야 하는 트랜잭션이라면 중단할 때 데이터가 유실됩니다.',
  'diagnosis.prepare': '{transactionalId} 트랜잭션이 {age} 이상 {state} 상태에 머물러 있습니다.',
  'diagnosis.prepare.held':
    '샌드박스에서 WriteTxnMarkers 요청이나 그 응답이 보류되어 있습니다. 코디네이터는 이 메시지가 전달될 때까지 기다립니다.',
  'diagnosis.prepare.advice':
    '코디네이터가 결과를 기록했지만 트랜잭션은 아직 완료되지 않았습니다. 코디네이터가 실행 중인지, 다음 파티션에 리더와 충분한 ISR이 있는지 확인하세요: {partitions}.',
  'diagnosis.ending.fenced':
    '다른 인스턴스나 관리 클라이언트가 {transactionalId} ID를 넘겨받아 열린 트랜잭션이 중단되고 에포크 {epoch}의 프로듀서가 펜싱되었습니다.',
  'diagnosis.ending.abort-then-init':
    '{transactionalId}의 에포크 {epoch} 트랜잭션이 initTransactions() 호출 직전에 중단되었습니다. 펜싱될 때도, 직접 중단하고 곧바로 재시작할 때도 같은 기록이 남습니다.',
  'diagnosis.fenced.advice':
    '장애 후 재시작했거나 직접 중단했다면 정상이지만, 두 인스턴스를 함께 실행해야 한다면 transactional.id를 서로 다르게 지정하세요.',
  'diagnosis.ending.timeout':
    '{transactionalId}의 트랜잭션이 {age} 만에 타임아웃(transaction.timeout.ms={timeoutMs})으로 중단되고 에포크 {epoch}의 프로듀서가 펜싱되었습니다.',
  'diagnosis.ending.skipped':
    '실습 환경이 타임아웃(transaction.timeout.ms={timeoutMs})까지 시간을 건너뛰어 {transactionalId}의 트랜잭션이 중단되고 에포크 {epoch}의 프로듀서가 펜싱되었습니다.',
  'diagnosis.timeout.advice':
    '프로듀서가 종료되거나 멈췄는지 확인하고, 처리가 느렸을 뿐이라면 더 자주 커밋하거나 타임아웃을 늘리세요.',
  'diagnosis.loop':
    '{age} 동안 {transactionalId}의 트랜잭션이 {count}번 중단되었고, 그때마다 initTransactions()가 이어졌습니다.',
  'diagnosis.loop.advice':
    '두 인스턴스가 이 transactional.id를 함께 쓴다면 ID를 서로 다르게 지정하세요. 그렇지 않다면 한 인스턴스가 계속 재시작하는지 확인하세요.',
  'diagnosis.ending.init':
    '트랜잭션이 열려 있지 않을 때 initTransactions()가 호출되어 {transactionalId}의 에포크가 {nextEpoch}번으로 올랐습니다. 이전 인스턴스가 실행 중이었다면 펜싱되지만, 정상적인 재시작도 같은 기록을 남깁니다.',
  'diagnosis.ending.commit':
    '{transactionalId}의 트랜잭션이 커밋되었고, 이 커밋으로 에포크가 올랐습니다({epoch} → {nextEpoch}).',
  'diagnosis.ending.abort':
    '{transactionalId}의 트랜잭션이 중단되었고, 이 중단으로 에포크가 올랐습니다({epoch} → {nextEpoch}).',
  'diagnosis.ended.advice':
    '이전 에포크로 뒤늦게 보낸 요청은 거부되지만 트랜잭션의 결과는 바뀌지 않습니다. 복구된 Flink 작업처럼 이미 성공한 커밋을 반복한 것이라면 유실된 레코드는 없습니다.',
  'diagnosis.repeatedCommit':
    '거부된 요청은 이미 성공한 커밋을 반복한 것이므로 유실된 레코드는 없습니다. Flink 작업이 복구될 때 등에 생기는 일입니다.',
  'diagnosis.withOmitted': '{observation} (+ 그 외 비슷한 항목 {count}개)',
  'diagnosis.lastState': '{transactionalId}의 마지막 상태는 {state}입니다(PID {producerId}, 에포크 {epoch}).',
  'diagnosis.topicChange':
    '에포크 {nextEpoch}에서 {transactionalId} ID를 넘겨받은 인스턴스는 {after}에 썼고 이전 인스턴스는 {before}에 썼습니다. 두 애플리케이션이 같은 ID를 쓰고 있을 수 있습니다.',
  'diagnosis.takeover': '{client} 클라이언트가 에포크 {epoch}에서 {transactionalId} ID를 넘겨받았습니다.',
  'diagnosis.takeover.anonymous': '다른 인스턴스나 관리 클라이언트가 {transactionalId} ID를 넘겨받았습니다.',
  'diagnosis.timeout.observed': '{transactionalId}의 트랜잭션이 타임아웃되었습니다.',
  'diagnosis.expired':
    '{transactionalId} ID가 브로커의 transactional.id.expiration.ms보다 오래 쓰이지 않아 만료되었습니다.',
  'diagnosis.expired.idle':
    '{transactionalId} ID는 {age} 동안 트랜잭션이 없어 브로커의 transactional.id.expiration.ms에 따라 만료되었습니다.',
  'diagnosis.expired.orRemoved':
    '{transactionalId} ID가 삭제되었습니다. 브로커는 transactional.id.expiration.ms가 지난 ID를 삭제하지만, 실습 환경이 이전 실행의 ID를 정리한 것일 수도 있습니다.',
  'diagnosis.expired.advice':
    '이 ID를 계속 쓰던 프로듀서는 INVALID_PRODUCER_ID_MAPPING으로 실패하므로 애플리케이션이 프로듀서를 새로 만들어야 합니다. 예방하려면 트랜잭션을 더 자주 실행하거나 브로커의 transactional.id.expiration.ms를 늘리세요.',
  'diagnosis.rejected': '{client}의 {api} 요청이 {error} 오류로 거부되었습니다.',
  'diagnosis.rejected.topic': '{client}의 {topic} 토픽 쓰기가 {error} 오류로 거부되었습니다.',
  'diagnosis.unnamedClient': 'client.id가 없는 클라이언트',
  'diagnosis.sentences': '{first} {second}',
  'diagnosis.gap':
    '{partition}에서 시퀀스 {lastSequence} 다음에 시퀀스 {baseSequence}의 배치가 도착했습니다.',
  'diagnosis.gap.lost':
    '그 사이의 레코드 {count}개(첫 오프셋 {offset})는 ACK를 받았지만 지금은 로그에 없습니다.',
  'diagnosis.gap.lost.advice':
    '프로듀서는 이 레코드를 다시 보내지 않습니다. 언클린 리더 선출이 있었는지, ISR에 혼자 남은 브로커가 플러시하지 않은 데이터를 잃었는지 확인하세요.',
  'diagnosis.gap.filled':
    '앞선 배치가 기록되지 않은 상태였습니다. 프로듀서가 그 배치를 재시도했으므로 순서는 유지됩니다.',
  'diagnosis.lostPartitions': '컨슈머가 이미 그룹의 현재 세대에 속해 있지 않았습니다.',
  'diagnosis.lostPartitions.advice':
    '처리 시간이 최대 poll 간격을 넘었거나 프로세스가 세션 타임아웃보다 오래 멈췄을 가능성이 큽니다. 한 번에 가져오는 레코드를 줄이거나 제한을 늘리고, 같은 레코드를 두 번 처리해도 안전하게 만드세요.',
  'diagnosis.redelivery':
    '{client} 컨슈머가 {partition}의 오프셋 {offset}부터 받은 레코드(오프셋 {count}개)를 {groupId} 그룹의 {otherClient} 컨슈머가 다시 받았습니다.',
  'diagnosis.redelivery.rejected':
    '{client} 컨슈머가 레코드를 받은 지 {age} 뒤에 보낸 커밋은 {error} 오류로 거부되었습니다.',
  'diagnosis.redelivery.left':
    '{client} 컨슈머는 오프셋을 커밋하지 않은 채, 레코드를 받은 지 {age} 만에 그룹을 떠났습니다.',
  'diagnosis.redelivery.rejoined':
    '{client} 컨슈머는 오프셋을 커밋하지 않은 채 레코드를 받은 지 {age} 만에 그룹을 떠났다가, 나중에 다시 참여했습니다.',
  'diagnosis.redelivery.stopped': '{client} 컨슈머는 오프셋을 커밋하지 않은 채 종료했거나 그룹을 떠났습니다.',
  'diagnosis.redelivery.removed':
    '{client} 컨슈머가 오프셋을 커밋하기 전에 코디네이터가 이 컨슈머를 그룹에서 제거했습니다.',
  'diagnosis.redelivery.crashed':
    '{client} 컨슈머는 오프셋을 커밋하지도 그룹을 떠나지도 않은 채 연결이 끊겼고, 세션이 만료되자 코디네이터가 그룹에서 제거했습니다.',
  'diagnosis.redelivery.crashed.advice':
    '프로그램이 강제 종료되었거나 그룹을 떠나지 않고 끝났을 가능성이 큽니다. 이미 처리한 레코드도 다시 처리되므로, 같은 레코드를 두 번 처리해도 안전하게 만드세요.',
  'diagnosis.redelivery.committed':
    '커밋한 오프셋은 {offset}이며, 그룹은 커밋된 오프셋에 있는 레코드부터 다시 읽습니다.',
  'diagnosis.redelivery.earlier': '그 전에도 이 그룹은 다음 오프셋을 다시 받았습니다: {offsets}.',
  'diagnosis.redelivery.rebalanced.advice':
    '리밸런스 중에는 올바른 컨슈머의 커밋도 거부될 수 있습니다. 이 레코드 중 이미 처리한 것은 다시 처리됩니다.',
  'diagnosis.redelivery.behind':
    '이 레코드는 두 번의 재시작에서 모두 다시 전달되었고, 두 컨슈머 모두 이 레코드의 오프셋({offset})을 그대로 커밋했습니다. 그룹은 커밋된 오프셋의 다음이 아니라 바로 그 오프셋부터 다시 읽습니다.',
  'diagnosis.redelivery.behind.advice':
    '두 컨슈머 모두 그 레코드의 처리를 끝내지 못했다면 정상적인 동작입니다. 처리를 끝냈다면 커밋한 오프셋이 1만큼 작은 것입니다.',
  'diagnosis.redelivery.shutdown':
    '처리하기 전에 종료한 것이라면 문제가 없습니다. 최대 poll 간격을 넘긴 경우처럼 이미 처리를 시작했다면 이 레코드는 두 번 처리됩니다.',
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
  'diagnosis.belowStart':
    '{groupId} 그룹은 {partition}의 오프셋을 {committedOffset}까지 커밋했지만 로그는 {logStartOffset}부터 시작합니다. 그 사이의 오프셋은 그룹이 커밋하기 전에 삭제되었습니다(삭제: {deleted}개, 로그에 남은 오프셋: {retained}개).',
  'diagnosis.belowStart.others': '{others}도 마찬가지입니다.',
  'diagnosis.belowStart.advice':
    '읽기 전에 삭제된 레코드는 이 그룹이 받을 수 없습니다. 다음 컨슈머는 읽기 위치를 다시 정하는데, Java와 librdkafka의 기본값인 auto.offset.reset=latest에서는 남은 레코드까지 건너뜁니다. 남은 레코드를 읽으려면 컨슈머를 멈추고 해당 파티션의 오프셋만 가장 앞으로 재설정하세요. 다른 파티션까지 재설정하면 이미 처리한 레코드를 또 받습니다. 그리고 그룹이 멈추거나 뒤처질 수 있는 시간보다 보존 기간을 길게 잡으세요.',
  'diagnosis.skew':
    '파티션 {partitions}개의 오프셋 중 {share}%가 {partition}에 몰려 있습니다. 이 파티션의 최근 레코드 {records}개 중 {keyShare}%는 키가 "{key}"입니다.',
  'diagnosis.skew.advice':
    '키가 같은 레코드는 같은 파티션과 컨슈머로 가므로, 파티션을 늘리는 대신 더 고르게 분포하는 키를 선택하세요.',
  'diagnosis.missingIndexes': '{partition} 등 파티션 {count}개에 인덱스 파일이 없습니다.',
  'diagnosis.missingIndexes.advice': '레코드에는 영향이 없으며 Kafka가 시작할 때 파일을 다시 만듭니다.',
  'diagnosis.corrupt': '{file} 검증에 실패했습니다: {found}.',
  'diagnosis.corrupt.at':
    '{file}의 바이트 위치 {position}부터 손상되었습니다(예상: {expected}, 실제: {found}).',
  'diagnosis.corrupt.log':
    '컨슈머가 이 위치에서 읽기에 실패하거나 레코드를 놓칠 수 있고, 복구 중에 로그가 잘릴 수도 있습니다. 디렉터리를 복사해 두고 정상 레플리카에서 파티션을 복원하세요.',
  'diagnosis.corrupt.auxiliary':
    '이 파일에는 레코드가 없지만 Kafka가 시작할 때 사용할 수 있으므로, 디렉터리를 복사해 두고 파일을 먼저 재생성하거나 복원하세요.',

  'diagnosis.status.confirmed': '확인됨',
  'diagnosis.status.possible': '가능성 있음',
  'diagnosis.status.unknown': '확인 불가',
  'diagnosis.status.ruled-out': '해당 없음',
  'diagnosis.noCauseFits': '이 소스로 확인할 수 있는 원인 중에는 해당하는 것이 없습니다.',
  'diagnosis.scope.all':
    '붙여 넣은 내용만으로는 어느 클라이언트인지 알 수 없으므로, 아래 원인은 다른 클라이언트의 것일 수 있습니다.',
  'diagnosis.facts': '관찰된 내용',
  'diagnosis.unknownError':
    'Kafka의 오류라고 판단할 근거를 찾지 못했습니다. 패키지 이름이 포함된 예외나 로그 줄 전체를 붙여 넣거나, 브로커 오류의 이름(예: PRODUCER_FENCED) 또는 코드를 입력하세요.',
  'diagnosis.cause.injected': '장애 주입',
  'diagnosis.injected': '브로커가 아니라 장애 주입 규칙이 반환한 오류입니다.',
  'diagnosis.cause.new-instance': 'transactional.id가 같은 다른 인스턴스',
  'diagnosis.cause.timeout': '트랜잭션 타임아웃',
  'diagnosis.cause.ended-transaction': '트랜잭션 종료에 따른 에포크 증가',
  'diagnosis.cause.expired': '만료된 트랜잭션 ID',
  'diagnosis.cause.records-lost': 'ACK를 받은 레코드 유실',
  'diagnosis.cause.lost-partitions': '커밋 전에 파티션을 잃은 컨슈머',
  'diagnosis.cause.late-request': '트랜잭션 밖에서 도착한 요청',
  'diagnosis.lateRequest':
    '요청이 도착했을 때 {transactionalId}에는 열린 트랜잭션이 없었습니다(상태: {state}).',
  'diagnosis.lateRequest.advice':
    '요청이 늦거나 순서에 맞지 않게 도착했거나, TV1에서 지연된 EndTxn이 트랜잭션을 먼저 끝낸 경우입니다. 어떤 레코드가 커밋되었는지 read_committed 컨슈머로 확인하세요.',
  'diagnosis.emptyTransaction.advice':
    '프로듀서가 초기화된 뒤 아무것도 쓰지 않은 상태였습니다. 코디네이터는 프로듀서가 파티션이나 컨슈머 오프셋을 추가해야 트랜잭션을 엽니다.',
  'diagnosis.lateAbort.advice':
    '중단 요청보다 커밋이 먼저 처리되었습니다. 그 전에 쓴 레코드는 이미 커밋되었으므로 다시 보내면 중복됩니다. TV1에서는 지연된 EndTxn이 다음 트랜잭션의 일부만 커밋할 수 있으며, TV2는 이를 막습니다.',
  'diagnosis.cause.new-producer-id': '트랜잭션 ID의 PID 변경',
  'diagnosis.ending.new-producer-id':
    '{transactionalId}의 PID가 바뀌었습니다({producerId} → {nextProducerId}).',
  'diagnosis.new-producer-id.advice':
    '만료된 ID를 다시 쓰거나 에포크가 소진되면 새 PID가 할당되므로, 이전 PID를 쓰는 프로듀서를 닫으세요.',
  'diagnosis.cause.sequence-gap': '앞선 배치의 실패',
  'diagnosis.gap.advice':
    '프로듀서 로그에 앞선 오류가 있는지 확인하세요. 없다면 빠진 레코드는 ACK를 받은 뒤 유실되었을 수 있습니다.',
  'diagnosis.cause.producer-state-lost': '파티션의 프로듀서 상태 유실',
  'diagnosis.producer-state-lost.advice':
    '프로듀서가 producer.id.expiration.ms 동안 레코드를 보내지 않았는지, 토픽을 다시 만들었는지, 언클린 리더 선출로 로그가 잘렸는지 확인하세요.',
  'diagnosis.cause.missing-topic': '존재하지 않는 토픽',
  'diagnosis.topic.missing': '이 소스에 {topic} 토픽이 없거나 Describe 권한이 없습니다.',
  'diagnosis.topic.exists': '{topic} 토픽이 있습니다.',
  'diagnosis.topic.unnamed': '붙여 넣은 내용으로는 어느 토픽이 없다는 것인지 알 수 없습니다.',
  'diagnosis.cause.unreachable': '클라이언트와 브로커 사이의 연결 실패 또는 지연',
  'diagnosis.unreachable.advice':
    '클라이언트에서 advertised.listeners의 모든 주소에 접속할 수 있는지, 보안 프로토콜이 맞는지, 브로커가 처리하는 속도보다 빠르게 보내고 있지 않은지 확인하세요.',

  'diagnosis.client': '클라이언트가 낸 오류',
  'diagnosis.client.delivery-timeout': '전송 시간 초과',
  'diagnosis.client.delivery-timeout.description':
    '전송 제한 시간 안에 ACK를 받지 못해 프로듀서가 재시도를 멈췄습니다. 이미 보낸 배치라면 저장되었을 수도 있습니다.',
  'diagnosis.client.metadata-timeout': '메타데이터 대기 시간 초과',
  'diagnosis.client.metadata-timeout.description':
    'send()가 제한 시간 안에 토픽이나 파티션의 메타데이터를 받지 못했습니다. 레코드는 전송되지 않았습니다.',
  'diagnosis.client.buffer-exhausted': '프로듀서 버퍼 부족',
  'diagnosis.client.buffer-exhausted.description':
    '앞선 배치가 밀려 제한 시간 동안 프로듀서의 버퍼에 빈 공간이 생기지 않았습니다. 레코드는 전송되지 않았습니다.',
  'diagnosis.client.init-timeout': 'initTransactions() 시간 초과',
  'diagnosis.client.init-timeout.description':
    '프로듀서가 제한 시간 안에 트랜잭션 코디네이터에게서 PID를 받지 못했습니다. 트랜잭션은 시작되지 않았습니다.',
  'diagnosis.client.end-timeout': '커밋 또는 중단 시간 초과',
  'diagnosis.client.end-timeout.description':
    '트랜잭션의 남은 쓰기나 EndTxn 요청이 제한 시간 안에 끝나지 않았습니다. 커밋은 뒤늦게 반영될 수 있으므로 레코드를 다시 보내면 중복될 수 있습니다. Java 클라이언트의 “while awaiting EndTxn” 오류라면 같은 호출을 반복해도 안전하지만, 클라이언트가 트랜잭션 실패를 보고한 뒤에는 소용이 없습니다.',
  'diagnosis.client.offsets-timeout': '오프셋 요청 시간 초과',
  'diagnosis.client.offsets-timeout.description':
    '그룹의 오프셋을 커밋하거나 읽는 요청이 제한 시간 안에 끝나지 않았습니다. 커밋은 뒤늦게 반영될 수도 있습니다.',
  'diagnosis.client.call-timeout': '클라이언트 호출 시간 초과',
  'diagnosis.client.call-timeout.description':
    '블로킹 호출이 제한 시간 안에 끝나지 않았습니다. 요청한 작업은 나중에 완료될 수도 있습니다. 입력한 내용만으로는 어느 호출인지 알 수 없어 원인을 좁히지 못했습니다. send(), 트랜잭션 메서드, 오프셋 커밋의 타임아웃만 진단할 수 있습니다.',
  'diagnosis.client.commit-failed': '그룹에서 빠진 컨슈머',
  'diagnosis.client.commit-failed.description':
    '컨슈머가 그룹의 현재 세대에 속해 있지 않아 오프셋을 커밋할 수 없으며, 다른 멤버가 같은 레코드를 다시 처리할 수 있습니다.',
  'diagnosis.client.no-connection': '브로커 연결 실패',
  'diagnosis.client.no-connection.description':
    '클라이언트가 브로커에 연결하지 못했습니다. 음수인 노드 ID는 부트스트랩 주소를 뜻합니다.',
  'diagnosis.client.idempotence-config': '설정이 멱등성과 충돌함',
  'diagnosis.client.idempotence-config.description':
    '멱등성이 다른 설정과 충돌해 프로듀서가 시작되지 않습니다. 멱등성을 쓰려면 ISR 전체의 ACK를 기다리고, 재시도를 한 번 이상 허용하고, 동시 요청을 5개 이하로 제한해야 합니다. 트랜잭션에도 멱등성이 필요하므로 끄면 안 됩니다. Java 클라이언트라면 어느 설정이 충돌하는지 설정 탭에서 확인할 수 있습니다.',
  'diagnosis.client.transaction-in-progress': 'beginTransaction() 중복 호출',
  'diagnosis.client.transaction-in-progress.description':
    '프로듀서 하나는 한 번에 트랜잭션 하나만 열 수 있습니다. 여러 스레드가 프로듀서를 공유한다면 스레드마다 transactional.id가 다른 프로듀서를 만들고, 아니라면 커밋도 중단도 하지 않는 오류 처리 경로가 있는지 확인하세요.',
  'diagnosis.client.no-transaction': '트랜잭션 밖에서 사용한 트랜잭션 템플릿',
  'diagnosis.client.no-transaction.description':
    'transaction-id-prefix를 설정하면 Spring의 KafkaTemplate은 트랜잭션 안에서만 전송합니다. executeInTransaction()이나 @Transactional을 쓰세요.',

  'diagnosis.client.unexplained': '설명 없음',
  'diagnosis.client.unexplained.description':
    'Kafka의 오류이지만 진단 도구에는 이 오류에 대한 설명이 없습니다. 오류 메시지와 그 뒤의 “Caused by” 줄부터 확인하세요.',
  'diagnosis.settings.java': 'Java 클라이언트의 관련 설정: {names}.',
  'diagnosis.settings.librdkafka': 'librdkafka의 관련 설정: {names}.',
  'diagnosis.reason.noSource': '검사한 소스가 없습니다.',
  'diagnosis.reason.noRecords':
    '__transaction_state에서 {transactionalId}의 레코드를 찾지 못했습니다. 다른 브로커나 클러스터의 ID이거나, 레코드가 컴팩션되었거나 읽은 범위 밖에 있을 수 있습니다.',
  'diagnosis.reason.noIds': '이 소스에는 트랜잭션 ID가 없습니다.',
  'diagnosis.reason.notRecorded': '이 소스의 코디네이터 기록에는 해당하는 내역이 없습니다.',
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
    'Kafka는 거부한 요청을 저장하지 않으므로 시퀀스 번호 누락이나 오프셋 커밋 거부 같은 오류는 검사할 수 없고, 유휴 프로듀서의 펜싱은 재시작과 구별되지 않습니다.',
  'diagnosis.unobservable.evicted': '오래된 요청은 기록에 남아 있지 않습니다.',
  'diagnosis.unobservable.client':
    'delivery.timeout.ms 초과, 버퍼 부족, 직렬화 실패처럼 클라이언트 안에서 생긴 오류는 브로커에 전달되지 않습니다. 브로커는 컨슈머가 어떤 레코드를 받았는지만 알고, 처리했는지는 알지 못합니다. 올바른 컨슈머도 미리 가져온 레코드를 버리므로, 컨슈머가 그룹에 남아 있는 동안 리밸런스나 seek 때문에 다시 받은 레코드는 커밋이 거부된 경우에만 보고합니다.',
  'diagnosis.unobservable.reads':
    '일부 Fetch 요청은 개수만 기록되었거나 어느 컨슈머가 보냈는지 알 수 없어서, 그 레코드는 검사하지 않았습니다.',

  'diagnosis.abortChanged': '미리 보기 이후 상태가 바뀌어 트랜잭션을 중단하지 않았습니다. 다시 진단하세요.',
  'diagnosis.link.firstRecord': '첫 레코드',
  'diagnosis.link.committedOffset': '커밋된 오프셋',
  'diagnosis.link.log': '로그',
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
  'diagnosis.skip.firstSegments':
    '{partition}의 파일은 오프셋 {offset}부터 시작하지만, 그 앞의 오프셋을 브로커가 모두 삭제했는지는 알 수 없습니다. 파티션 디렉터리 전체를 복사하세요.',
  'diagnosis.skip.unread': '{file} 등 일부 파일을 읽지 않았습니다: {reason}',
  'diagnosis.skip.limit': '대상 {total}개 중 {count}개만 검사했습니다.',
  'diagnosis.skip.history': '__transaction_state는 파티션마다 최근 레코드를 최대 {count}개만 읽었습니다.',
  'diagnosis.skip.findings': '진단 결과 {total}개 중 {count}개만 표시합니다.',
};
