import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

const en = {
  claims: {
    C03: {
      statement: 'Adding partitions changes the mapping from keys to partitions, so avoid it.',
      note: 'Existing records do not move. Going from 3 to 5 partitions remaps about 80% of keys, and those keys lose their ordering.',
    },
  },
  title: 'Adding partitions to a topic',
  checks: {
    count: 'Partitions after adding two to the three',
    records: 'Records stored (1,000 keys, sent before and after)',
    moved: ['Keys that changed partition', '{value} of 1,000'],
    split: "One such key's older and newer record (partition@offset)",
    // Stored in log snapshots up to 0.9.0.
    order: "Offset of a remapped key's newer record, compared with its older record",
  },
} satisfies ScenarioText;

const ko: typeof en = {
  claims: {
    C03: {
      statement: '파티션을 늘리면 키와 파티션의 매핑이 바뀌므로 피하는 것이 좋습니다.',
      note: '기존 레코드는 옮겨지지 않습니다. 파티션을 3개에서 5개로 늘리면 키의 약 80%가 다른 파티션으로 가며, 그 키들의 순서는 보장되지 않습니다.',
    },
  },
  title: '토픽의 파티션 늘리기',
  checks: {
    count: '3개에 2개를 추가한 뒤의 파티션 수',
    records: '저장된 레코드 수(키 1,000개를 추가 전후에 전송)',
    moved: ['파티션이 바뀐 키', '1,000개 중 {value}개'],
    split: '그중 한 키의 이전 레코드와 나중 레코드(파티션@오프셋)',
    order: '파티션이 바뀐 키의 나중 레코드 오프셋(이전 레코드와 비교)',
  },
};

/** The scenario's text in each language. */
export const text = { en, ko };
