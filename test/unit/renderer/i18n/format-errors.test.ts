import { describe, expect, it } from 'vitest';
import { ClientError, createKafkaError } from '#core/client/client-error.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import type { ByteField } from '#core/inspect/views/byte-views.ts';
import { createCommandError } from '#core/lab/clients/producers/lab-process.ts';
import { describeClientFailure, describeFailure } from '#core/lab/cluster/describe-failure.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { snapshotMessage } from '#core/snapshot/snapshot-messages.ts';
import { formatFieldDescription } from '../../../../renderer/drawings/hex-view/format-field.ts';
import {
  formatDecodeError,
  formatErrorCode,
  formatFailure,
  formatSnapshotCheck,
} from '../../../../renderer/i18n/format-errors.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';

const english = createTranslator(() => 'en');
const korean = createTranslator(() => 'ko');

describe('localised error messages', () => {
  it('translates a failure and its nested reason', () => {
    const reason = snapshotMessage('snapshot.entryMissing', { name: '{a}: b.' });
    const { failure } = labError(
      'INVALID_SNAPSHOT',
      labMessage('lab.openFailed', { name: 'x.fence', reason }),
      'hint.reopen',
    );
    expect(formatFailure(failure, english)).toEqual({
      title: 'Cannot open x.fence: {a}: b. is missing',
      text: 'Open it again.',
    });
    expect(formatFailure(failure, korean)).toEqual({
      title: 'x.fence 파일을 열지 못했습니다: {a}: b. 파일이 없습니다.',
      text: '다시 여세요.',
    });
  });

  it.each([
    createKafkaError('PRODUCER_FENCED'),
    new KafkaError('PRODUCER_FENCED', 'There is a newer producer.'),
    new ClientError('KafkaException', 'In an error state', { cause: createKafkaError('PRODUCER_FENCED') }),
  ])('translates the error of a fenced producer process: %s', (error) => {
    const { failure } = createCommandError('A', structuredClone(describeClientFailure(error)));
    expect(formatFailure(failure, korean)).toEqual({
      title: expect.stringMatching(
        `^A: (?=${error.exception}).*ProducerFencedException: 프로듀서의 에포크가 더 이상 유효하지 않습니다`,
      ),
      text: expect.stringContaining('이 프로듀서를 닫거나 프로세스를 강제 종료하세요.'),
    });
  });

  it('describes corruption in an archive with its effect on Kafka, and omits unknown effects', () => {
    const params = {
      file: 'orders-0/00000000000000000000.txnindex',
      position: 0,
      expected: '',
      found: 'the file is missing, but the log has an ABORT marker for producer ID 1 at offset 4',
      clean: 'aborted-delivered',
      unclean: 'rebuilt',
    };
    expect(formatSnapshotCheck({ check: 'damage', params }, english)).toBe(
      'orders-0/00000000000000000000.txnindex is corrupt and is included unchanged: the file is missing, but the log has an ABORT marker for producer ID 1 at offset 4. On startup after a clean shutdown, Kafka delivers aborted records to read_committed consumers. After a crash, Kafka rebuilds the file.',
    );
    expect(formatSnapshotCheck({ check: 'damage', params }, korean)).toContain(
      'Kafka를 정상 종료한 뒤 재시작한 경우: read_committed 컨슈머가 중단된 레코드를 받습니다.',
    );
    const forged = {
      ...params,
      position: 350,
      expected: 'a batch',
      found: 'zeros',
      clean: 'x',
      unclean: '__proto__',
    };
    const messages = {
      expected: corruptionMessage('lab.corruption.batch'),
      found: corruptionMessage('lab.corruption.zeros'),
    };
    expect(formatSnapshotCheck({ check: 'damage', params: forged, messages }, korean)).toBe(
      'orders-0/00000000000000000000.txnindex 파일은 손상된 상태로 포함됩니다. 원인: 350번 바이트부터 손상됨: 예상: 배치 / 실제: 0으로 채워진 영역. ',
    );
  });

  it('keeps the name of a Kafka error and translates its description', () => {
    const failure = describeFailure(new KafkaError('PRODUCER_FENCED'));
    expect(formatFailure(failure, english)).toEqual({
      title:
        "90 PRODUCER_FENCED: The producer's epoch has ended, usually because a newer producer took over its transactional.id or the transaction timed out.",
      text: 'Close this producer or kill its process; its epoch can never be used again.',
    });
    expect(formatFailure(failure, korean)).toEqual({
      title:
        '90 PRODUCER_FENCED: 프로듀서의 에포크가 더 이상 유효하지 않습니다. 대개 새 프로듀서가 transactional.id를 넘겨받았거나 트랜잭션이 타임아웃된 경우입니다.',
      text: '이 프로듀서를 닫거나 프로세스를 강제 종료하세요. 그 에포크는 다시 쓸 수 없습니다.',
    });
    expect(formatErrorCode(47, korean)).toBe(
      '프로듀서의 에포크가 파티션 또는 코디네이터에 기록된 현재 에포크와 다릅니다.',
    );
    expect([0, 9999].map((code) => formatErrorCode(code, korean))).toEqual([undefined, undefined]);
  });

  it('describes an error code field by name and meaning', () => {
    const field: ByteField = {
      at: 0,
      size: 2,
      depth: 0,
      name: 'errorCode',
      type: 'int16',
      value: '47 INVALID_PRODUCER_EPOCH',
      isHighlighted: true,
      description: { key: 'bytes.frame.errorCode', params: { value: 47, name: 'INVALID_PRODUCER_EPOCH' } },
    };
    expect(formatFieldDescription(field, english)).toBe(
      "Error 47, INVALID_PRODUCER_EPOCH. The producer's epoch is not the current one at the partition or the coordinator.",
    );
  });

  it('translates a decode error into Korean, except for field names', () => {
    const stop = {
      expected: corruptionMessage('lab.corruption.header', { size: 61 }),
      found: corruptionMessage('lab.corruption.cutFieldWithout', {
        count: 30,
        field: 'baseTimestamp',
        there: 3,
        size: 8,
        fields: 'maxTimestamp, producerId',
      }),
    };
    expect(formatDecodeError(stop, korean)).toBe(
      '예상: 61바이트 배치 헤더 / 실제: 30바이트: baseTimestamp 필드 8바이트 중 3바이트만 있음, 누락된 필드: maxTimestamp, producerId',
    );
  });
});
