import type { momentsEn } from './en.ts';

/** Korean text for moments and conditions. */
export const momentsKo: Record<keyof typeof momentsEn, string> = {
  'moment.client':
    '{instance, select, earlier {이전 {client}} unknown {알 수 없는 클라이언트} restarted {새 {client}} other {{client}}}',
  'moment.call':
    '{call, select, write {쓰기} commit {커밋} abort {중단 요청} offsets {오프셋 커밋} init {InitProducerId 요청} other {요청}}',
  'moment.omittedInput': '입력',
  'moment.unreplicated':
    '{headline} 트랜잭션 {unreplicated, select, COMMIT {커밋} other {중단}}은 아직 복제를 기다리고 있습니다.',
  'moment.lostCount': '{headline} 또한 ACK를 받은 레코드 {lostCount}개가 유실되었습니다.',
  'moment.ofDemo': '데모: {headline}',

  'moment.process':
    '{subject:이/가} {change, select, starting {시작되는 중입니다} killed {강제 종료되었습니다} exited {종료되었습니다} failed {치명적 오류로 멈췄습니다} paused {일시 정지되었습니다} resumed {재개되었습니다} other {재시작했습니다}}.{isOpen, select, true { 트랜잭션은 아직 열려 있습니다.} other {}}',
  'moment.process.detail':
    '{change, select, starting {별도의 OS 프로세스로 실행됩니다.} paused {긴 GC로 멈췄을 때처럼 요청을 보내지 않습니다.} resumed {메모리에 남아 있던 상태 그대로 이어서 실행합니다.} restarted {새 OS 프로세스는 빈 버퍼로 시작했습니다.} other {더 이상 요청을 보내지 않습니다.}}{isOpen, select, true { 타임아웃되거나 새 인스턴스가 시작되면 코디네이터가 트랜잭션을 중단합니다.} other {}}',
  'moment.ready': '{subject:이/가} {topic}에 전송할 준비가 되었습니다.',
  'moment.ready.detail':
    '프로듀서는 배치가 batch.size만큼 찼을 때, linger.ms가 지났을 때, 또는 플러시할 때 배치를 보냅니다.',
  'moment.autoSend':
    '{rate, plural, =0 {{client}의 자동 전송을 껐습니다} other {{subject}의 자동 전송을 켰습니다}}.',
  'moment.autoSend.detail':
    '{rate, plural, =0 {이미 시작한 작업은 마저 끝냅니다.} other {목표 전송량은 초당 레코드 #개입니다.}}',
  'moment.connection':
    '{change, select, connected {{subject:이/가} 연결되었습니다} reconnected {{subject:이/가} 다시 연결되었습니다} fenced {{by}에게 펜싱된 {subject}의 연결이 끊겼습니다} other {{subject}의 연결이 끊겼습니다}}.{isOpen, select, true { 트랜잭션은 아직 열려 있습니다.} other {}}',
  'moment.connection.detail':
    '{change, select, fenced {좀비는 트랜잭션 요청을 다시 보내기 전까지 오류를 받지 않습니다.} disconnected {연결이 끊긴 것만으로는 프로그램이 종료되었는지 알 수 없습니다.} other {실습 환경 밖에서 실행되는 프로그램이므로 요청만 기록됩니다.}}',
  'moment.rebalance':
    '{subject:이/가} {groupId} {change, select, joined {그룹에 참여했습니다} replaced {그룹에서 {previous:을/를} 대체했습니다} other {그룹에서 빠졌습니다}}.',
  'moment.rebalance.detail':
    '{count, plural, =0 {그룹은 각 파티션을 한 멤버에게만 할당합니다.} other {리밸런스로 파티션 #개가 재할당되었습니다. {count, plural, =1 {} other {그중 }}{from:이/가} 읽던 {partition} 파티션은 {to:이/가} 맡습니다. 커밋된 오프셋이 있으면 거기서부터 이어서 읽습니다.}}',
  'moment.joining': '{subject:이/가} {groupId} 그룹에 참여를 요청했습니다.',
  'moment.joining.detail': '새 멤버는 그룹에서 파티션을 할당받아야 레코드를 받습니다.',
  'moment.returned':
    '{subject:이/가} 리밸런스 없이 {groupId} {previous, select, none {그룹에 복귀했습니다} other {그룹에서 {previous}의 자리를 이어받았습니다}}.',
  'moment.returned.detail':
    'group.instance.id가 {previous, select, none {이전과} other {{previous}의 것과}} 같으므로 {count, plural, =0 {같은 정적 멤버로 취급됩니다} other {그 정적 멤버의 파티션 #개를 그대로 맡습니다}}. 다른 멤버는 멈추지 않습니다.',
  'moment.expired': '하트비트가 끊겨 세션이 만료되었기 때문에 코디네이터가 {expired:을/를} 제외했습니다.',
  'moment.offsetsCommitted': '{subject:이/가} 오프셋을 커밋했습니다.',
  'moment.offsetsCommitted.detail': '재시작이나 리밸런스 뒤에 {groupId} 그룹은 이 오프셋부터 읽습니다.',

  'moment.readyToBegin': '{subject:이/가} 트랜잭션을 시작할 준비가 되었습니다.',
  'moment.readyToBegin.detail':
    '⟦코디네이터⟧가 {transactionalId}에 에포크 {epoch:을/를} 부여했습니다. 트랜잭션은 첫 레코드를 보낼 때 열리고 커밋이나 중단으로 끝납니다.',
  'moment.restarted':
    '{subject:이/가} {abortEpoch, select, none {재시작했고, 이전 에포크는 펜싱되었습니다} other {재시작하자 이전 에포크가 펜싱되고 트랜잭션이 중단되었습니다}}.',
  'moment.restarted.detail':
    '⟦코디네이터⟧는 에포크를 {abortEpoch, select, none {} other {{abortEpoch:으로/로} 올려 열린 트랜잭션을 중단한 뒤 다시 }}{epoch:으로/로} 올렸습니다. 이제 그보다 낮은 에포크의 요청은 거부합니다.',
  'moment.zombie': '{by:이/가} {client:을/를} 펜싱했습니다. {client:은/는} 이제 좀비입니다.',
  'moment.zombie.detail':
    '둘 다 transactional.id로 {transactionalId:을/를} 사용합니다. ⟦코디네이터⟧는 에포크를 {abortEpoch, select, none {} other {{abortEpoch:으로/로} 올려 열린 트랜잭션을 중단한 뒤 다시 }}{epoch:으로/로} 올렸습니다. 새 에포크는 {by:이/가} 받았으므로 코디네이터는 이제 ⟪{client}⟫의 요청을 거부합니다.',
  'moment.replaced':
    '{subject:이/가} {previous, select, unknown {이전 인스턴스를} other {{previous:을/를}}} {abortEpoch, select, none {대체했고, 이전 에포크는 펜싱되었습니다} other {대체하자 이전 에포크가 펜싱되고 트랜잭션이 중단되었습니다}}.',
  'moment.replaced.detail':
    '둘 다 transactional.id로 {transactionalId:을/를} 사용합니다. ⟦코디네이터⟧는 에포크를 {abortEpoch, select, none {} other {{abortEpoch:으로/로} 올려 열린 트랜잭션을 중단한 뒤 다시 }}{epoch:으로/로} 올렸습니다. 이제 그보다 낮은 에포크의 요청은 거부합니다.',
  'moment.renewed': '{subject:이/가} InitProducerId 요청을 다시 보내 에포크 {epoch:을/를} 부여받았습니다.',
  'moment.renewed.detail': '프로듀서가 재시작한 것은 아닙니다. 이 에포크의 시퀀스 번호는 0부터 시작합니다.',

  'moment.stored': '브로커가 {client}의 새 {count, plural, =1 {레코드를} other {레코드들을}} 저장했습니다.',
  'moment.stored.detail': '가장 최근 배치는 {partition}의 오프셋 {offset}부터 저장되었습니다.',
  'moment.keyMoved':
    '{hasKey, select, true {“{key}” 키} other {한 키}}의 파티션이 바뀌었습니다({fromPartition} → {partition}).{movedCount, plural, =1 {} other { 다른 레코드에서도 바뀌었습니다.}}',
  'moment.keyMoved.detail':
    '{cause, select, count {파티션 수가 {fromCount}개에서 {toCount}개로 늘어 hash(키) % 파티션 수의 값이 달라졌습니다.} staleCount {{client}의 메타데이터에는 파티션이 아직 {fromCount}개가 아닌 {toCount}개여서 hash(키) % 파티션 수의 값이 다릅니다.} explicit {{record, select, earlier {이전} other {새}} 레코드는 파티션을 직접 지정했기 때문에 키를 해시하지 않았습니다.} roundRobin {{record, select, earlier {이전} other {새}} 레코드의 파티션은 키를 무시하는 라운드 로빈으로 정했습니다.} ignoresKeys {{record, select, earlier {이전} other {새}} 레코드의 파티션은 키를 무시하는 스티키 파티셔너가 정했습니다.} grown {이 키가 {fromPartition}에 처음 저장된 뒤 파티션이 {fromCount}개에서 {toCount}개로 늘었습니다.} otherClient {이전 레코드는 다른 client.id가 보냈습니다.} other {요청만으로는 프로듀서가 파티션을 어떻게 골랐는지 알 수 없습니다.}} 이전 레코드는 원래 파티션에 남으므로 컨슈머가 이 키의 레코드를 보낸 순서와 다르게 읽을 수 있습니다.',
  'moment.noClientId':
    '프로그램에 client.id를 설정하면 카드가 생기고, 그 카드에서 장애를 주입할 수 있습니다.',
  'moment.buffered': '{client}의 {partition} 배치에서 레코드 {count, number}개가 기다립니다.',
  'moment.buffered.detail': '배치는 가득 찼을 때, linger.ms가 지났을 때, 또는 플러시할 때 전송됩니다.',
  'moment.storedLate': '{client}의 연결이 끊긴 뒤에 브로커가 배치를 저장했습니다.',
  'moment.storedLate.detail':
    '배치는 {partition}의 오프셋 {offset}에 저장되었지만, ACK는 프로듀서에게 전달되지 않습니다.',
  'moment.retried': '{subject:이/가} 재전송했고 배치는 한 번만 저장되었습니다.',
  'moment.retried.detail':
    '처음 보낸 배치는 리더의 로그에 없습니다. 재전송한 배치는 {partition}의 오프셋 {offset}에 저장되었습니다.',
  'moment.reordered': '나중에 보낸 배치가 먼저 저장되어 레코드의 순서가 바뀌었습니다.',
  'moment.duplicated':
    '{evidence, select, likely {{client}의 레코드가 중복 저장된 것으로 보입니다} other {{subject:이/가} 재전송해 배치가 중복 저장되었습니다}}.',
  'moment.duplicated.detail':
    '중복 레코드는 {partition}의 오프셋 {offset}부터 저장되었습니다. {cause, select, noPid {멱등성을 끄면 배치에 PID와 시퀀스 번호가 없어 브로커가 재전송을 감지할 수 없습니다.} otherPid {이 배치는 원본과 PID가 다릅니다. 브로커는 PID가 같을 때만 재전송을 감지하는데, 프로듀서는 재시작하면 새 PID를 받습니다.} otherPartition {원본은 다른 파티션에 있습니다. 브로커는 같은 파티션 안에서만 재전송을 감지합니다.} otherEpoch {이 배치는 원본과 에포크가 다릅니다. 브로커는 같은 에포크 안에서만 재전송을 감지합니다.} otherSequence {프로듀서가 원본과 다른 시퀀스 번호를 붙여서 브로커가 새 배치로 처리했습니다.} other {브로커는 PID와 시퀀스 번호가 모두 같을 때만 재전송을 감지합니다.}}',
  'moment.deduplicated':
    '{evidence, select, none {브로커가 {client}의 배치를 재전송으로 판단해 저장하지 않았습니다} other {{subject:이/가} 재전송했지만 멱등성 덕분에 중복 저장되지 않았습니다}}.',
  'moment.deduplicated.detail':
    '{partition}의 오프셋 {offset}에 같은 PID의 시퀀스 번호 {sequence:이/가} 이미 기록되어 있으므로 브로커는 이 배치를 저장하지 않았습니다.',
  'moment.sequenceReused':
    '{subject:이/가} 시퀀스 번호를 재사용해, ACK를 받은 레코드 {count}개가 유실되었습니다.',
  'moment.sequenceReused.detail':
    '시퀀스 번호 {sequence:은/는} {partition}의 오프셋 {offset}에 있는 다른 레코드에 이미 쓰였습니다. 브로커는 새 배치를 재전송으로 판단해 저장하지 않고 ACK만 보냈습니다.',
  'moment.reprocessing': '첫 출력의 트랜잭션이 중단되어 {client:이/가} 입력을 다시 읽었습니다.',
  'moment.reprocessing.detail': '{topic} 토픽의 오프셋이 커밋되지 않아 같은 레코드를 다시 받았습니다.',
  'moment.outputDuplicated': '입력을 {readCount, plural, =2 {두 번} other {#번}} 읽어 출력이 중복되었습니다.',
  'moment.outputDuplicated.detail':
    '{subject:이/가} {topic} 토픽의 오프셋을 커밋하기 전에 출력을 썼습니다. 트랜잭션이 없으면 이전 출력도 그대로 남습니다.',
  'moment.fault':
    '{client}의 {api} {phase, select, request {요청} other {응답}}이 {action, select, hold {보류되었습니다} delay {지연되었습니다} disconnect {연결이 끊겨 전달되지 않았습니다} error {오류로 대체되었습니다} other {유실되었습니다}}.',
  'moment.fault.detail':
    '브로커가 요청을 {phase, select, request {처리하기 전에} other {처리한 뒤에}} 장애가 주입되었습니다.',
  'moment.ackLost': '{client}에게 보낸 ACK가 유실되었습니다.',
  'moment.ackLost.detail':
    '배치는 {partition}의 오프셋 {offset}에 저장되었지만, 프로듀서는 ACK를 받지 못합니다. 요청이 타임아웃되거나 연결이 끊길 때까지 기다립니다.',
  'moment.requestLost': '{client}의 요청이 유실되었습니다.',
  'moment.requestLost.detail':
    '이 요청으로는 아무것도 저장되지 않았습니다. 프로듀서는 요청이 타임아웃되거나 연결이 끊길 때까지 ACK를 기다립니다.',
  'moment.recordsLost': '{subject}의 쓰기가 오류 없이 유실되었습니다.',
  'moment.recordsLost.detail':
    '{cause, select, network {레코드 {count, number}개를 담은 요청이 브로커에 도착하지 않았습니다} rejected {레코드 {count, number}개를 담은 배치를 브로커가 거부했습니다} other {레코드 {count, number}개가 복제되기 전에 {partition}의 리더가 멈췄습니다}}. acks=0에서는 ACK를 기다리지 않으므로 재전송하지 않습니다.',
  'moment.lostInFailover':
    '{partition}에서 {subject}의 레코드 {count, number}개가 ACK를 받고도 유실되었습니다.',
  'moment.lostInFailover.detail':
    '{partition}의 리더가 오프셋 {offset}의 레코드에 ACK를 보낸 뒤 멈췄습니다. 새 리더는 그 레코드를 복제하지 못한 상태였습니다.',

  'moment.rejected': '{client}의 {call}에 오류가 반환되었습니다.',
  'moment.rejected.detail':
    '{isInjected, select, true {장애 주입으로 반환된 오류는} other {응답은}} {error}입니다.',
  'moment.firstSequence':
    '프로듀서의 첫 배치가 실패했을 때 브로커에는 비교할 시퀀스 번호가 아직 없어서, 뒤의 배치(시퀀스 {firstSequence})가 먼저 저장되었습니다. 이제 첫 배치(시퀀스 0)는 재전송할 때마다 거부되며, Kafka도 똑같이 동작합니다. 멱등성은 배치가 하나 저장된 뒤부터 순서를 보장합니다.',
  'moment.fenced':
    '{cause, select, timeout {트랜잭션이 이미 타임아웃되어} both {타임아웃 뒤에 {by:이/가} {client:을/를} 대체했으므로} other {{by:이/가} {client:을/를} 대체했으므로}} 브로커가 {client}의 {call:을/를} 거부했습니다.',
  'moment.fenced.detail':
    '{cause, select, timeout {} other {둘 다 transactional.id로 {transactionalId:을/를} 사용합니다. }}⟪{Client:이/가} 보낸 에포크는 {epoch}⟫{checker, select, partition {인데 당시 파티션에 기록된 이 프로듀서 ID의 ⟦에포크는 {currentEpoch}⟧} coordinator {인데 ⟦현재 에포크는 {currentEpoch}⟧} other {}}입니다. 응답은 {error}입니다.',
  'moment.groupFenced': '그룹이 {client}의 오프셋 커밋을 거부했습니다.',
  'moment.groupFenced.detail':
    '그룹의 현재 세대에 속한 멤버가 보낸 커밋이 아니기 때문입니다. 응답은 {error}입니다.',
  'moment.sendFailed':
    '{error, select, TransactionAbortedException {{client:이/가} 트랜잭션을 중단하면서 아직 보내지 않은 배치를 버렸습니다} other {{client}의 send()가 실패했습니다}}.',
  'moment.sendFailed.detail':
    '{error, select, TransactionAbortedException {이 배치의 레코드는 브로커에 전달되지 않았고, 각 send()의 콜백은 {error} 예외를 받았습니다} other {프로듀서가 {error} 예외를 알렸으며 더 이상 재전송하지 않습니다}}.',

  'moment.prepared':
    '{client}의 트랜잭션 {marker, select, COMMIT {커밋} other {중단}}이 복제를 기다리고 있습니다.',
  'moment.prepared.detail':
    '⟦코디네이터⟧가 {marker, select, COMMIT {PrepareCommit을} other {PrepareAbort를}} 자기 로그에 기록했습니다. 이 레코드가 __transaction_state의 ISR에 모두 복제되어야 결과가 확정됩니다.',
  'moment.decisionLost':
    '{marker, select, COMMIT {PrepareCommit이} other {PrepareAbort가}} 유실되어 {client}의 트랜잭션이 다시 열린 상태가 되었습니다.',
  'moment.decisionLost.detail': '⟦새 코디네이터⟧의 로그에는 그 레코드가 없어 Ongoing 상태를 읽었습니다.',
  'moment.decided':
    '{cause, select, fence {{by:이/가} 초기화를 요청해 } timeout {타임아웃이 지나 } late {EndTxn이 늦게 도착해 } admin {관리자의 요청으로 } renewal {에포크를 갱신하려고 } other {}}코디네이터가 {client}의 트랜잭션을 {marker, select, COMMIT {커밋} other {중단}}하기로 결정했습니다.',
  'moment.decided.detail':
    '⟦코디네이터⟧는 {marker, select, COMMIT {PrepareCommit을} other {PrepareAbort를}} 기록했으므로 프로듀서가 죽어도 마커를 씁니다.',
  'moment.marker': '{partition}에 {client}의 트랜잭션을 끝내는 {marker} 마커가 기록되었습니다.',
  'moment.marker.detail': '마커는 오프셋 {offset}에 기록되었으며, 이 파티션에 한해 트랜잭션을 끝냅니다.',
  'moment.committed':
    '{isAlive, select, true {{subject:이/가} 트랜잭션을 커밋했습니다} other {코디네이터가 {client}의 커밋을 완료했습니다}}.{unblocks, select, records { 막혀 있던 LSO가 풀립니다.} other {}}',
  'moment.committed.detail':
    '{markers, plural, =0 {Kafka 내부 토픽 말고는 마커가 필요한 곳이 없었습니다. 오프셋만 담은 트랜잭션이 그런 경우입니다.} =1 {{marker} 마커는 {partition}의 오프셋 {offset}에 기록되었습니다.} other {파티션 #개에 {marker} 마커가 기록되었습니다.}}{markers, plural, =0 {} other { read_committed 컨슈머는 LSO 앞까지의 커밋된 레코드를 받습니다.}}',
  'moment.aborted':
    '{cause, select, abort {{subject:이/가} 트랜잭션을 중단했습니다} timeout {{client}의 트랜잭션이 타임아웃되어 중단되었습니다} fence {{by}의 초기화로 코디네이터가 {client}의 트랜잭션을 중단했습니다} other {코디네이터가 {client}의 트랜잭션을 중단했습니다}}.{unblocks, select, records { 막혀 있던 LSO가 풀립니다.} other {}}',
  'moment.aborted.detail':
    '{markers, plural, =0 {Kafka 내부 토픽 말고는 마커가 필요한 곳이 없었습니다. 오프셋만 담은 트랜잭션이 그런 경우입니다.} =1 {{marker} 마커는 {partition}의 오프셋 {offset}에 기록되었습니다.} other {파티션 #개에 {marker} 마커가 기록되었습니다.}}{markers, plural, =0 {} other { read_committed 컨슈머는 중단된 레코드를 건너뜁니다.}}',
  'moment.processed':
    '{readCount, plural, =1 {{subject:이/가} 출력과 오프셋을 함께 커밋했습니다} other {입력은 {readCount, plural, =2 {두 번} other {#번}} 읽었고, 출력은 한 번만 커밋되었습니다}}.',
  'moment.processed.detail':
    '{readCount, plural, =1 {출력 레코드와 {topic} 토픽에서 읽은 오프셋이 한 트랜잭션에 들어 있습니다.} other {{subject:이/가} 출력과 {topic} 토픽의 오프셋을 한 트랜잭션으로 커밋했습니다. 이전 출력은 트랜잭션이 중단되었으므로 read_committed 컨슈머가 건너뜁니다.}}',
  'moment.endReported':
    '{cause, select, timeout {{client}의 트랜잭션이 타임아웃되어 중단되었습니다} commit {{subject:이/가} 트랜잭션을 커밋했습니다} other {{subject:이/가} 트랜잭션을 중단했습니다}}.',
  'moment.endReported.detail':
    '원격 코디네이터에서 트랜잭션의 결과를 확인했습니다. 마커는 파티션을 다시 읽을 때 나타납니다.',
  'moment.endRepeated': '코디네이터가 {client}의 {call}에 성공으로 응답했습니다.',
  'moment.endRepeated.detail': '열린 트랜잭션이 없었으므로 마커를 더 쓰지는 않았습니다.',
  'moment.lateApplied': '이전 트랜잭션의 EndTxn이 늦게 도착해 {client}의 새 트랜잭션이 종료되었습니다.',
  'moment.lateApplied.detail':
    '브로커나 클라이언트가 TV2를 쓰지 않으면 연속된 트랜잭션의 에포크가 같아 코디네이터가 어느 트랜잭션의 요청인지 구분하지 못합니다. 프로듀서는 이 트랜잭션을 끝내지 않았습니다.',
  'moment.lateIgnored': '늦게 도착한 {client}의 EndTxn은 아무 영향도 주지 않았습니다.',
  'moment.lateIgnored.detail':
    '트랜잭션이 이미 이 EndTxn의 요청대로 커밋 또는 중단되었으므로 마커를 더 쓰지 않았습니다.',
  'moment.lateRejected': '{client}의 EndTxn이 늦게 도착해 코디네이터가 거부했습니다.',
  'moment.lateRejected.detail':
    '{isEarlier, select, true {이전 트랜잭션의 요청이므로 } other {}}{error} 오류를 반환했습니다. 이 요청으로는 마커를 쓰지 않았습니다.',
  'moment.topicCount':
    '이 트랜잭션은 {firstTopic}, {secondTopic} {topicCount, plural, =2 {두 토픽} other {등 토픽 #개}}에 걸쳐 있습니다.',
  'moment.unacknowledged':
    '레코드 {unacknowledged, number}개는 ACK를 받지 못했습니다. {resends, select, true {그 레코드부터 다시 보내므로 이미 저장된 레코드는 중복됩니다.} other {그다음부터 이어서 보내므로 저장되지 않은 레코드는 빠진 채로 남습니다.}}',
  'moment.unconfirmedCommit':
    '마지막 커밋은 응답을 받지 못했습니다. {unconfirmedCommit, select, resends {새 인스턴스는 그 레코드를 다시 보내므로 중복이 생깁니다.} other {새 인스턴스는 로그에서 커밋을 확인하고 그다음부터 보냅니다. 실제 프로그램은 이 확인을 직접 해야 합니다.}}',
  'moment.newEpoch':
    '{cause, select, commit {TV2이므로 커밋하면서} abort {TV2이므로 중단하면서} other {이때}} 에포크가 {newEpoch:으로/로} 올랐습니다.',
  'moment.indexFile':
    '{partition}에서 이 트랜잭션은 이전 세그먼트부터 시작되었지만, 인덱스 항목은 마커가 있는 세그먼트의 {indexFile}에 기록됩니다.',

  'moment.request': '{api, select, Produce {쓰기 요청} WriteTxnMarkers {마커 요청} other {{api} 요청}}',
  'moment.response': '{api, select, Produce {ACK} other {{api} 응답}}',
  'moment.stepping':
    '{scope, select, off {단계별 실행을 껐습니다} next {다음에 전송하는 프로듀서를 단계별로 실행합니다} other {{client:을/를} 단계별로 실행합니다}}.',
  'moment.stepping.detail':
    '{scope, select, off {이제 메시지가 멈추지 않습니다.} id {이 프로듀서의 메시지, transactional.id가 같은 다른 인스턴스의 메시지, 마커는 직접 전달할 때까지 멈춰 있습니다.} other {쓰기에 필요한 메시지는 직접 전달할 때까지 멈춰 있습니다.}}',
  'moment.sent':
    '{subject:이/가} {api, select, Produce {{count, plural, =1 {{partition}} =20 {파티션 #개 이상} other {파티션 #개}}에 쓰기} EndTxn {{marker, select, COMMIT {커밋} other {중단}}하려고 EndTxn} other {{api}}} 요청을 보냈습니다.',
  'moment.sent.detail':
    '{api, select, InitProducerId {PID와 에포크를 받기 위한 요청입니다.} AddPartitionsToTxn {이 클라이언트는 TV2 이전의 프로토콜을 쓰므로, 파티션에 쓰기 전에 그 파티션을 트랜잭션에 먼저 등록합니다.} AddOffsetsToTxn {이 클라이언트는 TV2 이전의 프로토콜을 쓰므로, 오프셋을 보내기 전에 그룹의 __consumer_offsets 파티션을 먼저 등록합니다.} TxnOffsetCommit {컨슈머의 오프셋을 트랜잭션에 넣는 요청입니다.} EndTxn {트랜잭션의 결과는 ⟦코디네이터⟧만 결정할 수 있습니다.} Produce {요청은 아직 리더에 도착하지 않았습니다.} other {요청은 아직 브로커에 도착하지 않았습니다.}}',
  'moment.resent':
    '{cause, select, requestLost {요청이 유실되어 } responseLost {{response:이/가} 유실되어 } completed {트랜잭션이 완료되자 } timeout {타임아웃이 나서 } noResponse {응답이 오지 않아 } other {}}{subject:이/가} {request:을/를} 다시 보냈습니다.',
  'moment.resent.detail':
    '{cause, select, completed {모든 마커가 확인되기 전에는 ⟦코디네이터⟧가 이 요청을 받아들일 수 없었습니다.} error {앞선 요청은 재시도 가능한 오류로 실패했습니다.} brokerDown {응답을 보내기 전에 브로커가 내려갔습니다.} other {응답을 받지 못한 프로듀서는 요청이 처리되었는지 알 수 없습니다.}}',
  'moment.delivered':
    '{client}{api, select, WriteTxnMarkers {의 트랜잭션에 대한} other {의}} {request:이/가} 브로커에 도착했습니다.',
  'moment.delivered.detail': '요청은 브로커가 처리해야 반영됩니다.',
  'moment.responded':
    '{receiver, select, gone {{response:이/가} {api, select, WriteTxnMarkers {코디네이터에} other {{client}에게}} 전달되지 못했습니다} paused {{response:이/가} 일시 정지된 {client}에게 도착했습니다} coordinator {리더가 {marker} {count, plural, =1 {마커를} other {마커들을}} 기록했다고 코디네이터에 응답했습니다} other {{subject:이/가} {response:을/를} 받았습니다}}.',
  'moment.responded.detail':
    '{receiver, select, gone {연결은 이미 끊겼지만, 처리된 요청이 취소되지는 않습니다.} paused {재개되면 이 응답을 읽습니다.} delayed {브로커는 응답이 보류되기 전에 요청을 이미 처리했습니다.} coordinator {모든 리더가 응답하면 ⟦코디네이터⟧가 트랜잭션을 완료합니다.} other {{api, select, InitProducerId {PID와 에포크를 받았고, 시퀀스 번호는 0부터 시작합니다.} Produce {전송이 끝났으므로 프로듀서는 재시도하지 않습니다.} EndTxn {트랜잭션의 결과가 결정되었다는 뜻입니다. 코디네이터는 마커 기록을 기다리지 않고 응답합니다.} TxnOffsetCommit {오프셋은 트랜잭션이 커밋되어야 반영됩니다.} other {이제 등록한 파티션에 데이터를 보낼 수 있습니다.}}}}',
  'moment.messageLost':
    '{client}{api, select, WriteTxnMarkers {의 트랜잭션에 대한} other {의}} {phase, select, request {{request:이/가}} other {{response:이/가}}} 유실되었습니다.',
  'moment.messageLost.detail':
    '{phase, select, request {브로커는 이 요청을 처리하지 않았습니다.} other {브로커는 요청을 이미 처리했습니다.}} TCP는 메시지를 건너뛸 수 없으므로 연결도 끊어집니다.',
  'moment.gaveUp':
    '{subject}의 연결이 끊겼지만, {decision, select, COMMIT {커밋은 이미 결정되었습니다} ABORT {중단은 이미 결정되었습니다} other {{phase, select, request {{request:은/는}} other {{response:은/는}}} 아직 전송 중입니다}}.',
  'moment.gaveUp.detail': '프로그램이 종료되거나 클라이언트의 타임아웃이 지나면 연결이 끊깁니다.',
  'moment.outlived':
    '{subject:이/가} 강제 종료되었지만, {api, select, WriteTxnMarkers {트랜잭션은 결정대로 {marker, select, COMMIT {커밋} other {중단}}됩니다} other {{request:은/는} 아직 전송 중입니다}}.',
  'moment.outlived.detail':
    '{api, select, WriteTxnMarkers {⟦코디네이터⟧가 {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}} 상태를 기록했으므로 프로듀서 없이도 끝까지 진행합니다.} other {브로커는 보낸 쪽이 살아 있는지와 상관없이 요청을 처리합니다.}}',
  'moment.overtook':
    '{Client:은/는} {isDead, select, true {죽었지만} other {펜싱되었지만}}, {request:은/는} 아직 전송 중입니다.',
  'moment.overtook.detail':
    '이 요청의 에포크는 {epoch}이고, {by:은/는} 방금 ⟦코디네이터⟧에서 더 높은 에포크를 받았습니다.',
  'moment.commitSurvived': '{Client:은/는} 사라졌지만 트랜잭션은 커밋되었습니다.',
  'moment.commitSurvived.detail':
    '⟦코디네이터⟧는 커밋을 마친 뒤에 {by}에게 새 에포크를 주었습니다. 새 인스턴스가 시작될 때 중단되는 것은 결과가 결정되지 않은 트랜잭션뿐입니다.',
  'moment.assigned': '코디네이터가 {client}에게 에포크 {epoch:을/를} 부여했습니다.',
  'moment.assigned.detail':
    '⟦코디네이터⟧는 {transactionalId}의 새 에포크를 Empty 상태와 함께 기록했습니다.{previous, select, none {} other { {previous:은/는} 펜싱되었습니다.}}',
  'moment.partitionAdded':
    '코디네이터가 {client}의 트랜잭션에 {count, plural, =0 {그룹의 오프셋 파티션을} =1 {{partition} 파티션을} =20 {파티션을 #개 이상} other {파티션 #개를}} 등록했습니다.',
  'moment.partitionAdded.detail':
    '⟦코디네이터⟧가 Ongoing 상태를 기록했습니다. 트랜잭션이 끝나면 여기에 등록된 파티션마다 마커가 기록됩니다.',
  'moment.offsetsPending': '그룹 코디네이터가 {client}의 오프셋을 커밋 대기 상태로 저장했습니다.',
  'moment.offsetsPending.detail':
    '{partition}의 {offset}번 오프셋은 __consumer_offsets에 COMMIT 마커가 기록되어야 반영됩니다.',
  'moment.concurrent':
    '{owner, select, caller {{subject:은/는} 트랜잭션이 완료될 때까지} other {{owner, select, dead {{Client:은/는} 죽었지만} other {{Client}의}} 트랜잭션은 {marker, select, COMMIT {커밋} other {중단}}됩니다. {by:은/는} 그때까지}} 기다려야 합니다.',
  'moment.concurrent.detail':
    '⟦코디네이터⟧가 {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}} 상태를 기록했습니다. 모든 마커가 확인될 때까지 {api} 요청에는 CONCURRENT_TRANSACTIONS가 반환됩니다.',
  'moment.markersWritten':
    '{total, plural, =1 {{partition}} other {파티션 {total}개 {missing, plural, =0 {모두} other {중 {count}개}}}}에 {client}의 {marker} 마커가 기록되었습니다.',
  'moment.markersWritten.detail':
    '마커의 에포크는 {epoch}입니다. {missing, plural, =0 {하이 워터마크가 마커를 지나면 이 트랜잭션은 더 이상 LSO를 막지 않습니다.} other {마커는 기록된 파티션에서만 트랜잭션을 끝냅니다.{marker, select, COMMIT { 그래서 read_committed 컨슈머에게 트랜잭션의 일부만 보일 수 있습니다.} other {}}}}',
  'moment.markerRepeated':
    '{hasEnded, select, true {{partition}에 예정에 없던 {marker} 마커가} other {{marker} 마커가 한 번 더}} 기록되었습니다.',
  'moment.markerRepeated.detail':
    '{hasEnded, select, true {코디네이터의 결정 없이 트랜잭션이 이 파티션에서만 끝났습니다.} other {이 프로듀서의 열린 트랜잭션이 없으므로 마커는 {partition}의 {offset}번 오프셋만 차지합니다.}}',
  'moment.markersResent':
    '{cause, select, loaded {새 코디네이터가 {client}의 {marker} 마커를 보냈습니다} requestLost {마커 요청이 유실되어 코디네이터가 다시 보냈습니다} responseLost {응답이 유실되어 코디네이터가 마커 요청을 다시 보냈습니다} other {코디네이터가 마커 요청을 다시 보냈습니다}}.',
  'moment.markersResent.detail':
    '{cause, select, loaded {__transaction_state에서 ⟦{marker, select, COMMIT {PrepareCommit} other {PrepareAbort}} 상태⟧를 읽었습니다. 어느 마커가 이미 기록되었는지는 여기에 남지 않습니다.} other {⟦코디네이터⟧는 리더가 마커를 확인해 줄 때까지 재시도합니다.}}',
  'moment.markersRejected': '{client}의 트랜잭션을 끝내려던 마커 요청에 오류가 반환되었습니다.',
  'moment.markersRejected.detail':
    '응답은 {error}입니다.{errorCode, plural, =52 { 파티션이 이미 새 코디네이터의 에포크를 받았기 때문입니다.} other {}}',
  'moment.completed':
    '코디네이터가 {client}의 트랜잭션 {marker, select, COMMIT {커밋} other {중단}}을 완료했습니다.',
  'moment.completed.detail':
    '⟦코디네이터⟧가 {marker, select, COMMIT {CompleteCommit} other {CompleteAbort}} 상태를 기록했습니다. 이제 {transactionalId}의 새 트랜잭션이나 새 인스턴스를 시작할 수 있습니다.',
  'moment.endedBy':
    '이 트랜잭션은 이미 {endedBy, select, abort {중단} other {커밋}}되었고 그때 에포크가 올랐습니다.{endedBy, select, sameCommit { 같은 커밋을 반복한 요청이므로 유실된 레코드는 없습니다.} other {}}',
  'moment.staleEpoch':
    '요청의 에포크는 {staleEpoch}, {checker, select, partition {파티션에 기록된 이 프로듀서 ID의 ⟦에포크는 {currentEpoch}⟧} other {⟦현재 에포크는 {currentEpoch}⟧}}입니다.',

  'moment.broker':
    '{nodeId, select, only {} all {모든 } other {{nodeId}번 }}브로커가 {change, select, crashed {강제 종료되었습니다} stopped {중지되었습니다} paused {일시 정지되었습니다} resumed {재개되었습니다} other {시작되었습니다}}.',
  'moment.broker.detail':
    '{change, select, crashed {정상 종료가 아니므로 다시 시작할 때 로그를 복구합니다.} stopped {정상적으로 종료되었습니다.} paused {연결은 유지되지만 요청을 처리하지 않습니다.} other {클라이언트 및 다른 브로커와 다시 통신할 수 있습니다.}}',
  'moment.leader':
    '{leader, plural, =-1 {{partition}에 리더가 없습니다} other {{leader}번 브로커가 {partition}의 리더가 되었습니다}}.',
  'moment.leader.detail':
    '리더 에포크는 {leaderEpoch}, ISR은 [{isr}]입니다.{isUnclean, select, true { 언클린 리더 선출이므로 ACK를 받은 레코드가 유실될 수 있습니다.} other {}}',
  'moment.isr': '{partition}의 ISR이 바뀌어 이제 [{isr}]입니다.',
  'moment.isr.detail': '리더가 받아들인 acks=all 쓰기는 이 레플리카들에 복제될 때까지 기다립니다.',
  'moment.truncated': '{nodeId}번 브로커가 {partition} 로그에서 리더와 다른 부분을 잘라 냈습니다.',
  'moment.truncated.detail':
    '해당 오프셋의 레코드가 리더의 로그에는 없어 LEO가 {from}에서 {to:으로/로} 줄었습니다.',
  'moment.topicDeleted': '{topic} 토픽이 삭제되었습니다.',
  'moment.topicDeleted.detail':
    '레코드와 마커도 함께 사라졌습니다. 같은 이름으로 다시 만든 토픽은 오프셋 0부터 시작합니다.',
  'moment.rolled': '{partition}의 오프셋 {offset}부터 새 세그먼트가 시작됩니다.',
  'moment.rolled.detail':
    '이전 파일은 닫혔습니다. 이후의 레코드와 마커는 새 활성 세그먼트에 기록되며, 이 오프셋이 파일 이름이 됩니다.',
  'moment.compacted':
    '{count, plural, =0 {{partition}에서 컴팩션으로 삭제된 레코드가 없습니다} other {컴팩션으로 {partition}의 레코드 #개가 삭제되었습니다}}.',
  'moment.compacted.detail':
    '{superseded, plural, =0 {} other {레코드 #개는 같은 키의 새 레코드로 대체되었습니다. }}{aborted, plural, =0 {} other {#개는 중단된 레코드입니다. }}{keyless, plural, =0 {} other {#개는 키가 없었습니다. }}{tombstones, plural, =0 {} other {#개는 만료된 툼스톤입니다. }}{markers, plural, =0 {} other {#개는 만료된 마커입니다. }}{count, plural, =0 {컴팩션은 키마다 마지막 레코드를 남기는데, 오프셋 {offset} 앞에는 겹치는 키가 없습니다.} other {오프셋은 바뀌지 않으므로 갭이 남습니다.}}',
  'moment.tombstone': '오프셋 {tombstone}의 툼스톤은 {horizon}부터 삭제될 수 있습니다.',
  'moment.segmentsDeleted': '보존 정책에 따라 {partition}의 세그먼트 {count, number}개가 삭제되었습니다.',
  'moment.segmentsDeleted.detail':
    '{cause, select, time {레코드가 retention.ms보다 오래되었습니다} size {로그 크기가 retention.bytes를 넘었습니다} other {레코드가 로그 시작 오프셋보다 앞에 있었습니다}}. 오프셋 {offset} 앞의 레코드는 컨슈머가 읽었는지와 관계없이 모두 사라졌습니다.',
  'moment.nothingCleaned': '{partition}에는 지금 정리할 수 있는 레코드가 없습니다.',
  'moment.nothingCleaned.detail': '브로커가 토픽의 cleanup.policy를 적용했습니다.',
  'cleanup.compaction.logEnd':
    '컴팩션이 이미 끝났습니다. 클리너는 자동으로도 실행되며, 닫힌 세그먼트에 새 레코드가 있어야 동작합니다. 레코드를 보낸 뒤 롤링하세요.',
  'cleanup.compaction.activeSegment':
    '활성 세그먼트(오프셋 {limitOffset}부터)는 컴팩션하지 않습니다. “세그먼트 롤링”을 눌러 닫으세요.',
  'cleanup.compaction.openTransaction':
    '열린 트랜잭션이 LSO를 막고 있어 오프셋 {limitOffset}의 세그먼트부터는 컴팩션할 수 없습니다. 트랜잭션을 커밋하거나 중단하세요.',
  'cleanup.compaction.highWatermark':
    '오프셋 {limitOffset}의 세그먼트부터는 팔로워가 레코드와 마커를 모두 복제해야 컴팩션할 수 있습니다.',
  'cleanup.compaction.minCompactionLag':
    '오프셋 {limitOffset}의 세그먼트에 min.compaction.lag.ms가 지나지 않은 레코드가 있습니다. 기다리거나 “토픽 수정”에서 값을 낮추세요.',
  'cleanup.compaction.dirtyRatio':
    '컴팩션하지 않은 부분의 비율({ratio})이 min.cleanable.dirty.ratio를 넘지 않습니다. 레코드를 더 보내고 롤링하거나 “토픽 수정”에서 값을 낮추세요.',
  'cleanup.compaction.suspended':
    '로그를 내보내거나 잘라 내는 동안에는 컴팩션하지 않습니다. 끝난 뒤에 다시 시도하세요.',
  'cleanup.compaction.failed':
    '컴팩션에 실패했습니다. 디스크 상태와 분석 화면의 로그를 확인한 뒤 브로커를 재시작하세요.',
  'cleanup.retention.logEnd': '로그에 삭제할 레코드가 남아 있지 않습니다.',
  'cleanup.retention.withinRetention':
    '삭제는 세그먼트 단위로 이루어지는데, 가장 오래된 세그먼트도 아직 보존 한도(retention.ms, retention.bytes)를 넘지 않았습니다. “토픽 수정”에서 이 값이나 cleanup.policy를 바꿔 보세요.',
  'cleanup.retention.highWatermark':
    '하이 워터마크가 세그먼트 끝에 도달하기 전에는 그 세그먼트를 보존 정책으로 삭제하지 않습니다.',
  'cleanup.retention.suspended':
    '로그를 내보내거나 잘라 내는 동안에는 세그먼트를 삭제하지 않습니다. 끝난 뒤에 다시 시도하세요.',
  'moment.routine':
    '{topic}에 {isCounted, select, true {{transactions, plural, =0 {레코드 {records, number}개가 더 저장되었습니다} other {트랜잭션 #개가 더 커밋되었습니다}}} other {쓰기가 계속되었습니다}}.',
  'moment.routine.detail':
    '{isCounted, select, true {레코드 {records, number}개를 쓴 구간을 한 단계로 요약했습니다.} other {이 구간은 요청이 일부만 기록되어 있어 개수를 세지 않았습니다.}}',

  'condition.brokerDown': '실행 중인 브로커가 없습니다. 클라이언트는 연결을 계속 시도합니다.',
  'condition.noLeader':
    '{partition}에 리더가 없습니다. ISR과 ELR에 실행 중인 레플리카가 없어 쓰기와 읽기가 모두 멈춥니다.',
  'condition.underMinIsr':
    '{partition}의 ISR이 최소 크기보다 작습니다. min.insync.replicas={minIsr}인데 ISR의 레플리카는 {count, number}개입니다. 리더는 acks=all 쓰기를 거부하고, 하이 워터마크는 올라가지 않습니다.',
  'condition.brokerPaused':
    '{nodeId}번 브로커가 일시 정지 상태입니다. 세션이 만료되면 컨트롤러가 이 브로커를 ISR에서 빼고 새 리더를 선출합니다.',
  'condition.replicationHeld':
    '복제가 보류 중입니다. acks=1이면 리더가 계속 ACK를 보내고, acks=all이면 ISR에 팔로워가 남아 있는 동안 프로듀서가 기다립니다. replica.lag.time.max.ms가 지나면 팔로워가 ISR에서 빠집니다.',
  'condition.markerHeld':
    '트랜잭션 마커가 보류 중입니다. 결과는 정해졌지만 마커가 쓰이기 전에는 LSO가 올라가지 않습니다.',
  'condition.held':
    '{client}의 {api} {phase, select, request {요청} other {응답}}이 아직 보류 중입니다. 클라이언트는 request.timeout.ms까지만 기다립니다.',
  'condition.overtaken':
    '{Client:이/가} EndTxn을 한 번 더 보냈고 처음 요청은 아직 보류 중입니다. 보류된 요청이 다음 트랜잭션 도중에 전달되면 TV1에서는 그 트랜잭션이 잘못 종료될 수 있지만 TV2에서는 영향이 없습니다.',
  'condition.blocked':
    '{client}의 {isDecided, select, true {} other {열린 }}트랜잭션이 LSO를 막고 있습니다. read_committed 컨슈머는 {partition}의 오프셋 {offset}에서 기다립니다.',
  'condition.silentMember':
    '{isGone, select, true {{member:이/가} 그룹을 탈퇴하지 않고 종료되어} other {{member}의 하트비트가 끊겨}}, {member:이/가} 그룹에서 제외될 때까지({setting} = {timeoutMs}) {client:은/는} {partition, select, none {파티션을 할당받지} other {{partition} 파티션을 넘겨받지}} 못합니다.{advice, select, close { 그때까지 기다리세요. 다음부터는 프로그램이 끝나기 전에 컨슈머를 닫으세요.} restart { 그때까지 기다리거나, 같은 group.instance.id로 {member:을/를} 다시 시작하세요.} other {}}',
  'condition.surplusMember':
    '그룹의 멤버는 {members, number}개인데 {topic}의 파티션은 {count, number}개이고 각 파티션은 한 멤버만 읽으므로, {client:은/는} 레코드를 받지 못합니다. 파티션을 늘린 뒤 멤버를 재시작하거나, {client}에 다른 group.id를 지정하세요.',
  'condition.startedAtEnd':
    '{Client:은/는} 커밋된 오프셋이 없어 auto.offset.reset=latest의 동작대로 {partition}의 끝에서 시작했습니다. 그 파티션에 새 레코드를 보내고, 트랜잭션이라면 커밋하세요. 기존 레코드를 읽으려면 새 group.id에 auto.offset.reset=earliest를 지정하세요(콘솔 컨슈머는 --from-beginning, KafkaJS는 fromBeginning: true).',
  'condition.missingTopic':
    '{Client:이/가} 요청한 {topic} 토픽이 없습니다. 토픽을 만들거나, 이름을 고친 뒤 컨슈머를 다시 시작하세요.',
  'condition.brokerAbsent':
    '{count, plural, other {{nodeIds}번}} 브로커가 멈춰 있습니다. ISR의 다른 레플리카가 리더를 맡으며, 멈춘 브로커는 다시 실행되어 리더를 따라잡으면 ISR에 복귀합니다.',
};
