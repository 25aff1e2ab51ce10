<script lang="ts">
  /** The identity of an external client, as observed in its requests. */
  import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
  import { createProducerRow } from '../../../app/inspector/common-rows.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import FencingNote from '../../../drawings/FencingNote.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';

  const { client }: { readonly client: ExternalClientView } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const { clientId, software, producer, transactionalId, groupId, topics, fencing } = $derived(client);

  function openTransaction(): void {
    if (transactionalId !== null) labWindow.openTransaction(transactionalId);
  }
</script>

<FencingNote {fencing} />
<KeyValueList
  isDense
  rows={[
    createMonoRow('client.id', clientId),
    client.consumer !== null && createMonoRow(text.t('member.consumerId'), client.consumer.clientId),
    client.osPid !== null && createMonoRow(text.t('member.osProcess'), String(client.osPid)),
    createMonoRow(text.t('member.software'), software, { reason: text.t('member.noSoftware') }),
    producer !== null && createProducerRow(producer.producerId, producer.epoch, text),
    transactionalId !== null &&
      createMonoRow('transactional.id', transactionalId, { onOpen: openTransaction }),
    groupId !== null && createMonoRow('group.id', groupId),
    createMonoRow(text.t('member.topics'), topics.join(', ') || text.t('word.none')),
  ]}
/>
