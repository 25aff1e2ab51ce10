/** `fencepost what-if`: prints the answers to the questions about a log snapshot's experiment, or a kill at every moment. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { describeError } from '#core/base/message.ts';
import { listQuestions } from '#core/lab/commands/list-questions.ts';
import { answerWhatIf, type WhatIfAnswer } from '#core/lab/result/ask.ts';
import { nameMoment } from '#core/lab/result/kill-table.ts';
import { inBoth } from '#core/lab/result/result-text.ts';
import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
import { type TitledQuestion, toQuestionKey } from '#core/lab-api/experiment/what-if.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { EXIT_INCOMPLETE, EXIT_OK, printLine, UsageError } from './command.ts';
import { openExperiment, withExperimentLab } from './open-experiment.ts';

/** Options of `fencepost what-if`. */
export interface WhatIfArguments {
  /** A producer's letter. */
  readonly kill?: string;
  readonly json: boolean;
}

const print = (line: string) => printLine(escapeUnprintable(line));

/** Answers the offered and the kept questions, and returns the exit status. */
export function runWhatIf(file: string, { kill, json }: WhatIfArguments): Promise<number> {
  return withExperimentLab(async ({ lab }, signal) => {
    const { task, opened, found, text } = await openExperiment(lab, file, signal);
    const list = (topic?: string) => listQuestions(lab, opened, { topic, asked: text.questions ?? [] }, task);
    const last = await list();
    const topics = 'topics' in last ? last.topics : [];
    const all: TitledQuestion[] = [];
    for (const topic of topics) {
      const part = await list(topic);
      if ('questions' in part) all.push(...part.questions);
    }
    const listed = new Set(all.map(({ question }) => toQuestionKey(question)));
    const unlisted = (text.questions ?? []).flatMap((question, index) =>
      listed.has(toQuestionKey(question))
        ? []
        : { question, title: inBoth(() => `Kept question ${index + 1}`) },
    );
    const answers: (TitledQuestion & WhatIfAnswer)[] = [];
    for (const asked of kill === undefined ? [...all, ...unlisted] : [findKill(all, kill)]) {
      const answer = await answerWhatIf(lab, found, asked.question, { signal }).catch(toUnanswered);
      answers.push({ ...asked, ...answer });
      if (json) continue;
      if (answers.length > 1) printLine('');
      print(`${formatTitle(asked)}${topics.length > 1 ? ` (${asked.question.topic})` : ''}`);
      for (const line of [...listSentences(answer.view), ...(kill ? formatTable(answer.view) : [])])
        print(line && `  ${line}`);
    }
    if (json)
      printLine(
        JSON.stringify(kill === undefined ? toQuestions(answers) : toMoments(answers[0] as WhatIfAnswer)),
      );
    return answers.some(({ verdict }) => verdict === 'incomplete') ? EXIT_INCOMPLETE : EXIT_OK;
  });
}

/** Returns the reason why a question does not apply as its answer. */
function toUnanswered(error: unknown): WhatIfAnswer {
  if (!(error instanceof LabError) || error.failure.code !== 'BAD_INPUT') throw error;
  return { view: { failure: describeError(error) }, verdict: 'incomplete' };
}

/** A letter can come again in a later recipe, whose producer is then meant. */
function findKill(questions: readonly TitledQuestion[], letter: string): TitledQuestion {
  const kills = questions.filter(({ question }) => question.kill?.transaction === 0);
  const found = kills.findLast(({ question }) => question.kill?.process === letter);
  if (found) return found;
  const letters = [...new Set(kills.map(({ question }) => question.kill?.process))].join(', ') || 'none';
  throw new UsageError(
    `--kill ${letter}: expected a producer that stored a record. The experiment has: ${letters}`,
  );
}

function formatTitle({ title: { en } }: TitledQuestion): string {
  return en.endsWith('?') ? `What if ${en}` : en;
}

function listSentences(view: AnswerView): readonly string[] {
  if ('failure' in view) return [`No answer. ${view.failure.text}`];
  const { text, scene } = view;
  return [text.en.headline, text.en.body, 'footnote' in scene ? (scene.footnote?.en ?? '') : ''].filter(
    Boolean,
  );
}

function formatTable(view: AnswerView): readonly string[] {
  if ('failure' in view || view.scene.diagram !== 'kills') return [];
  const { headers, columns, rows } = view.scene.table;
  return [
    '',
    headers.at(-1)?.en ?? '',
    ...rows.flatMap(({ title, detail, outcomes }) => [
      '',
      `${title.en} (${detail.en})`,
      ...outcomes.map(({ text }, index) => `  ${columns[index]?.en}: ${text.en}`),
    ]),
  ];
}

/** Returns the fields of `--json`, on whose names scripts depend. */
function toQuestions(answers: readonly (TitledQuestion & WhatIfAnswer)[]) {
  return {
    questions: answers.map((each) => ({
      change: formatTitle(each),
      topic: each.question.topic,
      verdict: each.verdict,
      answer: listSentences(each.view).join(' '),
    })),
  };
}

function toMoments({ view, verdict, moments = [] }: WhatIfAnswer) {
  return {
    verdict,
    answer: listSentences(view).join(' '),
    moments: moments.map((moment) => ({
      killed: nameMoment(moment, 'en'),
      transaction: moment.transaction,
      duplicatesIfChecked: moment.harms[0]?.duplicates,
      missingIfChecked: moment.harms[0]?.missing,
      duplicatesIfResent: moment.harms[1]?.duplicates,
      missingIfResent: moment.harms[1]?.missing,
    })),
  };
}
