/** Events that differ only in the middle, beyond the previews that events and log snapshots store. */
import { createHash } from 'node:crypto';

export const STATUSES = ['CREATED', 'PAID', 'SHIPPED', 'CANCELLED'];
export const KOREAN_STATUSES = ['접수', '결제', '배송', '취소'];

const fill = (prefix: string, bytes: number) =>
  Object.fromEntries(
    Array.from({ length: bytes / 32 }, (_, i) => [`${prefix}${i}`, 'the same in all orders']),
  );

/** Returns an order's event of about `bytes` bytes. With `index`, its envelope has a UUID and a time of its own. */
export function createEvent(status: string, bytes: number, index?: number): string {
  const hash = createHash('md5').update(String(index)).digest('hex');
  return JSON.stringify({
    specversion: '1.0',
    id: hash.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    time: new Date(1_800_000_000_000 + 1234 * (index ?? 0)).toISOString(),
    ...fill('header', (bytes - 160) / 2),
    [KOREAN_STATUSES.includes(status) ? '상태' : 'status']: status,
    ...fill('detail', (bytes - 160) / 2),
  });
}

/** Returns a value in a schema registry's framing, in which only a short field differs. */
export function createFramed(name: string): Buffer {
  return Buffer.from(`\0\0\0\0\x03\x44org.example.library.BookLentEvent1\x06${name}\x14MAIN_FLOOR`);
}
