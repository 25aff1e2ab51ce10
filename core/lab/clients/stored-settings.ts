import * as v from 'valibot';
import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
import { clientSettings } from '#core/lab-api/client-schemas.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** The lab sets these itself. */
const MANAGED_KEYS = new Set(['bootstrap.servers', 'client.id', 'transactional.id']);

/** Converts a client's stored settings to ones that the sandbox's own dialogs could have produced. Returns undefined if they are invalid. */
export function parseClientSettings(stored: unknown): ProducerSettings | undefined {
  const parsed = v.safeParse(clientSettings, stored, { abortEarly: true });
  if (!parsed.success) return undefined;
  // Only these keys have an effect, and none of them names a file or a host or holds a secret.
  const config = Object.entries(parsed.output.config).filter(
    ([key]) => IMPLEMENTED_PRODUCER_KEYS.has(key) && !MANAGED_KEYS.has(key),
  );
  return { ...parsed.output, config: Object.fromEntries(config) };
}
