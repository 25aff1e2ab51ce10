/** The IDs by which stepping selects a producer. */
export type Sender = { readonly clientId: string | null; readonly transactionalId: string | null };

/** Returns true if a sender has the target's transactional ID or, if neither has one, its client.id. */
export function isSameProducer({ clientId, transactionalId }: Sender, target?: Sender | null): boolean {
  return (
    target?.transactionalId === transactionalId && (transactionalId !== null || target.clientId === clientId)
  );
}
