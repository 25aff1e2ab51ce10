import type { KeyInput, KeyPartitionsView } from '#core/lab-api/views/config-views.ts';
import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
import type { LabSession } from '../../../app/connection/lab-session.svelte.ts';

/** Computes the partition that each client assigns to each key, before and after partitions are added. */
export class KeyTesterStore {
  /** One key per line. A line that starts with `0x` is parsed as hex. */
  text = $state('user-42\norder-1001\nfoobar\n21\n0x00ff');
  partitions = $state('3');
  partitionsAfter = $state('5');
  readonly query: InputQuery<KeyPartitionsView>;

  constructor(session: LabSession) {
    this.query = new InputQuery(() =>
      session.call('keys.partition', {
        keys: this.text.split('\n').filter(Boolean).map(parseKey),
        partitions: Number(this.partitions),
        partitionsAfter: this.partitionsAfter.trim() === '' ? null : Number(this.partitionsAfter),
      }),
    );
  }
}

function parseKey(line: string): KeyInput {
  return line.startsWith('0x') ? { kind: 'hex', value: line.slice(2) } : { kind: 'text', value: line };
}
