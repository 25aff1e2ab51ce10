import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C28: {
      statement: 'A producer receives a new producer ID (PID) each time it starts.',
      short: 'A new producer ID on each start',
      note: 'True without a transactional.id. With one, the producer ID stays the same and the epoch increases.',
    },
  },
  title: 'The producer ID after a restart',
  intro: 'A producer is closed cleanly and restarted, first without a transactional.id and then with one.',
  steps: {
    plain: 'A producer without a transactional.id restarts.',
    transactional: 'A producer with a transactional.id restarts.',
  },
  checks: {
    newId: 'Without transactional.id: producer ID after the restart',
    onDisk: 'Producer ID of each batch',
    sameId: 'With transactional.id: producer ID after the restart',
    nextEpoch: 'With transactional.id: epoch after the restart',
  },
  question: {
    prompt: 'A producer with a transactional.id restarts. What does it receive?',
    options: {
      newId: {
        label: 'A new producer ID',
        reason: 'The coordinator stores the producer ID of each transactional.id.',
      },
      sameEpoch: {
        label: 'The same producer ID and epoch',
        reason: 'The broker could then not distinguish the old instance from the new one.',
      },
      nextEpoch: {
        label: 'The same producer ID and the next epoch',
        reason: 'The higher epoch lets the broker reject requests from the old instance.',
      },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C28: {
      statement: '프로듀서는 시작할 때마다 새 프로듀서 ID(PID)를 받습니다.',
      short: '시작할 때마다 새 프로듀서 ID',
      note: 'transactional.id가 없을 때의 동작입니다. 있으면 프로듀서 ID는 유지되고 에포크가 올라갑니다.',
    },
  },
  title: '재시작 후의 프로듀서 ID',
  intro: '프로듀서를 정상 종료하고 재시작합니다. transactional.id가 없을 때와 있을 때를 비교합니다.',
  steps: {
    plain: 'transactional.id가 없는 프로듀서를 재시작합니다.',
    transactional: 'transactional.id가 있는 프로듀서를 재시작합니다.',
  },
  checks: {
    newId: 'transactional.id 없음: 재시작 후 프로듀서 ID',
    onDisk: '배치별 프로듀서 ID',
    sameId: 'transactional.id 있음: 재시작 후 프로듀서 ID',
    nextEpoch: 'transactional.id 있음: 재시작 후 에포크',
  },
  question: {
    prompt: 'transactional.id가 있는 프로듀서는 재시작하면 무엇을 받을까요?',
    options: {
      newId: {
        label: '새 프로듀서 ID',
        reason: '코디네이터가 transactional.id별로 프로듀서 ID를 저장해 둡니다.',
      },
      sameEpoch: {
        label: '같은 프로듀서 ID와 같은 에포크',
        reason: '그러면 브로커가 이전 프로듀서와 새 프로듀서를 구분할 수 없습니다.',
      },
      nextEpoch: {
        label: '같은 프로듀서 ID와 다음 에포크',
        reason: '에포크가 올라가므로 이전 프로듀서의 요청을 거부할 수 있습니다.',
      },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
