import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import { text as zombieText } from '../../transactions/zombie-is-fenced/text.ts';

const en = {
  title: 'A zombie after a failover',
  intro:
    'A producer stalls mid-transaction and a second instance with the same transactional.id replaces it. The broker that is both partition leader and coordinator is killed. Then the first producer, now a zombie, continues.',
  result: 'The zombie is still fenced on broker {successor}, and each order is committed once.',
  cause:
    'The higher producer epoch is stored in the partition and in __transaction_state, and both logs are replicated.',
  keywords: ['failover', 'zombie', 'fencing', 'epoch', 'leader election'],
  parameters: zombieText.en.parameters,
  stepLabels: {
    stall: 'Send records',
    replace: 'Second instance',
    kill: 'Kill broker',
    continue: 'Zombie continues',
  },
  steps: {
    stall: 'The producer sends two records and stalls before it commits.',
    replace:
      'A second instance raises the producer epoch, aborting both records, and commits the same orders.',
    kill: 'Broker {killed} is killed. Broker {successor} becomes leader and coordinator.',
    continue: "Broker {successor} rejects the zombie's Produce and EndTxn requests.",
  },
  checks: { ...zombieText.en.checks, moved: 'Leader and coordinator after the failure (broker IDs)' },
  question: {
    prompt: 'The broker that fenced the zombie is gone. What happens when the zombie continues?',
    options: {
      accepted: {
        label: 'It can write and commit',
        reason: 'The epoch is not only in memory. The new broker reads it from its replicas of both logs.',
      },
      coordinator: {
        label: 'It can write, but not commit',
        reason: "The new leader has the higher epoch too, from the partition's markers and batches.",
      },
      both: { label: 'It can do neither', reason: 'Both replicated logs contain the higher epoch.' },
    },
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '페일오버 뒤의 좀비 프로듀서',
  intro:
    '프로듀서가 트랜잭션 도중 멈추고, 같은 transactional.id의 새 프로듀서가 이를 대체합니다. 파티션 리더이자 코디네이터인 브로커를 강제 종료한 뒤, 좀비가 된 이전 프로듀서가 작업을 이어 갑니다.',
  result: '좀비는 {successor}번 브로커에서도 펜싱되고, 주문은 한 번씩만 커밋됩니다.',
  cause:
    '올라간 프로듀서 에포크는 파티션과 __transaction_state에 기록되고, 두 로그 모두 복제되기 때문입니다.',
  keywords: ['페일오버', '좀비 프로듀서', '좀비 펜싱', '에포크', '리더 선출'],
  parameters: zombieText.ko.parameters,
  stepLabels: {
    stall: '레코드 전송',
    replace: '새 프로듀서',
    kill: '브로커 강제 종료',
    continue: '좀비 재개',
  },
  steps: {
    stall: '프로듀서가 레코드 2개를 보내고 커밋 전에 멈춥니다.',
    replace: '새 인스턴스가 프로듀서 에포크를 올려 이전 트랜잭션을 중단하고, 같은 주문을 커밋합니다.',
    kill: '{killed}번 브로커가 종료되고 {successor}번 브로커가 리더와 코디네이터를 맡습니다.',
    continue: '{successor}번 브로커가 좀비의 Produce와 EndTxn 요청을 모두 거부합니다.',
  },
  checks: { ...zombieText.ko.checks, moved: '장애 후의 리더와 코디네이터(브로커 ID)' },
  question: {
    prompt: '좀비를 펜싱한 브로커가 사라졌습니다. 좀비가 작업을 이어 가면 어떻게 될까요?',
    options: {
      accepted: {
        label: '쓰기와 커밋 모두 된다',
        reason: '에포크는 메모리에만 있지 않습니다. 이어받은 브로커가 복제된 두 로그에서 에포크를 읽습니다.',
      },
      coordinator: {
        label: '쓰기만 되고 커밋은 안 된다',
        reason: '새 리더도 파티션의 마커와 배치에서 올라간 에포크를 읽어 두었습니다.',
      },
      both: { label: '둘 다 거부된다', reason: '복제된 두 로그에 모두 올라간 에포크가 있습니다.' },
    },
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
