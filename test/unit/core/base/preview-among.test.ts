import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { previewEnds } from '#core/base/preview.ts';
import { previewAmong } from '#core/base/preview-among.ts';
import FAMILIES from '../../../fixtures/text-families.json' with { type: 'json' };
import { createEvent, KOREAN_STATUSES, STATUSES } from '../../../support/long-events.ts';

test.each([300, 5000])('keeps the word in which events of %i bytes differ', (bytes) => {
  for (const hasIds of [false, true]) {
    const preview = (statuses: readonly string[]) =>
      previewAmong(statuses.map((status, index) => createEvent(status, bytes, hasIds ? index : undefined)));
    expect(preview(STATUSES)).toEqual(STATUSES.map((each) => `{"specversion…"status":"${each}"…`));
    expect(preview(KOREAN_STATUSES)).toEqual(
      KOREAN_STATUSES.map((each) => `{"specversion…"상태":"${each}"…`),
    );
  }
});

test('adds the start of an ID if the words do not tell the events apart', () => {
  const previews = previewAmong(
    ['PAID', 'PAID', 'SHIPPED'].map((each, index) => createEvent(each, 600, index)),
  );
  expect(previews).toEqual([
    '{"specversion…"id":"cfcd2084-…"status":"PAID"…',
    '{"specversion…"id":"c4ca4238-…"status":"PAID"…',
    '{"specversion…"id":"c81e728d-…"status":"SHIPPED"…',
  ]);
});

test('leaves short texts whole, and keeps the ends if they have the differences', () => {
  for (const [name, texts] of Object.entries(FAMILIES))
    if (name !== 'a difference beyond the preview') expect(previewAmong(texts)).toEqual(texts);
  const texts = [1, 2].map((id) => `{"orderId":${id},"note":"${'x'.repeat(300)}"}`);
  expect(previewAmong(texts)).toEqual(texts.map((text) => previewEnds(Buffer.from(text))));
});

test('gives equal texts equal previews, and different texts different ones of bounded length', async () => {
  const edits = fc.array(fc.tuple(fc.nat(400), fc.constantFrom('', 'a', 'b', ' ', '😀', '주문', '","')), {
    maxLength: 2,
  });
  await fc.assert(
    fc.property(
      fc.constantFrom(createEvent('PAID', 400), '가나 다😀라 '.repeat(20) + createEvent('접수', 300)),
      fc.array(edits, { maxLength: 12 }),
      (base, variants) => {
        const texts = variants.map((each) => {
          const characters = [...base];
          for (const [at, added] of each) characters.splice(at, 1, added);
          return characters.join('');
        });
        const previews = previewAmong(texts);
        expect(previews.map((each) => previews.indexOf(each))).toEqual(
          texts.map((each) => texts.indexOf(each)),
        );
        for (const each of previews) expect(each.isWellFormed() && each.length < 400).toBe(true);
      },
    ),
    { numRuns: 500, seed: 1 },
  );
});

test('an ellipsis saves at least a word', () => {
  const texts = [1, 2].map(
    (n) => `{"note":"${'x'.repeat(90)}","id":"ORD-${n}", "customerId":"C-${n}","end":"${'y'.repeat(40)}"}`,
  );
  expect(previewAmong(texts)[0]).toContain('"ORD-1", "customerId":"C-1"');
});
