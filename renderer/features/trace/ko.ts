import type { traceEn } from './en.ts';

/** Korean text for the transaction trace. */
export const traceKo: Record<keyof typeof traceEn, string> = {
  'trace.process.started': '프로듀서 {process:이/가} 시작됩니다(OS 프로세스 {osPid}).',
  'trace.process.output': '{process}의 출력: {text}',
  'trace.process.paused': '프로세스 {process:이/가} 일시 정지되었습니다.',
  'trace.process.running': '프로세스 {process:이/가} 실행 중입니다.',
  'trace.process.fenced': '{process:이/가} 치명적 오류로 멈춥니다.',
  'trace.process.ended': '프로세스 {process:이/가} 종료되었습니다.',
  'trace.process.killed': '{process:이/가} {signal} 시그널로 강제 종료되었습니다.',
  'trace.requests.exchange':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, 에포크 {epoch}}}: {tookMs} ms 뒤에 응답했습니다.',
  'trace.requests.rejected':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, 에포크 {epoch}}}: 응답은 {code} {error}입니다.',
  'trace.requests.noResponse':
    '{api} v{version}, correlation ID {correlationId}{epoch, plural, =-1 {} other {, 에포크 {epoch}}}: 응답이 없었습니다.',
  'trace.coordinator.recorded':
    '코디네이터가 {state} 상태(프로듀서 ID {producerId}, 에포크 {epoch}, 파티션 {partitions, number}개)를 {topicPartition}의 오프셋 {offset}에 기록했습니다.',
  'trace.coordinator.rejected':
    '코디네이터가 {epoch, plural, =-1 {} other {에포크 {epoch}의 }}{api} 요청을 거부합니다{currentEpoch, plural, =-1 {} other {(상태 {state}, 현재 에포크 {currentEpoch})}}: {code} {error}.{code, plural, =90 { Produce와 구버전 요청에는 INVALID_PRODUCER_EPOCH로 바꿔 반환합니다.} other {}}',
  'trace.coordinator.offsets':
    '그룹 {group:이/가} {topicPartition}의 오프셋 {offset:을/를} 커밋합니다. {outcome, select, committed {COMMIT 마커로 반영되었습니다} aborted {ABORT 마커로 취소되었습니다} other {COMMIT 마커가 기록되면 반영됩니다}}.',
  'trace.partition.wrote':
    '{topicPartition}의 {span, plural, =0 {오프셋 {firstOffset}} other {오프셋 {firstOffset}~{lastOffset}}}에 레코드 {records, number}개를 기록했습니다(에포크 {epoch}).',
  'trace.partition.wroteNonTransactional':
    '{topicPartition}의 {span, plural, =0 {오프셋 {firstOffset}} other {오프셋 {firstOffset}~{lastOffset}}}에 레코드 {records, number}개를 트랜잭션 없이 기록했습니다.',
  'trace.partition.commitMarker':
    '{topicPartition}의 오프셋 {offset}에 COMMIT 마커가 기록되었습니다(에포크 {epoch}, 코디네이터 에포크 {coordinatorEpoch}).',
  'trace.partition.abortMarker':
    '{topicPartition}의 오프셋 {offset}에 ABORT 마커가 기록되었습니다(에포크 {epoch}, 코디네이터 에포크 {coordinatorEpoch}).',
  'trace.partition.rejected':
    '{topicPartition:이/가} 에포크가 {epoch}인 배치를 거부합니다: {code} {error}. 배치는 로그에 추가되지 않습니다.',
  'trace.partition.duplicate':
    '{topicPartition}에는 에포크 {epoch}, 시퀀스 {sequence}인 배치가 이미 있습니다. 배치는 로그에 추가되지 않습니다.',
  'trace.partition.abortedIndex':
    '{topicPartition}: 트랜잭션 인덱스에 오프셋 {firstOffset}~{lastOffset:이/가} 중단된 구간으로 기록되어 있습니다. 중단 직후의 LSO는 {lastStableOffset}입니다.',
  'trace.partition.noAbortedIndex':
    '{topicPartition}: 트랜잭션 인덱스{reason, select, missing {가 없습니다} truncated {가 잘려서 항목이 없습니다} other {에 항목이 없습니다}}. 인덱스 항목이 없으면 read_committed 컨슈머가 중단된 레코드를 건너뛰지 못합니다.',
  'trace.partition.producerState':
    '{topicPartition}: 오프셋 {snapshot}의 프로듀서 스냅샷에 에포크 {epoch}, 시퀀스 {lastSequence:이/가} 저장되어 있습니다. {openSince, plural, =-1 {열린 트랜잭션은 없습니다} other {트랜잭션은 오프셋 {openSince}부터 열려 있습니다}}.',
  'trace.consumer.committedReceives':
    '{topicPartition}: read_committed 컨슈머는 {span, plural, =0 {오프셋 {firstOffset}의} other {오프셋 {firstOffset}~{lastOffset} 중 이 트랜잭션의}} 레코드를 받습니다.',
  'trace.consumer.committedSkips':
    '{topicPartition}: read_committed 컨슈머는 {span, plural, =0 {오프셋 {firstOffset}의} other {오프셋 {firstOffset}~{lastOffset} 중 이 트랜잭션의}} 레코드를 받지 않습니다.',
  'trace.consumer.committedReceivesAborted':
    '{topicPartition}: 브로커가 트랜잭션 인덱스를 다시 만들기 전까지는 read_committed 컨슈머도 {span, plural, =0 {오프셋 {firstOffset}의} other {오프셋 {firstOffset}~{lastOffset} 중 이 트랜잭션의}} 중단된 레코드를 받습니다.',
  'trace.consumer.committedWaits':
    '{topicPartition}: read_committed 컨슈머는 LSO {lastStableOffset}에서 대기하며, LSO 이후의 레코드는 아직 받지 못합니다.',
  'trace.consumer.uncommittedReceives':
    '{topicPartition}: read_uncommitted 컨슈머는 {span, plural, =0 {오프셋 {firstOffset}의} other {오프셋 {firstOffset}~{lastOffset} 중 이 트랜잭션의}} 레코드를 받습니다.',
  'trace.consumer.belowLogStart':
    '{topicPartition}: 레코드가 로그 시작 오프셋 {logStartOffset}보다 앞이므로 더 이상 어떤 컨슈머도 읽을 수 없습니다.',
  'trace.consumer.aboveHighWatermark':
    '{topicPartition}: 체크포인트에 기록된 하이 워터마크는 {highWatermark}입니다. 오프셋이 이 값 이상인 레코드와 마커는 컨슈머가 아직 읽을 수 없습니다.',
  'trace.missing.notInSnapshot': '로그 파일에는 프로세스와 요청 정보가 없습니다.',
  'trace.missing.remote': '원격 클러스터의 프로세스와 요청은 기록되지 않습니다.',
  'trace.missing.unread':
    '{topicPartition} 파티션은 너무 크거나 오프라인이거나 읽기 권한이 없어 끝까지 검색하지 못했습니다.',
  'trace.missing.stateDenied':
    '__transaction_state 읽기 권한이 없어, 이미 끝난 트랜잭션에 어떤 파티션이 더 포함되었는지 알 수 없습니다.',
  'trace.missing.noProcess': '실습 프로듀서 프로세스가 쓴 레코드가 아닙니다.',
  'trace.missing.earlierProcess': 'Fencepost 재시작 전의 기록이어서 프로세스를 알 수 없습니다.',
  'trace.missing.earlierRequests': 'Fencepost를 다시 시작하기 전의 요청은 보관하지 않습니다.',
  'trace.missing.eventsEvicted': '오래된 이벤트여서 더 이상 보관하지 않습니다.',
  'trace.missing.framesEvicted':
    '요청 원본은 최근 32 MiB만 보관하므로 오래된 요청의 원본 데이터는 볼 수 없습니다.',
  'trace.missing.noTransactionState': '이 소스에는 __transaction_state가 없습니다.',
  'trace.missing.transactionStateCompacted':
    '이 트랜잭션에 대한 __transaction_state 레코드가 일부 또는 모두 컴팩션으로 사라졌습니다.',
  'trace.missing.startDeleted': '이 트랜잭션의 앞부분 레코드는 이미 삭제되었습니다(로그 시작 오프셋 이전).',
  'trace.missing.recordsDeleted':
    '마커만 남아 있습니다. 트랜잭션의 레코드는 삭제 또는 컴팩션되었거나 기록된 적이 없습니다.',
  'trace.missing.corrupt': '트랜잭션의 첫 레코드와 마커 사이의 일부 바이트가 손상되었습니다.',
  'trace.missing.auxiliaryFiles': '{topicPartition}: {files} 파일이 없어 일부 정보를 추적할 수 없습니다.',
  'trace.missing.partitions':
    '{topicPartition}{count, plural, =1 {} other { 등 파티션 #개}}: 코디네이터에는 등록되어 있지만 이 트랜잭션의 레코드나 마커가 없습니다.',
  'trace.missing.nonTransactional': '트랜잭션이 아닌 쓰기는 코디네이터를 거치지 않습니다.',
  'trace.missing.noTransactionYet': '이 상태 레코드는 특정 트랜잭션에 속하지 않습니다.',

  'traceView.title': '트랜잭션 추적',
  'traceView.back': '이전 화면으로 돌아가기',
  'traceView.refresh': '새로 고침',
  'traceView.subtitle': '{id, select, none {} other {{id}, }}PID {pid}, 에포크 {epoch}',
  'traceView.subtitleNonTransactional': '{partition}, 오프셋 {offset}',
  'traceView.events': '이벤트 목록(인과관계 순)',
  'traceView.column.process': '프로세스',
  'traceView.column.requests': '요청',
  'traceView.column.coordinator': '코디네이터',
  'traceView.column.partition': '파티션',
  'traceView.column.consumer': '컨슈머',
  'traceView.phase.start': '레코드 기록 전',
  'traceView.phase.write': '레코드 기록',
  'traceView.phase.end': '레코드 기록 후',
  'traceView.noTime': '이 이벤트의 발생 시각은 기록되지 않았습니다.',
  'traceView.times': '{count}회',
  'traceView.failed': '트랜잭션을 추적하지 못했습니다',
  'traceView.reading': '로그를 읽는 중',
  'traceView.cancelled': '추적을 취소했습니다',
  'traceView.cancelled.body': '변경된 데이터는 없습니다.',
  'traceView.empty': '추적할 데이터가 없습니다',
  'traceView.empty.body': '이 로그에는 해당 트랜잭션의 정보가 없습니다.',
  'traceView.export': '스냅샷 내보내기',
  'traceView.last': '마지막 발생 시각',
  'traceView.count': '발생 횟수',
  'traceView.process': '프로세스',
  'traceView.partition': '파티션',
  'traceView.causes': '원인',
  'traceView.effects': '결과',
  'traceView.bytes': '바이트',
  'traceView.noBytes': '이 이벤트에는 저장된 원본 바이트가 없습니다.',
  'traceView.bytes.frame': '{side, select, request {요청} other {응답}}(프레임 {frame})',
  'traceView.bytes.file': '{file}, 바이트 위치 {position}',
  'traceView.keys': '선택한 트랜잭션 추적',
};
