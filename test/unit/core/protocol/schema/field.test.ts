import { describe, expectTypeOf, test } from 'vitest';
import type { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import type {
  EncodableRequest,
  EncodableResponse,
  EncodableStored,
  RequestData,
  ResponseData,
  StoredData,
} from '#core/protocol/schema/api.ts';
import { defineApi, defineStored } from '#core/protocol/schema/api.ts';
import { requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import { array, bool, bytes, int32, int64, string, struct, uuid } from '#core/protocol/schema/field.ts';

const Example = defineApi({
  key: 1000,
  name: 'Example',
  versions: [0, 2],
  flexibleSince: 2,
  request: struct({
    name: string(),
    comment: string({ nullable: true }),
    later: int32({ since: 1 }),
    withDefault: int64({ default: -1 }),
    topics: array(struct({ topicId: uuid(), partitions: array(int32(), { nullable: true }) })),
    tagged: bool({ since: 2, tag: 0 }),
  }),
  response: struct({
    data: bytes(),
    inner: struct(
      { a: int32(), b: string({ nullable: 1, default: null }) },
      { nullable: true, default: null },
    ),
  }),
});

const Kept = defineStored({ name: 'Kept', versions: [0, 0], shape: struct({ offset: int64() }) });

describe('types inferred from a schema', () => {
  test('include every field in decoded values', () => {
    expectTypeOf<RequestData<typeof Example>>().toEqualTypeOf<{
      name: string;
      comment: string | null;
      later: number;
      withDefault: number;
      topics: { topicId: string; partitions: number[] | null }[];
      tagged: boolean;
    }>();
    expectTypeOf<ResponseData<typeof Example>>().toEqualTypeOf<{
      data: Buffer;
      inner: { a: number; b: string | null } | null;
    }>();
    expectTypeOf<StoredData<typeof Kept>>().toEqualTypeOf<{ offset: number }>();
  });

  test('require only fields without a default, tag or version range for encoding', () => {
    const required = { name: 'x', comment: null, topics: [] } as const;
    expectTypeOf(required).toExtend<EncodableRequest<typeof Example>>();
    expectTypeOf<Omit<typeof required, 'name'>>().not.toExtend<EncodableRequest<typeof Example>>();
    expectTypeOf<Omit<typeof required, 'comment'>>().not.toExtend<EncodableRequest<typeof Example>>();
    expectTypeOf<{ data: Buffer }>().toExtend<EncodableResponse<typeof Example>>();
    expectTypeOf<{ offset: string }>().not.toExtend<EncodableStored<typeof Kept>>();
  });

  test('allow null only for nullable fields', () => {
    expectTypeOf<EncodableRequest<typeof Example>['name']>().toEqualTypeOf<string>();
    expectTypeOf<EncodableRequest<typeof Example>['comment']>().toEqualTypeOf<string | null>();
    expectTypeOf<EncodableRequest<typeof Example>['later']>().toEqualTypeOf<number | undefined>();
  });

  test('propagate to codecs', () => {
    expectTypeOf(requestCodec(Example, 0).read).returns.toEqualTypeOf<RequestData<typeof Example>>();
    expectTypeOf(responseCodec(Example, 0).write)
      .parameter(1)
      .toEqualTypeOf<EncodableResponse<typeof Example>>();
  });

  test('are correct for InitProducerId', () => {
    expectTypeOf<RequestData<typeof InitProducerId>>()
      .toHaveProperty('transactionalId')
      .toEqualTypeOf<string | null>();
    expectTypeOf<RequestData<typeof InitProducerId>>()
      .toHaveProperty('producerEpoch')
      .toEqualTypeOf<number>();
  });
});
