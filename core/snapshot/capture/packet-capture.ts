import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { encodeTcpPacket, TCP_PAYLOAD_MAX } from './tcp-packet.ts';

/** A request and its response, both without the size prefix. */
export interface CapturedFrame {
  readonly frame: number;
  readonly connection: number;
  /** Time when the broker began handling the request, in epoch ms. */
  readonly atMs: number;
  readonly tookMs: number;
  readonly request: Buffer;
  /** Null if no response was sent. */
  readonly response: Buffer | null;
}

/** The 1-based numbers of the packets in which a request and its response end. `response` is null if none was sent. */
export interface FramePackets {
  readonly request: number;
  readonly response: number | null;
}

interface Transmission {
  readonly atMs: number;
  readonly frame: CapturedFrame;
  readonly side: 'request' | 'response';
}

/** State of one synthesised TCP connection. */
interface TcpStream {
  readonly clientPort: number;
  isOpen: boolean;
  sentByClient: number;
  sentByBroker: number;
}

const MAGIC = 0xa1b2c3d4;
const LINK_TYPE_ETHERNET = 1;
const SNAP_LENGTH = 262_144;
/** Sizes in bytes of the pcap file header and of the header before each packet. */
const PCAP_FILE_HEADER_SIZE = 24;
const PCAP_RECORD_HEADER_SIZE = 16;
/** Start of the port range for connections whose real client port is unknown. */
const EPHEMERAL_PORT_MIN = 49_152;
const EPHEMERAL_PORT_COUNT = 16_384;
const PORT_MAX = 65_535;
/** A packet's time is an unsigned 32-bit number of seconds. A crafted log snapshot can exceed it. */
const TIME_MS_MAX = 0xffff_ffff * 1000;
/** SYN, SYN-ACK, ACK. */
const HANDSHAKE_PACKETS = 3;
/** The lab retains 13,000 exchanges, which need fewer than 70,000 packets. */
const PACKETS_MAX = 200_000;
/** Positions in a packet: its source and destination port, and its payload after the Ethernet, IP and TCP headers. */
const PORTS_POSITION = 34;
const PAYLOAD_POSITION = 54;

/**
 * Builds `frames.pcap`, which tshark and Wireshark decode as Kafka with `-d tcp.port==P,kafka`.
 *
 * The broker records frames, not packets, so the TCP packets are synthesised: a handshake per connection, then the
 * size-prefixed requests and responses at the times when the broker handled them.
 */
export class PacketCapture {
  /** Requests and responses in file order. */
  readonly #transmissions: readonly Transmission[];
  readonly #brokerPort: number;
  readonly #getClientPort: (connection: number) => number | undefined;
  readonly packetCount: number;
  /** Packet numbers by frame number. */
  readonly packets: ReadonlyMap<number, FramePackets>;

  constructor(
    frames: readonly CapturedFrame[],
    options: {
      readonly brokerPort: number;
      /** Returns the client port of a connection, if known. */
      readonly getClientPort: (connection: number) => number | undefined;
    },
  ) {
    this.#brokerPort = options.brokerPort;
    this.#getClientPort = options.getClientPort;
    this.#transmissions = sortTransmissions(frames);
    const { packets, count } = assignPacketNumbers(this.#transmissions);
    this.packets = packets;
    this.packetCount = count;
  }

  /** Yields the file header, then one chunk per packet. */
  *contents(): Generator<Buffer, void> {
    yield encodeFileHeader();
    const streams = new Map<number, TcpStream>();
    const usedPorts = new Set([this.#brokerPort]);
    let number = 0;
    for (const { atMs, frame, side } of this.#transmissions) {
      const stream = this.#getOrCreateStream(streams, usedPorts, frame.connection);
      const bytes = side === 'request' ? frame.request : frame.response;
      for (const packet of this.#encodePackets(stream, { bytes: bytes ?? Buffer.alloc(0), side, number })) {
        number++;
        yield encodePacketRecord(packet, atMs);
      }
    }
  }

  #getOrCreateStream(streams: Map<number, TcpStream>, usedPorts: Set<number>, connection: number): TcpStream {
    let stream = streams.get(connection);
    if (stream === undefined) {
      const preferredPort =
        this.#getClientPort(connection) ?? EPHEMERAL_PORT_MIN + Math.abs(connection % EPHEMERAL_PORT_COUNT);
      const clientPort = findFreePort(preferredPort, usedPorts);
      usedPorts.add(clientPort);
      stream = { clientPort, isOpen: false, sentByClient: 0, sentByBroker: 0 };
      streams.set(connection, stream);
    }
    return stream;
  }

  *#encodePackets(
    stream: TcpStream,
    sent: { readonly bytes: Buffer; readonly side: Transmission['side']; readonly number: number },
  ): Generator<Buffer, void> {
    let { number } = sent;
    const send = (
      isFromBroker: boolean,
      flags: Parameters<typeof encodeTcpPacket>[0]['flags'],
      data: Buffer,
    ): Buffer => {
      const packet = encodeTcpPacket({
        fromPort: isFromBroker ? this.#brokerPort : stream.clientPort,
        toPort: isFromBroker ? stream.clientPort : this.#brokerPort,
        sequence: isFromBroker ? stream.sentByBroker : stream.sentByClient,
        ackNumber: flags.includes('ack') ? (isFromBroker ? stream.sentByClient : stream.sentByBroker) : 0,
        flags,
        data,
        packetNumber: number++,
        isFromBroker,
      });
      const sequenceDelta = data.length + (flags.includes('syn') ? 1 : 0);
      if (isFromBroker) stream.sentByBroker += sequenceDelta;
      else stream.sentByClient += sequenceDelta;
      return packet;
    };
    if (!stream.isOpen) {
      stream.isOpen = true;
      yield send(false, ['syn'], Buffer.alloc(0));
      yield send(true, ['syn', 'ack'], Buffer.alloc(0));
      yield send(false, ['ack'], Buffer.alloc(0));
    }
    const prefix = Buffer.alloc(4);
    prefix.writeInt32BE(sent.bytes.length);
    const payload = Buffer.concat([prefix, sent.bytes]);
    for (let position = 0; position < payload.length; position += TCP_PAYLOAD_MAX) {
      yield send(
        sent.side === 'response',
        ['push', 'ack'],
        payload.subarray(position, position + TCP_PAYLOAD_MAX),
      );
    }
  }
}

/** Sorts requests and responses by time, preserving the order within a connection even if the clock jumped. */
function sortTransmissions(frames: readonly CapturedFrame[]): readonly Transmission[] {
  const lastMs = new Map<number, number>();
  const sent: Transmission[] = [];
  for (const frame of [...frames].sort((a, b) => a.frame - b.frame)) {
    const put = (side: Transmission['side'], wantedMs: number): void => {
      const atMs = Math.min(Math.max(wantedMs, lastMs.get(frame.connection) ?? 0), TIME_MS_MAX);
      lastMs.set(frame.connection, atMs);
      sent.push({ atMs, frame, side });
    };
    put('request', frame.atMs);
    if (frame.response !== null) put('response', frame.atMs + frame.tookMs);
  }
  return sent.sort((a, b) => a.atMs - b.atMs);
}

function assignPacketNumbers(sent: readonly Transmission[]): {
  readonly packets: ReadonlyMap<number, FramePackets>;
  readonly count: number;
} {
  const packets = new Map<number, FramePackets>();
  const open = new Set<number>();
  let count = 0;
  for (const { frame, side } of sent) {
    if (!open.has(frame.connection)) count += HANDSHAKE_PACKETS;
    open.add(frame.connection);
    const size = (side === 'request' ? frame.request : frame.response)?.length ?? 0;
    count += Math.ceil((size + 4) / TCP_PAYLOAD_MAX);
    const request = side === 'request' ? count : (packets.get(frame.frame)?.request ?? count);
    packets.set(frame.frame, { request, response: side === 'response' ? count : null });
  }
  return { packets, count };
}

function encodeFileHeader(): Buffer {
  const header = Buffer.alloc(PCAP_FILE_HEADER_SIZE);
  header.writeUInt32LE(MAGIC, 0);
  header.writeUInt16LE(2, 4);
  header.writeUInt16LE(4, 6);
  header.writeUInt32LE(SNAP_LENGTH, 16);
  header.writeUInt32LE(LINK_TYPE_ETHERNET, 20);
  return header;
}

function encodePacketRecord(packet: Buffer, atMs: number): Buffer {
  const header = Buffer.alloc(PCAP_RECORD_HEADER_SIZE);
  const seconds = Math.floor(atMs / 1000);
  header.writeUInt32LE(seconds, 0);
  header.writeUInt32LE(Math.min(Math.floor((atMs - seconds * 1000) * 1000), 999_999), 4);
  header.writeUInt32LE(packet.length, 8);
  header.writeUInt32LE(packet.length, 12);
  return Buffer.concat([header, packet]);
}

/**
 * Returns the preferred port or the next unused one. The OS reuses ports, and two connections on one port would be
 * decoded as one stream. Falls back to the preferred port if all are taken.
 */
function findFreePort(preferredPort: number, usedPorts: ReadonlySet<number>): number {
  for (let i = 0; i < PORT_MAX; i++) {
    const port = 1 + ((preferredPort - 1 + i) % PORT_MAX);
    if (!usedPorts.has(port)) return port;
  }
  return preferredPort;
}

/**
 * Returns the frames in a file written by `PacketCapture`, without their size prefixes, by the packet in which each ends.
 * @throws {InvalidSnapshotError} If there are too many packets.
 */
export async function extractFrames(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<Map<number, Buffer>> {
  const frames = new Map<number, Buffer>();
  /** Partly received frames, by source and destination port. */
  const incomplete = new Map<string, { readonly chunks: Buffer[]; missingBytes: number }>();
  let number = 0;
  for await (const packet of readPackets(disk, path, task)) {
    number++;
    const stream = packet.toString('hex', PORTS_POSITION, PORTS_POSITION + 4);
    const data = packet.subarray(PAYLOAD_POSITION);
    if (!incomplete.has(stream) && data.length < 4) continue;
    const frame = incomplete.get(stream) ?? { chunks: [], missingBytes: 4 + data.readInt32BE(0) };
    frame.chunks.push(data);
    frame.missingBytes -= data.length;
    if (frame.missingBytes > 0) incomplete.set(stream, frame);
    else incomplete.delete(stream);
    if (frame.missingBytes === 0) frames.set(number, Buffer.concat(frame.chunks).subarray(4));
  }
  return frames;
}

/**
 * Yields the packets of a pcap file, up to the first that is truncated or longer than the capture length. A missing file has
 * none.
 * @throws {InvalidSnapshotError} If there are too many packets. I/O errors propagate.
 */
export async function* readPackets(
  disk: Disk,
  path: string,
  task: YieldingTask,
): AsyncGenerator<Buffer, void> {
  if (!disk.stat(path)?.isFile) return;
  using file = disk.open(path, 'read');
  const size = file.size();
  const header = Buffer.alloc(PCAP_RECORD_HEADER_SIZE);
  for (let position = PCAP_FILE_HEADER_SIZE, count = 1; position + header.length <= size; count++) {
    if (count > PACKETS_MAX)
      throw new InvalidSnapshotError(snapshotMessage('snapshot.tooManyPackets', { max: PACKETS_MAX }));
    position += file.read(position, header, 0, header.length);
    const length = header.readUInt32LE(8);
    if (length > SNAP_LENGTH || position + length > size) return;
    const packet = Buffer.alloc(length);
    position += file.read(position, packet, 0, length);
    yield packet;
    await task.yieldIfDue();
  }
}
