/** The client of the test database, whose port is the application's last argument. Resolves with whether the row is new. */
const net = require('node:net');

module.exports = (file, row, isUnique = true) =>
  new Promise((resolve, reject) => {
    const socket = net.connect(Number(process.argv.at(-1)), '127.0.0.1');
    socket.on('error', reject).on('close', () => reject(new Error('The database closed the connection')));
    socket.on('data', (count) => {
      resolve(String(count) === '1');
      socket.end();
    });
    socket.write(`${JSON.stringify([file, String(row), isUnique])}\n`);
  });
