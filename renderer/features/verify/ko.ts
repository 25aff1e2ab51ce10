import type { verifyEn } from './en.ts';

/** Korean text for the Verify area and the trial grid. */
export const verifyKo: Record<keyof typeof verifyEn, string> = {
  'trials.title': '시도한 장애',
  'trials.status.failed': '위반',
  'trials.status.running': '실행 중',
  'trials.status.inconclusive': '판정 불가',
  'trials.status.pending': '대기 중',
  'trials.status.passed': '위반 없음',
  'trials.status.notReached': '장애 지점에 도달하지 않음',
  'trials.status.notTried': '시도하지 않음',
  'trials.anomaly.lost': '유실',
  'trials.anomaly.duplicate': '중복',
  'trials.anomaly.aborted-read': '중단분',
  'trials.anomaly.partial': '일부만',
  'trials.anomaly.reordered': '순서',
  'trials.anomaly.stuck': '멈춤',
};
