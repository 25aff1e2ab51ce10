import type { ChallengeView, Program } from './views/challenge-views.ts';

/** A line of a program's Java listing. */
export interface ListingLine {
  readonly code: string;
  readonly depth: number;
  /** Undefined for the fixed lines around the steps. */
  readonly step?: Program['steps'][number];
}

/** Returns a program as Java. The fixed lines correspond to `runProgram` in core/challenge. */
export function listProgram(
  { statements, isProcessor }: Pick<ChallengeView, 'statements' | 'isProcessor'>,
  { settings, steps }: Program,
): readonly ListingLine[] {
  const fixed = (code: string): ListingLine => ({ code, depth: 0 });
  const indent = (lines: readonly ListingLine[]) => lines.map((line) => ({ ...line, depth: line.depth + 1 }));
  const listBlock = (wantsCatch: boolean) =>
    steps.flatMap((step) => {
      const { code = '', isInCatch = false } = statements[step.statement] ?? {};
      return isInCatch === wantsCatch ? { code: step.isEnabled ? code : `// ${code}`, depth: 0, step } : [];
    });
  const handler = listBlock(true);
  let lines: readonly ListingLine[] = listBlock(false);
  if (handler.length > 0)
    lines = [
      fixed('try {'),
      ...indent(lines),
      fixed('} catch (ExecutionException | KafkaException e) {'),
      ...indent(handler),
      fixed('}'),
    ];
  if (isProcessor)
    lines = [
      fixed('consumer.assign(orders);'),
      fixed('while (hasUnreadOrders()) {'),
      ...indent([fixed('var order = pollOne(consumer);'), ...lines]),
      fixed('}'),
    ];
  return 'transactional.id' in settings ? [fixed('producer.initTransactions();'), ...lines] : lines;
}
