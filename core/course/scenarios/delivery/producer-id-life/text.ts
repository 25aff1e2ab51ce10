import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C28: {
      statement:
        'A producer without a transactional.id receives a new producer ID (PID) each time it starts.',
      note: 'The broker therefore cannot recognise a record that the previous process sent.',
      misconceptions: [
        {
          status: 'false',
          check: 'sameId',
          statement: 'Every producer receives a new PID each time it starts.',
          note: 'With a transactional.id, the PID stays the same and the epoch increases.',
        },
      ],
    },
  },
  title: 'The producer ID after a restart',
  checks: {
    newId: 'Without transactional.id: producer ID across the restart',
    onDisk: 'Without transactional.id: producer ID of each stored batch',
    sameId: 'With transactional.id: producer ID across the restart',
    nextEpoch: 'With transactional.id: epoch across the restart',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C28: {
      statement: 'transactional.id가 없는 프로듀서는 시작할 때마다 새 프로듀서 ID(PID)를 받습니다.',
      note: '그래서 브로커는 이전 프로세스가 보낸 레코드를 알아보지 못합니다.',
      misconceptions: [
        {
          status: 'false',
          check: 'sameId',
          statement: '모든 프로듀서는 시작할 때마다 새 PID를 받습니다.',
          note: 'transactional.id가 있으면 PID는 유지되고 에포크가 올라갑니다.',
        },
      ],
    },
  },
  title: '재시작 후의 프로듀서 ID',
  checks: {
    newId: 'transactional.id 없음: 재시작 전후의 프로듀서 ID',
    onDisk: 'transactional.id 없음: 저장된 배치별 프로듀서 ID',
    sameId: 'transactional.id 있음: 재시작 전후의 프로듀서 ID',
    nextEpoch: 'transactional.id 있음: 재시작 전후의 에포크',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
