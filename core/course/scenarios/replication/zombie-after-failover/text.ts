import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { text as zombieText } from '../../transactions/zombie-is-fenced/text.ts';

const en = {
  title: 'A zombie after a failover',
  checks: { ...zombieText.en.checks, moved: 'Leader and coordinator after the failure (broker IDs)' },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '페일오버 뒤의 좀비 프로듀서',
  checks: { ...zombieText.ko.checks, moved: '장애 후의 리더와 코디네이터(브로커 ID)' },
};

/** The scenario's text in each language. */
export const text = { en, ko };
