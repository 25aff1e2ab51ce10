import type { sandboxEn } from './sandbox-en.ts';

/** Korean translations of `sandboxEn`. */
export const sandboxKo: { readonly [K in keyof typeof sandboxEn]: string } = {
  'workspace.demo': '데모',
  'workspace.scenario': '시나리오',
  'workspace.experiment': '실험',
  'workspace.sandbox': '자유 실습',
  'sandbox.dataFolder': '데이터 폴더: {directory}',
  'sandbox.allHidden': '모든 토픽이 숨겨져 있습니다',
  'sandbox.allHidden.body': '토픽 메뉴에서 표시할 토픽을 고르세요.',
  'sandbox.detached': '그 밖의 열린 트랜잭션',
  'sandbox.detached.earlierLaunch': 'Fencepost를 다시 시작하기 전부터 열려 있습니다.',
  'sandbox.detached.otherClient': '외부 클라이언트나 제거된 프로듀서가 열었습니다.',
  'reset.action': '실습 초기화',
  'reset.title': '실습을 초기화할까요?',
  'reset.warning': '실행 중인 작업을 모두 멈추고 다음 항목을 영구 삭제합니다.',
  'reset.topics': '모든 토픽과 레코드(외부 클라이언트가 쓴 것 포함)',
  'reset.clients': '모든 프로듀서 프로세스, transactional.id, 컨슈머 그룹, 커밋된 오프셋',
  'reset.history': '타임라인, 데모 실행 기록, 실험 결과',
  'reset.progress': '학습 진도도 삭제',
  'reset.kept': '설정, 내보낸 파일, 다른 폴더에서 연 로그는 그대로 유지됩니다.',
  'reset.confirm': '삭제하고 초기화',
  'markerCause.label': '원인',
  'markerCause.commit': '프로듀서가 커밋',
  'markerCause.abort': '프로듀서가 중단',
  'markerCause.fence': '같은 ID의 새 프로듀서에 의한 펜싱',
  'markerCause.timeout': '트랜잭션 타임아웃',
  'markerCause.admin': '관리 작업',
  'markerCause.unknown': '알 수 없음(로그 파일에는 저장되지 않음)',
  'processStatus.starting': '{process}의 프로듀서 초기화가 아직 끝나지 않았습니다.',
  'processStatus.dead': '{process:은/는} 종료되었습니다. 아무것도 보낼 수 없으므로 좀비가 되지 않습니다.',
  'processStatus.deadWithTransaction':
    '{process:은/는} 종료되었지만 트랜잭션은 아직 열려 있습니다. 타임아웃되거나 같은 transactional.id의 프로듀서가 시작되면 중단됩니다.',
  'processStatus.fatal':
    '{process:은/는} 치명적 오류(출력 참고)를 받아 더 이상 전송할 수 없습니다. 계속하려면 강제 종료한 뒤 재시작하세요.',
  'processStatus.timedOut':
    '코디네이터가 {process}의 트랜잭션을 타임아웃으로 중단하고 에포크를 올렸습니다. 이 트랜잭션은 더 이상 커밋할 수 없습니다.',
  'processStatus.zombie':
    '{process:은/는} 좀비입니다. 프로세스는 살아 있지만 새 프로듀서가 transactional.id를 넘겨받았습니다. 이전 에포크로 보내는 쓰기는 거부됩니다.',
  'processStatus.paused': '{process:은/는} 일시 정지되어 재개할 때까지 아무것도 보내지 않습니다.',
  'processStatus.pausedWithTransaction':
    '{process:은/는} 트랜잭션이 열린 채 일시 정지되었습니다. 타임아웃되거나 같은 ID의 새 프로듀서가 시작되기 전에 재개하면 커밋할 수 있습니다.',
  'processStatus.nonTransactional':
    '{process}에는 transactional.id가 없습니다. 레코드를 커밋할 필요가 없고 다른 프로듀서에 의해 펜싱되지도 않습니다.',
  'processStatus.mustAbort':
    '{process}의 작업이 실패했습니다. 새 트랜잭션을 시작하려면 현재 트랜잭션을 먼저 중단해야 합니다.',
  'processStatus.inTransaction':
    '{process}의 트랜잭션이 열려 있습니다. read_committed 컨슈머는 커밋된 뒤에야 레코드를 받습니다.',
  'processStatus.begunLocally':
    '{process:이/가} beginTransaction을 호출했습니다. 이 호출은 요청을 보내지 않으며, 첫 레코드를 보낼 때 코디네이터가 트랜잭션을 엽니다.',
  'processStatus.idle': '{process:은/는} 실행 중이며 열린 트랜잭션이 없습니다.',
};
