import type { rerunBarEn } from './en.ts';

/** Korean text of the bar that plays an experiment. */
export const rerunBarKo: Record<keyof typeof rerunBarEn, string> = {
  'rerun.guide': '실험 안내',
  'rerun.untitled': '내 실험',
  'rerun.opening': '비어 있는 임시 실습 환경에서 다시 실행합니다.',
  'rerun.play': '이 단계 실행',
  'rerun.next': '실험의 다음 단계 실행',
  'rerun.waiting': '결과를 기다리는 중…',
  'rerun.queued': '끝나면 바로 이어서 진행…',
  'rerun.note': '{number}단계: {text}',
  'rerun.newTimeout':
    '{number}단계 전에 기록에는 없던 타임아웃이 발생했습니다({step}). 이제부터 결과는 타이밍에 따라 달라집니다.',
  'rerun.rewound': '지난 시점을 보고 있습니다. 현재로 돌아가면 실험이 이어집니다.',
  'rerun.showResult': '결과 보기',
  'rerun.close': '실험 닫기',
  'rerun.stop.title': '실험을 중단할까요?',
  'rerun.stop.body':
    '{number}단계부터는 실행하지 않으며 결과도 나오지 않습니다. 임시 실습 환경은 그대로 남습니다.',
  'rerun.stop.cancel': '계속 진행',
  'rerun.stop': '실험 중단',
};
