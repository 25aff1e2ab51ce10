import type { demoEn } from './en.ts';

const FENCING_RULE = 'Kafka는 이전 에포크가 붙은 쓰기를 거부하며, 이를 펜싱이라고 합니다.';

/** Korean text for the fencing demo. */
export const demoKo: Record<keyof typeof demoEn, string> = {
  'demo.headline.ready': '트랜잭션 도중에 프로듀서가 죽거나 멈춘다면?',
  'demo.headline.starting': '{producer}를 시작하는 중입니다…',
  'demo.headline.working': '{producer}가 요청을 보내는 중입니다…',
  'demo.headline.completing': '코디네이터가 마커를 쓰는 중입니다…',
  'demo.headline.polling': '클러스터의 상태를 조회하는 중입니다…',
  'demo.headline.idle': '{producer}가 실행 중이고, 열린 트랜잭션은 없습니다.',
  'demo.headline.open': '{producer}가 트랜잭션을 열어 둔 채 멈추면 어떻게 될까요?',
  'demo.headline.killed': '{producer}는 죽었지만 트랜잭션은 열려 있습니다.',
  'demo.headline.exited': '{producer}가 트랜잭션을 열어 둔 채 예기치 않게 종료되었습니다.',
  'demo.headline.paused': '{producer}는 멈췄지만 트랜잭션은 열려 있습니다.',
  'demo.headline.suspended': '{producer}가 작업을 끝내기 전에 일시 정지되었습니다.',
  'demo.headline.timedOut': '트랜잭션이 타임아웃으로 중단되었습니다.',
  'demo.headline.dead': '{producer}는 종료되었고, 열린 트랜잭션은 없습니다.',
  'demo.headline.restarted': '{producer}가 같은 ID로 재시작해 이전 에포크가 펜싱되었습니다.',
  'demo.headline.takenOver': 'B가 같은 transactional.id로 A를 대신합니다.',
  'demo.headline.committed': '{producer}가 중단된 주문과 남은 주문을 쓰고 커밋했습니다.',
  'demo.headline.zombie': '{producer}는 교체된 뒤에도 계속 실행되는 좀비입니다.',
  'demo.headline.rejected': '{producer}의 쓰기가 거부되어 로그에 기록되지 않았습니다.',
  'demo.headline.recovered': '복구가 끝났습니다. 모든 주문이 한 번만 커밋되었습니다.',
  'demo.headline.comparing': '서로 다른 transactional.id로 다시 실행하고 있습니다…',
  'demo.headline.compared': '펜싱이 없으면 좀비도 커밋에 성공합니다.',
  'demo.headline.notCompared': '펜싱 없이 실행하던 중에 오류가 발생했습니다.',
  'demo.headline.stuck': '{producer}가 작업을 끝내지 못했습니다.',
  'demo.headline.topicDeleted': '{topic} 토픽이 삭제되었습니다.',
  'demo.headline.idTaken': '다른 클라이언트가 트랜잭션 ID {transactionalId:을/를} 가져갔습니다.',
  'demo.headline.idExpired': '코디네이터에서 트랜잭션 ID {transactionalId:이/가} 삭제되었습니다.',
  'demo.sentence.intro':
    'A와 B는 한 주문 서비스의 인스턴스라서 같은 ID(transactional.id)를 씁니다. 둘 다 실제 OS 프로세스입니다. 주문은 트랜잭션으로 쓰며, 한 트랜잭션의 레코드는 모두 커밋되거나 모두 중단됩니다.',
  'demo.sentence.initializing':
    '코디네이터(브로커)는 시작하는 프로듀서에게 에포크(e)를 줍니다. 모든 쓰기에 이 번호가 붙습니다.',
  'demo.sentence.holdsEpoch': '{producer}의 PID는 {producerId}, 에포크는 {epoch}입니다.',
  'demo.sentence.newRun': '이번에는 새 transactional.id({transactionalId})를 쓰므로 PID도 새로 받습니다.',
  'demo.sentence.firstCommitRaisedEpoch':
    '첫 커밋으로 에포크가 {commitEpoch:으로/로} 올랐습니다. Kafka 4.0에 도입된 TV2에서는 커밋할 때마다 오르지만 TV1에서는 그대로입니다.',
  'demo.sentence.takeoverRaisedEpoch': `ID의 주인은 하나뿐이므로 코디네이터가 열린 트랜잭션을 중단하며 에포크를 {abortEpoch:으로/로} 올리고, 새 프로세스에는 {epoch:을/를} 발급했습니다. ${FENCING_RULE}`,
  'demo.sentence.initRaisedEpoch': `코디네이터가 에포크를 {epoch:으로/로} 올렸습니다. 같은 transactional.id로 프로듀서를 시작할 때마다 오릅니다. ${FENCING_RULE}`,
  'demo.sentence.timeoutRaisedEpoch': `코디네이터가 중단하면서 에포크를 {abortEpoch:으로/로} 올렸습니다. ${FENCING_RULE}`,
  'demo.sentence.earlierCommit': '이전 트랜잭션은 오프셋 {commitOffset}의 COMMIT 마커로 끝났습니다.',
  'demo.sentence.noMarker': '오프셋 {openFirst}–{openLast}의 레코드는 아직 커밋되지도 중단되지도 않았습니다.',
  'demo.sentence.consumerWaits':
    'read_committed 컨슈머는 커밋된 레코드만 받으므로 {partition}의 LSO(마지막 안정 오프셋)인 {lso}에서 기다립니다.',
  'demo.sentence.consumerContinued':
    'read_committed 컨슈머는 중단된 레코드를 건너뛰며, 이제 오프셋 {consumerPosition}부터 읽습니다.',
  'demo.sentence.endedBySignal':
    'OS 프로세스가 {exitSignal} 시그널을 받았습니다. Fencepost가 보낸 시그널은 아닙니다.',
  'demo.sentence.endedWithCode': 'OS 프로세스가 스스로 종료되었습니다(종료 코드 {exitCode}).',
  'demo.sentence.killAbortsNothing':
    '연결이 끊겼다고 트랜잭션이 중단되지는 않습니다. 프로듀서를 재시작하거나 타임아웃이 나야 중단됩니다.',
  'demo.sentence.pauseKeepsState':
    'GC가 길어질 때처럼 {producer}는 아무것도 보내지 못합니다. 죽은 듯 보이면 서비스는 새 인스턴스를 띄웁니다.',
  'demo.sentence.resumeToContinue': '{producer}는 재개될 때까지 아무것도 보내지 않습니다.',
  'demo.sentence.abortedByInit':
    'InitProducerId 요청을 받았을 때 트랜잭션이 열려 있었으므로 코디네이터가 오프셋 {abortOffset}에 ABORT 마커(에포크 {abortEpoch})를 썼습니다.',
  'demo.sentence.abortedByTimeout':
    'transaction.timeout.ms가 지나 코디네이터가 오프셋 {abortOffset}에 ABORT 마커(에포크 {abortEpoch})를 썼습니다.',
  'demo.sentence.restartToContinue': '{producer}를 재시작하면 같은 transactional.id로 이어서 진행합니다.',
  'demo.sentence.commitMarker':
    '오프셋 {commitOffset}에 마커가 기록되어 오프셋 {commitFirst}–{commitLast}의 레코드가 커밋되었습니다.',
  'demo.sentence.commitRaisedEpoch':
    '커밋 요청(EndTxn 버전 {endTxnVersion})으로 에포크가 {commitEpoch:으로/로} 올랐습니다.',
  'demo.sentence.commitKeptEpoch':
    '커밋 요청(EndTxn 버전 {endTxnVersion}) 뒤에도 에포크는 그대로 {commitEpoch}입니다.',
  'demo.sentence.staleEpoch':
    '현재 에포크는 {coordinatorEpoch}이지만 Kafka가 알려 주지 않으므로 {producer}는 다음 쓰기에도 에포크 {epoch:을/를} 붙입니다.',
  'demo.sentence.whyZombie':
    '죽은 프로듀서와 달리, 잠시 멈췄거나 느려진 프로듀서는 뒤늦게 이전 에포크로 요청을 보낼 수 있습니다.',
  'demo.sentence.whyNoZombie':
    '죽은 프로듀서는 더 보내지 못하지만, 잠시 멈췄던 프로듀서는 좀비로 깨어나 이전 에포크로 쓰기를 보낼 수 있습니다.',
  'demo.sentence.partitionRejection':
    '파티션 리더는 새 에포크를 로그에서 알아냅니다. {producer}의 ID로 에포크 {requiredEpoch:이/가} 이미 기록되어 있어 에포크 {rejectedEpoch:을/를} {rejectedError}({rejectedCode}) 오류로 거부했습니다.',
  'demo.sentence.partitionEpochLags':
    '현재 에포크 {coordinatorEpoch:은/는} 아직 이 로그에 기록되지 않았습니다.',
  'demo.sentence.rejection':
    '현재 에포크는 {requiredEpoch}인데 {producer}가 에포크 {rejectedEpoch:으로/로} {rejectedApi} 요청을 보내 {rejectedError}({rejectedCode}) 오류가 발생했습니다.',
  'demo.sentence.endTxnRejected':
    '이어서 보낸 EndTxn 요청도 {endTxnError}({endTxnCode}) 오류로 실패했습니다.',
  'demo.sentence.endTxnAccepted': '이어서 {producer:은/는} 트랜잭션을 중단했고, 이제 에포크는 {epoch}입니다.',
  'demo.sentence.sameSteps':
    '두 번 모두 A가 멈춘 사이 B가 작업을 대신했고, 깨어난 A는 남은 주문을 보냈습니다. 에포크는 transactional.id마다 따로 있으므로, ID가 다르면 B가 A를 펜싱하지 못하고 둘 다 커밋합니다.',
  'demo.sentence.comparisonError': '원인은 {comparisonException}입니다.',
  'demo.sentence.clientError':
    '클라이언트에서 {exception} 오류가 발생했습니다. {producer}를 강제 종료하고 재시작하면 새 에포크를 받습니다.',
  'demo.sentence.startOver': '처음부터 다시 하면 새 토픽과 transactional.id로 데모를 실행합니다.',
  'demo.action.start': '프로듀서 {producer} 시작',
  'demo.action.open': '{producer}로 트랜잭션 시작',
  'demo.action.kill': '{producer} 강제 종료',
  'demo.action.pause': '{producer} 일시 정지',
  'demo.action.resume': '{producer} 재개',
  'demo.action.restart': '{producer} 재시작',
  'demo.action.skipToTimeout': '타임아웃까지 건너뛰기',
  'demo.action.commit': '{producer}로 쓰고 커밋',
  'demo.action.send': '{producer}로 전송',
  'demo.action.compare': '펜싱 없이 실행',
  'demo.title': '펜싱 데모',
  'demo.preparing': '데모를 준비하는 중입니다',
  'demo.stepper': '데모 단계',
  'demo.actions': '다음 단계',
  'demo.step.idle': '{producer} 준비',
  'demo.step.open': '{producer} 쓰기',
  'demo.step.exited': '{producer} 종료',
  'demo.step.killed': '{producer} 강제 종료',
  'demo.step.paused': '{producer} 일시 정지',
  'demo.step.timedOut': '타임아웃',
  'demo.step.restarted': '{producer} 재시작',
  'demo.step.takenOver': 'B로 교체',
  'demo.step.committed': '{producer} 커밋',
  'demo.step.zombie': '좀비가 된 {producer}',
  'demo.step.rejected': '쓰기 거부',
  'demo.step.recovered': '복구 완료',
  'demo.step.compared': '펜싱이 없다면',
  'demo.step.interrupted': '데모 진행 불가',
  'demo.step.choice': '강제 종료(3단계) 또는 일시 정지(6단계)',
  'demo.step.outcome': '결과',
  'demo.inProgress': '진행 중',
  'demo.inspectRejection': '{situation, select, compared {첫 실행에서 } other {}}거부된 이유 보기',
  'demo.firstCoordinator': '코디네이터(첫 실행)',
  'demo.inspectMarker': 'ABORT 마커 보기',
  'demo.try.kill': 'A 강제 종료해 보기',
  'demo.try.pause': 'A 일시 정지해 보기',
  'demo.killKey': 'B 키',
  'demo.recipes': '이어서 해 볼 실습',
  'demo.forward': '{step}단계로 이동',
  'demo.more': '다른 동작',
  'demo.startOver': '처음부터 다시 하기',
  'demo.present': '발표 모드',
  'demo.switch.title': 'transaction.version {version:으로/로} 데모를 다시 시작할까요?',
  'demo.switch.body':
    '트랜잭션 프로토콜을 바꾸면 데모가 처음부터 다시 시작됩니다. 이번 실행의 프로듀서와 레코드는 삭제됩니다.',
  'demo.switch.confirm': '바꾸고 다시 시작',
  'demo.noCoordinatorState':
    '프로듀서 A를 시작하기 전에는 코디네이터에 이 transactional.id의 상태가 없습니다.',
  'demo.question': '브로커는 {producer}의 배치를 어떻게 처리할까요?',
  'demo.question.append': '배치를 로그에 추가한다',
  'demo.question.appendAbort': '배치를 추가한 뒤 트랜잭션을 중단한다',
  'demo.question.47': '거부한다: INVALID_PRODUCER_EPOCH (47)',
  'demo.question.90': '거부한다: PRODUCER_FENCED (90)',
  'demo.question.correct': '정답입니다.',
  'demo.question.incorrect':
    '{rejectedApi} 요청이 오류 코드 {rejectedCode:으로/로} 거부되었습니다. 에포크가 낮으면 파티션 리더는 INVALID_PRODUCER_EPOCH(47)를, 트랜잭션 코디네이터는 PRODUCER_FENCED(90)를 반환합니다.',
};
