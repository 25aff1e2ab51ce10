import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C28: {
      statement: 'A producer receives a new producer ID (PID) each time it starts.',
      note: 'True without a transactional.id. With one, the producer ID stays the same and the epoch increases.',
    },
  },
  title: 'The producer ID after a restart',
  checks: {
    newId: 'Without transactional.id: producer ID after the restart',
    onDisk: 'Producer ID of each batch',
    sameId: 'With transactional.id: producer ID after the restart',
    nextEpoch: 'With transactional.id: epoch after the restart',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C28: {
      statement: '프로듀서는 시작할 때마다 새 프로듀서 ID(PID)를 받습니다.',
      note: 'transactional.id가 없을 때의 동작입니다. 있으면 프로듀서 ID는 유지되고 에포크가 올라갑니다.',
    },
  },
  title: '재시작 후의 프로듀서 ID',
  checks: {
    newId: 'transactional.id 없음: 재시작 후 프로듀서 ID',
    onDisk: '배치별 프로듀서 ID',
    sameId: 'transactional.id 있음: 재시작 후 프로듀서 ID',
    nextEpoch: 'transactional.id 있음: 재시작 후 에포크',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
