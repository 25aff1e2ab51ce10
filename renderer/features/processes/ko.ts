import type { processesEn } from './en.ts';

/** Korean text for producer processes and rejected writes. */
export const processesKo: Record<keyof typeof processesEn, string> = {
  'rejection.title': '쓰기가 거부된 이유',
  'rejection.loadFailed': '거부된 쓰기를 불러오지 못했습니다. 다시 선택하면 재시도합니다.',
  'rejection.injected':
    '장애 주입으로 반환된 오류입니다. 브로커는 이 배치를 검사하지도 기록하지도 않았습니다.',
  'rejection.acksZero':
    '클라이언트는 이 오류를 받지 못했습니다. acks=0이면 브로커는 응답 없이 연결을 닫습니다.',
  'rejection.responseDropped': '클라이언트는 이 오류를 받지 못했습니다. 장애 주입으로 응답이 유실되었습니다.',
  'rejection.responseReplaced': '장애 주입으로 응답이 바뀌었습니다. 클라이언트가 받은 코드: {error}',
  'rejection.checks': '브로커가 실행한 검사(실행 순서)',
  'rejection.passed': '(통과)',
  'rejection.failed': '(실패)',
  'rejection.failedCheck': '실패한 검사: {check}',
  'rejection.coordinatorResult': '코디네이터는 이 결과를 클라이언트가 아니라 파티션 리더에 반환합니다.',
  'rejection.fencedRequests': '이 에포크의 요청에 반환된 펜싱 오류',
  'rejection.fencingCodes':
    '이전 에포크로 보낸 Produce 요청은 INVALID_PRODUCER_EPOCH로 거부됩니다. 코디네이터에 보낸 요청은 API v2 이상(InitProducerId는 v4 이상)이면 PRODUCER_FENCED로, 그 미만이면 INVALID_PRODUCER_EPOCH로 거부됩니다.',
  'rejection.inPartition': '이 파티션에서 최근 거부된 쓰기',
  'rejection.withoutLane': '존재하지 않는 파티션이나 내부 토픽에 보냈다가 거부된 쓰기 요청',
  'rejection.check.requestFraming': '요청에 담긴 배치의 구조가 올바른 형식이어야 함',
  'rejection.check.transactionalId': 'transactional.id가 있어야 함',
  'rejection.check.partitionExists': '파티션이 존재해야 함',
  'rejection.check.batchFormat': '파티션당 배치는 1개이고 v2 형식이어야 함',
  'rejection.check.topicWritable': '클라이언트가 쓸 수 있는 토픽이어야 함',
  'rejection.check.acks': 'acks는 0, 1, -1(all) 중 하나여야 함',
  'rejection.check.singleProducer': '요청에 담긴 트랜잭션 배치의 PID와 에포크가 모두 같아야 함',
  'rejection.check.epochBeforeVerification': '프로듀서 에포크가 파티션에 이 PID로 저장된 값 이상이어야 함',
  'rejection.check.coordinatorVerify': '파티션이 트랜잭션에 속하는지 코디네이터가 확인해야 함',
  'rejection.check.coordinatorAdd': '코디네이터가 프로듀서의 에포크를 확인하고 파티션을 추가해야 함',
  'rejection.check.leader': '요청을 받은 브로커가 파티션의 리더여야 함',
  'rejection.check.minIsr': 'acks=all이면 ISR 크기가 min.insync.replicas 이상이어야 함',
  'rejection.check.baseOffset': '배치의 베이스 오프셋이 0이어야 함',
  'rejection.check.batchSize': '배치가 max.message.bytes 이하여야 함',
  'rejection.check.headerSize': '배치 헤더가 완전해야 함',
  'rejection.check.crc': '배치의 CRC-32C가 데이터와 일치해야 함',
  'rejection.check.records': '레코드가 토픽 설정에 맞고 유효해야 함',
  'rejection.check.segmentSize': '배치가 segment.bytes 이하여야 함',
  'rejection.check.duplicate': '최근에 저장한 배치와 중복되지 않아야 함',
  'rejection.check.producerEpoch': '기록 시점에 프로듀서 에포크가 파티션에 이 PID로 저장된 값 이상이어야 함',
  'rejection.check.transactionVerified':
    '트랜잭션 검증이 켜져 있으면 파티션이 진행 중인 트랜잭션에 속해야 함',
  'rejection.check.sequence': '시퀀스 번호가 직전 배치에 이어져야 함',
  'rejection.check.noOpenTransaction': '트랜잭션 진행 중에는 트랜잭션 배치만 허용됨',
  'rejection.check.append': '로그에 쓸 수 있어야 함',
  'rejection.check.faultInjection': '주입된 장애 때문에 브로커가 배치를 검증하지 않고 거부함',

  'process.epoch': '에포크 {epoch}',
  'process.currentEpoch': '현재 에포크 {epoch}',
  'process.epoch.current': '프로듀서의 에포크가 현재 에포크와 같음',
  'process.epoch.stale': '프로듀서의 에포크가 현재 에포크와 다름',
  'process.outcome.committed': '마지막 트랜잭션 커밋됨',
  'process.outcome.aborted': '마지막 트랜잭션 중단됨',
  'process.pid': 'PID {pid}',
  'process.osProcess': 'OS 프로세스 {osPid}',
  'process.exitCode': '종료 코드 {code}',
  'process.exitSignal': '{signal:으로/로} 종료',
  'process.output': '{id}의 출력({topic})',
  'process.noValue': '–',
  'process.transactionOpen': '트랜잭션 열림',
  'process.pausesByPipe':
    '이 운영 체제는 SIGSTOP을 지원하지 않아 이벤트 루프를 블로킹하는 방식으로 일시 정지합니다',
  'process.pause': '일시 정지',
  'process.resume': '재개',
  'process.kill': '강제 종료',
  'process.begin': '트랜잭션 시작',
  'process.send': '전송',
  'process.commit': '커밋',
  'process.abort': '중단',
  'process.flush': '플러시',
  'process.killInTransaction': '다음 트랜잭션 도중 강제 종료',
  'process.startSecondInstance': '같은 ID의 새 프로듀서',
  'process.restart': '재시작',
  'process.dismiss': '제거',

  'timeout.remaining': '{seconds}초 뒤 타임아웃',
  'timeout.overdue': '타임아웃, 중단 대기 중',
  'timeout.hint':
    'transaction.timeout.ms가 지나면 코디네이터가 트랜잭션을 중단합니다. 만료 여부는 주기적으로 검사합니다. Kafka의 기본 타임아웃은 1분입니다.',
  'timeout.skip': '타임아웃까지 건너뛰기',
  'timeout.skipHint':
    '코디네이터가 이 트랜잭션만 지금 타임아웃으로 처리합니다. 멈춘 프로세서의 세션이 먼저 끝난다면 그 세션부터 만료됩니다. 시계, 클라이언트의 타이머, 다른 트랜잭션에는 영향이 없습니다.',

  'workspace.demo': '데모',
  'workspace.scenario': '시나리오',
  'workspace.sandbox': '샌드박스',

  'processStatus.starting': '{process}의 프로듀서 초기화가 아직 끝나지 않았습니다.',
  'processStatus.dead':
    '{process:은/는} 종료되었습니다. 종료된 프로세스는 요청을 보낼 수 없으므로 좀비 프로듀서가 되지 않습니다.',
  'processStatus.deadWithTransaction':
    '{process:은/는} 종료되었지만 트랜잭션은 아직 열려 있습니다. 타임아웃되거나 같은 transactional.id의 프로듀서가 시작되면 중단됩니다.',
  'processStatus.fatal':
    '{process:은/는} 치명적 오류(출력 참고)를 받아 더 이상 전송할 수 없습니다. 계속하려면 강제 종료한 뒤 재시작하세요.',
  'processStatus.timedOut':
    '코디네이터가 {process}의 트랜잭션을 타임아웃으로 중단하고 에포크를 올렸습니다. 이 트랜잭션은 더 이상 커밋할 수 없습니다.',
  'processStatus.zombie':
    '{process:은/는} 좀비입니다. 프로세스는 살아 있지만 새 프로듀서가 transactional.id를 넘겨받았습니다. 코디네이터는 이전 에포크의 요청을 거부합니다.',
  'processStatus.paused': '{process:은/는} 일시 정지되어 재개할 때까지 아무것도 보내지 않습니다.',
  'processStatus.pausedWithTransaction':
    '{process:은/는} 트랜잭션이 열린 채 일시 정지되었습니다. 트랜잭션이 타임아웃되지 않았고 같은 ID의 새 프로듀서도 없다면 재개한 뒤 커밋할 수 있습니다.',
  'processStatus.nonTransactional':
    '{process}에는 transactional.id가 없습니다. 레코드를 커밋할 필요가 없고 다른 프로듀서에게 펜싱되지도 않습니다.',
  'processStatus.mustAbort':
    '{process}의 작업이 실패했습니다. 새 트랜잭션을 시작하려면 현재 트랜잭션을 먼저 중단해야 합니다.',
  'processStatus.inTransaction':
    '{process}의 트랜잭션이 열려 있습니다. read_committed 컨슈머는 커밋된 뒤에야 레코드를 받습니다.',
  'processStatus.begunLocally':
    '{process:이/가} beginTransaction을 호출했습니다. 이 호출은 요청을 보내지 않으며, 첫 레코드를 보낼 때 코디네이터가 트랜잭션을 엽니다.',
  'processStatus.idle': '{process:은/는} 실행 중이며 열린 트랜잭션이 없습니다.',

  'writes.readOnly': '읽기 전용 연결입니다',
  'writes.readOnly.body':
    '데모와 샌드박스는 클러스터에 토픽을 만들고 프로듀서를 실행합니다. 로그, 트랜잭션, 그룹 조회와 진단은 쓰기를 허용하지 않아도 사용할 수 있습니다.',
  'writes.enable': '쓰기 허용…',
  'writes.title': '이 클러스터에 쓰기를 허용할까요?',
  'writes.creates':
    '데모와 샌드박스는 토픽, 그룹, transactional.id를 만들며, 이름에는 기본적으로 “{prefix}” 접두사가 붙습니다. 토픽에는 클러스터의 기본 복제 팩터를 적용합니다.',
  'writes.deletes':
    'Fencepost는 자신이 만든 토픽만 삭제합니다. 데모 토픽은 쓰기 허용을 끄거나 연결을 끊을 때 삭제되고, 샌드박스 토픽은 사용자가 삭제하거나 실습을 초기화할 때까지 남습니다. 다른 클라이언트가 데모 토픽에 레코드를 썼다면 그 토픽은 삭제하지 않습니다. 샌드박스 토픽을 삭제하면 다른 클라이언트가 쓴 레코드도 함께 삭제됩니다.',
  'writes.warns':
    '다른 애플리케이션의 토픽에 쓰거나, 프로듀서를 펜싱하거나, 트랜잭션을 중단할 때는 먼저 사용자에게 확인을 요청합니다.',
  'writes.confirm': '쓰기 허용',
  'writes.accept': '이 작업이 클러스터의 다른 애플리케이션에 영향을 줄 수 있음을 이해했습니다',
  'writes.reset.topics': 'Fencepost가 {bootstrap}에 만든 토픽(다른 토픽과 내장 브로커는 그대로 유지)',
  'writes.reset.clients': '원격 클러스터에 연결한 실습 클라이언트와 그 클라이언트가 만든 컨슈머 그룹',
  'remoteLab.stale': '클러스터 상태 갱신을 마치지 못했습니다. 일부 값은 최신이 아닐 수 있습니다.',
  'remoteLab.leftovers': '{bootstrap} 클러스터의 정리가 끝나지 않았습니다',
  'remoteLab.leftovers.body':
    '{topicCount, plural, =0 {} other {데모 토픽({topics})이 남아 있습니다. 직접 삭제하거나 그 클러스터에서 데모를 다시 실행하면 정리됩니다. }}{idCount, plural, =0 {} other {{ids}의 트랜잭션은 타임아웃될 때까지 열려 있습니다.}}',
  'remoteLab.keptTopic': '데모 토픽({topic})을 삭제하지 않았습니다',
  'remoteLab.keptTopic.body':
    '다른 클라이언트나 이전 버전의 데모가 쓴 레코드가 있습니다. kafka-topics.sh로 직접 삭제할 때까지 {bootstrap} 클러스터에 남습니다.',
  'remoteLab.noControl': '원격 클러스터의 브로커는 중지할 수 없습니다.',
  'remoteLab.foreignTopic': '이 실습에서 만든 토픽만 변경할 수 있습니다.',
  'remoteLab.noFaults': '장애 주입은 내장 브로커에서만 쓸 수 있습니다.',
  'remoteLab.noSkip': '원격 클러스터의 타이머는 앞당길 수 없습니다.',
  'remoteLab.noSequence': '원격 클러스터에서는 시퀀스 다이어그램을 그릴 수 없습니다',
  'remoteLab.noEvents': '요청 내역과 브로커의 검증 과정은 내장 브로커를 사용할 때만 볼 수 있습니다.',
  'remoteLab.status.empty':
    '레코드는 원격 클러스터에 기록됩니다. 다른 애플리케이션의 토픽은 로그 화면에서 볼 수 있습니다.',
};
