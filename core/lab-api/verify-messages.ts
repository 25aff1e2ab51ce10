import { defineMessages, type Message, type Translation } from '#core/base/message.ts';
import type { Schedule, ScheduledFault } from './views/verify-views.ts';

/** The text of a fault search's report. */
export const verifyMessage = defineMessages({
  'verify.summary.running': 'Searching for a fault that breaks the guarantee.',
  'verify.summary.passed': 'No violation in {trials} trials.',
  'verify.summary.partial':
    'No violation in {trials} trials, but the budget ended before {skipped} of the single faults.',
  'verify.summary.stopped': 'The search was stopped before it finished.',
  'verify.summary.undecided':
    '{count} of {total} trials had no result. If the machine is busy, run again with fewer --jobs.',
  'verify.summary.noFault':
    'No trial with a fault was completed. Raise --budget or, after a replay, run a full search.',
  'verify.headline.lost': 'Your application loses a record.',
  'verify.headline.duplicate': 'Your application writes a record twice.',
  'verify.headline.aborted-read': 'Your application processes a record from an aborted transaction.',
  'verify.headline.partial': 'Your application commits only part of the output for a record.',
  'verify.headline.reordered': 'Your application changes the order of records with the same key.',
  'verify.headline.stuck': 'Your application keeps running but stops writing after it is fenced.',
  'verify.headline.check-failed': 'Your check rejects the output after a fault.',
  'verify.schedule.none': 'No fault',
  'verify.schedule.then': '{first}. Then: {second}',
  'verify.schedule.at': '{fault} (request {nth} of input step {step})',
  'verify.fault.hold-then-kill': 'Hold {request} while offsets can be committed, then kill',
  'verify.fault.aborted-input': 'Add an aborted transaction to the input',
  'verify.fault.restart': 'Restart with SIGTERM',
  'verify.fault.fatal-error': 'Fail {request} with a non-retriable error',
  'verify.fault.pause': 'Pause at {request}, run a second instance, then resume',
  'verify.fault.kill-before': 'Kill before {request} is handled',
  'verify.fault.kill-after': 'Kill after {request} is handled',
  'verify.fault.hold-response': 'Hold the response to {request} for up to 32 s',
  'verify.fault.lose-response': 'Lose the response to {request}',
  'verify.fault.transaction-timeout': 'Pause after {request} until the transaction times out',
  'verify.fault.session-timeout': 'Pause at {request} until the group session expires',
  'verify.fault.repeated-error': 'Fail {request} with a retriable error for up to 15 s',
  'verify.fault.error-after-write': 'Store {request} but return REQUEST_TIMED_OUT',
  'verify.fault.lose-leader': 'Crash the leader before {request} is replicated',
  'verify.fault.crash-broker': 'Crash the broker before it responds to {request}',
  'verify.fault.kill-then-timeout': 'Kill before {request}, and restart after the transaction times out',
  'verify.fault.retriable-error': 'Fail {request} once with a retriable error',
  'verify.fault.lose-request': 'Lose the request {request}',
  'verify.fault.delay-request': 'Delay {request} while other connections proceed',
  'verify.fault.open-input': 'Keep a transaction open in the input, then abort it',
  'verify.story.fault': 'Fault: {fault}.',
  'verify.story.read': '{instance} fetches {id} from {partition}, offset {offset}.',
  'verify.story.wrote': '{instance} writes output to {partition}, offset {offset}.',
  'verify.story.wroteCommitted':
    '{instance} writes output to {partition}, offset {offset}, in a transaction that commits.',
  'verify.story.wroteAborted':
    '{instance} writes output to {partition}, offset {offset}, in a transaction that does not commit.',
  'verify.story.committed': '{instance} commits offset {offset} as the next to read in {partition}.',
  'verify.story.paused': '{instance} is paused.',
  'verify.story.resumed': '{instance} resumes.',
  'verify.story.killed': '{instance} is killed.',
  'verify.story.exited': '{instance} exits.',
  'verify.story.fenced': '{instance} receives {error}.',
  'verify.story.stuck': '{instance} is still fetching, but has written nothing for {seconds} s.',
  'verify.story.missing': 'Output for {id} is missing ({counts}), and the record will not be read again.',
  'verify.story.surplus': '{id} has more committed output records than without a fault ({counts}).',
  'verify.story.aborted-read': '{id} was aborted in the input, but its output is committed.',
  'verify.story.reordered': 'The output for {id} follows that of a later record with the same key.',
  'verify.story.less':
    'All input is consumed, but the output has fewer records or a lower total than without a fault.',
  'verify.story.more': 'The output has more records or a higher total than without a fault.',
  'verify.story.rejected': 'The check reports "{line}".',
  'verify.cause.readUncommitted':
    'The consumer fetches with read_uncommitted, so it receives aborted records.',
  'verify.fix.readUncommitted': 'Set isolation.level=read_committed.',
  'verify.cause.swallowedFencing':
    'After the broker rejected its producer, the application neither exited nor initialised a new one.',
  'verify.fix.swallowedFencing':
    'Treat fencing as fatal: exit, or create a new producer and rewind the consumer.',
  'verify.cause.separateOutputs':
    'The output records of one input were not all committed by the same transaction.',
  'verify.fix.separateOutputs': 'Write all output and the offsets in one transaction.',
  'verify.cause.noIdempotence':
    'The batches have no producer ID, so the broker cannot recognise a retry or keep it in order.',
  'verify.fix.noIdempotence': 'Set enable.idempotence=true.',
  'verify.cause.noTransaction':
    'The output is written outside a transaction, so it stays visible when its input is processed again.',
  'verify.fix.noTransaction':
    'Commit the output and the offsets in one transaction. If duplicates are acceptable, check for at-least-once instead.',
  'verify.cause.offsetsOutside':
    'The application sent no TxnOffsetCommit, so its transaction commits the output without the input offsets.',
  'verify.fix.offsetsOutside': 'Commit the offsets inside the transaction (sendOffsetsToTransaction).',
  'verify.cause.offsetBehind':
    'The transaction that wrote the output committed an offset that is not past the input record.',
  'verify.fix.offsetBehind': 'Commit the offset of the last processed record plus 1.',
  'verify.cause.unfencedZombie':
    'The instances use different transactional IDs and send no group generation, so nothing fences the old one.',
  'verify.fix.unfencedZombie':
    "Send the consumer's group metadata with the offsets, or use one stable transactional.id per input partition.",
  'verify.cause.repeatedCommit':
    'One instance wrote the output again although its first transaction had committed, with the offset.',
  'verify.fix.repeatedCommit':
    'A commit that failed or timed out may have succeeded. Retry only the commit, or continue from the committed offsets.',
  'verify.cause.noRewind':
    'The application aborted a transaction, did not fetch the record again, and then committed a later offset.',
  'verify.fix.noRewind': 'After an abort, seek the consumer back to the committed offsets.',
  'verify.cause.earlyCommit':
    'OffsetCommit moved past the record although its output had not been committed.',
  'verify.fix.earlyCommit':
    'Turn off automatic commits, and commit an offset only after its output is acknowledged, or in the same transaction.',
  'verify.cause.reusedSequence':
    'The client reused a sequence number for other records, so the broker acknowledged them as a retry without storing them.',
  'verify.fix.reusedSequence': 'Update the client library, or create a new producer after a send fails.',
  'verify.cause.weakAcks':
    'The producer does not use acks=all, and a batch that it regarded as stored is not in the log.',
  'verify.fix.weakAcks': 'Set acks=all.',
  'verify.matching.id':
    'Output records were counted by the input ID that they contain. Their other contents were not compared.',
  'verify.matching.content':
    'The keys and values of the output were compared with those of the runs without faults.',
  'verify.matching.total':
    'The last total of each output key was compared with that of the runs without faults.',
  'verify.matching.check': 'The output was judged only by your check.',
  'verify.note.baseline':
    'The run without faults is assumed to be correct (input records: {inputs}, output records: {outputs}).',
  'verify.note.timers':
    'Shortened timers: the session and transaction timeouts of dead or paused instances, group.initial.rebalance.delay.ms=0, group.consumer.assignment.interval.ms=0 and group.consumer.heartbeat.interval.ms=500.',
  'verify.note.restarted':
    'The application made no progress for {seconds} s, and the trial finished only after Fencepost restarted it.',
  'verify.note.trial': '{schedule}: {note}',
  'verify.notTried.notReached':
    'Not reached. The request was not sent, or the fault did not apply at that point.',
  'verify.notTried.budget':
    '{count} of {total} single faults, because the search ended first. Raise --budget or use --shard.',
  'verify.notTried.pairs': 'Other combinations of faults (pairs tried: {count}).',
  'verify.notTried.replay': 'Any fault other than the replayed schedule.',
  'verify.notTried.shard': 'The trials of other shards. This is shard {index} of {count}.',
  'verify.notTried.signals':
    'Pausing the application and stopping it with SIGTERM, which Windows does not support.',
  'verify.notTried.leaders': 'Leader changes, which need --brokers 3.',
  'verify.notTried.concurrent': 'Rebalances between instances that run at the same time.',
  'verify.notTried.lateRequest':
    'A request that arrives after its retry. Before transaction version 2, that can break a correct application (KAFKA-17754).',
  'verify.notTried.external': 'Effects outside Kafka, such as database writes, are not observed.',
  'verify.error.notFound':
    'The command "{program}" was not found. Check its name and PATH, and pass its arguments as separate words.',
  'verify.error.notStarted':
    'The command "{program}" could not be started ({code}). Check that it is executable.',
  'verify.error.notKilled':
    'OS process {osPid} is still running {seconds} s after it was killed. End it yourself, and run the command as the same user as Fencepost.',
  'verify.error.port': 'Port {port} is unavailable. Stop the broker or program that uses it, or omit --port.',
  'verify.error.exited':
    'The application exited with status {status} before it connected. Check its output, and that it reads KAFKA_BOOTSTRAP_SERVERS.',
  'verify.error.keepsExiting':
    'The application keeps exiting, last with status {status}. Check its output, and that it accepts the input records.',
  'verify.error.noConnection':
    'The application did not connect within {seconds} s. Make it read KAFKA_BOOTSTRAP_SERVERS, or give its fixed port with --port.',
  'verify.error.noRead':
    'The application connected but did not read {topic}. Check the name of the input topic.',
  'verify.error.noOutput':
    'The application committed nothing to {topic}. Check the name of the output topic, and the format and number of the input records.',
  'verify.error.nondeterministic':
    "The output differs between runs without faults, or cannot be matched to the input. Copy the input's ID to the output and keep no state between runs, or judge it with --check.",
  'verify.error.flood':
    'The application wrote more than {records} records or {mebibytes} MiB. Check it for a loop, or use fewer input records.',
  'verify.error.endless':
    'The trial did not end within {seconds} s. Check that the application stops writing when its input ends.',
  'verify.error.survived':
    'The application stayed connected after its command was killed. Stop it, and start it directly instead of through a container or a daemon.',
  'verify.error.unfinished':
    'The application did not finish its input, even after a restart. Nothing proves that a record is lost.',
  'verify.error.differs':
    'The output differs from the runs without faults in a way that proves no anomaly. Judge it with --check.',
  'verify.error.diverted':
    'A record is missing from the output but is stored in {topic}. Judge it with --check.',
  'verify.error.check':
    'The check must exit with status 0 or 1 within a minute, but ended with {status}: "{line}"',
  'verify.error.checkRejectsClean':
    'The check rejects a run without faults, so fix the check or the application first: "{line}"',
  'verify.error.noSchedule':
    '{path} contains no valid trial. Choose a .fence file that fencepost verify wrote.',
});

/** The Korean templates. They are in core because a trial's log snapshot stores its story in both languages. */
export const verifyMessagesKo: Translation<typeof verifyMessage> = {
  'verify.summary.running': '전송 보장을 깨는 장애를 찾고 있습니다.',
  'verify.summary.passed': '{trials}번 시도하는 동안 위반을 찾지 못했습니다.',
  'verify.summary.partial':
    '{trials}번 시도하는 동안 위반을 찾지 못했지만, 시간이 부족해 단일 장애 {skipped}개는 시도하지 못했습니다.',
  'verify.summary.stopped': '탐색을 끝내기 전에 중지했습니다.',
  'verify.summary.undecided':
    '{total}번의 시도 중 {count}번은 판정하지 못했습니다. 컴퓨터 부하가 높다면 --jobs를 줄여 다시 실행하세요.',
  'verify.summary.noFault':
    '장애를 주입한 시도를 하나도 마치지 못했습니다. --budget을 늘리거나, 재현 중이었다면 전체 탐색을 실행하세요.',
  'verify.headline.lost': '애플리케이션이 레코드를 유실합니다.',
  'verify.headline.duplicate': '애플리케이션이 레코드를 중복으로 기록합니다.',
  'verify.headline.aborted-read': '애플리케이션이 중단된 트랜잭션의 레코드를 처리합니다.',
  'verify.headline.partial': '애플리케이션이 한 레코드의 출력 중 일부만 커밋합니다.',
  'verify.headline.reordered': '애플리케이션이 키가 같은 레코드의 순서를 바꿉니다.',
  'verify.headline.stuck': '애플리케이션이 펜싱된 뒤 아무것도 기록하지 못한 채 계속 실행됩니다.',
  'verify.headline.check-failed': '장애 후의 출력이 사용자 검사를 통과하지 못합니다.',
  'verify.schedule.none': '장애 없음',
  'verify.schedule.then': '{first}. 이어서: {second}',
  'verify.schedule.at': '{fault} (입력 {step}단계의 {nth}번째 요청)',
  'verify.fault.hold-then-kill': '오프셋이 커밋될 수 있도록 {request} 요청을 보류한 뒤 강제 종료',
  'verify.fault.aborted-input': '입력에 중단된 트랜잭션 추가',
  'verify.fault.restart': 'SIGTERM으로 재시작',
  'verify.fault.fatal-error': '{request} 요청에 재시도할 수 없는 오류 반환',
  'verify.fault.pause': '{request} 요청에서 일시 정지하고 두 번째 인스턴스를 실행한 뒤 재개',
  'verify.fault.kill-before': '{request} 요청이 처리되기 전에 강제 종료',
  'verify.fault.kill-after': '{request} 요청이 처리된 뒤 강제 종료',
  'verify.fault.hold-response': '{request} 응답을 최대 32초 보류',
  'verify.fault.lose-response': '{request} 응답 유실',
  'verify.fault.transaction-timeout': '{request} 요청 뒤 트랜잭션이 타임아웃될 때까지 일시 정지',
  'verify.fault.session-timeout': '{request} 요청에서 그룹 세션이 만료될 때까지 일시 정지',
  'verify.fault.repeated-error': '{request} 요청에 재시도 가능한 오류를 최대 15초 동안 반환',
  'verify.fault.error-after-write': '{request} 요청을 저장하고 REQUEST_TIMED_OUT 반환',
  'verify.fault.lose-leader': '{request} 요청이 복제되기 전에 리더 강제 종료',
  'verify.fault.crash-broker': '{request} 요청에 응답하기 전에 브로커 강제 종료',
  'verify.fault.kill-then-timeout': '{request} 요청 전에 강제 종료하고 트랜잭션 타임아웃 후 재시작',
  'verify.fault.retriable-error': '{request} 요청에 재시도 가능한 오류를 한 번 반환',
  'verify.fault.lose-request': '{request} 요청 유실',
  'verify.fault.delay-request': '다른 연결은 그대로 두고 {request} 요청만 지연',
  'verify.fault.open-input': '입력에 트랜잭션을 열어 두었다가 중단',
  'verify.story.fault': '장애: {fault}.',
  'verify.story.read': '{instance}: {partition} 오프셋 {offset}에서 {id} 레코드를 가져옵니다.',
  'verify.story.wrote': '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다.',
  'verify.story.wroteCommitted':
    '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다. 이 트랜잭션은 커밋됩니다.',
  'verify.story.wroteAborted':
    '{instance}: {partition} 오프셋 {offset}에 출력을 기록합니다. 이 트랜잭션은 커밋되지 않습니다.',
  'verify.story.committed': '{instance}: {partition}에서 다음에 읽을 위치로 {offset}번 오프셋을 커밋합니다.',
  'verify.story.paused': '{instance}: 일시 정지됩니다.',
  'verify.story.resumed': '{instance}: 실행을 재개합니다.',
  'verify.story.killed': '{instance}: 강제 종료됩니다.',
  'verify.story.exited': '{instance}: 종료합니다.',
  'verify.story.fenced': '{instance}: {error} 오류를 받습니다.',
  'verify.story.stuck': '{instance}: Fetch는 계속하지만 {seconds}초 동안 아무것도 기록하지 못했습니다.',
  'verify.story.missing': '{id} 레코드의 출력이 빠졌고({counts}), 이 레코드는 다시 읽히지 않습니다.',
  'verify.story.surplus': '{id} 레코드의 커밋된 출력이 장애가 없을 때보다 많습니다({counts}).',
  'verify.story.aborted-read': '{id} 레코드는 입력에서 중단되었는데 그 출력은 커밋되었습니다.',
  'verify.story.reordered': '{id} 레코드의 출력이 키가 같은 나중 레코드의 출력보다 뒤에 있습니다.',
  'verify.story.less': '입력을 모두 소비했지만 출력의 레코드 수나 합계가 장애가 없을 때보다 작습니다.',
  'verify.story.more': '출력의 레코드 수나 합계가 장애가 없을 때보다 큽니다.',
  'verify.story.rejected': '사용자 검사 결과: "{line}".',
  'verify.cause.readUncommitted': '컨슈머가 read_uncommitted로 읽기 때문에 중단된 레코드도 받습니다.',
  'verify.fix.readUncommitted': 'isolation.level=read_committed로 설정하세요.',
  'verify.cause.swallowedFencing':
    '브로커가 프로듀서를 거부했는데도 애플리케이션이 종료하지도, 새 프로듀서를 초기화하지도 않았습니다.',
  'verify.fix.swallowedFencing':
    '펜싱은 치명적 오류로 처리하세요. 종료하거나, 프로듀서를 새로 만들고 컨슈머를 되감아야 합니다.',
  'verify.cause.separateOutputs': '입력 하나의 출력 레코드들이 같은 트랜잭션으로 커밋되지 않았습니다.',
  'verify.fix.separateOutputs': '모든 출력과 오프셋을 한 트랜잭션에 기록하세요.',
  'verify.cause.noIdempotence':
    '배치에 프로듀서 ID가 없어서 브로커가 재시도를 알아보거나 순서를 지킬 수 없습니다.',
  'verify.fix.noIdempotence': 'enable.idempotence=true로 설정하세요.',
  'verify.cause.noTransaction':
    '출력을 트랜잭션 없이 기록하므로, 입력을 다시 처리해도 앞서 기록한 출력이 그대로 보입니다.',
  'verify.fix.noTransaction':
    '출력과 오프셋을 한 트랜잭션으로 커밋하세요. 중복을 허용한다면 적어도 한 번 전송 기준으로 검사하세요.',
  'verify.cause.offsetsOutside':
    '애플리케이션이 TxnOffsetCommit을 보내지 않아서, 트랜잭션이 입력 오프셋 없이 출력만 커밋합니다.',
  'verify.fix.offsetsOutside': '오프셋을 트랜잭션 안에서 커밋하세요(sendOffsetsToTransaction).',
  'verify.cause.offsetBehind': '출력을 기록한 트랜잭션이 입력 레코드를 넘어서지 않는 오프셋을 커밋했습니다.',
  'verify.fix.offsetBehind': '마지막으로 처리한 레코드의 오프셋에 1을 더해 커밋하세요.',
  'verify.cause.unfencedZombie':
    '인스턴스마다 트랜잭션 ID가 다르고 그룹 세대도 보내지 않아서, 이전 인스턴스가 펜싱되지 않습니다.',
  'verify.fix.unfencedZombie':
    '오프셋과 함께 컨슈머의 그룹 메타데이터를 보내거나, 입력 파티션마다 고정된 transactional.id를 쓰세요.',
  'verify.cause.repeatedCommit':
    '첫 트랜잭션이 오프셋과 함께 커밋되었는데도 같은 인스턴스가 출력을 다시 기록했습니다.',
  'verify.fix.repeatedCommit':
    '실패하거나 타임아웃된 커밋도 실제로는 성공했을 수 있습니다. 커밋만 재시도하거나 커밋된 오프셋부터 이어서 처리하세요.',
  'verify.cause.noRewind':
    '애플리케이션이 트랜잭션을 중단한 뒤 레코드를 다시 가져오지 않고 그 뒤의 오프셋을 커밋했습니다.',
  'verify.fix.noRewind': '트랜잭션을 중단한 뒤에는 컨슈머를 커밋된 오프셋으로 되감으세요.',
  'verify.cause.earlyCommit': '출력이 커밋되지 않았는데 OffsetCommit이 그 레코드를 넘어갔습니다.',
  'verify.fix.earlyCommit':
    '자동 커밋을 끄고, 출력의 ACK를 받은 뒤나 같은 트랜잭션 안에서만 오프셋을 커밋하세요.',
  'verify.cause.reusedSequence':
    '클라이언트가 다른 레코드에 같은 시퀀스 번호를 다시 써서, 브로커가 재시도로 보고 저장하지 않은 채 ACK를 보냈습니다.',
  'verify.fix.reusedSequence':
    '클라이언트 라이브러리를 업데이트하거나, 전송이 실패하면 프로듀서를 새로 만드세요.',
  'verify.cause.weakAcks': '프로듀서가 acks=all을 쓰지 않으며, 저장되었다고 여긴 배치가 로그에 없습니다.',
  'verify.fix.weakAcks': 'acks=all로 설정하세요.',
  'verify.matching.id': '출력 레코드는 그 안에 든 입력 ID별로 세었습니다. 나머지 내용은 비교하지 않았습니다.',
  'verify.matching.content': '출력의 키와 값을 장애 없는 실행과 비교했습니다.',
  'verify.matching.total': '출력 키별 마지막 합계를 장애 없는 실행과 비교했습니다.',
  'verify.matching.check': '출력은 사용자 검사로만 판정했습니다.',
  'verify.note.baseline':
    '장애 없는 실행의 결과를 정답으로 삼았습니다(입력 레코드 {inputs}개, 출력 레코드 {outputs}개).',
  'verify.note.timers':
    '단축한 타이머: 종료되거나 일시 정지된 인스턴스의 세션 타임아웃과 트랜잭션 타임아웃, group.initial.rebalance.delay.ms=0, group.consumer.assignment.interval.ms=0, group.consumer.heartbeat.interval.ms=500.',
  'verify.note.restarted':
    '애플리케이션이 {seconds}초 동안 진행하지 않아 Fencepost가 재시작한 뒤에야 시도가 끝났습니다.',
  'verify.note.trial': '{schedule}: {note}',
  'verify.notTried.notReached':
    '도달하지 못했습니다. 요청이 오지 않았거나 그 시점에는 적용할 수 없는 장애였습니다.',
  'verify.notTried.budget':
    '탐색이 먼저 끝나 남은 단일 장애 {count}개(전체 {total}개). --budget을 늘리거나 --shard를 쓰세요.',
  'verify.notTried.pairs': '그 밖의 장애 조합(시도한 쌍: {count}개).',
  'verify.notTried.replay': '재현한 것 외의 모든 장애.',
  'verify.notTried.shard': '다른 샤드의 시도. 이 실행은 샤드 {count}개 중 {index}번입니다.',
  'verify.notTried.signals': '애플리케이션 일시 정지와 SIGTERM 종료. Windows는 이를 지원하지 않습니다.',
  'verify.notTried.leaders': '리더 변경. --brokers 3 옵션이 필요합니다.',
  'verify.notTried.concurrent': '동시에 실행 중인 인스턴스 사이의 리밸런스.',
  'verify.notTried.lateRequest':
    '재시도보다 늦게 도착하는 요청. 트랜잭션 버전 2 이전에는 올바른 애플리케이션도 이를 막지 못합니다(KAFKA-17754).',
  'verify.notTried.external': '데이터베이스 쓰기처럼 Kafka 밖에서 일어나는 일은 관찰하지 않습니다.',
  'verify.error.notFound':
    '"{program}" 명령을 찾을 수 없습니다. 이름과 PATH를 확인하고 인수는 따로 나누어 적으세요.',
  'verify.error.notStarted':
    '"{program}" 명령을 시작할 수 없습니다({code}). 실행 가능한 파일인지 확인하세요.',
  'verify.error.notKilled':
    '강제 종료한 지 {seconds}초가 지났지만 OS 프로세스({osPid})가 아직 실행 중입니다. 직접 종료한 뒤, 명령을 Fencepost와 같은 사용자로 실행하세요.',
  'verify.error.port':
    '{port}번 포트를 쓸 수 없습니다. 이 포트를 쓰는 브로커나 프로그램을 종료하거나 --port를 빼세요.',
  'verify.error.exited':
    '애플리케이션이 연결하기 전에 종료했습니다(종료 상태 {status}). 출력을 살펴보고 KAFKA_BOOTSTRAP_SERVERS를 읽는지 확인하세요.',
  'verify.error.keepsExiting':
    '애플리케이션이 계속 종료합니다(마지막 종료 상태 {status}). 출력을 살펴보고 입력 레코드 형식이 맞는지 확인하세요.',
  'verify.error.noConnection':
    '애플리케이션이 {seconds}초 안에 연결하지 않았습니다. KAFKA_BOOTSTRAP_SERVERS를 읽게 하거나 고정 포트를 --port로 지정하세요.',
  'verify.error.noRead':
    '애플리케이션이 연결했지만 {topic} 토픽을 읽지 않았습니다. 입력 토픽 이름을 확인하세요.',
  'verify.error.noOutput':
    '애플리케이션이 {topic} 토픽에 아무것도 커밋하지 않았습니다. 출력 토픽 이름과 입력 레코드의 형식, 개수를 확인하세요.',
  'verify.error.nondeterministic':
    '장애가 없어도 실행할 때마다 출력이 다르거나 출력을 입력과 대응시킬 수 없습니다. 입력의 ID를 출력에 넣고 실행 사이에 상태를 남기지 않거나, --check로 직접 판정하세요.',
  'verify.error.flood':
    '애플리케이션이 레코드 {records}개 또는 {mebibytes} MiB 넘게 기록했습니다. 무한 반복이 없는지 확인하거나 입력 레코드를 줄이세요.',
  'verify.error.endless':
    '시도가 {seconds}초 안에 끝나지 않았습니다. 입력이 끝나면 애플리케이션이 기록을 멈추는지 확인하세요.',
  'verify.error.survived':
    '명령을 강제 종료했는데도 애플리케이션이 연결되어 있습니다. 직접 종료한 뒤, 컨테이너나 데몬을 거치지 않고 실행하세요.',
  'verify.error.unfinished':
    '재시작한 뒤에도 애플리케이션이 입력을 끝까지 처리하지 않았습니다. 레코드가 유실되었다는 증거는 없습니다.',
  'verify.error.differs':
    '출력이 장애 없는 실행과 다르지만 위반이라고 단정할 수 없습니다. --check로 직접 판정하세요.',
  'verify.error.diverted':
    '출력에 없는 레코드가 {topic} 토픽에 저장되어 있습니다. --check로 직접 판정하세요.',
  'verify.error.check':
    '사용자 검사는 1분 안에 상태 0 또는 1로 끝나야 합니다. 실제 종료 상태는 {status}입니다: "{line}"',
  'verify.error.checkRejectsClean':
    '장애 없는 실행이 사용자 검사를 통과하지 못했습니다. 검사나 애플리케이션을 먼저 고치세요: "{line}"',
  'verify.error.noSchedule':
    '{path} 파일에 유효한 시도가 없습니다. fencepost verify가 만든 .fence 파일을 선택하세요.',
};

/** Describes a fault and the request at which it is injected. */
export function describeFault({ kind, api = '', topic, step, nth }: ScheduledFault): Message {
  const fault = verifyMessage(`verify.fault.${kind}`, {
    request: topic === undefined ? api : `${api} (${topic})`,
  });
  return api === '' || (step === 2 && nth === 1)
    ? fault
    : verifyMessage('verify.schedule.at', { fault, nth, step });
}

/** Describes the faults of a trial in order. */
export function describeSchedule(schedule: Schedule): Message {
  if (schedule.length === 0) return verifyMessage('verify.schedule.none');
  return schedule
    .map(describeFault)
    .reduce((first, second) => verifyMessage('verify.schedule.then', { first, second }));
}
