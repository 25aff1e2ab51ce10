import type { copyEn } from './en.ts';

/** Korean text for continuing from a log snapshot, and for the temporary lab. */
export const copyKo: Record<keyof typeof copyEn, string> = {
  'copy.action': '샌드박스에서 이어 하기',
  'copy.description':
    '로그 스냅샷 {name}의 임시 복사본으로 샌드박스를 시작합니다. 브로커는 1대이며 원본 파일은 바뀌지 않습니다.',
  'copy.fromEnd': '어느 단계를 선택했든 실행이 끝난 시점부터 이어 합니다.',
  'copy.fromStart': '첫 단계부터 반복하려면:',
  'copy.topics': '토픽(레코드, 마커, 커밋된 오프셋 포함):',
  'copy.clients': '클라이언트(재시작하기 전에는 실행되지 않음):',
  'copy.instances': '{name}(인스턴스 {count, number}개)',
  'copy.noClients': '스냅샷에 클라이언트 설정이 없습니다. 클라이언트는 직접 추가할 수 있습니다.',
  'copy.omittedClients':
    '클라이언트 {count}개는 토픽이 없거나, 설정이 잘못되었거나, 프로세스 수 제한을 넘어 제외합니다.',
  'copy.transactions':
    '진행 중인 트랜잭션의 타임아웃은 처음부터 다시 계산합니다. 트랜잭션은 타임아웃되거나 프로듀서를 재시작할 때까지 열려 있습니다. 주입한 장애는 복원하지 않습니다.',
  'copy.lab':
    '내 실습 환경의 토픽은 그대로 남고 언제든 돌아갈 수 있습니다. 실행 중인 클라이언트는 종료되고, 샌드박스 실행 기록은 저장되며, 열어 둔 파일은 닫힙니다.',
  'copy.replaces':
    '지금 사용 중인 임시 실습 환경을 삭제합니다. 여기서 작업한 내용은 먼저 저장하므로 소스 메뉴에서 다시 열 수 있습니다.',
  'copy.confirm': '복사본으로 이어 하기',
  'copy.impossible': '이 스냅샷은 샌드박스에서 이어 할 수 없습니다.',
  'copy.copying': '로그 복사 중',
  'copy.banner': '{name}의 임시 복사본',
  'copy.banner.hint':
    '내 실습 환경으로 돌아가거나 앱을 종료하면 작업 내용이 저장되어 소스 메뉴에 나타납니다.',
  'copy.showDescription': '설명',
  'copy.leave': '내 실습 환경으로 돌아가기',
  'copy.leave.confirm': '돌아가기',
  'copy.notSaved':
    '실행을 저장할 데이터 폴더가 없습니다. 이 임시 실습 환경에서 작업한 내용을 남기려면 먼저 내보내세요.',
};
