import type { Disk } from '#core/base/disk.ts';
import { PCAP_FILE_HEADER_SIZE, PCAP_RECORD_HEADER_SIZE } from './packet-capture.ts';

/**
 * Counts the complete packets in a pcap file, stopping at a truncated one. Propagates I/O errors and errors from
 * `yieldIfDue`.
 */
export async function countPackets(
  disk: Disk,
  path: string,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<number> {
  const file = disk.open(path, 'read');
  try {
    const size = file.size();
    const header = Buffer.alloc(PCAP_RECORD_HEADER_SIZE);
    let count = 0;
    for (let at = PCAP_FILE_HEADER_SIZE; at + PCAP_RECORD_HEADER_SIZE <= size; count++) {
      file.read(at, header, 0, PCAP_RECORD_HEADER_SIZE);
      at += PCAP_RECORD_HEADER_SIZE + header.readUInt32LE(8);
      if (at > size) break;
      const pause = yieldIfDue();
      if (pause !== undefined) await pause;
    }
    return count;
  } finally {
    file.close();
  }
}
