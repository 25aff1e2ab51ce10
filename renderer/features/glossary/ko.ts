import type { glossaryEn } from './en.ts';

/** Korean text of the glossary. */
export const glossaryKo: Record<keyof typeof glossaryEn, string> = {
  'glossary.title': '용어집',
  'glossary.hint': '모든 용어',
  'glossary.definitions': '정의',
  'glossary.claims': '강의에 나오는 설명',
  'glossary.statement':
    '{status, select, true {맞는 설명} false {틀린 설명} outdated {옛 버전 기준의 설명} other {부하에 따라 달라지는 설명}}({claim} 참고)',
  'glossary.filter': '용어, 설정, 예외 찾기',
  'glossary.scope': '{scope, select, producer {프로듀서} consumer {컨슈머} topic {토픽} other {브로커}} 설정',
  'glossary.default': '기본값 {value}',
  'glossary.api': '요청, API 키 {key}',
  'glossary.api.fields': '요청 필드: {request}. 응답 필드: {response}.',
  'glossary.state': '{owner, select, transaction {트랜잭션} other {클래식 컨슈머 그룹}} 상태',
  'glossary.state.transaction':
    '{name, select, PrepareCommit {코디네이터가 커밋 결정을 저장하고 COMMIT 마커를 쓰는 중입니다. 이제 프로듀서가 죽어도 커밋은 완료됩니다. } PrepareAbort {코디네이터가 중단 결정을 저장하고 ABORT 마커를 쓰는 중입니다. } CompleteCommit {트랜잭션의 모든 파티션에 COMMIT 마커가 기록되었습니다. } CompleteAbort {트랜잭션의 모든 파티션에 ABORT 마커가 기록되었습니다. } Ongoing {트랜잭션이 열려 있고, 결과는 아직 정해지지 않았습니다. } Empty {프로듀서가 초기화되었고, 그 뒤로 트랜잭션에 파티션을 추가한 적이 없습니다. } Dead {transactional.id가 오래 쓰이지 않아 만료되었고, 코디네이터가 삭제하는 중입니다. } PrepareEpochFence {타임아웃이나 새 프로듀서 때문에, 코디네이터가 진행 중인 트랜잭션을 중단하려고 에포크를 올리는 중입니다. 로그에는 기록되지 않는 상태입니다. } other {}}',
  'glossary.state.group':
    '{name, select, Empty {그룹에 멤버가 없습니다. 커밋된 오프셋은 남아 있을 수 있습니다. } PreparingRebalance {리밸런스가 시작되어, 코디네이터가 멤버들의 재참여를 기다립니다. } CompletingRebalance {멤버들이 참여를 마치고 그룹 리더의 파티션 할당을 기다립니다. } Stable {모든 멤버가 할당을 받았고, 진행 중인 리밸런스가 없습니다. } Dead {그룹이 삭제되거나 만료되어 코디네이터에 더 이상 없습니다. } other {}}',
  'glossary.state.previous': '{previous} 다음에 올 수 있는 상태입니다.',
  'glossary.timeout':
    '호출이나 전송이 max.block.ms, delivery.timeout.ms 같은 제한 시간을 넘겼습니다. 작업은 뒤늦게 반영될 수도 있습니다.',
  'glossary.lessons': '레슨:',
  'glossary.diagnose': '진단에서 원인 찾기',
};
