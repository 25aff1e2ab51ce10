/**
 * The captions of a replay. The live demo addresses a presenter who chooses the next action, whereas a replay reports what happened.
 * A log snapshot stores situations and values rather than text, so older files get the same captions.
 */
import type { DemoSentence, DemoSituation } from '#core/lab-api/views/demo-views.ts';
import type { Narration } from '#core/lab-api/views/story-views.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import { formatNarration, type NarrationText } from './format-narration.ts';

type MessageKey = Parameters<Translator['t']>[0];

/** The situations whose live headline is a question or omits the action: a headline, and the sentences that open the explanation. */
const OPENINGS: { readonly [Situation in DemoSituation]?: readonly MessageKey[] } = {
  ready: ['caption.ready', 'caption.ready.detail'],
  open: ['caption.open'],
  restarted: ['caption.restarted'],
  takenOver: ['caption.takenOver'],
  committed: ['caption.resent', 'caption.resent.sender'],
  recovered: ['caption.resent', 'caption.resent.sender', 'caption.resent.consumer'],
  zombie: ['caption.zombie'],
};

/** The message for each sentence, in the order of a caption: the cause, the log, the epoch, the consumer. Null omits a sentence. */
const SENTENCES: { readonly [Sentence in DemoSentence]: MessageKey | null } = {
  initializing: 'demo.sentence.initializing',
  endedBySignal: 'demo.sentence.endedBySignal',
  endedWithCode: 'demo.sentence.endedWithCode',
  clientError: 'caption.clientError',
  killAbortsNothing: 'demo.sentence.killAbortsNothing',
  pauseKeepsState: 'demo.sentence.pauseKeepsState',
  resumeToContinue: 'demo.sentence.resumeToContinue',
  partitionRejection: 'demo.sentence.partitionRejection',
  rejection: 'demo.sentence.rejection',
  partitionEpochLags: 'demo.sentence.partitionEpochLags',
  endTxnRejected: 'demo.sentence.endTxnRejected',
  endTxnAccepted: 'demo.sentence.endTxnAccepted',
  takeoverRaisedEpoch: 'demo.sentence.takeoverRaisedEpoch',
  abortedByInit: 'caption.abortedByInit',
  abortedByTimeout: 'demo.sentence.abortedByTimeout',
  earlierCommit: 'demo.sentence.earlierCommit',
  commitMarker: 'demo.sentence.commitMarker',
  firstCommitRaisedEpoch: 'caption.commitRaisedEpoch',
  noMarker: 'demo.sentence.noMarker',
  commitRaisedEpoch: 'caption.commitRaisedEpoch',
  initRaisedEpoch: 'demo.sentence.initRaisedEpoch',
  timeoutRaisedEpoch: 'demo.sentence.timeoutRaisedEpoch',
  staleEpoch: 'demo.sentence.staleEpoch',
  consumerWaits: 'demo.sentence.consumerWaits',
  consumerContinued: 'demo.sentence.consumerContinued',
  sameSteps: 'demo.sentence.sameSteps',
  comparisonError: 'demo.sentence.comparisonError',
  commitKeptEpoch: null,
  holdsEpoch: null,
  intro: null,
  newRun: null,
  restartToContinue: null,
  startOver: null,
  whyZombie: null,
  whyNoZombie: null,
};

/** Returns the headline and explanation of a replay's step in the translator's language. */
export function formatCaption(narration: Narration, text: Pick<Translator, 't' | 'language'>): NarrationText {
  if (narration.kind !== 'demo') return formatNarration(narration, text);
  const { situation, sentences, values } = narration;
  const params = {
    ...values,
    hasCommitted: String(sentences.includes('earlierCommit')),
    hasAborted: String(sentences.includes('abortedByInit')),
    hasTimedOut: String(sentences.includes('abortedByTimeout')),
  };
  const [headline = `demo.headline.${situation}` as const, ...opening] = OPENINGS[situation] ?? [];
  const supported = (Object.keys(SENTENCES) as DemoSentence[]).filter((each) => sentences.includes(each));
  return {
    headline: text.t(headline, params),
    body: [...opening, ...supported.map((sentence) => SENTENCES[sentence])]
      .flatMap((key) => (key ? text.t(key, params) : []))
      .join(' '),
  };
}
