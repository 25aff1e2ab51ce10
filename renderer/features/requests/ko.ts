import type { requestsEn } from './en.ts';

/** Korean text for the Requests area. */
export const requestsKo: Record<keyof typeof requestsEn, string> = {
  'area.requests': '요청',
  'requests.list': '요청과 응답',
  'requests.count': '요청 {count, number}건 중 {shown, number}건 표시(최신순)',
  'requests.pause': '목록 일시 정지',
  'requests.follow': '목록 자동 갱신',
  'requests.paused': '목록 일시 정지됨(요청은 계속 기록됩니다)',
  'requests.older': '이전 요청 보기',
  'requests.gap': '{client}의 요청 {count, number}건은 기록되지 않았습니다',
  'requests.gap.period': '{from} ~ {to}',
  'requests.gap.reason':
    '부하가 높을 때는 Produce와 Fetch 요청의 건수만 셉니다. 로그에는 빠짐없이 저장되며 트랜잭션, 거부된 쓰기, 장애 주입은 계속 기록됩니다.',
  'requests.empty': '아직 요청이 없습니다',
  'requests.empty.body': '샌드박스에서 프로듀서를 추가하거나 Kafka 클라이언트를 {bootstrap}에 연결하세요.',
  'requests.noMatch': '일치하는 요청이 없습니다',
  'requests.noMatch.body':
    '최근 요청만 검색할 수 있습니다. 키와 값은 대소문자를 구분해 검색하며, 압축된 배치는 제외됩니다.',

  'requests.clientIds': '클라이언트',
  'requests.apis': 'API 종류',
  'requests.topics': '토픽',
  'requests.all': '전체',
  'requests.search': '검색',
  'requests.search.hint': '이름, 오류, 키, 값',
  'requests.onlyErrors': '오류와 장애만',
  'requests.includeIdle': '하트비트, Metadata, 빈 Fetch 표시',
  'requests.clear': '필터 지우기',

  'requests.time': '시각',
  'requests.duration': '걸린 시간',
  'requests.request': '요청',
  'requests.response': '응답',
  'requests.outcome.responded': '성공',
  'requests.outcome.pending': '대기 중',
  'requests.outcome.acksZero': '응답 없음(acks=0)',
  'requests.outcome.noResponse': '응답 없음',
  'requests.fault':
    '장애: {action, select, error {오류 주입} other {{phase, select, request {요청} other {응답}} {action, select, hold {보류} delay {지연} other {유실}}}}',

  'requests.correlationId': 'Correlation ID',
  'requests.size': '크기',
  'requests.sizes': '요청 {request, number} B{response, plural, =-1 {} other {, 응답 # B}}',
  'requests.side': '요청 또는 응답',
  'requests.format': '표시 형식',
  'requests.fields': '필드',
  'requests.hex': '헥스 뷰',
  'requests.lostResponse': '브로커는 요청을 처리하고 이 응답을 만들었지만 클라이언트는 받지 못했습니다.',
  'requests.noFields': '이 버전의 메시지에는 필드가 없습니다.',
};
