import { defineMessages, type Translation } from '#core/base/message.ts';

/** The effects and risks of aborting a transaction, and the reasons why it cannot be aborted. */
export const abortMessage = defineMessages({
  'abort.marker':
    'An ABORT marker for PID {producerId}, epoch {producerEpoch} is appended to the partition {partition}. This cannot be undone.',
  'abort.records':
    'read_committed consumers never receive the records of this transaction, which starts at offset {startOffset}.',
  'abort.lsoReleased': 'The LSO advances to the high watermark.',
  'abort.lsoAdvances': 'The LSO advances to offset {offset}, where another open transaction starts.',
  'abort.lsoStays': 'The LSO stays at offset {offset}, where an older open transaction starts.',
  'abort.notHanging':
    'This transaction is not hanging: its coordinator still manages the transactional ID {transactionalId}, which is in state {state}. If you abort the transaction here, the producer’s commit would still succeed, but without the aborted records, which breaks atomicity. Let the coordinator end the transaction instead.',
  'abort.hanging':
    'No coordinator reports this transaction. However, Kafka hides a transactional ID if you lack the Describe permission for it. Before you abort the transaction, check that its producer has stopped.',
  'abort.coordinator':
    'The coordinator aborts the open transaction of the transactional ID {transactionalId} in its partitions ({partitions}). This cannot be undone.',
  'abort.coordinatorOffline':
    'Cannot determine whether a transaction is hanging: a partition of __transaction_state has no leader.',
  'abort.fence':
    'Aborting the transaction also fences its producer (PID {producerId}, epoch {producerEpoch}), so you will have to restart that producer.',
  'abort.twoPhaseSink':
    'A job that uses two-phase commit, such as a Flink sink, may still need to commit this transaction when it recovers, even if its producer has stopped. Aborting the transaction would lose that job’s data, so restore the job first.',
  'abort.notOpen':
    'The partition {partition} has no matching open transaction. The transaction may have ended; check the producers of the partition again.',
  'abort.notOngoing':
    'The transactional ID {transactionalId} is in state {state}. Only an Ongoing transaction can be aborted through its coordinator.',
  'abort.unknownId':
    'Transactional ID {transactionalId} was not found. Check the ID and your Describe permission for it. An idle ID also expires after transactional.id.expiration.ms.',
});

export const abortMessagesKo: Translation<typeof abortMessage> = {
  'abort.marker':
    '{partition} 파티션에 PID {producerId}, 에포크 {producerEpoch}의 ABORT 마커를 기록합니다. 되돌릴 수 없습니다.',
  'abort.records':
    '오프셋 {startOffset}에서 시작한 이 트랜잭션의 레코드는 read_committed 컨슈머에게 전달되지 않습니다.',
  'abort.lsoReleased': 'LSO가 하이 워터마크까지 올라갑니다.',
  'abort.lsoAdvances': 'LSO는 열려 있는 다른 트랜잭션의 시작 위치인 오프셋 {offset}까지 올라갑니다.',
  'abort.lsoStays': '먼저 열린 트랜잭션이 있어 LSO는 오프셋 {offset}에 머뭅니다.',
  'abort.notHanging':
    '코디네이터가 아직 관리하는 트랜잭션입니다(트랜잭션 ID {transactionalId}, {state} 상태). 여기서 트랜잭션을 중단하면 중단된 레코드가 빠진 채로 커밋이 성공해 원자성이 깨질 수 있으니 코디네이터가 트랜잭션을 끝내도록 하세요.',
  'abort.hanging':
    '어느 코디네이터에서도 이 트랜잭션이 조회되지 않습니다. Describe 권한이 없는 트랜잭션 ID도 조회되지 않으므로 프로듀서가 종료되었는지 확인하세요.',
  'abort.coordinator':
    '{partitions} 파티션에 열려 있는 트랜잭션(트랜잭션 ID {transactionalId})을 코디네이터가 중단합니다. 되돌릴 수 없습니다.',
  'abort.coordinatorOffline':
    '__transaction_state의 일부 파티션에 리더가 없어 코디네이터가 관리하는 트랜잭션인지 확인할 수 없습니다.',
  'abort.fence': '프로듀서(PID {producerId}, 에포크 {producerEpoch})는 펜싱되므로 다시 시작해야 합니다.',
  'abort.twoPhaseSink':
    'Flink처럼 2단계 커밋을 쓰는 싱크는 프로듀서가 종료된 뒤에도 복구하면서 이 트랜잭션을 커밋할 수 있습니다. 그 전에 트랜잭션을 중단하면 데이터가 유실되므로 해당 잡을 먼저 복구하세요.',
  'abort.notOpen':
    '{partition} 파티션에는 해당 트랜잭션이 열려 있지 않습니다. 이미 끝났을 수 있으니 파티션의 프로듀서를 다시 확인하세요.',
  'abort.notOngoing':
    '트랜잭션 ID {transactionalId}의 상태는 {state}입니다. 코디네이터로는 Ongoing 상태의 트랜잭션만 중단할 수 있습니다.',
  'abort.unknownId':
    '트랜잭션 ID를 찾을 수 없습니다: {transactionalId}. ID와 Describe 권한을 확인하세요. 쓰지 않는 ID는 transactional.id.expiration.ms가 지나면 만료됩니다.',
};
