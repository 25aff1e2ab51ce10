import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { text as zombieText } from '../../transactions/zombie-is-fenced/text.ts';

const en = {
  statement: 'A new leader and a new coordinator also reject a zombie producer.',
  title: 'A zombie after a failover',
  checks: { ...zombieText.en.checks, moved: 'Leader and coordinator after the failure (broker IDs)' },
} satisfies ScenarioText;

const ko: typeof en = {
  statement: '새 리더와 새 코디네이터도 좀비 프로듀서를 거부합니다.',
  title: '페일오버 뒤의 좀비 프로듀서',
  checks: { ...zombieText.ko.checks, moved: '장애 후의 리더와 코디네이터(브로커 ID)' },
};

/** The scenario's text in each language. */
export const text = { en, ko };
