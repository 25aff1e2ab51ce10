import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  title: 'A delayed EndTxn',
  checks: {
    epochsTv1: 'TV1: epochs of the two transactions',
    epochsTv2: 'TV2: epochs of the two transactions',
    lateTv1: "TV1: response to the first transaction's delayed commit",
    lateTv2: "TV2: response to the first transaction's delayed commit",
    abortTv1: 'TV1: result of aborting the second transaction',
    abortTv2: 'TV2: result of aborting the second transaction',
    markersTv1: 'TV1: markers (type@offset)',
    markersTv2: 'TV2: markers (type@offset)',
    consumedTv1: 'TV1: records received with read_committed',
    consumedTv2: 'TV2: records received with read_committed',
  },
} satisfies ScenarioText;

const ko: typeof en = {
  title: '늦게 도착한 EndTxn',
  checks: {
    epochsTv1: 'TV1: 두 트랜잭션의 에포크',
    epochsTv2: 'TV2: 두 트랜잭션의 에포크',
    lateTv1: 'TV1: 늦게 도착한 첫 트랜잭션 커밋의 응답',
    lateTv2: 'TV2: 늦게 도착한 첫 트랜잭션 커밋의 응답',
    abortTv1: 'TV1: 두 번째 트랜잭션을 중단한 결과',
    abortTv2: 'TV2: 두 번째 트랜잭션을 중단한 결과',
    markersTv1: 'TV1: 마커(종류@오프셋)',
    markersTv2: 'TV2: 마커(종류@오프셋)',
    consumedTv1: 'TV1: read_committed로 읽은 레코드',
    consumedTv2: 'TV2: read_committed로 읽은 레코드',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
