import { defineMessages, type Message, type Translation } from '#core/base/message.ts';

const NO_AUTO_COMMIT = 'If automatic commits are on, turn them off.';
const NO_AUTO_COMMIT_KO = '자동 커밋이 켜져 있다면 끄세요.';

/** Sentences that several fixes share. */
const SHARED = {
  skipAborts:
    'If no producer writes your input in transactions, leave these faults out with --skip aborted-input --skip open-input.',
  exit: 'Exit without committing, and let a supervisor restart the application at the committed offsets.',
  transact: `Commit all output and the offsets in one transaction. If it fails, exit. ${NO_AUTO_COMMIT}`,
  commitAfterAck: `Commit an offset only after all output before it is acknowledged or, with transactions, in the same transaction. If a send fails, exit without committing. ${NO_AUTO_COMMIT}`,
  commitAfterStore: `Make all writes for a record in one database transaction, and commit an offset only after every record before it is stored. After a database error, exit without committing. A record can then arrive twice, so give its ID a unique key and ignore a conflict. ${NO_AUTO_COMMIT}`,
  acceptAfterAck:
    'Report success only after the ACK or, with transactions, the commit. Respond with an error otherwise.',
  ownConsumerFactory:
    'A ConsumerFactory that you build from your own settings ignores this property, so put the Kafka setting there.',
  springRetry:
    'Spring skips a record after 10 attempts, so declare new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS)) as a bean. If you build the listener container factory yourself, pass the handler to its setCommonErrorHandler. With Kafka transactions, leave that handler out and follow Fencepost’s docs/examples/spring-processor.',
  springSend: 'wait for send(…).get(), and let its exception leave the listener instead of exiting.',
  springStore:
    'store the row in the listener’s thread, and let an exception leave the listener instead of exiting.',
  flush:
    'call flush() until it returns 0 before each commit, and check every delivery report, because flush() does not report a failure.',
} as const;

/** The text of a violation: its headline, its story, and each cause with its fix and any advice for a client library. */
export const violationMessage = defineMessages({
  'verify.headline.lost': 'Your application loses a record.',
  'verify.headline.duplicate': 'Your application writes a record twice.',
  'verify.headline.aborted-read': 'Your application processes a record from an aborted transaction.',
  'verify.headline.partial': 'Your application commits only part of the output for a record.',
  'verify.headline.reordered': 'Your application changes the order of records with the same key.',
  'verify.headline.stuck': 'Your application keeps running but stops writing after it is fenced.',
  'verify.headline.check-failed': 'Your check rejects the output.',
  'verify.story.fault': 'Fault: {fault}.',
  'verify.story.noFault':
    'No fault is injected in this trial, but its output differs from that of the first runs.',
  'verify.story.started': '{instance} starts to read {partition} at offset {offset}.',
  'verify.story.read': '{instance} fetches {id} from {partition}, offset {offset}.',
  'verify.story.readAgain': '{instance} fetches {id} again, {count} times in all.',
  'verify.story.wrote': '{instance} writes output to {partition}, offset {offset}.',
  'verify.story.wroteCommitted':
    '{instance} writes output to {partition}, offset {offset}, in a transaction that commits.',
  'verify.story.wroteAborted':
    '{instance} writes output to {partition}, offset {offset}, in a transaction that does not commit.',
  'verify.story.omittedWrites': '{line} (Other writes not listed: {count}.)',
  'verify.story.wroteLost':
    '{instance} writes output to {partition}, in a batch at offset {offset} that is lost when the leader fails.',
  'verify.story.leaderAck': 'The leader sends {instance} an ACK without waiting for the followers (acks=1).',
  'verify.story.noAck': '{instance} does not wait for an ACK (acks=0).',
  'verify.story.unstored': '{instance} sends {id} in a Produce request, which the broker does not store.',
  'verify.story.committed': '{instance} commits offset {offset} as the next to read in {partition}.',
  'verify.story.paused': '{instance} is paused.',
  'verify.story.resumed': '{instance} resumes.',
  'verify.story.killed': '{instance} is killed.',
  'verify.story.stalled':
    '{instance} makes no progress, so Fencepost restarts it to see whether the output follows.',
  'verify.story.exited': '{instance} exits.',
  'verify.story.error': '{instance} receives {error} for {api}.',
  'verify.story.errors': '{instance} receives {error} for {api}, {count} times in all.',
  'verify.story.aborted.timeout': 'The transaction of {instance} times out, and the coordinator aborts it.',
  'verify.story.aborted.fence':
    'A new producer takes over the transactional.id, and the coordinator aborts the transaction of {instance}.',
  'verify.story.command.sent': 'Outside Kafka, --send submits {id} to {instance}.',
  'verify.story.command.accepted': 'Outside Kafka, --send reports that {id} was accepted.',
  'verify.story.command.failed': 'Outside Kafka, --send fails for {id}, which may or may not take effect.',
  'verify.story.command.stored': 'Outside Kafka, --read shows a new row for {id}.',
  'verify.story.stuck': '{instance} is still fetching, but has written nothing for {seconds} s.',
  'verify.story.missing':
    'Output for {id} is missing ({counts}) after {seconds} s without progress, and the application will not get this input again.',
  'verify.story.surplus': '{id} has more output than without a fault ({counts}).',
  'verify.story.inTopic': 'records in {topic}: {count}',
  'verify.story.inRows': 'rows: {count}',
  'verify.story.list': '{first}, {second}',
  'verify.story.others': '{result} This affects {count} inputs; the others are {others}.',
  'verify.story.aborted-read': '{id} was aborted in the input, but its output is committed.',
  'verify.story.reordered': 'The output for {id} follows that of a later record with the same key.',
  'verify.story.less':
    'All input is consumed, but after {seconds} s without progress the output has fewer records or a lower total than without a fault.',
  'verify.story.more': 'The output has more records or a higher total than without a fault.',
  'verify.story.rejected': 'The check reports "{line}", and no further output follows for {seconds} s.',
  'verify.cause.readUncommitted':
    'The consumer fetches with read_uncommitted, so it receives aborted records.',
  'verify.fix.readUncommitted': `Set isolation.level=read_committed. ${SHARED.skipAborts}`,
  'verify.spring.readUncommitted': `set spring.kafka.consumer.isolation-level=read_committed. ${SHARED.ownConsumerFactory}`,
  'verify.cause.ignoresAborts':
    "The consumer fetches with read_committed, and the Fetch response listed the record's transaction as aborted. The client must discard such records, but did not.",
  'verify.fix.ignoresAborts': `Use a client library that discards aborted records. ${SHARED.skipAborts}`,
  'verify.cause.swallowedFencing':
    'After the broker rejected its producer, the application neither exited nor initialised a new one.',
  'verify.fix.swallowedFencing': `Treat fencing as fatal. ${SHARED.exit}`,
  'verify.cause.separateOutputs':
    'The output records of one input were not all committed by the same transaction.',
  'verify.fix.separateOutputs': SHARED.transact,
  'verify.cause.dualWrite':
    'The application writes to the database and to Kafka separately, and only one of the two took effect as it does without a fault.',
  'verify.fix.dualWrite':
    'Use an outbox: store the record in the same database transaction as the row, send it from there, and delete it only after the ACK. That delivers at least once.',
  'verify.cause.noIdempotence':
    'The batches have no producer ID, so the broker cannot recognise a retry or keep it in order.',
  'verify.fix.noIdempotence': 'Set enable.idempotence=true.',
  'verify.cause.noTransaction':
    'The output is written outside a transaction, so it stays visible when its input is processed again.',
  'verify.fix.noTransaction': `${SHARED.transact} If duplicates are acceptable, check for at-least-once instead.`,
  'verify.spring.noTransaction':
    'give each instance its own spring.kafka.producer.transaction-id-prefix. The defaults can then skip records, so wait for send(…).get(), copy handleFailures, onConsumerStopped and exit from Fencepost’s docs/examples/spring-processor, and use Spring Boot’s factories instead of your own.',
  'verify.cause.noUniqueKey':
    'Kafka delivered the record again, and the application stored it a second time.',
  'verify.fix.noUniqueKey':
    "Redelivery is normal, so make the write idempotent: give the record's ID a unique key, and ignore a conflict (INSERT … ON CONFLICT DO NOTHING).",
  'verify.cause.resent':
    'The application sent the record again as a new one, which the broker cannot recognise as a retry.',
  'verify.fix.resent':
    'A service that resends after a failure, as an outbox does, delivers at least once. Let its consumers skip IDs that they have seen, and check it with --guarantee at-least-once.',
  'verify.cause.offsetsOutside':
    'The application sent no TxnOffsetCommit, so its transaction commits the output without the input offsets.',
  'verify.fix.offsetsOutside': `Once every send has succeeded, commit the offsets inside the transaction (sendOffsetsToTransaction). ${NO_AUTO_COMMIT}`,
  'verify.cause.offsetBehind':
    'The transaction that wrote the output committed an offset that is not past the input record.',
  'verify.fix.offsetBehind': 'Commit the offset of the last processed record plus 1.',
  'verify.cause.unfencedZombie':
    'The instances use different transactional IDs and send no group generation, so nothing fences the old one.',
  'verify.fix.unfencedZombie':
    'Send the consumer’s group metadata with the offsets. If the client cannot, use one stable transactional.id per input partition, and initialise its producer before you read the committed offset.',
  'verify.cause.stalePosition':
    'One instance committed the record with its offset. Another continued from an older position, and nothing rejected its transaction.',
  'verify.fix.stalePosition':
    'Whenever an instance takes over a partition or replaces its producer, discard the fetched records and continue from the committed offsets. Read those only after the producer is initialised.',
  'verify.cause.repeatedCommit':
    'One instance wrote the output again although its first transaction had committed, with the offset.',
  'verify.fix.repeatedCommit': `A commit that failed or timed out may have succeeded, so do not send the output again. ${SHARED.exit}`,
  'verify.cause.noRewind':
    'A transaction failed or was aborted. The application did not fetch the record again, and then committed a later offset.',
  'verify.fix.noRewind':
    'Send the offsets only after every send has succeeded. Abort a failed transaction, and seek the consumer back to the committed offsets, or to the beginning where there is none. If the abort fails, exit.',
  'verify.cause.noRewindAfterBrokerAbort':
    'The broker ended the transaction, after a timeout or fencing. The application carried on without fetching the record again, and committed a later offset.',
  'verify.fix.noRewindAfterBrokerAbort': `Treat such an error as fatal. ${SHARED.exit}`,
  'verify.spring.noRewindAfterBrokerAbort':
    "call setStopContainerWhenFenced(true) on the listener container's properties, and let the process exit when the container stops.",
  'verify.cause.startsAtLatest':
    'No offset was committed for the partition, so an instance started at the latest offset, after the record.',
  'verify.fix.startsAtLatest': 'Set auto.offset.reset=earliest, and commit offsets under a fixed group ID.',
  'verify.spring.startsAtLatest': `set spring.kafka.consumer.auto-offset-reset=earliest. ${SHARED.ownConsumerFactory}`,
  'verify.cause.skippedAfterRetries':
    'The application tried the record several times while its requests failed. It then gave up and committed a later offset.',
  'verify.fix.skippedAfterRetries':
    'Retry a temporary failure without a limit. If the application writes such records to a dead-letter topic, name that with --dead-letter.',
  'verify.spring.skippedAfterRetries': `replace the default error handling. ${SHARED.springRetry}`,
  'verify.cause.commitAfterFailedSend':
    'The Produce request with the record failed. The application did not send it again, and committed a later offset.',
  'verify.fix.commitAfterFailedSend': SHARED.commitAfterAck,
  'verify.spring.commitAfterFailedSend': `${SHARED.springSend} ${SHARED.springRetry}`,
  'verify.librdkafka.commitAfterFailedSend': SHARED.flush,
  'verify.cause.commitBeforeAck':
    'The application committed a later offset while the Produce request with the record had no response.',
  'verify.fix.commitBeforeAck': SHARED.commitAfterAck,
  'verify.spring.commitBeforeAck': `${SHARED.springSend} ${SHARED.springRetry}`,
  'verify.librdkafka.commitBeforeAck': SHARED.flush,
  'verify.cause.earlyCommit':
    'The application committed a later offset, although it had not committed any output for the record.',
  'verify.fix.earlyCommit': SHARED.commitAfterAck,
  'verify.spring.earlyCommit': `${SHARED.springSend} ${SHARED.springRetry}`,
  'verify.librdkafka.earlyCommit': SHARED.flush,
  'verify.cause.commitBeforeStore':
    'The application committed a later offset, although --read never showed a row for the record.',
  'verify.fix.commitBeforeStore': SHARED.commitAfterStore,
  'verify.spring.commitBeforeStore': `${SHARED.springStore} ${SHARED.springRetry}`,
  'verify.cause.commitOnShutdown':
    'After SIGTERM, the application committed an offset past a record that it had fetched but not finished.',
  'verify.fix.commitOnShutdown': `Give every commit the offset of the last finished record plus 1. A commit without offsets also covers unfinished records. ${NO_AUTO_COMMIT}`,
  'verify.cause.skippedRedelivery':
    'An instance was interrupted after it had fetched the record. The next one fetched it again, and committed a later offset without writing its output.',
  'verify.fix.skippedRedelivery':
    'If the application remembers the IDs that it has seen, store the ID and the output in one database transaction. If the output is in Kafka, store the ID only after its ACK, which delivers at least once.',
  'verify.cause.commitAfterDatabaseFailure':
    'The database was unreachable after the application had fetched the record. It committed a later offset, and never wrote the output.',
  'verify.fix.commitAfterDatabaseFailure': SHARED.commitAfterStore,
  'verify.spring.commitAfterDatabaseFailure': `${SHARED.springStore} ${SHARED.springRetry}`,
  'verify.cause.commitWithoutDatabaseResponse':
    'A database request got no response. The application then committed a later offset, and never wrote the output.',
  'verify.fix.commitWithoutDatabaseResponse': SHARED.commitAfterStore,
  'verify.cause.repeatedStatement':
    'A response of the database was lost. The application received the input only once, but stored it a second time.',
  'verify.fix.repeatedStatement':
    'A statement that failed may have taken effect. Give the ID a unique key, and ignore a conflict (INSERT … ON CONFLICT DO NOTHING).',
  'verify.cause.acceptedAfterDatabaseFailure':
    'The database failed or did not respond during the request, and its output was never written, but --send reported success.',
  'verify.fix.acceptedAfterDatabaseFailure':
    'Report success only after the database transaction has committed, and respond with an error otherwise.',
  'verify.spring.acceptedAfterDatabaseFailure':
    'add an @ExceptionHandler for TransactionException and DataAccessException that responds with 503. Spring MVC can take a closed database connection for a client that left, and respond with 200.',
  'verify.cause.acceptedBeforeAck':
    '--send reported success before the broker had acknowledged the record, and the record was never stored.',
  'verify.fix.acceptedBeforeAck': `${SHARED.acceptAfterAck} A service with an outbox can respond once the row is committed, and must keep it until the ACK.`,
  'verify.cause.acceptedAfterFailedSend':
    'The Produce request with the record failed and was not repeated, but --send reported success.',
  'verify.fix.acceptedAfterFailedSend': SHARED.acceptAfterAck,
  'verify.cause.reusedSequence':
    'The client reused a sequence number for other records, so the broker acknowledged them as a retry without storing them.',
  'verify.fix.reusedSequence':
    'After a send fails, create a new producer and send the record again. That delivers at least once.',
  'verify.cause.weakAcks':
    'The producer does not use acks=all, and a batch that it regarded as stored is not in the log.',
  'verify.fix.weakAcks': 'Set acks=all.',
  'verify.client.spring': '{fix} With Spring Kafka, {advice}',
  'verify.client.librdkafka': '{fix} With librdkafka, {advice}',
});

const SHARED_KO = {
  skipAborts:
    '입력 토픽에 트랜잭션으로 쓰는 프로듀서가 없다면 --skip aborted-input --skip open-input으로 이 장애를 제외하세요.',
  exit: '커밋하지 말고 프로세스를 종료하세요. 프로세스 관리자로 애플리케이션을 재시작해 커밋된 오프셋부터 다시 처리해야 합니다.',
  transact: `모든 출력과 오프셋을 한 트랜잭션으로 커밋하세요. 트랜잭션이 실패하면 종료하세요. ${NO_AUTO_COMMIT_KO}`,
  commitAfterAck: `앞선 출력의 ACK를 모두 받은 뒤에만 오프셋을 커밋하세요. 트랜잭션을 쓴다면 같은 트랜잭션 안에서 커밋하세요. 전송이 실패하면 커밋하지 말고 종료하세요. ${NO_AUTO_COMMIT_KO}`,
  commitAfterStore: `레코드 하나를 처리할 때의 쓰기는 하나의 데이터베이스 트랜잭션에 넣고, 앞선 레코드가 모두 저장된 뒤에만 오프셋을 커밋하세요. 데이터베이스 오류가 나면 커밋하지 말고 종료하세요. 그러면 같은 레코드를 두 번 받을 수 있으므로 ID에 유니크 키를 걸고 충돌은 무시하세요. ${NO_AUTO_COMMIT_KO}`,
  acceptAfterAck:
    '성공 응답은 ACK를 받은 뒤에만 보내세요. 트랜잭션을 쓴다면 커밋까지 끝난 뒤에 보내야 합니다. 그 밖의 경우에는 오류로 응답하세요.',
  ownConsumerFactory:
    'ConsumerFactory를 자체 설정으로 직접 만든다면 이 속성이 적용되지 않으므로 Kafka 설정을 그 팩토리에 넣으세요.',
  springRetry:
    'Spring은 10번 시도한 뒤 레코드를 건너뛰므로 new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS))를 빈으로 선언하세요. 리스너 컨테이너 팩토리를 직접 만든다면 이 핸들러를 팩토리의 setCommonErrorHandler에 넘기세요. Kafka 트랜잭션을 쓴다면 이 핸들러 대신 Fencepost의 docs/examples/spring-processor를 따르세요.',
  springSend:
    'send(…).get()으로 전송 결과를 기다리세요. 전송에 실패하면 프로세스를 종료하지 말고 예외를 리스너 밖으로 던지세요.',
  springStore:
    '행은 리스너 스레드에서 저장하세요. 저장에 실패하면 프로세스를 종료하지 말고 예외를 리스너 밖으로 던지세요.',
  flush:
    '반환값이 0이 될 때까지 flush()를 호출한 뒤 커밋하세요. flush()는 실패를 알려 주지 않으므로 전송 결과 콜백(delivery report)도 모두 확인하세요.',
} as const;

/** The Korean templates. They are in core because a trial's log snapshot stores its story in both languages. */
export const violationMessagesKo: Translation<typeof violationMessage> = {
  'verify.headline.lost': '애플리케이션이 레코드를 유실합니다.',
  'verify.headline.duplicate': '애플리케이션이 레코드를 중복으로 기록합니다.',
  'verify.headline.aborted-read': '애플리케이션이 중단된 트랜잭션의 레코드를 처리합니다.',
  'verify.headline.partial': '애플리케이션이 한 레코드의 출력 중 일부만 커밋합니다.',
  'verify.headline.reordered': '애플리케이션을 거치면서 키가 같은 레코드의 순서가 바뀝니다.',
  'verify.headline.stuck': '애플리케이션이 펜싱된 뒤 아무것도 기록하지 못한 채 계속 실행됩니다.',
  'verify.headline.check-failed': '출력이 사용자 검사를 통과하지 못합니다.',
  'verify.story.fault': '장애: {fault}.',
  'verify.story.noFault': '이 시도에는 장애를 주입하지 않았는데도 출력이 처음 실행과 다릅니다.',
  'verify.story.started': '{instance}: {partition} 파티션을 오프셋 {offset}부터 읽기 시작합니다.',
  'verify.story.read': '{instance}: {partition} 오프셋 {offset}에서 {id} 레코드를 가져옵니다.',
  'verify.story.readAgain': '{instance}: {id} 레코드를 다시 가져옵니다(모두 {count}번).',
  'verify.story.wrote': '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다.',
  'verify.story.wroteCommitted':
    '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다. 이 트랜잭션은 커밋됩니다.',
  'verify.story.wroteAborted':
    '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다. 이 트랜잭션은 커밋되지 않습니다.',
  'verify.story.omittedWrites': '{line} (그 외 쓰기 {count}건은 생략했습니다.)',
  'verify.story.wroteLost':
    '{instance}: {partition} 오프셋 {offset}에서 시작하는 배치에 출력을 기록합니다. 이 배치는 리더 장애로 사라집니다.',
  'verify.story.leaderAck': '리더가 팔로워의 복제를 기다리지 않고 {instance}에게 ACK를 보냅니다(acks=1).',
  'verify.story.noAck': '{instance}: ACK를 기다리지 않습니다(acks=0).',
  'verify.story.unstored': '{instance}: Produce 요청으로 {id} 레코드를 보내지만 브로커에 저장되지 않습니다.',
  'verify.story.committed': '{instance}: {partition}에서 다음에 읽을 위치로 {offset}번 오프셋을 커밋합니다.',
  'verify.story.paused': '{instance}: 일시 정지됩니다.',
  'verify.story.resumed': '{instance}: 실행을 재개합니다.',
  'verify.story.killed': '{instance}: 강제 종료됩니다.',
  'verify.story.stalled':
    '{instance}: 처리가 멈춰 있어 Fencepost가 이 인스턴스를 재시작하고 출력이 나오는지 확인합니다.',
  'verify.story.exited': '{instance}: 종료합니다.',
  'verify.story.error': '{instance}: {api} 요청에서 {error} 오류를 받습니다.',
  'verify.story.errors': '{instance}: {api} 요청에서 {error} 오류를 받습니다(모두 {count}번).',
  'verify.story.aborted.timeout': '{instance}의 트랜잭션이 타임아웃되어 코디네이터가 이를 중단합니다.',
  'verify.story.aborted.fence':
    '새 프로듀서가 transactional.id를 넘겨받자 코디네이터가 {instance}의 트랜잭션을 중단합니다.',
  'verify.story.command.sent': 'Kafka 밖: --send 명령이 {instance}에게 {id} 입력을 보냅니다.',
  'verify.story.command.accepted': 'Kafka 밖: --send 명령이 {id} 입력의 접수 성공을 보고합니다.',
  'verify.story.command.failed':
    'Kafka 밖: {id} 입력의 --send 명령이 실패합니다. 이 입력은 반영될 수도, 안 될 수도 있습니다.',
  'verify.story.command.stored': 'Kafka 밖: --read 명령의 출력에 {id} 행이 새로 나타납니다.',
  'verify.story.stuck': '{instance}: Fetch는 계속하지만 {seconds}초 동안 아무것도 기록하지 못했습니다.',
  'verify.story.missing':
    '처리가 멈춘 지 {seconds}초가 지났는데도 {id} 입력의 출력이 빠져 있고({counts}), 애플리케이션은 이 입력을 다시 받지 않습니다.',
  'verify.story.surplus': '{id} 입력의 출력이 장애가 없을 때보다 많습니다({counts}).',
  'verify.story.inTopic': '{topic} 토픽의 레코드 {count}개',
  'verify.story.inRows': '행 {count}개',
  'verify.story.list': '{first}, {second}',
  'verify.story.others': '{result} 같은 문제가 있는 입력은 모두 {count}개입니다. 나머지: {others}.',
  'verify.story.aborted-read': '{id} 입력 레코드의 트랜잭션은 중단되었는데 그 출력은 커밋되었습니다.',
  'verify.story.reordered': '키가 같은 후속 레코드의 출력이 {id} 레코드의 출력보다 먼저 기록되었습니다.',
  'verify.story.less':
    '입력을 모두 소비하고 처리가 멈춘 지 {seconds}초가 지났는데도 출력의 레코드 수나 합계가 장애가 없을 때보다 작습니다.',
  'verify.story.more': '출력의 레코드 수나 합계가 장애가 없을 때보다 큽니다.',
  'verify.story.rejected': '사용자 검사 결과는 "{line}"이고, {seconds}초 동안 추가 출력이 없었습니다.',
  'verify.cause.readUncommitted': '컨슈머가 read_uncommitted로 읽기 때문에 중단된 레코드도 받습니다.',
  'verify.fix.readUncommitted': `isolation.level=read_committed로 설정하세요. ${SHARED_KO.skipAborts}`,
  'verify.spring.readUncommitted': `spring.kafka.consumer.isolation-level=read_committed로 설정하세요. ${SHARED_KO.ownConsumerFactory}`,
  'verify.cause.ignoresAborts':
    '컨슈머는 read_committed로 읽었고, Fetch 응답에도 이 레코드의 트랜잭션이 중단되었다고 표시되어 있었습니다. 이런 레코드는 클라이언트가 걸러야 하는데 거르지 않았습니다.',
  'verify.fix.ignoresAborts': `중단된 레코드를 걸러 내는 클라이언트 라이브러리를 사용하세요. ${SHARED_KO.skipAborts}`,
  'verify.cause.swallowedFencing':
    '브로커가 프로듀서를 거부했는데도 애플리케이션이 종료하지도, 새 프로듀서를 초기화하지도 않았습니다.',
  'verify.fix.swallowedFencing': `펜싱은 치명적 오류로 처리하세요. ${SHARED_KO.exit}`,
  'verify.cause.separateOutputs': '입력 하나의 출력 레코드들이 같은 트랜잭션으로 커밋되지 않았습니다.',
  'verify.fix.separateOutputs': SHARED_KO.transact,
  'verify.cause.dualWrite':
    '애플리케이션이 데이터베이스와 Kafka에 따로 기록하는데, 둘 중 한쪽에만 정상적으로 반영되었습니다.',
  'verify.fix.dualWrite':
    '아웃박스를 쓰세요. 업무 데이터를 저장하는 데이터베이스 트랜잭션 안에서, 보낼 레코드도 아웃박스에 저장합니다. 그런 다음 아웃박스의 레코드를 전송하고, ACK를 받은 뒤에만 지웁니다. 이렇게 하면 적어도 한 번 전송이 보장됩니다.',
  'verify.cause.noIdempotence':
    '배치에 프로듀서 ID가 없어서 브로커가 재시도를 감지하거나 순서를 지킬 수 없습니다.',
  'verify.fix.noIdempotence': 'enable.idempotence=true로 설정하세요.',
  'verify.cause.noTransaction':
    '출력을 트랜잭션 없이 기록하므로, 입력을 다시 처리해도 앞서 기록한 출력이 그대로 보입니다.',
  'verify.fix.noTransaction': `${SHARED_KO.transact} 중복을 허용한다면 적어도 한 번 전송 기준으로 검사하세요.`,
  'verify.spring.noTransaction':
    'spring.kafka.producer.transaction-id-prefix를 인스턴스마다 다른 값으로 설정하세요. 기본 동작으로는 레코드를 건너뛸 수 있으므로 send(…).get()으로 결과를 기다리세요. 또한 Fencepost의 docs/examples/spring-processor에서 handleFailures, onConsumerStopped, exit를 복사하고, 직접 만든 팩토리 대신 Spring Boot의 팩토리를 쓰세요.',
  'verify.cause.noUniqueKey': 'Kafka가 레코드를 다시 전달했고, 애플리케이션이 이를 한 번 더 저장했습니다.',
  'verify.fix.noUniqueKey':
    '재전달은 정상적인 동작이므로 쓰기를 멱등하게 만드세요. 레코드 ID에 유니크 키를 걸고 충돌은 무시하면 됩니다(INSERT … ON CONFLICT DO NOTHING).',
  'verify.cause.resent':
    '애플리케이션이 같은 내용을 새 레코드로 다시 보냈고, 브로커는 이것이 재시도임을 알 수 없습니다.',
  'verify.fix.resent':
    '아웃박스처럼 실패 후 다시 보내는 서비스는 적어도 한 번 전송만 보장합니다. 컨슈머가 이미 처리한 ID를 건너뛰게 하고, --guarantee at-least-once로 검사하세요.',
  'verify.cause.offsetsOutside':
    '애플리케이션이 TxnOffsetCommit을 보내지 않아서, 트랜잭션이 입력 오프셋 없이 출력만 커밋합니다.',
  'verify.fix.offsetsOutside': `모든 전송이 성공한 뒤에 오프셋을 트랜잭션 안에서 커밋하세요(sendOffsetsToTransaction). ${NO_AUTO_COMMIT_KO}`,
  'verify.cause.offsetBehind': '출력과 함께 커밋한 오프셋이 입력 레코드의 오프셋보다 크지 않습니다.',
  'verify.fix.offsetBehind': '마지막으로 처리한 레코드의 오프셋에 1을 더해 커밋하세요.',
  'verify.cause.unfencedZombie':
    '인스턴스들이 서로 다른 트랜잭션 ID를 쓰고 그룹 세대도 보내지 않아서, 이전 인스턴스가 펜싱되지 않습니다.',
  'verify.fix.unfencedZombie':
    '오프셋과 함께 컨슈머의 그룹 메타데이터를 보내세요. 클라이언트가 지원하지 않는다면 입력 파티션마다 고정된 transactional.id를 쓰고, 그 프로듀서를 초기화한 뒤에 커밋된 오프셋을 읽으세요.',
  'verify.cause.stalePosition':
    '한 인스턴스가 레코드를 오프셋과 함께 커밋했습니다. 다른 인스턴스가 그보다 앞선 오프셋부터 처리를 이어 갔는데도 그 트랜잭션이 거부되지 않았습니다.',
  'verify.fix.stalePosition':
    '파티션을 넘겨받거나 프로듀서를 교체할 때는 항상 미리 가져온 레코드를 버리고 커밋된 오프셋부터 처리하세요. 이 오프셋은 프로듀서를 초기화한 뒤에 읽어야 합니다.',
  'verify.cause.repeatedCommit':
    '첫 트랜잭션이 오프셋과 함께 커밋되었는데도 같은 인스턴스가 출력을 다시 기록했습니다.',
  'verify.fix.repeatedCommit': `실패하거나 타임아웃된 커밋도 실제로는 성공했을 수 있으므로 출력을 다시 보내면 안 됩니다. ${SHARED_KO.exit}`,
  'verify.cause.noRewind':
    '트랜잭션이 실패하거나 중단되었는데 애플리케이션이 레코드를 다시 가져오지 않고 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.noRewind':
    '오프셋은 모든 전송이 성공한 뒤에만 보내세요. 실패한 트랜잭션은 중단하고 컨슈머의 읽기 위치를 커밋된 오프셋(없으면 파티션의 처음)으로 되돌리세요. 트랜잭션 중단마저 실패하면 프로세스를 종료하세요.',
  'verify.cause.noRewindAfterBrokerAbort':
    '타임아웃이나 펜싱으로 브로커가 트랜잭션을 끝냈습니다. 애플리케이션은 레코드를 다시 가져오지 않고 처리를 계속해 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.noRewindAfterBrokerAbort': `이런 오류는 치명적 오류로 처리하세요. ${SHARED_KO.exit}`,
  'verify.spring.noRewindAfterBrokerAbort':
    '리스너 컨테이너 속성에서 setStopContainerWhenFenced(true)를 호출하고, 컨테이너가 멈추면 프로세스가 종료되게 하세요.',
  'verify.cause.startsAtLatest':
    '파티션에 커밋된 오프셋이 없어서 인스턴스가 해당 레코드를 건너뛰고 최신 오프셋부터 읽기 시작했습니다.',
  'verify.fix.startsAtLatest': 'auto.offset.reset=earliest로 설정하고, 고정된 그룹 ID로 오프셋을 커밋하세요.',
  'verify.spring.startsAtLatest': `spring.kafka.consumer.auto-offset-reset=earliest로 설정하세요. ${SHARED_KO.ownConsumerFactory}`,
  'verify.cause.skippedAfterRetries':
    '요청이 실패하는 동안 애플리케이션이 레코드 처리를 여러 번 시도했습니다. 그러다 포기하고 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.skippedAfterRetries':
    '일시적인 실패는 횟수 제한 없이 재시도하세요. 이런 레코드를 데드 레터 토픽에 기록하고 있다면 그 토픽을 --dead-letter로 지정하세요.',
  'verify.spring.skippedAfterRetries': `기본 오류 처리를 바꾸세요. ${SHARED_KO.springRetry}`,
  'verify.cause.commitAfterFailedSend':
    '레코드를 담은 Produce 요청이 실패했습니다. 애플리케이션은 다시 보내지 않고 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitAfterFailedSend': SHARED_KO.commitAfterAck,
  'verify.spring.commitAfterFailedSend': `${SHARED_KO.springSend} ${SHARED_KO.springRetry}`,
  'verify.librdkafka.commitAfterFailedSend': SHARED_KO.flush,
  'verify.cause.commitBeforeAck':
    '레코드를 담은 Produce 요청의 응답을 받기 전에 애플리케이션이 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitBeforeAck': SHARED_KO.commitAfterAck,
  'verify.spring.commitBeforeAck': `${SHARED_KO.springSend} ${SHARED_KO.springRetry}`,
  'verify.librdkafka.commitBeforeAck': SHARED_KO.flush,
  'verify.cause.earlyCommit':
    '레코드의 출력을 커밋하지 않았는데 애플리케이션이 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.earlyCommit': SHARED_KO.commitAfterAck,
  'verify.spring.earlyCommit': `${SHARED_KO.springSend} ${SHARED_KO.springRetry}`,
  'verify.librdkafka.earlyCommit': SHARED_KO.flush,
  'verify.cause.commitBeforeStore':
    '--read 출력에 레코드의 행이 나타나지 않았는데 애플리케이션이 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitBeforeStore': SHARED_KO.commitAfterStore,
  'verify.spring.commitBeforeStore': `${SHARED_KO.springStore} ${SHARED_KO.springRetry}`,
  'verify.cause.commitOnShutdown':
    '애플리케이션이 SIGTERM을 받자, 가져온 레코드의 처리가 끝나지 않았는데도 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitOnShutdown': `마지막으로 처리를 끝낸 레코드의 오프셋에 1을 더한 값을 매번 명시해 커밋하세요. 오프셋을 생략하면 처리가 끝나지 않은 레코드까지 커밋에 포함됩니다. ${NO_AUTO_COMMIT_KO}`,
  'verify.cause.skippedRedelivery':
    '레코드를 가져온 인스턴스가 도중에 멈췄습니다. 다음 인스턴스는 그 레코드를 다시 가져왔지만 출력을 쓰지 않고 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.skippedRedelivery':
    '처리한 ID를 기억해 중복을 거른다면 ID와 출력을 하나의 데이터베이스 트랜잭션으로 저장하세요. Kafka로 출력한다면 ACK를 받은 뒤에 ID를 저장하세요. 이 경우 적어도 한 번 전송이 됩니다.',
  'verify.cause.commitAfterDatabaseFailure':
    '레코드를 가져온 뒤 데이터베이스에 연결할 수 없었습니다. 애플리케이션은 출력을 쓰지 못한 채 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitAfterDatabaseFailure': SHARED_KO.commitAfterStore,
  'verify.spring.commitAfterDatabaseFailure': `${SHARED_KO.springStore} ${SHARED_KO.springRetry}`,
  'verify.cause.commitWithoutDatabaseResponse':
    '데이터베이스 요청에 응답이 없었습니다. 그런데도 애플리케이션은 출력을 쓰지 않은 채 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.commitWithoutDatabaseResponse': SHARED_KO.commitAfterStore,
  'verify.cause.repeatedStatement':
    '데이터베이스의 응답이 유실되었습니다. 애플리케이션은 입력을 한 번만 받았지만 두 번 저장했습니다.',
  'verify.fix.repeatedStatement':
    '실패한 SQL 문도 반영되었을 수 있습니다. ID에 유니크 키를 걸고 충돌은 무시하세요(INSERT … ON CONFLICT DO NOTHING).',
  'verify.cause.acceptedAfterDatabaseFailure':
    '요청을 처리하는 중에 데이터베이스에서 오류가 나거나 응답이 없어 출력이 기록되지 않았습니다. 그런데도 --send는 성공을 보고했습니다.',
  'verify.fix.acceptedAfterDatabaseFailure':
    '데이터베이스 트랜잭션이 커밋된 뒤에만 성공으로 응답하고, 그렇지 않으면 오류로 응답하세요.',
  'verify.spring.acceptedAfterDatabaseFailure':
    'TransactionException과 DataAccessException에 503으로 응답하는 @ExceptionHandler를 추가하세요. Spring MVC는 DB 연결이 끊긴 것을 클라이언트가 떠난 것으로 오인해 200으로 응답할 수 있습니다.',
  'verify.cause.acceptedBeforeAck':
    '브로커가 레코드의 ACK를 보내기 전에 --send가 성공을 보고했고, 레코드는 끝내 저장되지 않았습니다.',
  'verify.fix.acceptedBeforeAck': `${SHARED_KO.acceptAfterAck} 아웃박스를 쓴다면 행을 커밋한 뒤에 응답해도 되지만, 그 행은 ACK를 받을 때까지 남겨 두어야 합니다.`,
  'verify.cause.acceptedAfterFailedSend':
    '레코드를 담은 Produce 요청이 실패하고 재시도되지 않았는데 --send는 성공을 보고했습니다.',
  'verify.fix.acceptedAfterFailedSend': SHARED_KO.acceptAfterAck,
  'verify.cause.reusedSequence':
    '클라이언트가 다른 레코드에 같은 시퀀스 번호를 재사용했습니다. 브로커는 이를 재시도로 판단해 레코드를 저장하지 않은 채 ACK를 보냈습니다.',
  'verify.fix.reusedSequence':
    '전송이 실패하면 프로듀서를 새로 만들어 그 레코드를 다시 보내세요. 그러면 적어도 한 번 전송이 됩니다.',
  'verify.cause.weakAcks':
    '프로듀서가 acks=all을 쓰지 않습니다. 전송에 성공한 것으로 처리된 배치가 실제로는 로그에 없습니다.',
  'verify.fix.weakAcks': 'acks=all로 설정하세요.',
  'verify.client.spring': '{fix} Spring Kafka: {advice}',
  'verify.client.librdkafka': '{fix} librdkafka: {advice}',
};

type Key = keyof typeof violationMessage.templates;
type Suffix<Text, Prefix extends string> = Text extends `${Prefix}${infer Rest}` ? Rest : never;
type Client = Suffix<Key, 'verify.client.'>;
type AdviceKey = Extract<Key, `verify.${Client}.${string}`>;

/** A mistake that the recorded requests can prove. */
export type Cause = Suffix<Key, 'verify.cause.'>;

/** Describes how to fix a mistake, with the setting for a client library if there is one. */
export function describeFix(cause: Cause, client: Client | undefined): Message {
  const fix = violationMessage(`verify.fix.${cause}`);
  const key = `verify.${client}.${cause}`;
  if (client === undefined || !(key in violationMessage.templates)) return fix;
  return violationMessage(`verify.client.${client}`, { fix, advice: violationMessage(key as AdviceKey) });
}
