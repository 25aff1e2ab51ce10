import type { OutputLine } from '#core/lab-api/views/lab-views.ts';

/** Returns the display style of a line printed by `ProducerWorker`. */
export function classifyOutputLine(text: string): OutputLine['tone'] {
  if (/^(SIG[A-Z]+|pause|resume): /.test(text)) return 'signal';
  if (/^txn \d+ committed/.test(text)) return 'good';
  if (/Exception|^[A-Za-z]+: -?\d+ [A-Z_]+$/.test(text)) return 'rejected';
  return 'normal';
}

/** Matches any API. Used for retry lines, which do not name the API. */
export const ANY_API = '';

/** Returns the API and error code of the response that an output line refers to, or undefined if there is none. */
export function parseResponseLine(
  text: string,
): { readonly api: string; readonly errorCode: number } | undefined {
  const rejection = /^([A-Za-z]+): (-?\d+) [A-Z_]+/.exec(text);
  if (rejection !== null) return { api: rejection[1] ?? '', errorCode: Number(rejection[2]) };
  const retried = /^(\d+) [A-Z_]+, retry$/.exec(text);
  if (retried !== null) return { api: ANY_API, errorCode: Number(retried[1]) };
  if (text.startsWith('acked ')) return { api: 'Produce', errorCode: 0 };
  if (text.startsWith('initTransactions: ')) return { api: 'InitProducerId', errorCode: 0 };
  return /^txn \d+ (committed|aborted)/.test(text) ? { api: 'EndTxn', errorCode: 0 } : undefined;
}
