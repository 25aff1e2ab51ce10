import { writeFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type CapturedFrame, extractFrames, PacketCapture } from '#core/snapshot/capture/packet-capture.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';

function frame(number: number, connection: number, bytes: number): CapturedFrame {
  const fill = (value: number): Buffer => Buffer.alloc(bytes, value);
  return {
    frame: number,
    connection,
    atMs: 1000 + number,
    tookMs: 1,
    request: fill(number),
    response: fill(number + 100),
  };
}

function buildCapture(frames: readonly CapturedFrame[], portOf: (connection: number) => number | undefined) {
  const capture = new PacketCapture(frames, { brokerPort: 9092, getClientPort: portOf });
  return { capture, bytes: Buffer.concat([...capture.contents()]) };
}

function readFrames(bytes: Buffer): Promise<ReadonlyMap<number, Buffer>> {
  const harness = new ArchiveHarness();
  onTestFinished(() => harness.close());
  writeFileSync(harness.path('frames.pcap'), bytes);
  return extractFrames(harness.disk, harness.path('frames.pcap'), harness.createTask());
}

describe('packet capture', () => {
  it('assigns distinct ports to connections that reused a port', async () => {
    const frames = [frame(1, 1, 40), frame(2, 2, 40), frame(3, 1, 40), frame(4, 3, 40)];
    const { capture, bytes } = buildCapture(frames, (connection) => (connection === 3 ? 9092 : 40_000));
    const ports = new Set<number>();
    for (let at = 24; at < bytes.length; at += 16 + bytes.readUInt32LE(at + 8)) {
      const from = bytes.readUInt16BE(at + 16 + 34);
      if (from !== 9092) ports.add(from);
    }
    expect([...ports]).toEqual([40_000, 40_001, 9093]);
    const extracted = await readFrames(bytes);
    for (const { frame: number, request, response } of frames) {
      const packets = capture.packets.get(number);
      expect(extracted.get(packets?.request ?? 0)).toEqual(request);
      expect(extracted.get(packets?.response ?? 0)).toEqual(response);
    }
  });

  it('limits a time to the range of the file format', () => {
    const { bytes } = buildCapture([{ ...frame(1, 1, 40), atMs: 8.64e15 }], () => undefined);
    expect(bytes.readUInt32LE(24)).toBe(0xffff_ffff);
  });

  it('reassembles a frame that spans many packets', async () => {
    const large = frame(7, 1, 1_000_003);
    const { capture, bytes } = buildCapture([large], () => undefined);
    const packets = capture.packets.get(7);
    expect(packets).toEqual({ request: 3 + 16, response: 3 + 32 });
    expect(
      (await readFrames(bytes)).get(packets?.response ?? 0)?.equals(large.response ?? Buffer.alloc(0)),
    ).toBe(true);
  });
});
