import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A delayed EndTxn',
  checks: {
    epochsTv1: 'TV1: epochs of the two transactions',
    epochsTv2: 'TV2: epochs of the two transactions',
    lateTv1: 'TV1: error code for the delayed EndTxn',
    lateTv2: 'TV2: error code for the delayed EndTxn',
    abortTv1: 'TV1: error from ending the second transaction',
    abortTv2: 'TV2: error from ending the second transaction',
    markersTv1: 'TV1: markers and their offsets',
    markersTv2: 'TV2: markers and their offsets',
    consumedTv1: 'TV1: records received with read_committed',
    consumedTv2: 'TV2: records received with read_committed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '늦게 도착한 EndTxn',
  checks: {
    epochsTv1: 'TV1: 두 트랜잭션의 에포크',
    epochsTv2: 'TV2: 두 트랜잭션의 에포크',
    lateTv1: 'TV1: 지연된 EndTxn의 오류 코드',
    lateTv2: 'TV2: 지연된 EndTxn의 오류 코드',
    abortTv1: 'TV1: 두 번째 트랜잭션 종료 시의 오류',
    abortTv2: 'TV2: 두 번째 트랜잭션 종료 시의 오류',
    markersTv1: 'TV1: 마커와 오프셋',
    markersTv2: 'TV2: 마커와 오프셋',
    consumedTv1: 'TV1: read_committed로 읽은 레코드',
    consumedTv2: 'TV2: read_committed로 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
