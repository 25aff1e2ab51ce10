/** English text for moments and conditions. ⟪…⟫ refers to the client's card, and ⟦…⟧ to its coordinator or partition. */
export const momentsEn = {
  'moment.client':
    '{instance, select, earlier {the earlier {client}} unknown {an unknown client} restarted {the new {client}} other {{client}}}',
  'moment.call':
    '{call, select, write {write} commit {commit} abort {abort} offsets {offset commit} init {InitProducerId request} other {request}}',
  'moment.omittedInput': 'the input topic',
  'moment.unreplicated':
    '{headline} The {unreplicated, select, COMMIT {commit} other {abort}} still waits for replication.',
  'moment.lostCount':
    '{headline} The producer also lost {lostCount, plural, one {an acknowledged record} other {# acknowledged records}}.',
  'moment.ofDemo': 'Demo: {headline}',

  'moment.process':
    '{subject} {change, select, starting {is starting} killed {was killed} exited {exited} failed {received a fatal error} paused {was paused} resumed {was resumed} other {restarted}}.{isOpen, select, true { Its transaction is still open.} other {}}',
  'moment.process.detail':
    '{change, select, starting {It runs in an OS process of its own.} paused {It sends no requests, as in a long garbage collection pause.} resumed {It continues with the state that it had in memory.} restarted {The new OS process started with an empty buffer.} other {It sends no more requests.}}{isOpen, select, true { The coordinator aborts the transaction at its timeout, or when a new instance starts.} other {}}',
  'moment.ready': '{subject} is ready to send to {topic}.',
  'moment.ready.detail':
    'It sends a batch when the batch reaches batch.size, when linger.ms expires, or at a flush.',
  'moment.autoSend':
    '{rate, plural, =0 {Auto-send is off for {client}} other {{subject} is set to send automatically}}.',
  'moment.autoSend.detail':
    '{rate, plural, =0 {It completes the work that it has begun.} one {The target rate is # record/s.} other {The target rate is # records/s.}}',
  // Only the stored stories of earlier versions have `connected`.
  'moment.connection':
    '{subject} {change, select, connected {connected} reconnected {connected again} fenced {disconnected after {by} had fenced it} other {disconnected}}.{isOpen, select, true { Its transaction is still open.} other {}}',
  'moment.connection.detail':
    '{change, select, fenced {A zombie receives no error until it sends another request for its transaction.} disconnected {A closed connection does not show whether the program has ended.} other {It runs outside the lab, so only its requests are recorded.}}',
  'moment.rebalance':
    '{subject} {change, select, joined {joined} replaced {replaced {previous} in} other {is no longer in}} the group {groupId}.',
  'moment.rebalance.detail':
    '{count, plural, =0 {The group assigns each partition to at most one member.} other {This rebalance moved {count, plural, one {# partition.} other {# partitions. For example,}} {to} took {partition} from {from}. It continues at the group’s committed offset, if there is one.}}',
  'moment.joining': '{subject} requested to join the group {groupId}.',
  'moment.joining.detail': 'A new member receives records only after the group has assigned it partitions.',
  'moment.returned':
    '{subject} {previous, select, none {returned to} other {took {previous}’s place in}} the group {groupId} without a rebalance.',
  'moment.returned.detail':
    'It has the same group.instance.id{previous, select, none { as before} other { as {previous}}}, so it {count, plural, =0 {is the same static member} one {keeps that static member’s partition} other {keeps that static member’s # partitions}}. The other members are not interrupted.',
  'moment.expired': 'The coordinator removed {expired}, whose session had timed out without a heartbeat.',
  'moment.offsetsCommitted': '{subject} committed its offsets.',
  'moment.offsetsCommitted.detail':
    'After a restart or a rebalance, the group {groupId} continues at these offsets.',

  'moment.readyToBegin': '{subject} is ready to begin a transaction.',
  'moment.readyToBegin.detail':
    '⟦The coordinator⟧ gave it epoch {epoch} of {transactionalId}. A transaction opens with its first record, and ends with a commit or an abort.',
  'moment.restarted':
    '{subject} restarted, {abortEpoch, select, none {and its old epoch is fenced} other {which fenced its old epoch and aborted its transaction}}.',
  'moment.restarted.detail':
    '⟦The coordinator⟧ raised the epoch{abortEpoch, select, none {} other { to {abortEpoch} to abort the open transaction, then}} to {epoch} for the new instance, and now rejects every older epoch.',
  'moment.zombie': '{by} fenced {client}, which is now a zombie.',
  'moment.zombie.detail':
    'Both use the transactional.id {transactionalId}. ⟦The coordinator⟧ raised the epoch{abortEpoch, select, none {} other { to {abortEpoch} to abort the open transaction, then}} to {epoch} for {by}, and now rejects ⟪{client}⟫’s old epoch.',
  'moment.replaced':
    '{subject} replaced {previous, select, unknown {an earlier instance} other {{previous}}}, whose epoch is fenced{abortEpoch, select, none {} other { and whose transaction was aborted}}.',
  'moment.replaced.detail':
    'Both use the transactional.id {transactionalId}. ⟦The coordinator⟧ raised the epoch{abortEpoch, select, none {} other { to {abortEpoch} to abort the open transaction, then}} to {epoch} for the new instance, and now rejects every older epoch.',
  'moment.renewed': '{subject} sent InitProducerId again and was assigned epoch {epoch}.',
  'moment.renewed.detail': 'The producer has not restarted. Its sequence numbers start at 0 in this epoch.',

  // `count` covers only the latest burst of writes. Shown as a number, it would read as the producer's total.
  'moment.stored': 'The broker stored {count, plural, one {a new record} other {new records}} from {client}.',
  'moment.stored.detail': 'The latest batch starts at offset {offset} of {partition}.',
  'moment.keyMoved':
    '{hasKey, select, true {The key “{key}”} other {A key}} moved from {fromPartition} to {partition}{movedCount, plural, one {} other {, and other records changed partition too}}.',
  'moment.keyMoved.detail':
    '{cause, select, count {The partition count went from {fromCount} to {toCount}, so hash(key) % count changed.} staleCount {{Client}’s metadata still has a partition count of {toCount} instead of {fromCount}, so hash(key) % count differs.} explicit {The {record, select, earlier {earlier} other {new}} record named its partition, so its key was not hashed.} roundRobin {The {record, select, earlier {earlier} other {new}} record was assigned by round robin, which ignores keys.} ignoresKeys {The {record, select, earlier {earlier} other {new}} record was assigned by a sticky partitioner that ignores keys.} grown {The topic has grown from {fromCount} to {toCount} partitions since the key first went to {fromPartition}.} otherClient {The earlier record came from another client.id.} other {The request does not show how {client} chose the partition.}} Earlier records stay where they are, so a consumer can read this key out of order.',
  'moment.noClientId': 'Set a client.id in the program to give it a card, from which you can inject faults.',
  'moment.buffered':
    '{count, plural, one {# record waits} other {# records wait}} in {client}’s batch for {partition}.',
  'moment.buffered.detail': 'The batch leaves when it is full, when linger.ms expires, or at a flush.',
  'moment.storedLate': 'The broker stored a batch from {client} after its connection had closed.',
  'moment.storedLate.detail':
    'The batch is at offset {offset} of {partition}, but no ACK can reach the producer.',
  'moment.retried': '{subject} retried, and the broker stored the batch once.',
  'moment.retried.detail':
    'The first attempt left nothing in the leader’s log. The retried batch is at offset {offset} of {partition}.',
  'moment.reordered': 'A later batch was stored first, so the order of the records changed.',
  'moment.duplicated':
    '{evidence, select, likely {The broker probably stored a duplicate from {client}} other {{subject} retried, and the broker stored a duplicate batch}}.',
  // The stored stories of earlier versions have no `cause`.
  'moment.duplicated.detail':
    'The duplicate starts at offset {offset} of {partition}. {cause, select, noPid {Without idempotence, a batch has no PID or sequence number to identify a retry.} otherPid {It has a different PID from the original. The broker recognises a retry only under the same PID, and a restarted producer gets a new one.} otherPartition {The original is in another partition. The broker recognises a retry only within one partition.} otherEpoch {It has a different epoch from the original. The broker recognises a retry only within one epoch.} otherSequence {The producer gave it a different sequence number from the original, so the broker took it for a new batch.} other {The broker recognises a retry only by the same PID and sequence number.}}',
  'moment.deduplicated':
    '{evidence, select, none {The broker took a batch from {client} for a retry, and wrote nothing} other {{subject} retried, and idempotence prevented a duplicate}}.',
  'moment.deduplicated.detail':
    '{partition} already had a batch with this PID and sequence number {sequence}, at offset {offset}, so the broker did not append another.',
  'moment.sequenceReused':
    '{subject} lost {count, plural, one {an acknowledged record} other {# acknowledged records}} by reusing a sequence number.',
  'moment.sequenceReused.detail':
    'It had already used sequence number {sequence} for different records, at offset {offset} of {partition}. The broker took the new batch for a retry, and acknowledged it without storing it.',
  'moment.reprocessing': 'The first output was aborted, and {client} read the input again.',
  'moment.reprocessing.detail':
    'The offsets in {topic} were not committed, so the same records were delivered again.',
  'moment.outputDuplicated':
    'The input was read {readCount, plural, =2 {twice} other {# times}}, and its output was duplicated.',
  'moment.outputDuplicated.detail':
    '{subject} wrote its output before it committed its offsets in {topic}. Without a transaction, the earlier output stays visible.',
  'moment.fault':
    'The {api} {phase, select, request {request from} other {response to}} {client} was {action, select, hold {held} delay {delayed} disconnect {cut off by a disconnect} error {replaced by an error} other {lost}}.',
  'moment.fault.detail':
    'The fault was injected {phase, select, request {before} other {after}} the broker handled the request.',
  'moment.ackLost': 'The ACK to {client} was lost.',
  'moment.ackLost.detail':
    'The batch is stored at offset {offset} of {partition}, but the producer gets no ACK. It waits until the request times out or the connection closes.',
  'moment.requestLost': 'The request from {client} was lost.',
  'moment.requestLost.detail':
    'This request stored nothing. The producer waits for an ACK until the request times out or the connection closes.',
  'moment.recordsLost': '{subject} lost a write without an error.',
  'moment.recordsLost.detail':
    '{cause, select, network {The broker never received a request with} rejected {The broker rejected a batch of} other {The leader of {partition} failed before it had replicated}} {count, plural, one {# record} other {# records}}. With acks=0 the producer expects no ACK, so it does not retry.',
  'moment.lostInFailover':
    '{subject} lost {count, plural, one {an acknowledged record} other {# acknowledged records}} in {partition}.',
  'moment.lostInFailover.detail':
    'The leader of {partition} sent the ACK for offset {offset} and failed before the new leader had fetched it.',

  'moment.rejected': 'The {call} from {client} returned an error.',
  'moment.rejected.detail':
    '{isInjected, select, true {An injected fault returned} other {The response was}} {error}.',
  'moment.firstSequence':
    'The producer’s first batch failed, and the broker had no sequence number to compare with yet, so it stored a later batch (sequence {firstSequence}). It now rejects every retry of the first batch (sequence 0), as Kafka does. Idempotence keeps the order only once a batch is stored.',
  'moment.fenced':
    'The broker rejected {client}’s {call}, because {cause, select, timeout {its transaction had timed out} both {it had timed out and {by} has replaced it} other {{by} has replaced {client}}}.',
  'moment.fenced.detail':
    '{cause, select, timeout {} other {Both use the transactional.id {transactionalId}. }}⟪{Client} sent epoch {epoch}⟫{checker, select, partition {, but the partition had already seen ⟦epoch {currentEpoch}⟧ from this producer ID} coordinator {, but ⟦the current epoch was {currentEpoch}⟧} other {}}. The response was {error}.',
  'moment.groupFenced': 'The group rejected {client}’s offset commit.',
  'moment.groupFenced.detail':
    'The commit did not come from a member of the group’s current generation. The response was {error}.',
  'moment.sendFailed':
    '{error, select, TransactionAbortedException {{Client}’s abort discarded a batch that had not been sent} other {A send() call by {client} failed}}.',
  'moment.sendFailed.detail':
    '{error, select, TransactionAbortedException {Its records never reached the broker. The callback of each send() received {error}} other {The producer reported {error} and does not retry}}.',

  'moment.prepared':
    'The {marker, select, COMMIT {commit} other {abort}} of {client}’s transaction waits for replication.',
  'moment.prepared.detail':
    '⟦The coordinator⟧ appended {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}} to its own log. Nothing is decided until the in-sync replicas of __transaction_state have it too.',
  'moment.decisionLost':
    '{marker, select, COMMIT {PrepareCommit} other {PrepareAbort}} was lost, so {client}’s transaction is open again.',
  'moment.decisionLost.detail':
    '⟦The new coordinator⟧ does not have that record, and loaded the state Ongoing.',
  'moment.decided':
    'The coordinator decided to {marker, select, COMMIT {commit} other {abort}} {client}’s transaction{cause, select, fence {, because {by} is taking over} timeout {, because it timed out} late {, because of a delayed EndTxn} admin {, at an administrator’s request} renewal {, to renew its epoch} other {}}.',
  'moment.decided.detail':
    '⟦The coordinator⟧ recorded {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}}, and writes the markers even if the producer dies.',
  'moment.marker': '{partition} received the {marker} marker of {client}’s transaction.',
  'moment.marker.detail':
    'The marker was written at offset {offset}. It ends the transaction only in this partition.',
  // The stored stories of earlier versions have `unblocks: true` even if no record was waiting.
  'moment.committed':
    '{isAlive, select, true {{subject} committed its transaction} other {The coordinator completed {client}’s commit}}{unblocks, select, records {, unblocking the LSO} other {}}.',
  'moment.committed.detail':
    '{markers, plural, =0 {No marker was needed outside Kafka’s internal topics, as for a transaction with only offsets.} one {The {marker} marker was written at offset {offset} of {partition}.} other {It has {marker} markers in # partitions.}}{markers, plural, =0 {} other { read_committed consumers receive committed records up to the LSO.}}',
  'moment.aborted':
    '{cause, select, abort {{subject} aborted its transaction} timeout {The transaction of {client} timed out and was aborted} fence {The coordinator aborted {client}’s transaction for {by}} other {The coordinator aborted {client}’s transaction}}{unblocks, select, records {, unblocking the LSO} other {}}.',
  'moment.aborted.detail':
    '{markers, plural, =0 {No marker was needed outside Kafka’s internal topics, as for a transaction with only offsets.} one {The {marker} marker was written at offset {offset} of {partition}.} other {It has {marker} markers in # partitions.}}{markers, plural, =0 {} other { read_committed consumers skip aborted records.}}',
  'moment.processed':
    '{readCount, plural, =1 {{subject} committed its output and its offsets together} other {The input was read {readCount, plural, =2 {twice} other {# times}} and its output committed once}}.',
  'moment.processed.detail':
    '{readCount, plural, =1 {One transaction contains both the output records and the offsets that were read in {topic}.} other {{subject} committed its output and its offsets in {topic} in one transaction. Earlier output was aborted, so read_committed consumers skip it.}}',
  'moment.endReported':
    '{cause, select, timeout {The transaction of {client} timed out and was aborted} commit {{subject} committed its transaction} other {{subject} aborted its transaction}}.',
  'moment.endReported.detail':
    'The remote coordinator reported its decision. The markers appear when the lab next reads the partitions.',
  'moment.endRepeated': 'The coordinator confirmed {client}’s {call}.',
  'moment.endRepeated.detail': 'It had no open transaction for this producer, so it wrote no further marker.',
  'moment.lateApplied': 'The delayed EndTxn ended a later transaction of {client}.',
  'moment.lateApplied.detail':
    'Unless both the broker and the client use TV2, consecutive transactions share an epoch, so the coordinator cannot distinguish their requests. No call of the producer ended this one.',
  'moment.lateIgnored': 'The delayed EndTxn from {client} changed nothing.',
  'moment.lateIgnored.detail':
    'The transaction had already been committed or aborted as this EndTxn requested, so no further marker was written.',
  'moment.lateRejected': 'The coordinator rejected the delayed EndTxn from {client}.',
  'moment.lateRejected.detail':
    'The EndTxn request {isEarlier, select, true {belongs to an earlier transaction and } other {}}returned {error}. No marker was written for it.',
  'moment.topicCount':
    'The transaction spans {topicCount, plural, =2 {the topics} other {# topics, including}} {firstTopic} and {secondTopic}.',
  'moment.unacknowledged':
    '{unacknowledged, plural, one {# record} other {# records}} had no ACK. {resends, select, true {It sends again from there, which duplicates any that were stored.} other {It continues after them, so any that were not stored stay missing.}}',
  'moment.unconfirmedCommit':
    'The last commit got no response. {unconfirmedCommit, select, resends {The new instance sends those records again, which duplicates them.} other {The new instance finds it in the log and continues after it, which a real program has to do itself.}}',
  'moment.newEpoch':
    '{cause, select, commit {Under TV2, the commit} abort {Under TV2, the abort} other {The decision}} raised the epoch to {newEpoch}.',
  'moment.indexFile':
    'In {partition}, the records began in an earlier segment, but their entry is in {indexFile}, with the marker.',

  'moment.request': '{api, select, Produce {write} WriteTxnMarkers {marker request} other {{api} request}}',
  'moment.response': '{api, select, Produce {ACK} other {{api} response}}',
  'moment.stepping':
    'Step by step is {scope, select, off {off} next {on for the next producer that sends} other {on for {client}}}.',
  'moment.stepping.detail':
    '{scope, select, off {Messages no longer wait.} id {Its messages wait until you deliver them, and so do its markers and the other instances of its transactional.id.} other {The messages of its writes wait until you deliver them.}}',
  'moment.sent':
    '{subject} sent {api, select, Produce {a write to {count, plural, one {{partition}} =20 {at least # partitions} other {# partitions}}} EndTxn {EndTxn to {marker, select, COMMIT {commit} other {abort}}} other {{api}}}.',
  'moment.sent.detail':
    '{api, select, InitProducerId {It requests a PID and an epoch.} AddPartitionsToTxn {This client uses the protocol from before TV2, so it adds each partition to its transaction before it writes there.} AddOffsetsToTxn {This client uses the protocol from before TV2, so it adds the group’s partition of __consumer_offsets before it sends offsets.} TxnOffsetCommit {It puts the consumer’s offsets into the transaction.} EndTxn {Only ⟦the coordinator⟧ decides the outcome.} Produce {The leader has not received it yet.} other {The broker has not received it yet.}}',
  'moment.resent':
    '{cause, select, requestLost {The {request} was lost, so {client} sent it again} responseLost {The {response} was lost, so {client} sent its {request} again} completed {The transaction is complete, and {client} sent its {request} again} timeout {{subject} timed out and sent its {request} again} noResponse {{subject} stopped waiting and sent its {request} again} other {{subject} sent its {request} again}}.',
  'moment.resent.detail':
    '{cause, select, completed {⟦The coordinator⟧ could not accept it until every marker was confirmed.} error {The earlier attempt returned a retriable error.} brokerDown {The broker went down before it had responded.} other {Without a response, a producer cannot distinguish a request that took effect from one that did not.}}',
  'moment.delivered':
    'The {request} {api, select, WriteTxnMarkers {for} other {from}} {client} reached the broker.',
  'moment.delivered.detail': 'It takes effect only when the broker handles it.',
  'moment.responded':
    '{receiver, select, gone {The {response} could no longer reach {api, select, WriteTxnMarkers {the coordinator} other {{client}}}} paused {The {response} reached {client}, which is paused} coordinator {A leader confirmed the {marker} {count, plural, one {marker} other {markers}} to the coordinator} other {{subject} received the {response}}}.',
  'moment.responded.detail':
    '{receiver, select, gone {The connection is closed. That does not undo the request.} paused {It reads the response when it resumes.} delayed {The broker had handled the request before the response was held.} coordinator {⟦The coordinator⟧ completes the transaction once every leader has responded.} other {{api, select, InitProducerId {It has a PID and an epoch, and its sequence numbers start at 0.} Produce {The send is complete, so the producer will not retry it.} EndTxn {The response confirms the decision. It does not depend on the markers.} TxnOffsetCommit {The offsets take effect only if the transaction commits.} other {It can now send to the partitions that it added.}}}}',
  'moment.messageLost':
    'The {phase, select, request {{request}} other {{response}}} {api, select, WriteTxnMarkers {for} other {{phase, select, request {from} other {to}}}} {client} was lost.',
  'moment.messageLost.detail':
    '{phase, select, request {The broker never handled it.} other {The broker had already handled the request.}} Its connection is closed, because TCP cannot skip a message.',
  'moment.gaveUp':
    '{subject} disconnected, but {decision, select, COMMIT {its commit is already decided} ABORT {its abort is already decided} other {{phase, select, request {its {request}} other {the {response}}} is still on its way}}.',
  'moment.gaveUp.detail':
    'A connection closes when the program ends, or when one of the client’s own timeouts expires.',
  'moment.outlived':
    '{subject} was killed, but its {api, select, WriteTxnMarkers {transaction will {marker, select, COMMIT {commit} other {be aborted}}} other {{request} is still on its way}}.',
  'moment.outlived.detail':
    '{api, select, WriteTxnMarkers {⟦The coordinator⟧ has written {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}}, and needs no producer to finish.} other {The broker handles a request whether or not its sender is alive.}}',
  'moment.overtook':
    '{Client} is {isDead, select, true {dead} other {fenced}}, but its {request} is still on its way.',
  'moment.overtook.detail':
    'It carries epoch {epoch}, and {by} has now received a newer one from ⟦the coordinator⟧.',
  'moment.commitSurvived': '{Client} is gone, but its transaction was committed.',
  'moment.commitSurvived.detail':
    '⟦The coordinator⟧ completed the commit before it gave {by} a new epoch. A takeover aborts only a transaction that is not decided.',
  'moment.assigned': 'The coordinator assigned epoch {epoch} to {client}.',
  'moment.assigned.detail':
    '⟦The coordinator⟧ recorded it for {transactionalId}, with the state Empty.{previous, select, none {} other { {previous} is fenced.}}',
  'moment.partitionAdded':
    'The coordinator added {count, plural, =0 {the group’s offsets} one {{partition}} =20 {at least # partitions} other {# partitions}} to {client}’s transaction.',
  'moment.partitionAdded.detail':
    '⟦The coordinator⟧ recorded Ongoing. Each partition in that record gets a marker when the transaction ends.',
  'moment.offsetsPending': 'The group coordinator stored {client}’s offsets as pending.',
  'moment.offsetsPending.detail':
    'Offset {offset} of {partition} takes effect when a COMMIT marker reaches __consumer_offsets.',
  'moment.concurrent':
    '{owner, select, caller {{subject} must wait until its transaction is complete} other {{owner, select, dead {{Client} is dead, but its} other {{Client}’s}} transaction will {marker, select, COMMIT {commit} other {be aborted}}, so {by} must wait}}.',
  'moment.concurrent.detail':
    '⟦The coordinator⟧ has written {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}}. {api} returns CONCURRENT_TRANSACTIONS until every marker is confirmed.',
  'moment.markersWritten':
    '{total, plural, one {{partition} has} other {{missing, plural, =0 {{total, plural, =2 {Both} other {All #}} partitions have} other {{count} of {total} partitions {count, plural, one {has} other {have}}}}}} the {marker} marker of {client}’s transaction.',
  'moment.markersWritten.detail':
    'The marker has epoch {epoch}. {missing, plural, =0 {Once the high watermark has passed the marker, the transaction no longer blocks the LSO.} other {It ends the transaction only in its own partition{marker, select, COMMIT {, so read_committed consumers can see a part of it} other {}}.}}',
  'moment.markerRepeated':
    '{hasEnded, select, true {{partition} received an unexpected {marker} marker} other {The {marker} marker was written again}}.',
  'moment.markerRepeated.detail':
    '{hasEnded, select, true {It ended the open transaction in this partition, although the coordinator had not decided that one.} other {It takes offset {offset} of {partition} and ends nothing, because this producer has no open transaction there.}}',
  'moment.markersResent':
    '{cause, select, loaded {The new coordinator sent the {marker} markers of {client}’s transaction} requestLost {The marker request was lost, so the coordinator sent it again} responseLost {The response was lost, so the coordinator sent its marker request again} other {The coordinator sent its marker request again}}.',
  'moment.markersResent.detail':
    '{cause, select, loaded {⟦It loaded {marker, select, COMMIT {PrepareCommit} other {PrepareAbort}}⟧ from __transaction_state, which does not record the markers that were written.} other {⟦The coordinator⟧ retries until the leader confirms the markers.}}',
  'moment.markersRejected': 'The marker request for {client}’s transaction returned an error.',
  'moment.markersRejected.detail':
    'The response was {error}.{errorCode, plural, =52 { The partition has already seen the epoch of a newer coordinator.} other {}}',
  'moment.completed':
    'The coordinator completed the {marker, select, COMMIT {commit} other {abort}} of {client}’s transaction.',
  'moment.completed.detail':
    '⟦The coordinator⟧ recorded {marker, select, COMMIT {CompleteCommit} other {CompleteAbort}}, so {transactionalId} can have a new transaction or a new instance.',
  'moment.endedBy':
    'The {endedBy, select, abort {abort} other {commit}} of that transaction had already raised the epoch.{endedBy, select, sameCommit { The request only repeated that commit, so no records were lost.} other {}}',
  'moment.staleEpoch':
    'The request had epoch {staleEpoch}, but {checker, select, partition {the partition had already seen ⟦epoch {currentEpoch}⟧ from this producer ID} other {⟦the current epoch was {currentEpoch}⟧}}.',

  'moment.broker':
    '{nodeId, select, only {The broker} all {Every broker} other {Broker {nodeId}}} {change, select, crashed {was killed} stopped {was stopped} paused {was paused} resumed {was resumed} other {started}}.',
  'moment.broker.detail':
    '{change, select, crashed {Without a clean shutdown, a broker recovers its logs when it starts.} stopped {The shutdown was clean.} paused {Connections stay open, but no requests are handled.} other {Requests from clients and other brokers are handled again.}}',
  'moment.leader':
    '{leader, plural, =-1 {{partition} has no leader} other {Broker {leader} became the leader of {partition}}}.',
  'moment.leader.detail':
    'The leader epoch is {leaderEpoch} and the ISR is [{isr}].{isUnclean, select, true { The election was unclean, so acknowledged records may be lost.} other {}}',
  'moment.isr': 'The ISR of {partition} became [{isr}].',
  'moment.isr.detail': 'If the leader accepts a write with acks=all, it waits for these replicas.',
  'moment.truncated': 'Broker {nodeId} truncated {partition} to match the leader.',
  'moment.truncated.detail':
    'Its LEO fell from {from} to {to}, because the leader’s log does not have those records at these offsets.',
  'moment.topicDeleted': 'The topic {topic} was deleted.',
  'moment.topicDeleted.detail':
    'Its records and markers are gone. A new topic with this name starts at offset 0.',
  'moment.rolled': '{partition} rolled a new segment at offset {offset}.',
  'moment.rolled.detail':
    'The previous file is closed. Later records and markers go to the new active segment, which is named after this offset.',
  'moment.compacted':
    'Compaction removed {count, plural, =0 {no records} one {# record} other {# records}} from {partition}.',
  'moment.compacted.detail':
    '{superseded, plural, =0 {} one {# record was replaced by a newer record with the same key. } other {# records were replaced by newer records with the same key. }}{aborted, plural, =0 {} one {# record was aborted. } other {# records were aborted. }}{keyless, plural, =0 {} one {# record had no key. } other {# records had no key. }}{tombstones, plural, =0 {} one {# tombstone had expired. } other {# tombstones had expired. }}{markers, plural, =0 {} one {# marker had expired. } other {# markers had expired. }}{count, plural, =0 {Compaction keeps the latest record of each key, and no key repeats below offset {offset}.} other {Offsets never change, so gaps remain.}}',
  'moment.tombstone': 'The tombstone at offset {tombstone} can be removed after {horizon}.',
  'moment.segmentsDeleted':
    'Retention deleted {count, plural, one {# segment} other {# segments}} of {partition}.',
  'moment.segmentsDeleted.detail':
    '{cause, select, time {The records were older than retention.ms} size {The log exceeded retention.bytes} other {The records were below the log start offset}}. Everything below offset {offset} is gone, whether or not it was consumed.',
  'moment.nothingCleaned': 'Nothing could be removed from {partition}.',
  'moment.nothingCleaned.detail': 'The broker applied the topic’s cleanup.policy.',
  'cleanup.compaction.logEnd':
    'Everything is already compacted. The cleaner also runs by itself, and needs new records in a closed segment: send some, then roll it.',
  'cleanup.compaction.activeSegment':
    'The active segment, from offset {limitOffset}, is never compacted. Press “Roll segment” to close it.',
  'cleanup.compaction.openTransaction':
    'Compaction stops before the segment at offset {limitOffset}, where an open transaction holds the LSO. Commit or abort it.',
  'cleanup.compaction.highWatermark':
    'Compaction stops before the segment at offset {limitOffset} until the followers have replicated its records and their markers.',
  'cleanup.compaction.minCompactionLag':
    'The segment at offset {limitOffset} has records newer than min.compaction.lag.ms. Wait, or lower it in “Edit topic”.',
  'cleanup.compaction.dirtyRatio':
    'The uncompacted share of the log is {ratio}, which does not exceed min.cleanable.dirty.ratio. Send more and roll, or lower it in “Edit topic”.',
  'cleanup.compaction.suspended':
    'Compaction is suspended while the log is being exported or truncated. Try again afterwards.',
  'cleanup.compaction.failed':
    'Compaction failed. Check the disk and the log in Inspect, then restart the broker.',
  'cleanup.retention.logEnd': 'The log has no records left to delete.',
  'cleanup.retention.withinRetention':
    'Retention deletes whole segments, and the oldest is not yet past retention.ms or retention.bytes. Change them or cleanup.policy in “Edit topic”.',
  'cleanup.retention.highWatermark':
    'Retention keeps the oldest segment until the high watermark has passed it.',
  'cleanup.retention.suspended':
    'Retention is suspended while the log is being exported or truncated. Try again afterwards.',
  'moment.routine':
    '{isCounted, select, true {{transactions, plural, =0 {{records, number} more records were stored in} one {# more transaction was committed to} other {# more transactions were committed to}} {topic}} other {The writes to {topic} continued}}.',
  'moment.routine.detail':
    '{isCounted, select, true {This step summarises the writes of {records, plural, one {# record} other {# records}}.} other {Only some requests of this period are recorded, so its writes are not counted.}}',

  'condition.brokerDown': 'No broker is running. Clients keep reconnecting.',
  'condition.noLeader':
    '{partition} has no leader. No replica in the ISR or ELR is running, so clients cannot write or read.',
  'condition.underMinIsr':
    'The ISR of {partition} is too small. It has {count, plural, one {# replica} other {# replicas}}, but min.insync.replicas is {minIsr}. The leader rejects acks=all writes, and the high watermark does not advance.',
  'condition.brokerPaused':
    'Broker {nodeId} is paused. The controller removes it from the ISR and elects new leaders when its session times out.',
  'condition.replicationHeld':
    'Replication is held. With acks=1 the leader still acknowledges; with acks=all the producer waits for any followers that are in the ISR. Followers leave the ISR after replica.lag.time.max.ms.',
  'condition.markerHeld':
    'A transaction marker is held. The outcome is decided, but the LSO cannot advance until the marker is written.',
  'condition.held':
    'The {api} {phase, select, request {request from} other {response to}} {client} is still held. A client stops waiting after request.timeout.ms.',
  'condition.overtaken':
    '{Client} sent another EndTxn, and the first is still held. Delivered during the next transaction, it can wrongly end that one under TV1. TV2 prevents this.',
  'condition.blocked':
    'The {isDecided, select, true {} other {open }}transaction of {client} blocks the LSO. read_committed consumers wait at offset {offset} of {partition}.',
  'condition.silentMember':
    '{isGone, select, true {{member} stopped without leaving the group} other {No heartbeats arrive from {member}}}, so {client} {partition, select, none {is assigned no partitions} other {cannot take over {partition}}} until the group removes {member} ({setting} = {timeoutMs}).{advice, select, close { Wait for that. Next time, close the consumer before its program ends.} restart { Wait for that, or restart {member} with the same group.instance.id.} other {}}',
  'condition.surplusMember':
    '{Client} receives nothing, because the group has {members, number} members, {topic} has {count, plural, one {# partition} other {# partitions}}, and each partition goes to one member. Add partitions and restart the members, or give {client} its own group.id.',
  'condition.startedAtEnd':
    '{Client} had no committed offset and started at the end of {partition}, as auto.offset.reset=latest does. Send a new record there, and commit it if it is in a transaction. To read the old ones, use a new group.id with auto.offset.reset=earliest (console consumer: --from-beginning; KafkaJS: fromBeginning: true).',
  'condition.missingTopic':
    '{Client} requested the topic {topic}, which does not exist. Create the topic, or correct its name and restart the consumer.',
  'condition.brokerAbsent':
    '{count, plural, one {Broker {nodeIds} is} other {Brokers {nodeIds} are}} not running. Other replicas in the ISR lead the partitions, and a broker rejoins the ISR once it has caught up.',
};
