/** Submits an ID to `service.cjs`, and exits with 0 if it is accepted. Its arguments are the port and the ID. */
const [port, id] = process.argv.slice(2);

require('node:http')
  .get(`http://127.0.0.1:${port}/${id}`, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))
  .on('error', ({ code }) => process.stderr.write(`${code}\n`, () => process.exit(1)));
