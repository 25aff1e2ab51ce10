import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { describeProcessState } from '../processes/process/producer-state-labels.ts';
import { qualifyGuarantee } from './producer/producer-form.ts';

/** An entry of the client list. */
interface ClientRow {
  readonly clientId: string;
  readonly badge: string;
  readonly name: string;
  /** The role and main settings, most important first. */
  readonly details: readonly string[];
  readonly isAlive: boolean;
  readonly chip: { readonly glyph: GlyphName; readonly label: string };
}

/** Returns the list entry of a lab process. */
export function toProcessRow(process: ProcessView, t: Translate): ClientRow {
  const { clientId, name, settings, role, state } = process;
  const detail = settings.consumer
    ? settings.consumer.isolation
    : t(`guarantee.${qualifyGuarantee(settings)}`);
  return {
    clientId,
    name,
    badge: toProcessLabel(process.id),
    // Lessons name their producers after the role.
    details: name === role ? [detail] : [t(`sandbox.role.${role}`), detail],
    isAlive: state !== 'dead',
    chip: (state === 'running' && describeActivity(process, t)) || describeProcessState(process, t),
  };
}

/** Returns the list entry of an external client. */
export function toExternalRow(
  { clientId, consumerClientId, role, software, isConnected, isFenced, fencing }: ExternalClientView,
  t: Translate,
): ClientRow {
  return {
    clientId,
    name: consumerClientId === null ? clientId : `${consumerClientId} → ${clientId}`,
    badge: '↗',
    details: [
      t('sandbox.external'),
      role && t(consumerClientId === null ? `sandbox.role.${role}` : 'member.application'),
      software,
    ].filter((fact) => fact !== null),
    isAlive: isConnected,
    chip:
      isFenced && fencing?.cause === 'newInstance'
        ? { glyph: 'fenced', label: t('glyph.fenced') }
        : {
            glyph: isConnected ? 'plain' : 'dead',
            label: t(isConnected ? 'sandbox.connected' : 'sandbox.disconnected'),
          },
  };
}

function describeActivity(
  { settings, consumption }: ProcessView,
  t: Translate,
): ClientRow['chip'] | undefined {
  const rate = settings.transactionsPerSecond;
  if (rate > 0) return { glyph: 'running', label: t('sandbox.autoRate', { rate }) };
  return consumption?.lag
    ? { glyph: 'waiting', label: t('sandbox.lag', { lag: consumption.lag }) }
    : undefined;
}
