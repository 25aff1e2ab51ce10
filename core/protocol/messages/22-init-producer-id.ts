/**
 * InitProducerId (API key 22): assigns a producer ID and epoch, fencing any earlier producer with the same
 * transactional ID. v3 adds the expected ID and epoch (KIP-360), v4 PRODUCER_FENCED, and v6 (unstable) two-phase commit
 * (KIP-939).
 */
import { defineApi } from '../schema/api.ts';
import { bool, int16, int32, int64, string, struct } from '../schema/field.ts';

export const InitProducerId = defineApi({
  key: 22,
  name: 'InitProducerId',
  versions: [0, 6],
  flexibleSince: 2,
  request: struct({
    transactionalId: string({ nullable: true }),
    transactionTimeoutMs: int32(),
    producerId: int64({ since: 3, default: -1 }),
    producerEpoch: int16({ since: 3, default: -1 }),
    enable2Pc: bool({ since: 6, default: false }),
    keepPreparedTxn: bool({ since: 6, default: false }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0, ignorable: true }),
    errorCode: int16(),
    producerId: int64({ default: -1 }),
    producerEpoch: int16(),
    ongoingTxnProducerId: int64({ since: 6, default: -1 }),
    ongoingTxnProducerEpoch: int16({ since: 6, default: -1 }),
  }),
});
