/**
 * A child process that measures the lab's event-loop latency by repeating a cheap call. Takes the WebSocket URL as its
 * argument, and replies to each IPC message with the latencies since the previous one.
 */
import WebSocket from 'ws';

const PING_INTERVAL_MS = 4;

const [address = ''] = process.argv.slice(2);
const socket = new WebSocket(address);
let latencies: number[] = [];
let sentAt = 0;
let id = 0;

function ping(): void {
  sentAt = performance.now();
  socket.send(JSON.stringify({ kind: 'call', id: ++id, name: 'opened.list', input: null }));
}

socket.on('open', ping);
socket.on('message', () => {
  latencies.push(performance.now() - sentAt);
  setTimeout(ping, PING_INTERVAL_MS);
});
process.on('message', () => {
  process.send?.(latencies);
  latencies = [];
});
process.on('disconnect', () => process.exit());
