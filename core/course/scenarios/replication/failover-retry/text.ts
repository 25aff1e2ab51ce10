import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  statement: 'A new leader recognises the retry of a batch that the previous leader stored and replicated.',
  title: 'A retry reaches a new leader',
  checks: {
    replicated: 'High watermark before the failure (offset)',
    leader: 'Leader after the failure (broker ID)',
    duplicates: 'Batches that the new leader detected as duplicates',
    offset: 'Offset returned by send() for B',
    consumed: 'Records consumed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  statement: '이전 리더가 저장하고 복제한 배치가 재전송되면 새 리더도 중복임을 알아봅니다.',
  title: '새 리더가 받은 재전송',
  checks: {
    replicated: '장애 전의 하이 워터마크(오프셋)',
    leader: '장애 후의 리더(브로커 ID)',
    duplicates: '새 리더가 중복으로 감지한 배치 수',
    offset: 'B의 send()가 반환한 오프셋',
    consumed: '컨슈머가 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
