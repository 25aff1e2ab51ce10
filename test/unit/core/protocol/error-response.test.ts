import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { APIS } from '#core/protocol/api-registry.ts';
import { ByteReader } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { createErrorResponse } from '#core/protocol/error-response.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { responseCodec } from '#core/protocol/schema/codec.ts';
import { shapeArbitrary, toDecodedForm } from '../../../support/protocol/schema-arbitrary.ts';

test.each(APIS)('encodes the error in every version of $name', async (api) => {
  for (let version = api.versions[0]; version <= api.versions[1]; version++) {
    const codec = responseCodec(api, version);
    const samples = await fc.sample(shapeArbitrary(api.request, version), { seed: 1, numRuns: 8 });
    const responses = samples.map((sample) => {
      const request = toDecodedForm(api.request, version, sample);
      const writer = new ByteWriter();
      codec.write(writer, createErrorResponse({ api, version, request }, 'NOT_COORDINATOR'));
      return codec.read(new ByteReader(Buffer.concat(writer.finish())));
    });
    expect(JSON.stringify(responses), `v${version}`).toMatch(/errorCode":16\b/i);
  }
});

test('repeats the topic IDs, partitions and keys of the request', () => {
  const topicData = [{ name: '', topicId: 'id', partitionData: [{ index: 3 }] }];
  expect(
    createErrorResponse({ api: Produce, version: 13, request: { topicData } }, 'NOT_ENOUGH_REPLICAS'),
  ).toEqual({
    responses: [{ topicId: 'id', partitionResponses: [{ index: 3, errorCode: 19, baseOffset: -1 }] }],
  });
  expect(
    createErrorResponse(
      { api: FindCoordinator, version: 4, request: { coordinatorKeys: ['a'] } },
      'NOT_COORDINATOR',
    ),
  ).toEqual({
    coordinators: [{ key: 'a', errorCode: 16, nodeId: -1, port: -1 }],
  });
});
