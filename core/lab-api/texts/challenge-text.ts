/** The names and effects of moves, and the anomalies, shared by the window and exported replays. */
import type { AnomalyView } from '../views/challenge-views.ts';

const en = {
  'challenge.move.deliver': 'Deliver',
  'challenge.move.lose-request': 'Lose the request',
  'challenge.move.lose-response': 'Lose the response',
  'challenge.move.retriable-error': 'Return an error',
  'challenge.move.delay-request': 'Hold the request',
  'challenge.move.kill': 'Kill the process',
  'challenge.move.zombie': 'Pause the process',
  'challenge.move.rebalance': 'Start instance B',
  'challenge.move.lose-leader': 'Kill the leader',
  'challenge.move.network-partition': 'Isolate, then kill',
  'challenge.move.pause-broker': 'Pause the leader',
  'challenge.move.release': 'Release',
  'challenge.move.resume': 'Resume A',
  'challenge.effect.deliver': 'The broker receives the request and handles it as usual.',
  'challenge.effect.lose-request': 'The request never reaches the broker.',
  'challenge.effect.lose-response': 'The broker handles the request, but its response (ACK) never arrives.',
  'challenge.effect.retriable-error':
    'The broker stores nothing and returns an error. The connection stays open.',
  'challenge.effect.delay-request':
    'The request stays in the network until it is released. Meanwhile the client times out.',
  'challenge.effect.kill': 'The process dies before the request leaves its machine, and then restarts.',
  'challenge.effect.zombie': 'A stops before the request leaves its machine. Instance B starts in its place.',
  'challenge.effect.rebalance':
    'Instance B starts beside A, which is healthy. Then the request is delivered.',
  'challenge.effect.network-partition':
    'The followers cannot copy the record and leave the ISR. The leader responds and dies for good. A follower replaces it, by an unclean election if necessary.',
  'challenge.effect.lose-leader':
    'The leader handles the request, and dies before a follower has copied the record.',
  'challenge.effect.pause-broker':
    'The leader handles the request and stalls before replicating it. It resumes after a new leader is elected.',
  'challenge.effect.release': 'The held request reaches the broker now.',
  'challenge.effect.resume': 'A continues where it stopped, and its request reaches the broker.',
  'challenge.anomaly.duplicate': '{value} is duplicated, at offsets {offsets}.',
  'challenge.anomaly.lost': '{value} is missing from the output.',
  'challenge.anomaly.reordered': '{value} was overtaken by a later record (offsets {offsets}).',
  'challenge.anomaly.aborted-read': '{value} must not be visible, but is committed at offset {offsets}.',
} as const;

const ko: Record<keyof typeof en, string> = {
  'challenge.move.deliver': '전달',
  'challenge.move.lose-request': '요청 유실',
  'challenge.move.lose-response': '응답 유실',
  'challenge.move.retriable-error': '오류 응답',
  'challenge.move.delay-request': '요청 보류',
  'challenge.move.kill': '프로세스 강제 종료',
  'challenge.move.zombie': '프로세스 일시 정지',
  'challenge.move.rebalance': '인스턴스 B 추가',
  'challenge.move.lose-leader': '리더 강제 종료',
  'challenge.move.network-partition': '리더 고립 후 종료',
  'challenge.move.pause-broker': '리더 일시 정지',
  'challenge.move.release': '보류 해제',
  'challenge.move.resume': 'A 재개',
  'challenge.effect.deliver': '브로커가 요청을 받아 평소대로 처리합니다.',
  'challenge.effect.lose-request': '요청이 브로커에 도착하지 않습니다.',
  'challenge.effect.lose-response': '브로커는 요청을 처리하지만 응답(ACK)이 돌아오지 않습니다.',
  'challenge.effect.retriable-error': '브로커가 아무것도 저장하지 않고 오류로 응답합니다. 연결은 유지됩니다.',
  'challenge.effect.delay-request':
    '보류를 해제할 때까지 요청이 네트워크에 머뭅니다. 그동안 클라이언트에서는 타임아웃이 납니다.',
  'challenge.effect.kill': '요청이 나가기 직전에 프로세스가 죽었다가 재시작됩니다.',
  'challenge.effect.zombie': '요청이 나가기 직전에 A가 멈춥니다. 대신 인스턴스 B가 시작됩니다.',
  'challenge.effect.rebalance':
    'A가 정상 실행 중일 때 인스턴스 B를 추가로 시작합니다. 그다음 요청이 전달됩니다.',
  'challenge.effect.network-partition':
    '팔로워가 레코드를 복제하지 못해 ISR에서 빠집니다. 리더는 응답을 보낸 뒤 죽고 다시 시작되지 않습니다. 필요하면 언클린 리더 선출로 팔로워가 리더가 됩니다.',
  'challenge.effect.lose-leader':
    '리더가 요청을 처리한 직후 죽습니다. 팔로워는 아직 레코드를 복제하지 못한 상태입니다.',
  'challenge.effect.pause-broker':
    '리더가 요청을 처리한 직후, 레코드가 복제되지 않은 상태에서 멈춥니다. 이 브로커는 새 리더가 선출된 뒤에 다시 동작합니다.',
  'challenge.effect.release': '보류했던 요청이 지금 브로커에 도착합니다.',
  'challenge.effect.resume': 'A가 멈췄던 곳에서 다시 실행되고, 보내려던 요청이 브로커에 도착합니다.',
  'challenge.anomaly.duplicate': '{value} 레코드가 오프셋 {offsets}에 중복 저장되었습니다.',
  'challenge.anomaly.lost': '{value} 레코드가 출력 토픽에 없습니다.',
  'challenge.anomaly.reordered':
    '{value} 레코드보다 나중에 보낸 레코드가 먼저 저장되었습니다(오프셋 {offsets}).',
  'challenge.anomaly.aborted-read': '보이면 안 되는 {value} 레코드가 오프셋 {offsets}에 커밋되었습니다.',
};

/** The messages by language. */
export const CHALLENGE_TEXT = { en, ko };

/** Returns the key and the parameters of an anomaly's message. */
export function toAnomalyMessage({ kind, value, offsets }: AnomalyView) {
  return [`challenge.anomaly.${kind}`, { value, offsets: offsets.join(', ') }] as const;
}
