import { defineMessages, type Message, type Translation } from '#core/base/message.ts';
import type { Schedule, ScheduledFault } from '../views/verify-views.ts';

/** The text of a fault search's report, except for its violations. */
export const verifyMessage = defineMessages({
  'verify.summary.running': 'Searching for a fault that breaks the guarantee.',
  'verify.summary.passed': 'No violation in {trials} trials. Checked: {guarantee}.',
  'verify.summary.replayPassed': 'No violation. Replays of the fault: {count}. Checked: {guarantee}.',
  'verify.summary.confirmingLoss':
    '{schedule}: a record is missing. Waiting up to {seconds} s for late output to confirm the loss.',
  'verify.summary.confirmingCheck':
    '{schedule}: your check rejects the output. Waiting up to {seconds} s for late output.',
  'verify.summary.stopped': 'The search was stopped before it finished.',
  'verify.summary.untried':
    'The budget ended before {count} of {total} single faults. A full search needs about {seconds} s: omit --budget, raise it, or divide the search with --shard.',
  'verify.summary.unjudged': '{count} of {total} faults had no result. The first: {first}',
  'verify.summary.unjudgedReplays': '{count} of {total} replays had no result. The first: {first}',
  'verify.summary.noFault':
    'No fault was injected, because all were left out or not applicable. --verbose gives the reasons.',
  'verify.summary.stalled':
    'The application stopped working without exiting, and nothing would restart it in production. Make it exit on errors that it cannot handle or, if a health check restarts it, pass --allow-restart.',
  'verify.summary.notReplayed':
    'The application did not reach the replayed fault. Run a full search instead.',
  'verify.summary.restarts': 'Trials that finished only after a forced restart: {count}.',
  'verify.summary.unread': 'The application never reads {partitions}, so that input was not checked.',
  'verify.sentences': '{first} {second}',
  'verify.checked.exactly-once': 'exactly-once delivery',
  'verify.checked.at-least-once': 'at-least-once delivery',
  'verify.checked.at-most-once': 'at-most-once delivery',
  'verify.checked.check': 'only your --check command',
  'verify.intact.exactly-once': 'No trial lost or duplicated a record.',
  'verify.intact.at-least-once': 'No trial lost a record.',
  'verify.intact.at-most-once': 'No trial duplicated a record.',
  'verify.intact.check': 'Your check accepted the output of every trial.',
  'verify.risk.replay':
    'Only the replayed fault ran, and timing can hide a violation in every replay. Run a full search to try the other faults.',
  'verify.risk.sqlErrors':
    'No SQL error was injected: the proxy can only break or hold connections. A record that is skipped after a deadlock, a statement timeout or another SQL error would go unnoticed. Test that error handler yourself.',
  'verify.risk.timing':
    'A violation that depends on timing is found only by chance, because writes outside Kafka cannot be held without --database. Check in the code that each write ends before its offset is committed or its request is accepted.',
  'verify.risk.shard': 'Only shard {index} of {count} ran. The other shards must pass too.',
  'verify.risk.emptyShard': 'No fault was injected, because none in this shard applies.',
  'verify.risk.signals':
    'The application was never paused or stopped with SIGTERM, which Windows cannot do. Run the search in WSL to try both.',
  'verify.risk.skipped': '--skip left out these faults: {kinds}.',
  'verify.risk.longOutage':
    'An application that skips a record only after its database has been down for more than {seconds} s can still pass. A higher --settle lengthens the outage.',
  'verify.risk.noBacklog':
    'The application was never kept busy, because the output of further records could not be counted by ID. Raise --count to fill its buffers.',
  'verify.risk.laterStatements':
    'Only the first {count} round trips to the database had faults, and one input takes more.',
  'verify.risk.database':
    'The database never failed, so an ignored database error would go unnoticed. Pass --database HOST:PORT and connect the application to {database}. For a file such as SQLite’s, test a failed write yourself.',
  'verify.risk.anyDatabase':
    'The database never failed. If the application has one, pass --database HOST:PORT and connect the application to {database}.',
  'verify.risk.at-least-once':
    'Duplicates were not checked, because at-least-once allows them. Consumers of the output must tolerate them.',
  'verify.risk.at-most-once': 'Lost records were not checked, because at-most-once allows them.',
  'verify.risk.oneBroker': 'There was one broker, so no leader or coordinator moved. Try --brokers 3.',
  'verify.risk.pairs':
    'No trial had a second fault during its recovery. A --budget spends its remaining time on pairs of faults.',
  'verify.page.risks': 'Untested risks',
  'verify.risk.more': '+ {count} more, listed in the report under “Not tried”.',
  'verify.page.omittedTopics': '{line} (Other topics not drawn: {count}.)',
  'verify.page.cleanRun': 'The requests of a run without injected faults',
  'verify.page.passed': 'No violation was found.',
  'verify.page.inconclusive': 'The search is inconclusive.',
  'verify.page.result': 'Result',
  'verify.page.fault': 'Fault',
  'verify.page.cause': 'Cause',
  'verify.page.noCause': 'The recorded requests do not prove a cause. The steps below follow the record.',
  'verify.page.fix': 'Fix',
  'verify.page.replay': 'Replay, with your own commands in place of <…>',
  'verify.page.around': 'The application’s output around the fault',
  'verify.page.lastLines': 'The application’s last lines',
  'verify.page.others': 'Other violations',
  'verify.page.other': '{snapshot}: {headline} Fault: {occurrence}',
  'verify.page.seen': '{schedule}. Failed trials: {trials}.',
  'verify.page.reproduced':
    '{schedule}. Failed trials: {trials}. Replays that reproduced it: {times} of {of}.',
  'verify.page.replayed': '{schedule}. Replays that reproduced it: {times} of {of}.',
  'verify.page.notTried': 'Not tried',
  'verify.page.notes': 'How the search ran',
  'verify.schedule.none': 'No fault',
  'verify.schedule.then': '{first}. Then: {second}',
  'verify.schedule.second': '{fault} (second request)',
  'verify.schedule.start': '{fault} (at the first start)',
  'verify.schedule.input': '{fault} (input from {input})',
  'verify.phase.before': 'before {request} is handled',
  'verify.phase.after': 'after {request} is handled',
  'verify.fault.hold-then-kill': 'Hold {request} while the application moves on, then kill',
  'verify.fault.aborted-input': 'Add an aborted transaction to the input',
  'verify.fault.kill': 'Kill {when}',
  'verify.fault.fatal-error': 'Fail {request} with a non-retriable error',
  'verify.fault.zombie': 'Pause {when}, run a second instance, then resume',
  'verify.fault.transaction-timeout': 'Let the transaction time out {when}',
  'verify.fault.lasting-error': 'Fail {request} with a non-retriable error until the application gives up',
  'verify.fault.restart': 'Restart with SIGTERM',
  'verify.fault.terminate': 'Send SIGTERM {when}',
  'verify.fault.terminate-in-backlog': 'Send SIGTERM during a backlog (moment {nth})',
  'verify.fault.kill-in-backlog': 'Kill during a backlog (moment {nth})',
  'verify.fault.database-outage': 'Make the database unreachable for a long time, from round trip {nth}',
  'verify.fault.brief-database-outage':
    'Make the database unreachable for a moment, from round trip {nth} of a batch',
  'verify.fault.hold-statement-then-kill':
    'Hold round trip {nth} to the database while other connections proceed, then kill',
  'verify.fault.lose-database-request': 'Lose the request to the database in round trip {nth}',
  'verify.fault.hold-database-then-kill':
    'Hold the requests to the database from round trip {nth}, then kill',
  'verify.fault.lose-database-response': 'Lose the database’s response in round trip {nth}',
  'verify.fault.kill-between-statements': 'Kill after round trip {nth} to the database',
  'verify.fault.hold-response': 'Hold the response to {request} for up to 32 s',
  'verify.fault.lose-response': 'Lose the response to {request}',
  'verify.fault.rebalance': 'Add a second instance {when}, and later stop one of the two',
  'verify.fault.session-timeout': 'Let the group session expire {when}',
  'verify.fault.repeated-error': 'Fail {request} with a retriable error for up to 15 s',
  'verify.fault.error-after-write': 'Handle {request} but return a retriable error',
  'verify.fault.lose-leader': 'Crash the leader before {request} is replicated',
  'verify.fault.crash-broker': 'Crash the broker {when}',
  'verify.fault.kill-then-timeout': 'Kill {when}, and restart after any open transaction has timed out',
  'verify.fault.retriable-error': 'Fail {request} once with a retriable error',
  'verify.fault.lose-request': 'Lose the request {request}',
  'verify.fault.delay-request': 'Delay {request} while other connections proceed',
  'verify.fault.open-input': 'Keep a transaction open in the input, then abort it',
  'verify.matching.id':
    'Output was counted by the input ID that it contains. Its other contents were not compared.',
  'verify.matching.content':
    'The keys and values of the output were compared with those of the runs without faults. A control run showed that this notices a repeated input.',
  'verify.matching.total':
    'The last total of each output key was compared with that of the runs without faults. A control run showed that this notices a repeated input.',
  'verify.matching.check': 'The output was judged only by your check.',
  'verify.note.baseline':
    'The run without faults is assumed to be correct (input records: {inputs}, output records: {outputs}).',
  'verify.note.dropped':
    'Input records without any output, even without faults: {count}. They are taken to be filtered out on purpose.',
  'verify.note.settle':
    'Output counts as lost once the application has made no progress for {seconds} s (--settle).',
  'verify.note.timers':
    'Shortened timers: the session and transaction timeouts of dead or paused instances, group.initial.rebalance.delay.ms=0, group.consumer.assignment.interval.ms=0 and group.consumer.heartbeat.interval.ms=500.',
  'verify.note.restarted':
    'The application made no progress for {seconds} s, and the trial finished only after Fencepost restarted it.',
  'verify.note.notReached':
    'Not reached. The application sent this request in every run without faults, but not in this trial.',
  'verify.note.notApplicable':
    'Not applicable. The application does not always send this request, or had no transaction, session or identifiable process at that point.',
  'verify.note.noPage': 'The report page was not written. {reason}',
  'verify.note.retried':
    'Attempts that were repeated because the fault was not reached or the trial could not run: {count}.',
  'verify.note.trial': '{schedule}: {note}',
  'verify.note.snapshot': '{trial} See {snapshot}.',
  'verify.notTried.budget': '{count} of {total} single faults, because the search ended first.',
  'verify.notTried.omitted': '{reason} Left out: {count} ({kinds}).',
  'verify.notTried.otherRequests':
    'Faults at requests that carry no records, offsets or transactions, such as Metadata and Heartbeat, and at a Fetch outside the --input topics.',
  'verify.notTried.pairs':
    'Other combinations of faults (pairs tried: {count}). Pairs run within a --budget.',
  'verify.notTried.replay': 'Any fault other than the replayed schedule.',
  'verify.notTried.shard': 'The trials of other shards. This is shard {index} of {count}.',
  'verify.notTried.lateRequest':
    'A request that arrives after its retry. Before transaction version 2, that can break a correct application (KAFKA-17754).',
  'verify.notTried.external':
    'Effects outside Kafka, such as database writes, were not observed. --read can print them.',
  'verify.notTried.unread': 'Effects outside Kafka that --read does not print were not observed.',
  'verify.omitted.signals': 'Windows cannot pause a process or stop it with SIGTERM.',
  'verify.omitted.inputTransactions': 'Aborted input matters only for exactly-once with an input topic.',
  'verify.omitted.leaders': 'Leader changes need --brokers 3.',
  'verify.omitted.skipped': '--skip leaves these faults out.',
  'verify.omitted.noDatabase': 'The database can fail only with --database.',
  'verify.omitted.noGroup': 'The application joins no consumer group.',
  'verify.omitted.noTransaction': 'A transaction can time out only at the requests that belong to it.',
  'verify.omitted.wholeTransaction':
    'A timeout aborts the whole transaction, so a kill before EndTxn covers the earlier requests.',
  'verify.omitted.heldOutput':
    'Holding a request before a kill differs from the kill alone only if it keeps output from being stored.',
  'verify.omitted.replicated':
    'Only Produce can be acknowledged before it is replicated. Elsewhere, losing the leader equals crash-broker.',
  'verify.omitted.read':
    'A read changes nothing on the broker, so its two phases are equal, and a failed or late one is repeated like a lost one.',
  'verify.omitted.start':
    'No record is in flight at a start-up request, so other faults there only delay the start or repeat it.',
  'verify.omitted.rejectedAfterWrite':
    'An error for a request that took effect is covered by error-after-write.',
  'verify.omitted.registration':
    'Adding a partition to a transaction only prepares the write that follows, where these faults are tried.',
  'verify.command.failed': '--{option} exited with status {status}: "{line}".',
  'verify.command.failedSilently': '--{option} exited with status {status} and printed nothing.',
  'verify.command.timedOut': '--{option} did not end within {seconds} s.',
  'verify.command.flood':
    '--{option} printed more than {lines} lines or {characters} characters. Make it print only what concerns this trial.',
  'verify.command.notRunnable': 'The shell cannot run --{option}: "{line}". Check its name and PATH.',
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
    'The application keeps exiting (exits: {count}, status {status}). Check its output, and that it accepts the format of --value or --send.',
  'verify.error.secondExited':
    'A second instance exited with status {status} while the first was alive. Check its output. If it needs a port of its own, pass it {port} as an argument.',
  'verify.error.secondNotReady':
    'A second instance took no input within {seconds} s while the first was alive. Check its output; it may wait for a lock or a port.',
  'verify.error.noConnection':
    'The application did not connect within {seconds} s. Make it read KAFKA_BOOTSTRAP_SERVERS, or give its fixed port with --port.',
  'verify.error.noFaultPoint':
    'The application sent no records, offsets or transactions to the trial’s broker, so no fault can affect it. Check that all its clients use KAFKA_BOOTSTRAP_SERVERS.',
  'verify.error.noRead':
    'The application connected but did not read {topic}. Check the name of the input topic.',
  'verify.error.readsElsewhere':
    'The application read {others}, but not {topic}. Check the name of the input topic.',
  'verify.error.neverAccepts':
    'The application accepted no input. {reason} Check that it listens on the port that the command uses; {port} gives both a free one.',
  'verify.error.stopsAccepting':
    'The application stopped accepting input, without a fault. {reason} Check its output.',
  'verify.error.reset':
    '{reason} Check that the database is running, and that the command also works before the application has created its tables.',
  'verify.error.readFails':
    'The output could not be read. {reason} Check the command, and that the database is running.',
  'verify.error.databaseUnreachable':
    'The database at {host}:{port} accepts no connection ({code}). Start it, or correct --database.',
  'verify.error.bypassesProxy':
    'The application processed its input without using the database proxy, so its database cannot be made to fail. Pass it {address} or {port} in place of the real address.',
  'verify.error.weakAcks':
    'The application writes {topic} with acks=1 or acks=0, so a leader failure can lose records, although this trial lost none. Set acks=all, or accept the risk with --skip lose-leader.',
  'verify.error.staleRows':
    '--read printed {id} before it was submitted, so rows of an earlier trial are left. Delete them with --reset, or keep the database in {tmp}.',
  'verify.error.severalIds':
    '--read printed several input IDs on one line. Print one line for each stored row.',
  'verify.error.noIdInRows':
    '--read printed no input ID, only lines such as "{line}". Select the column that stores {id} or {uuid}.',
  'verify.error.noIdInOutput':
    'The output contains no input ID. Put {id} or {uuid} into the part of the --send request that the application publishes.',
  'verify.error.noRows':
    'The application received its input (records: {count}), but --read printed nothing within {seconds} s. Check that both use the same database, and that the application accepts the format of --value or --send.',
  'verify.error.noOutput':
    'The application took its input (records: {count}), but wrote nothing to {output} within {seconds} s. If it writes to a database, use --read; if it waits longer, raise --settle. Otherwise check its output and the format of --value or --send.',
  'verify.error.noProgress':
    'The application fetched its input (records: {count}), but within {seconds} s neither wrote to {output} nor committed its offsets. Check its output, and the format of --key and --value.',
  'verify.error.leftOpen':
    'The application wrote to {output}, but left its transaction open. Check what it waits for before it commits.',
  'verify.error.aborts':
    'The application wrote to {output}, but every transaction was aborted. Check its output.',
  'verify.error.oneEmpty':
    'The application wrote other output, but nothing to {output}. If only some inputs go there, include one with --value or --records. A topic that gets records only after a failure belongs in --dead-letter.',
  'verify.error.elsewhere':
    'The application wrote to {others}, but nothing to {output}. Check the name of the output topic. If its records went to a dead-letter topic, check the format of --value or --send.',
  'verify.error.remembers':
    'The first run without faults had output in {output}, but a later one had none. The application probably remembers the input IDs. Clear its state with --reset, or keep it in {tmp}.',
  'verify.error.missingWithoutFault':
    'Even without a fault, one run has no output for {count} of {total} inputs: {ids} (records in each run: {counts}). Check whether the application drops records, such as the rest of a batch after an error. If it omits or combines inputs on purpose, judge it with --check.',
  'verify.error.disagree':
    "The runs without faults wrote different output (records: {counts}), or output that cannot be matched to the input. Copy the input's ID to the output and keep any state in {tmp}, or judge it with --check.",
  'verify.error.unproven':
    'The output has no input IDs, and no comparison noticed an input that a control run wrote twice. Put {id} or {uuid} into a field that the application copies to its output, or judge it with --check.',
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
    'A record is missing from the output but is stored in {topic}. If that topic keeps the records that failed, name it with --dead-letter. If it is a retry topic, the record may be lost: give --dead-letter another name, even an unused one, to check that.',
  'verify.error.check': 'A check must exit with status 0 or 1. {reason}',
  'verify.error.checkRejectsClean':
    'The check rejects a run without faults, so fix the check or the application first: "{line}"',
  'verify.error.noSchedule':
    '{path} contains no valid trial. Choose a .fence file that fencepost verify wrote.',
});

/** The Korean templates. They are in core because a trial's log snapshot stores its story in both languages. */
export const verifyMessagesKo: Translation<typeof verifyMessage> = {
  'verify.summary.running': '전송 보장을 깨는 장애를 찾고 있습니다.',
  'verify.summary.passed': '{trials}번 시도하는 동안 위반을 찾지 못했습니다. 검사 기준: {guarantee}.',
  'verify.summary.replayPassed':
    '같은 장애를 {count}번 재현하는 동안 위반을 찾지 못했습니다. 검사 기준: {guarantee}.',
  'verify.summary.confirmingLoss':
    '{schedule}: 레코드가 보이지 않습니다. 출력이 늦게 도착할 수 있으므로 최대 {seconds}초 기다려 유실인지 확인합니다.',
  'verify.summary.confirmingCheck':
    '{schedule}: 출력이 사용자 검사를 통과하지 못했습니다. 늦게 도착하는 출력을 최대 {seconds}초 기다립니다.',
  'verify.summary.stopped': '탐색을 끝내기 전에 중지했습니다.',
  'verify.summary.untried':
    '시간이 부족해 단일 장애 {total}개 중 {count}개를 시도하지 못했습니다. 전체 탐색에는 약 {seconds}초가 필요합니다. --budget을 빼거나 늘리세요. --shard로 나누어 실행할 수도 있습니다.',
  'verify.summary.unjudged': '장애 {total}개 중 {count}개는 판정하지 못했습니다. 첫 번째: {first}',
  'verify.summary.unjudgedReplays': '재현 {total}번 중 {count}번은 판정하지 못했습니다. 첫 번째: {first}',
  'verify.summary.noFault':
    '모든 장애가 제외되었거나 적용되지 않아 아무 장애도 주입하지 못했습니다. --verbose로 이유를 확인하세요.',
  'verify.summary.stalled':
    '애플리케이션이 종료되지 않은 채 멈췄습니다. 운영 환경에서는 이런 프로세스가 재시작되지 않습니다. 처리할 수 없는 오류가 나면 프로세스가 종료되도록 고치세요. 헬스 체크로 재시작한다면 --allow-restart를 지정하세요.',
  'verify.summary.notReplayed':
    '장애를 재현할 지점까지 애플리케이션이 실행되지 않았습니다. 전체 탐색을 실행하세요.',
  'verify.summary.restarts': '강제로 재시작한 뒤에야 끝난 시도: {count}번.',
  'verify.summary.unread': '애플리케이션이 {partitions} 파티션을 읽지 않아서 그 입력은 검사하지 못했습니다.',
  'verify.sentences': '{first} {second}',
  'verify.checked.exactly-once': '정확히 한 번 전송',
  'verify.checked.at-least-once': '적어도 한 번 전송',
  'verify.checked.at-most-once': '최대 한 번 전송',
  'verify.checked.check': '사용자 검사(--check)만',
  'verify.intact.exactly-once': '레코드가 유실되거나 중복된 시도는 없습니다.',
  'verify.intact.at-least-once': '레코드가 유실된 시도는 없습니다.',
  'verify.intact.at-most-once': '레코드가 중복된 시도는 없습니다.',
  'verify.intact.check': '모든 시도의 출력이 사용자 검사를 통과했습니다.',
  'verify.risk.replay':
    '저장된 장애만 재현했으며, 타이밍에 따라서는 위반이 한 번도 드러나지 않을 수 있습니다. 다른 장애도 시도하려면 전체 탐색을 실행하세요.',
  'verify.risk.sqlErrors':
    '프록시는 연결을 끊거나 보류할 뿐 SQL 오류는 일으키지 못합니다. 데드락이나 쿼리 타임아웃 같은 SQL 오류가 났을 때 레코드를 건너뛰는 버그는 드러나지 않으니, 그 오류 처리 코드는 직접 테스트하세요.',
  'verify.risk.timing':
    '--database 없이는 Kafka 밖의 쓰기를 보류할 수 없어, 타이밍에 좌우되는 위반은 놓칠 수 있습니다. 오프셋 커밋이나 요청 수락이 쓰기가 끝난 뒤에 이루어지는지 코드에서 확인하세요.',
  'verify.risk.shard': '샤드 {count}개 중 {index}번만 실행했습니다. 나머지 샤드도 통과해야 합니다.',
  'verify.risk.emptyShard': '이 샤드에는 적용할 수 있는 장애가 없어 아무 장애도 주입하지 않았습니다.',
  'verify.risk.signals':
    'Windows에서는 일시 정지와 SIGTERM 종료를 시도할 수 없습니다. 시도하려면 WSL에서 탐색하세요.',
  'verify.risk.skipped': '--skip으로 제외한 장애: {kinds}.',
  'verify.risk.longOutage':
    '데이터베이스 장애가 {seconds}초 넘게 이어져야 드러나는 레코드 누락 버그는 찾지 못할 수 있습니다. 더 긴 장애를 테스트하려면 --settle 값을 늘리세요.',
  'verify.risk.noBacklog':
    '추가 레코드의 출력을 ID별로 셀 수 없어서 애플리케이션에 입력을 계속 공급하지 못했습니다. 버퍼가 차도록 --count를 늘리세요.',
  'verify.risk.laterStatements':
    '입력 하나를 처리하는 동안 데이터베이스와 주고받는 요청 중 처음 {count}번에만 장애를 주입했습니다.',
  'verify.risk.database':
    '데이터베이스 장애는 일으키지 않았으므로 저장 오류를 무시하는 버그는 드러나지 않습니다. --database HOST:PORT를 지정하고 애플리케이션을 {database} 주소에 연결하세요. SQLite처럼 파일에 저장한다면 쓰기 실패를 직접 테스트하세요.',
  'verify.risk.anyDatabase':
    '데이터베이스 장애는 일으키지 않았습니다. 데이터베이스를 쓴다면 --database HOST:PORT를 지정하고 애플리케이션을 {database} 주소에 연결하세요.',
  'verify.risk.at-least-once':
    '적어도 한 번 전송은 중복을 허용하므로 중복은 검사하지 않았습니다. 출력을 읽는 쪽에서 중복을 처리해야 합니다.',
  'verify.risk.at-most-once': '최대 한 번 전송은 유실을 허용하므로 유실은 검사하지 않았습니다.',
  'verify.risk.oneBroker':
    '브로커가 하나여서 리더와 코디네이터가 바뀌는 상황은 없었습니다. --brokers 3으로 시도해 보세요.',
  'verify.risk.pairs':
    '복구 중에 장애가 또 일어나는 상황은 시도하지 않았습니다. --budget을 지정하면 남는 시간에 장애를 두 개씩 조합해 시도합니다.',
  'verify.page.risks': '확인하지 못한 위험',
  'verify.risk.more': '그 외 {count}개는 보고서의 “시도하지 않은 것”에 있습니다.',
  'verify.page.omittedTopics': '{line} (그 외 토픽 {count}개는 그림에서 생략했습니다.)',
  'verify.page.cleanRun': '장애를 주입하지 않은 실행에서 보낸 요청',
  'verify.page.passed': '위반을 찾지 못했습니다.',
  'verify.page.inconclusive': '판정할 수 없습니다.',
  'verify.page.result': '결과',
  'verify.page.replayed': '{schedule}. {of}번 다시 실행해 {times}번 재현했습니다.',
  'verify.page.fault': '장애',
  'verify.page.cause': '원인',
  'verify.page.noCause':
    '기록된 요청만으로는 원인을 확정할 수 없습니다. 아래에서 한 단계씩 레코드를 따라가 보세요.',
  'verify.page.fix': '해결',
  'verify.page.replay': '재현 명령(<…> 자리에 직접 쓴 명령을 넣으세요)',
  'verify.page.around': '장애 전후의 애플리케이션 출력',
  'verify.page.lastLines': '애플리케이션의 마지막 출력',
  'verify.page.others': '그 밖의 위반',
  'verify.page.other': '{snapshot}: {headline} 장애: {occurrence}',
  'verify.page.seen': '{schedule}. 실패한 시도: {trials}번.',
  'verify.page.reproduced': '{schedule}. 실패한 시도: {trials}번. {of}번 중 {times}번 재현했습니다.',
  'verify.page.notTried': '시도하지 않은 것',
  'verify.page.notes': '탐색 방법',
  'verify.schedule.none': '장애 없음',
  'verify.schedule.then': '{first}. 이어서: {second}',
  'verify.schedule.second': '{fault} (두 번째 요청)',
  'verify.schedule.start': '{fault} (처음 시작할 때)',
  'verify.schedule.input': '{fault} ({input} 토픽의 입력)',
  'verify.phase.before': '{request} 요청이 처리되기 전에',
  'verify.phase.after': '{request} 요청이 처리된 뒤',
  'verify.fault.hold-then-kill': '애플리케이션이 계속 진행하는 동안 {request} 요청을 보류한 뒤 강제 종료',
  'verify.fault.aborted-input': '입력에 중단된 트랜잭션 추가',
  'verify.fault.kill': '{when} 강제 종료',
  'verify.fault.fatal-error': '{request} 요청에 재시도할 수 없는 오류 반환',
  'verify.fault.zombie': '{when} 일시 정지하고 두 번째 인스턴스를 실행한 뒤 재개',
  'verify.fault.transaction-timeout': '{when} 트랜잭션 타임아웃',
  'verify.fault.lasting-error': '애플리케이션이 포기할 때까지 {request} 요청에 재시도할 수 없는 오류 반환',
  'verify.fault.restart': 'SIGTERM으로 재시작',
  'verify.fault.terminate': '{when} SIGTERM 전송',
  'verify.fault.terminate-in-backlog': '밀린 입력을 처리하는 중에 SIGTERM 전송({nth}번째 시점)',
  'verify.fault.kill-in-backlog': '밀린 입력을 처리하는 중에 강제 종료({nth}번째 시점)',
  'verify.fault.database-outage': '{nth}번째 왕복부터 데이터베이스 연결을 오래 차단',
  'verify.fault.brief-database-outage': '배치의 {nth}번째 왕복부터 데이터베이스 연결을 잠시 차단',
  'verify.fault.hold-statement-then-kill':
    '다른 연결은 그대로 두고 데이터베이스와의 {nth}번째 왕복만 보류한 뒤 강제 종료',
  'verify.fault.lose-database-request': '{nth}번째 왕복에서 데이터베이스로 가는 요청 유실',
  'verify.fault.hold-database-then-kill': '{nth}번째 왕복부터 데이터베이스 요청을 보류한 뒤 강제 종료',
  'verify.fault.lose-database-response': '{nth}번째 왕복에서 데이터베이스의 응답 유실',
  'verify.fault.kill-between-statements': '데이터베이스와의 {nth}번째 왕복 직후 강제 종료',
  'verify.fault.hold-response': '{request} 응답을 최대 32초 보류',
  'verify.fault.lose-response': '{request} 응답 유실',
  'verify.fault.rebalance': '{when} 두 번째 인스턴스를 추가하고 나중에 둘 중 하나를 종료',
  'verify.fault.session-timeout': '{when} 그룹 세션 만료',
  'verify.fault.repeated-error': '{request} 요청에 재시도 가능한 오류를 최대 15초 동안 반환',
  'verify.fault.error-after-write': '{request} 요청을 처리하고 재시도 가능한 오류 반환',
  'verify.fault.lose-leader': '{request} 요청의 레코드가 복제되기 전에 리더 강제 종료',
  'verify.fault.crash-broker': '{when} 브로커 강제 종료',
  'verify.fault.kill-then-timeout': '{when} 강제 종료하고 열린 트랜잭션이 타임아웃된 뒤 재시작',
  'verify.fault.retriable-error': '{request} 요청에 재시도 가능한 오류를 한 번 반환',
  'verify.fault.lose-request': '{request} 요청 유실',
  'verify.fault.delay-request': '다른 연결은 그대로 두고 {request} 요청만 지연',
  'verify.fault.open-input': '입력에 트랜잭션을 열어 두었다가 중단',
  'verify.matching.id':
    '출력에 포함된 입력 ID를 기준으로 출력 개수를 세었습니다. 나머지 내용은 비교하지 않았습니다.',
  'verify.matching.content':
    '출력의 키와 값을 장애 없는 실행과 비교했습니다. 이 방법으로 중복을 찾을 수 있다는 것은 같은 입력을 두 번 넣은 대조 실행에서 확인했습니다.',
  'verify.matching.total':
    '출력 키별 마지막 합계를 장애 없는 실행과 비교했습니다. 이 방법으로 중복을 찾을 수 있다는 것은 같은 입력을 두 번 넣은 대조 실행에서 확인했습니다.',
  'verify.matching.check': '출력은 사용자 검사로만 판정했습니다.',
  'verify.note.baseline':
    '장애 없는 실행의 결과를 정답으로 삼았습니다(입력 레코드 {inputs}개, 출력 레코드 {outputs}개).',
  'verify.note.dropped':
    '장애가 없어도 출력이 없는 입력 레코드: {count}개. 의도적으로 걸러 낸 것으로 간주했습니다.',
  'verify.note.settle':
    '애플리케이션이 {seconds}초(--settle) 동안 처리를 진행하지 않으면 빠진 출력을 유실로 판정합니다.',
  'verify.note.timers':
    '단축한 타이머: 종료되거나 일시 정지된 인스턴스의 세션 타임아웃과 트랜잭션 타임아웃, group.initial.rebalance.delay.ms=0, group.consumer.assignment.interval.ms=0, group.consumer.heartbeat.interval.ms=500.',
  'verify.note.restarted':
    '애플리케이션이 {seconds}초 동안 처리를 진행하지 않았습니다. Fencepost가 애플리케이션을 재시작한 뒤에야 시도가 끝났습니다.',
  'verify.note.notReached':
    '장애 지점에 도달하지 못했습니다. 장애 없는 실행에서는 매번 보낸 요청인데 이 시도에서는 보내지 않았습니다.',
  'verify.note.notApplicable':
    '해당 없음. 항상 보내는 요청이 아니거나, 그 시점에 트랜잭션, 세션 또는 식별할 수 있는 프로세스가 없었습니다.',
  'verify.note.noPage': '보고서 페이지를 만들지 못했습니다. {reason}',
  'verify.note.retried': '장애 지점에 도달하지 못했거나 실행하지 못해 반복한 시도: {count}번.',
  'verify.note.trial': '{schedule}: {note}',
  'verify.note.snapshot': '{trial} {snapshot} 파일을 참고하세요.',
  'verify.notTried.budget': '탐색이 일찍 끝나 시도하지 못한 단일 장애 {count}개(전체 {total}개).',
  'verify.notTried.omitted': '{reason} 제외한 장애: {count}개({kinds}).',
  'verify.notTried.otherRequests':
    '레코드, 오프셋, 트랜잭션과 무관한 요청(Metadata, Heartbeat 등)의 장애. --input 이외의 토픽을 읽는 Fetch 요청의 장애.',
  'verify.notTried.pairs':
    '그 밖의 장애 조합(시도한 쌍: {count}개). 장애 쌍은 --budget을 지정했을 때만 시도합니다.',
  'verify.notTried.replay': '재현한 것 외의 모든 장애.',
  'verify.notTried.shard': '다른 샤드의 시도. 이 실행은 샤드 {count}개 중 {index}번입니다.',
  'verify.notTried.lateRequest':
    '재시도보다 늦게 도착하는 요청. 트랜잭션 버전 2 이전에는 올바른 애플리케이션도 이를 막지 못합니다(KAFKA-17754).',
  'verify.notTried.external':
    '데이터베이스 쓰기처럼 Kafka 밖에서 일어나는 일은 관찰하지 않았습니다. --read로 관찰할 수 있습니다.',
  'verify.notTried.unread': 'Kafka 밖에서 일어나는 일 중 --read가 출력하지 않는 것은 관찰하지 않았습니다.',
  'verify.omitted.signals': 'Windows에서는 프로세스를 일시 정지하거나 SIGTERM으로 종료할 수 없습니다.',
  'verify.omitted.inputTransactions':
    '입력 트랜잭션을 중단하는 장애는 입력 토픽이 있고 정확히 한 번 전송을 검사할 때만 의미가 있습니다.',
  'verify.omitted.leaders': '리더를 바꾸려면 --brokers 3 옵션이 필요합니다.',
  'verify.omitted.skipped': '--skip으로 제외한 장애입니다.',
  'verify.omitted.noDatabase': '데이터베이스 장애를 일으키려면 --database 옵션이 필요합니다.',
  'verify.omitted.noGroup': '애플리케이션이 컨슈머 그룹에 참여하지 않습니다.',
  'verify.omitted.noTransaction': '트랜잭션 타임아웃은 그 트랜잭션에 속한 요청에서만 일으킬 수 있습니다.',
  'verify.omitted.wholeTransaction':
    '타임아웃되면 트랜잭션 전체가 중단되므로, 앞선 요청에서는 따로 시도하지 않고 EndTxn 직전에만 강제 종료합니다.',
  'verify.omitted.heldOutput':
    '요청을 보류해도 출력 저장이 막히지 않는다면, 보류한 뒤 강제 종료한 결과는 바로 강제 종료한 결과와 같습니다.',
  'verify.omitted.replicated':
    '복제되기 전에 ACK를 받을 수 있는 요청은 Produce뿐입니다. 다른 요청에서는 리더 장애의 결과가 crash-broker와 같습니다.',
  'verify.omitted.read':
    '읽기 요청은 브로커의 상태를 바꾸지 않으므로 장애가 처리 전에 나든 후에 나든 차이가 없습니다. 요청이 실패하거나 지연되어도 클라이언트는 유실된 경우와 똑같이 재전송합니다.',
  'verify.omitted.start':
    '시작 단계에는 처리 중인 레코드가 없으므로, 다른 장애를 주입해도 시작이 늦어지거나 반복될 뿐입니다.',
  'verify.omitted.rejectedAfterWrite':
    '요청이 처리된 뒤에 오류가 나는 상황은 error-after-write로 검사합니다.',
  'verify.omitted.registration':
    '트랜잭션에 파티션을 추가하는 요청은 쓰기의 준비 단계일 뿐이므로, 이 장애들은 이어지는 쓰기 요청에 주입합니다.',
  'verify.command.failed': '--{option} 명령이 종료되었습니다(종료 상태 {status}): "{line}".',
  'verify.command.failedSilently':
    '--{option} 명령이 아무것도 출력하지 않고 종료되었습니다(종료 상태 {status}).',
  'verify.command.timedOut': '--{option} 명령이 {seconds}초 안에 끝나지 않았습니다.',
  'verify.command.flood':
    '--{option} 명령이 {lines}줄 또는 {characters}자 넘게 출력했습니다. 이 시도와 관련된 내용만 출력하게 하세요.',
  'verify.command.notRunnable':
    '셸이 --{option} 명령을 실행할 수 없습니다: "{line}". 이름과 PATH를 확인하세요.',
  'verify.error.notFound':
    '"{program}" 명령을 찾을 수 없습니다. 이름과 PATH를 확인하고 인수는 따로 나누어 적으세요.',
  'verify.error.notStarted':
    '"{program}" 명령을 시작할 수 없습니다({code}). 실행 가능한 파일인지 확인하세요.',
  'verify.error.notKilled':
    '강제 종료한 지 {seconds}초가 지났지만 OS 프로세스({osPid})가 아직 실행 중입니다. 직접 종료한 뒤, 명령을 Fencepost와 같은 사용자로 실행하세요.',
  'verify.error.port':
    '{port}번 포트를 쓸 수 없습니다. 이 포트를 쓰는 브로커나 프로그램을 종료하거나 --port를 빼세요.',
  'verify.error.exited':
    '애플리케이션이 연결하기 전에 종료되었습니다(종료 상태 {status}). 출력을 살펴보고 KAFKA_BOOTSTRAP_SERVERS를 읽는지 확인하세요.',
  'verify.error.keepsExiting':
    '애플리케이션이 계속 종료됩니다(종료 {count}번, 종료 상태 {status}). 출력을 살펴보고 입력 형식(--value 또는 --send)이 맞는지 확인하세요.',
  'verify.error.secondExited':
    '첫 인스턴스가 살아 있는 동안 두 번째 인스턴스가 종료되었습니다(종료 상태 {status}). 출력을 살펴보세요. 별도의 포트가 필요하다면 인수에 {port} 자리표시자를 넣으세요.',
  'verify.error.secondNotReady':
    '첫 인스턴스가 살아 있는 동안 두 번째 인스턴스가 {seconds}초 안에 입력을 받지 않았습니다. 출력을 살펴보세요. 잠금이나 포트를 기다리고 있을 수 있습니다.',
  'verify.error.noConnection':
    '애플리케이션이 {seconds}초 안에 연결하지 않았습니다. KAFKA_BOOTSTRAP_SERVERS를 읽도록 고치거나 고정 포트를 --port로 지정하세요.',
  'verify.error.noFaultPoint':
    '애플리케이션이 이 시도의 브로커에 레코드, 오프셋, 트랜잭션을 전혀 보내지 않아 장애를 주입할 수 없습니다. 모든 클라이언트가 KAFKA_BOOTSTRAP_SERVERS를 쓰는지 확인하세요.',
  'verify.error.noRead':
    '애플리케이션이 연결했지만 {topic} 토픽을 읽지 않았습니다. 입력 토픽 이름을 확인하세요.',
  'verify.error.readsElsewhere':
    '애플리케이션이 {topic} 토픽이 아니라 {others} 토픽을 읽었습니다. 입력 토픽 이름을 확인하세요.',
  'verify.error.neverAccepts':
    '애플리케이션이 입력을 하나도 받지 않았습니다. {reason} 명령이 쓰는 포트에서 애플리케이션이 대기하는지 확인하세요. 양쪽에 {port} 자리표시자를 쓰면 빈 포트가 배정됩니다.',
  'verify.error.stopsAccepting':
    '장애가 없는데도 애플리케이션이 더는 입력을 받지 않습니다. {reason} 출력을 살펴보세요.',
  'verify.error.reset':
    '{reason} 데이터베이스가 실행 중인지, 애플리케이션이 테이블을 만들기 전에도 명령이 동작하는지 확인하세요.',
  'verify.error.readFails':
    '출력을 읽을 수 없습니다. {reason} 명령이 맞는지, 데이터베이스가 실행 중인지 확인하세요.',
  'verify.error.databaseUnreachable':
    '{host}:{port}의 데이터베이스에 연결할 수 없습니다({code}). 데이터베이스를 시작하거나 --database 값을 고치세요.',
  'verify.error.bypassesProxy':
    '애플리케이션이 입력을 처리하는 동안 데이터베이스 프록시를 사용하지 않았습니다. 이 상태에서는 Fencepost가 데이터베이스 장애를 주입할 수 없습니다. 애플리케이션에 실제 주소 대신 {address} 또는 {port} 값을 넘기세요.',
  'verify.error.weakAcks':
    '애플리케이션이 {topic} 토픽에 acks=1 또는 acks=0으로 씁니다. 이번 시도에서는 유실이 없었지만 리더 장애가 나면 레코드를 잃을 수 있습니다. acks=all로 설정하거나, 위험을 감수하려면 --skip lose-leader를 지정하세요.',
  'verify.error.staleRows':
    '아직 보내지 않은 {id} ID를 --read가 출력했습니다. 이전 시도의 행이 남아 있습니다. --reset으로 지우거나 데이터베이스를 {tmp} 안에 두세요.',
  'verify.error.severalIds':
    '--read가 한 줄에 여러 입력 ID를 출력했습니다. 저장된 행마다 한 줄씩 출력하세요.',
  'verify.error.noIdInRows':
    '--read의 출력에 입력 ID가 없습니다(예: "{line}"). {id} 또는 {uuid} 값이 저장된 열을 조회하세요.',
  'verify.error.noIdInOutput':
    '출력에 입력 ID가 없습니다. --send 요청에서 애플리케이션이 Kafka로 발행하는 필드에 {id} 또는 {uuid} 자리표시자를 넣으세요.',
  'verify.error.noRows':
    '애플리케이션이 입력 {count}개를 받았지만 {seconds}초 동안 --read가 아무것도 출력하지 않았습니다. 애플리케이션과 --read가 같은 데이터베이스를 쓰는지, 입력 형식(--value 또는 --send)이 맞는지 확인하세요.',
  'verify.error.noOutput':
    '애플리케이션이 입력 {count}개를 가져갔지만 {seconds}초 동안 {output} 토픽에 아무것도 기록하지 않았습니다. 데이터베이스에 쓴다면 --read를, 출력이 더 늦게 나온다면 --settle을 지정하세요. 그렇지 않다면 애플리케이션 출력과 입력 형식(--value 또는 --send)을 확인하세요.',
  'verify.error.noProgress':
    '애플리케이션이 입력 {count}개를 가져갔지만 {seconds}초 동안 {output} 토픽에 기록하지도, 오프셋을 커밋하지도 않았습니다. 애플리케이션 출력과 --key, --value의 형식을 확인하세요.',
  'verify.error.leftOpen':
    '애플리케이션이 {output} 토픽에 기록했지만 트랜잭션을 열어 둔 채 끝내지 않았습니다. 커밋하기 전에 무엇을 기다리는지 확인하세요.',
  'verify.error.aborts':
    '애플리케이션이 {output} 토픽에 기록했지만 트랜잭션이 모두 중단되었습니다. 출력을 살펴보세요.',
  'verify.error.oneEmpty':
    '애플리케이션이 다른 출력은 기록했지만 {output}에는 아무것도 기록하지 않았습니다. 일부 입력만 그 토픽으로 간다면 --value나 --records로 그런 입력을 넣으세요. 실패했을 때만 쓰는 토픽은 --dead-letter로 지정하세요.',
  'verify.error.elsewhere':
    '애플리케이션이 {others} 토픽에는 기록했지만 {output} 토픽에는 기록하지 않았습니다. 출력 토픽 이름을 확인하세요. 레코드가 데드 레터 토픽으로 갔다면 입력 형식(--value 또는 --send)을 확인하세요.',
  'verify.error.remembers':
    '장애 없는 첫 실행에서는 {output}에 출력이 있었지만 다음 실행에서는 없었습니다. 애플리케이션이 입력 ID를 기억하는 것으로 보입니다. --reset으로 상태를 지우거나 상태를 {tmp} 안에 두세요.',
  'verify.error.missingWithoutFault':
    '장애 없이 실행했는데도 한 번은 입력 {total}개 중 {count}개의 출력이 없습니다: {ids}(실행별 레코드 수: {counts}). 오류가 난 배치의 나머지를 건너뛰는 등 레코드를 버리는 코드가 있는지 확인하세요. 입력을 일부러 거르거나 합친다면 --check로 직접 판정하세요.',
  'verify.error.disagree':
    '장애 없는 실행들의 출력이 서로 다르거나(레코드 수: {counts}) 입력과 대응시킬 수 없습니다. 입력의 ID를 출력에 넣고 상태를 {tmp} 안에 두거나, --check로 직접 판정하세요.',
  'verify.error.unproven':
    '출력에 입력 ID가 없고, 대조 실행에서 두 번 넣은 입력을 어떤 비교로도 찾아내지 못했습니다. 애플리케이션이 출력으로 복사하는 필드에 {id} 또는 {uuid} 자리표시자를 넣거나 --check로 직접 판정하세요.',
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
    '출력에 없는 레코드가 {topic} 토픽에 저장되어 있습니다. 실패한 레코드를 보관하는 토픽이라면 --dead-letter로 지정하세요. 재시도 토픽이라면 유실일 수 있으니, 다른 토픽을 --dead-letter로 지정해 확인하세요. 실제로 쓰지 않는 토픽 이름이어도 됩니다.',
  'verify.error.check': '사용자 검사는 종료 코드 0 또는 1로 끝나야 합니다. {reason}',
  'verify.error.checkRejectsClean':
    '장애 없는 실행이 사용자 검사를 통과하지 못했습니다. 검사나 애플리케이션을 먼저 고치세요: "{line}"',
  'verify.error.noSchedule':
    '{path} 파일에 유효한 시도가 없습니다. fencepost verify가 만든 .fence 파일을 선택하세요.',
};

/** Describes a fault and the request at which it is injected. */
export function describeFault({
  kind,
  phase = 'before',
  api,
  topic,
  input,
  step,
  nth,
}: ScheduledFault): Message {
  const request = topic === undefined ? (api ?? '') : `${api} (${topic})`;
  let fault = verifyMessage(`verify.fault.${kind}`, {
    request,
    nth,
    when: verifyMessage(`verify.phase.${phase}`, { request }),
  });
  if (input !== undefined) fault = verifyMessage('verify.schedule.input', { fault, input });
  if (nth > 1 && api !== undefined) fault = verifyMessage('verify.schedule.second', { fault });
  return step === 1 ? verifyMessage('verify.schedule.start', { fault }) : fault;
}

/** Describes the faults of a trial in order. */
export function describeSchedule(schedule: Schedule): Message {
  if (schedule.length === 0) return verifyMessage('verify.schedule.none');
  return schedule
    .map(describeFault)
    .reduce((first, second) => verifyMessage('verify.schedule.then', { first, second }));
}
