import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import readline from 'node:readline';

/** Starts a database for the test applications. A request `[file, row, isUnique]` inserts a row, and the response is the number inserted. */
export async function startDatabase() {
  const server = net.createServer((socket) => {
    readline
      .createInterface(socket)
      .on('error', () => socket.destroy())
      .on('line', (line) => {
        const [file, row, isUnique] = JSON.parse(line) as [string, string, boolean];
        const isNew = !(isUnique && fs.existsSync(file) && fs.readFileSync(file, 'utf8').includes(row));
        if (isNew) fs.appendFileSync(file, `${row}\n`);
        socket.write(String(Number(isNew)));
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as net.AddressInfo;
  return { address: { host: '127.0.0.1', port }, close: () => server.close() };
}
