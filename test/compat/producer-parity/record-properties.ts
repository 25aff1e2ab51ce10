/** Records how Java parses `.properties` text, for handwritten cases and random sequences of special characters. */
import { runJava } from '../support/java.ts';
import { createRandom } from './setting-cases.ts';

const SEED = 8;
const RANDOM_COUNT = 150;
const TOKENS = [
  'a',
  'b',
  'k',
  '1',
  ' ',
  '\t',
  '\f',
  '=',
  ':',
  '#',
  '!',
  '\\',
  '\\u0041',
  '\n',
  '\r\n',
  '\r',
  'é',
];

const HANDWRITTEN_CASES = [
  '',
  'acks=all\nretries = 5\nlinger.ms:10\nbatch.size 16384',
  '# a comment\n! another\n\n   \nacks=1',
  '  # an indented comment\n\tacks=0',
  '# not continued \\\nacks=all',
  'acks=\\\n   all',
  'key=a,\\\n    b,\\\n    c',
  'key=a\\\\\nnext=b',
  'key=a\\\\\\\nb',
  'a\\ b=c\\=d',
  'a\\:b:c\\:d',
  'path=C\\:\\\\kafka\\tdata',
  'empty=\nempty.too\nempty.three:',
  'same=1\nsame=2',
  'spaces = after   ',
  'unicode=\\u00e9\\u4E2D',
  'broken=\\u12',
  'broken=\\uzzzz',
  'equals==double',
  'colon:=both',
  'blank then = sign',
  'last=\\',
  '=no key',
  'mac=1\rmac.too=2\rmac.three=3',
  'win=1\r\nwin.too=\\\r\n  2\r\n',
  'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\\n  username="a" \\\n  password="b";',
];

const encode = (text: string): string => Buffer.from(text, 'utf8').toString('base64');
const decode = (text: string | undefined): string => Buffer.from(text ?? '', 'base64').toString('utf8');

function parseResult(line: string): { readonly [key: string]: string } | string {
  if (line.startsWith('!')) return decode(line.slice(1));
  const fields = line.split('\t').slice(0, -1).map(decode);
  const pairs: [string, string][] = [];
  for (let at = 0; at < fields.length; at += 2) pairs.push([fields[at] as string, fields[at + 1] as string]);
  return Object.fromEntries(pairs);
}

/** Returns the fixture text. Each line has an input and its parsed properties, or Java's error message. */
export function recordProperties(release: string): string {
  const next = createRandom(SEED);
  const randomToken = (): string => TOKENS[Math.floor(next() * TOKENS.length)] as string;
  const random = Array.from({ length: RANDOM_COUNT }, () =>
    Array.from({ length: 4 + Math.floor(next() * 24) }, randomToken).join(''),
  );
  const texts = [...HANDWRITTEN_CASES, ...random];
  const results = runJava(release, 'PropertiesText.java', [], `${texts.map(encode).join('\n')}\n`).split(
    '\n',
  );
  const rows = texts.map((text, index) =>
    JSON.stringify({ text, reading: parseResult(results[index] as string) }),
  );
  return `[\n${rows.join(',\n')}\n]\n`;
}
