import type { Command } from 'commander';

const EXAMPLES = [
  'fencepost broker --port 9092 --data ./kafka-logs --set num.partitions=1',
  'fencepost broker --brokers 3 --control-stdin --port 9092 --data ./kafka-cluster',
  'fencepost lab ./kafka-logs',
  'fencepost demo --transaction-version 1',
  'fencepost demo --without-fencing --out fencing.html',
  'fencepost demo --kill --bootstrap kafka:9093 --command-config client.properties',
  `fencepost verify --input orders:3 --output invoices:3 --value '{"id":"{id}","amount":{n}}' -- node billing.js`,
  `fencepost verify --input orders:3 --read 'sqlite3 {tmp}/db "select id from invoices"' -- python billing.py {tmp}/db`,
  "fencepost verify --send 'curl -sf -d {id} localhost:{port}/orders' --output orders -- java -jar shop.jar --server.port={port}",
  'fencepost verify --replay failure-1.fence -- node billing.js',
  'fencepost compare --records orders.jsonl --vary compression.type=none,lz4,zstd',
  'fencepost compare --records orders.csv --key-field id --partitions 3 --rate 200 --vary linger.ms=0,100',
  'fencepost rerun talk.fence',
  'fencepost rerun talk.fence --set B:transactional.id=other --out unfenced.html',
  'fencepost rerun talk.fence --transaction-version 1 --json',
  'fencepost what-if talk.fence',
  'fencepost what-if talk.fence --kill A --json',
  'fencepost inspect ./kafka-logs/orders-0',
  'fencepost dump ./kafka-logs/orders-0/00000000000000000000.log',
  'fencepost doctor --data ./kafka-logs',
  'fencepost doctor --data ./kafka-logs --error ProducerFencedException',
  'fencepost doctor --config application.yml',
  'fencepost doctor --bootstrap kafka:9093 --command-config client.properties --json',
  'fencepost export ./kafka-logs --redact --out incident.fence',
  'fencepost export run.fence --out run.html',
  'fencepost export --bootstrap localhost:9092 --topic orders --out orders.fence',
  'fencepost export ./kafka-logs --partition orders-0 --format csv --out orders.csv',
  'fencepost open incident.fence --extract ./incident',
  'fencepost scenario list --language ko',
  'fencepost scenario run C17',
  'fencepost transactions list --bootstrap kafka:9093 --command-config client.properties',
  'fencepost transactions describe --bootstrap localhost:9092 --transactional-id payments-1',
  'fencepost transactions describe-producers --bootstrap localhost:9092 --topic orders --partition 0',
  'fencepost transactions find-hanging --bootstrap localhost:9092',
  'fencepost transactions abort --bootstrap localhost:9092 --topic orders --partition 0 --start-offset 42',
];

const MAIN_EXAMPLES = `
Examples:
  fencepost demo
  fencepost inspect ./kafka-logs/orders-0
  fencepost verify --input orders:3 --output invoices:3 -- node billing.js

Run "fencepost COMMAND --help" for the options and examples of a command.`;

/** Appends examples to the help of a command and of all its subcommands. */
export function addExamples(command: Command, parentPrefix = ''): void {
  const prefix = `${parentPrefix}${command.name()} `;
  const examples = EXAMPLES.filter((example) => example.startsWith(prefix));
  command.addHelpText('after', command.parent ? ['\nExamples:', ...examples].join('\n  ') : MAIN_EXAMPLES);
  for (const subcommand of command.commands) addExamples(subcommand, prefix);
}

const HELP_ARGUMENTS = new Set(['help', '--help', '-h']);

/**
 * Prevents Commander from printing the help of a parent command: removes the help flags from `bogus --help`, which then reports
 * an error, and replaces `help scenario run` with `scenario run --help`.
 */
export function normalizeHelpArguments(program: Command, args: readonly string[]): readonly string[] {
  let command = program;
  const names: string[] = [];
  for (const [index, arg] of args.entries()) {
    const isOptionValue = command.options.some(({ long, required }) => required && long === args[index - 1]);
    if (isOptionValue || arg.startsWith('-') || HELP_ARGUMENTS.has(arg)) continue;
    if (command.commands.length === 0) break;
    const next = command.commands.find((candidate) => candidate.name() === arg);
    if (next === undefined) return args.filter((candidate) => !HELP_ARGUMENTS.has(candidate));
    command = next;
    names.push(arg);
  }
  return args[0] === 'help' ? [...names, '--help'] : args;
}
