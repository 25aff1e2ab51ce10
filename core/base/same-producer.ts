/** The IDs by which stepping selects a producer. */
export type Sender = { readonly process?: string; readonly transactionalId: string | null };

/** Returns true if a sender has the target's transactional ID or, if neither has one, is the same lab process or external instance. */
export function isSameProducer({ process, transactionalId }: Sender, target?: Sender | null): boolean {
  return (
    target?.transactionalId === transactionalId && (transactionalId !== null || target.process === process)
  );
}
