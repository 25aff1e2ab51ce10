import type { rerunDialogEn } from './en.ts';

/** Korean text of the Run again dialog. */
export const rerunDialogKo: Record<keyof typeof rerunDialogEn, string> = {
  'rerunDialog.action': '다시 실행',
  'rerunDialog.hint': '이 실행의 단계를 실제 프로세스로 반복합니다',
  'rerunDialog.title': '다시 실행: {title}',
  'rerunDialog.description':
    '{isTemporary, select, true {지금 쓰는 임시 실습 환경을 지우고, } other {}}비어 있는 임시 실습 환경{count, plural, =1 {} other {(브로커 #대)}}에서 실행합니다. {savesRuns, select, true {현재 실행은 먼저 저장되고, 실행 중인 클라이언트는 종료됩니다.} other {실행 중인 클라이언트는 종료됩니다. 이 실습 환경은 실행을 저장하지 않으니 필요하면 먼저 내보내세요.}} 내 실습 환경의 토픽은 그대로 남고 언제든 돌아갈 수 있습니다.',
  'rerunDialog.steps': '단계',
  'rerunDialog.outcome': '당시 결과',
  'rerunDialog.setup': '준비',
  'rerunDialog.setup.hint': '실행을 시작할 때 이미 있던 토픽이나 클라이언트를 만드는 단계입니다.',
  'rerunDialog.leftOut': '{number}단계를 해제해서 함께 제외됨',
  'rerunDialog.omissions': '반복하지 않는 것',
  'rerunDialog.unplayed':
    '실험의 {number}단계부터는 아직 실행하지 않아 목록에 없습니다. 전체를 반복하려면 소스 메뉴에서 원래 실행을 여세요.',
  'rerunDialog.changes': '변경: {changes}',
  'rerunDialog.kill':
    '“{moment}” 행의 마지막 시점에서 {process:을/를} 강제 종료하기 직전에 멈춥니다. 재시작한 {process:은/는} {resends, select, true {확인받지 못한 레코드를} other {중단된 레코드만}} 다시 보냅니다.',
  'rerunDialog.firstStop': '처음 멈출 단계',
  'rerunDialog.stopsHere': '여기서 멈춤',
  'rerunDialog.noStop': '끝까지 실행',
  'rerunDialog.start': '시작',
  'rerunDialog.failed': '다시 실행하지 못했습니다.',
};
