import type { termsEn } from './en.ts';

/** Korean text for the definitions of Kafka's terms. */
export const termsKo: Record<keyof typeof termsEn, string> = {
  'term.record': '레코드(메시지): 파티션에 저장되는 데이터 한 건입니다. 값을 담으며 키도 붙일 수 있습니다.',
  'term.loss': '유실: 전송한 레코드가 저장되지 않거나, 저장된 레코드가 끝내 처리되지 않는 것입니다.',
  'term.partition':
    '파티션: 토픽을 나누는 단위로, 레코드가 순서대로 쌓이는 로그입니다. 레코드의 순서는 한 파티션 안에서만 유지됩니다.',
  'term.offset': '오프셋: 파티션 안에서 레코드의 위치입니다. 브로커가 0부터 차례로 매깁니다.',
  'term.batch': '배치: 같은 파티션으로 가는 레코드의 묶음으로, 전송과 압축, 저장의 단위입니다.',
  'term.compression': '압축: 배치를 gzip, Snappy, LZ4, zstd로 인코딩해 크기를 줄이는 것입니다.',
  'term.transaction': '트랜잭션: 여러 파티션에 걸쳐 함께 커밋되거나 함께 중단되는 레코드 묶음입니다.',
  'term.consumerGroup':
    '컨슈머 그룹: group.id가 같은 컨슈머들입니다. 커밋된 오프셋을 공유하며, 각 파티션은 그중 한 컨슈머에게만 할당됩니다.',
  'term.replica':
    '레플리카: 각 브로커에 저장된 파티션의 복사본입니다. 리더가 쓰기 요청을 처리하고 팔로워가 그 레코드를 복제합니다.',
  'term.replicationFactor': '복제 팩터: 파티션마다 두는 레플리카의 수입니다.',
  'term.retention':
    '보존(retention): retention.ms가 지났거나 로그가 retention.bytes를 넘으면 가장 오래된 세그먼트부터 삭제하는 정리 방식입니다.',
  'term.lso':
    '마지막 안정 오프셋(LSO): 진행 중인 가장 오래된 트랜잭션의 첫 오프셋입니다. 진행 중인 트랜잭션이 없으면 하이 워터마크와 같습니다. read_committed 컨슈머는 그 직전까지만 읽습니다.',
  'term.hw':
    '하이 워터마크(HW): ISR의 모든 레플리카가 복제를 마친 지점입니다. 컨슈머는 이 오프셋 직전까지만 읽을 수 있습니다.',
  'term.leo': '로그 끝 오프셋(LEO): 파티션에 다음으로 기록될 레코드의 오프셋입니다.',
  'term.isr': 'ISR(In-Sync Replicas): 리더와, 리더에 뒤처지지 않고 복제 중인 팔로워의 집합입니다.',
  'term.elr':
    'ELR(Eligible Leader Replicas): ISR 크기가 min.insync.replicas보다 작아질 때 ISR에서 빠진 레플리카입니다. 하이 워터마크까지의 레코드를 모두 복제한 상태여서 안전하게 리더가 될 수 있습니다.',
  'term.minIsr':
    'min.insync.replicas: 리더가 acks=all 쓰기를 받고 하이 워터마크를 올리는 데 필요한 최소 ISR 크기입니다.',
  'term.pid':
    '프로듀서 ID(PID): 브로커가 멱등성 프로듀서나 트랜잭션 프로듀서에게 부여하는 번호입니다. OS 프로세스 ID와는 다릅니다.',
  'term.epoch':
    '프로듀서 에포크: PID의 현재 소유자를 구분하는 번호입니다. 코디네이터는 transactional.id마다 현재 에포크를 저장하고, 브로커는 이전 에포크의 쓰기를 거부합니다.',
  'term.leaderEpoch': '리더 에포크: 파티션의 리더를 선출할 때마다 증가하는 번호입니다.',
  'term.coordinatorEpoch':
    '코디네이터 에포크: 트랜잭션 코디네이터가 바뀔 때 증가하는 번호입니다. 파티션 리더는 이 번호로 이전 코디네이터의 마커를 가려내 거부합니다. 프로듀서 에포크와는 관계가 없습니다.',
  'term.sequence':
    '시퀀스 번호: PID, 에포크, 파티션별로 레코드에 매기는 번호입니다. 브로커는 이 번호로 중복과 누락을 감지합니다.',
  'term.transactionalId':
    'transactional.id: 재시작 후에도 프로듀서를 식별하는 이름입니다. 같은 이름의 새 프로듀서는 이전 프로듀서를 펜싱합니다.',
  'term.fencing': '펜싱: 이전 에포크를 쓰는 프로듀서의 요청을 거부하는 것입니다.',
  'term.groupFencing':
    '그룹 펜싱: 그룹에서 제외되었거나 이전 세대에 속한 컨슈머의 오프셋 커밋을 거부하는 것입니다. 프로듀서 에포크와는 관계가 없습니다. 트랜잭션의 오프셋 커밋에도 적용되므로, subscribe()와 consumer.groupMetadata()를 쓰면 transactional.id는 실행 중인 인스턴스끼리만 다르면 됩니다.',
  'term.fencedBroker':
    '펜싱된 브로커: 컨트롤러가 리더 자격을 박탈하고 ISR에서 제외한 브로커입니다. 프로듀서 에포크와는 관계가 없습니다.',
  'term.zombie': '좀비: 새 인스턴스가 transactional.id를 넘겨받은 뒤에도 실행 중인 프로듀서입니다.',
  'term.coordinator':
    '코디네이터: 트랜잭션이나 컨슈머 그룹을 관리하는 브로커입니다. 트랜잭션 코디네이터는 트랜잭션 상태를, 그룹 코디네이터는 멤버와 커밋된 오프셋을 관리합니다.',
  'term.marker':
    '마커(컨트롤 메시지): 한 파티션에서 트랜잭션을 끝내는 COMMIT 또는 ABORT 레코드입니다. 오프셋을 차지하지만 애플리케이션에는 전달되지 않습니다.',
  'term.twoPhaseCommit':
    '2단계 커밋: 코디네이터가 결정을 먼저 기록한 뒤 마커를 쓰는 방식입니다. DB의 2단계 커밋과 달리 파티션에 찬반을 묻지 않습니다.',
  'term.transactionVersion':
    'transaction.version: 트랜잭션 프로토콜의 버전입니다. TV2(KIP-890, Kafka 4.0)는 트랜잭션이 끝날 때마다 에포크를 올리고, TV1은 올리지 않습니다. TV2를 지원하지 않는 클라이언트는 브로커 설정과 관계없이 이전 프로토콜을 씁니다.',
  'term.readCommitted':
    'read_committed: 컨슈머가 마지막 안정 오프셋 직전까지 읽고, 중단된 레코드는 건너뜁니다.',
  'term.readUncommitted':
    'read_uncommitted: 컨슈머가 진행 중이거나 중단된 트랜잭션의 레코드까지 포함해 하이 워터마크 직전까지 읽습니다.',
  'term.idempotence':
    '멱등성: 재전송된 배치를 브로커가 PID, 에포크, 시퀀스 번호로 식별해 중복 저장을 막는 기능입니다.',
  'term.ack': 'ACK: 배치를 기록했음을 알리는 브로커의 응답입니다.',
  'term.acks':
    'acks: 프로듀서가 전송 성공으로 판단하는 기준입니다. 0은 응답을 기다리지 않고, 1은 리더가, all은 ISR 전체가 저장할 때까지 기다립니다.',
  'term.atMostOnce': '최대 한 번 전송: 레코드가 유실될 수 있지만 중복되지는 않습니다.',
  'term.atLeastOnce': '적어도 한 번 전송: ACK를 받을 때까지 재전송하므로 레코드가 중복될 수 있습니다.',
  'term.exactlyOnce': '정확히 한 번 전송: 출력 레코드와 컨슈머 오프셋을 하나의 트랜잭션으로 커밋합니다.',
  'term.partitioner': '파티셔너: 프로듀서에서 각 레코드를 보낼 파티션을 정하는 구성 요소입니다.',
  'term.sticky':
    '스티키 파티셔닝: 키가 없는 레코드를 배치 하나 분량만큼 한 파티션에 보낸 뒤 파티션을 바꿉니다.',
  'term.batchSize': 'batch.size: 파티션별 배치의 크기(바이트)입니다. 이만큼 찬 배치는 전송 대상이 됩니다.',
  'term.lingerMs': 'linger.ms: 가득 차지 않은 배치가 레코드를 더 기다리는 시간입니다.',
  'term.bufferMemory':
    'buffer.memory: 전송이 끝나지 않은 배치를 보관하는 메모리(바이트)입니다. 부족하면 send()가 최대 max.block.ms 동안 대기합니다.',
  'term.lag':
    '랙(lag): 하이 워터마크에서 커밋된 오프셋을 뺀 값입니다. 마커와 중단된 레코드도 포함합니다. 트랜잭션의 마지막 레코드 뒤에는 마커가 있으므로, 그 레코드까지만 커밋한 컨슈머는 다 읽고도 랙이 1로 남습니다.',
  'term.committedOffset': '커밋된 오프셋: 재시작이나 리밸런스 후에 그룹이 이어서 읽기 시작하는 오프셋입니다.',
  'term.pendingOffset':
    '커밋 대기 오프셋: 진행 중인 트랜잭션에 포함된 오프셋입니다. 트랜잭션이 커밋되어야 반영됩니다.',
  'term.rebalance': '리밸런스: 그룹의 멤버나 구독이 바뀌었을 때 파티션을 다시 할당하는 과정입니다.',
  'term.generation':
    '세대(generation): 그룹이 리밸런스할 때마다 증가하는 번호입니다. 코디네이터는 이전 세대의 커밋을 거부합니다.',
  'term.heartbeat':
    '하트비트: 프로세스가 살아 있음을 알리려고 주기적으로 보내는 요청입니다. 컨슈머의 하트비트는 백그라운드 스레드가 보내므로 리스너가 느려도 끊기지 않습니다.',
  'term.sessionTimeout':
    '세션 타임아웃: 하트비트가 이 시간 동안 오지 않으면 코디네이터가 컨슈머를 그룹에서 제외합니다. 죽거나 멈춘 프로세스는 감지하지만 느린 리스너는 감지하지 못합니다.',
  'term.maxPollInterval':
    'max.poll.interval.ms: poll() 호출 사이에 허용되는 최대 시간입니다. 이를 넘기면 컨슈머가 그룹에서 나가고, 이어지는 커밋은 실패합니다.',
  'term.autoCommit':
    '자동 커밋: poll()이 앞서 반환한 레코드의 오프셋을 주기적으로 커밋하는 기능입니다. 처리가 끝났는지는 확인하지 않습니다.',
  'term.poisonPill':
    '포이즌 필(poison pill): 몇 번을 시도해도 처리에 실패하는 레코드입니다. 건너뛰거나 데드 레터 토픽으로 옮길 때까지 그 파티션의 처리를 막습니다.',
  'term.deadLetter':
    '데드 레터 토픽(DLT): 컨슈머가 처리할 수 없는 레코드를 따로 보관하는 토픽입니다. 레코드를 잃지 않고 다음 레코드로 넘어갈 수 있습니다.',
  'term.outbox':
    '아웃박스(outbox): 보낼 메시지를 저장하는 테이블입니다. 메시지와 업무 데이터를 한 DB 트랜잭션으로 기록합니다. 릴레이가 그 행을 Kafka로 적어도 한 번 전송합니다.',
  'term.consumerProtocol':
    'KIP-848(group.protocol=consumer): 브로커가 할당을 계산하는 프로토콜로, 그룹 전체를 멈추지 않고 파티션을 옮깁니다.',
  'term.correlationId':
    '상관관계 ID(correlation ID): 클라이언트가 요청과 응답을 짝지을 수 있도록 브로커가 응답에 그대로 돌려주는 번호입니다.',
  'term.segment': '세그먼트: 파티션 로그를 이루는 파일입니다. 시작 오프셋이 파일 이름이 됩니다.',
  'term.producerSnapshot':
    '프로듀서 스냅샷: 파티션의 PID별 에포크와 최근 시퀀스 번호를 담은 .snapshot 파일입니다. 덕분에 재시작할 때 로그 전체를 읽지 않아도 됩니다.',
  'term.compaction':
    '컴팩션: 닫힌 세그먼트에서 키마다 최신 레코드만 남기는 정리 방식입니다. 남은 레코드의 오프셋은 바뀌지 않습니다.',
  'term.tombstone': '툼스톤: 값이 null인 레코드입니다. 컴팩션 토픽에서는 해당 키의 삭제를 뜻합니다.',
  'term.crc': 'CRC(순환 중복 검사): 배치의 손상을 감지하는 체크섬입니다.',
};
