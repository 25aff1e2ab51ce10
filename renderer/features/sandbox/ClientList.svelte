<script lang="ts">
  /** The sandbox’s clients, and the buttons that add one. */
  import Plus from '@lucide/svelte/icons/plus';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Panel from '../../ui/Panel.svelte';
  import { useFaults } from '../faults/feature.ts';
  import { toExternalRow, toProcessRow } from './client-rows.ts';
  import AddConsumerDialog from './clients/AddConsumerDialog.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  /** With more clients than this, each row shrinks to one line. */
  const TALL_ROWS_MAX = 3;
  const MEMBER_ROLES = ['consumer', 'processor'] as const;

  const { labStore, cursor } = useLabWindow();
  const sandbox = useSandbox();
  const faults = useFaults();
  const text = useText();
  const rows = $derived([
    ...labStore.sandboxProcesses.map((process) => toProcessRow(process, text.t)),
    ...sandbox.listedExternalClients.map((client) => toExternalRow(client, text.t)),
  ]);
  const isDense = $derived(rows.length > TALL_ROWS_MAX);
  const selectedIndex = $derived(rows.findIndex(({ clientId }) => clientId === sandbox.clientId));
  let roleToAdd = $state<(typeof MEMBER_ROLES)[number] | null>(null);
  let list: HTMLElement | undefined = $state();

  $effect(() => {
    list?.children[selectedIndex]?.scrollIntoView({ block: 'nearest' });
  });
</script>

<Panel title={text.t('sandbox.clients')} count={rows.length} isFilled={rows.length === 0}>
  {#snippet tools()}
    <div class="add">
      <Button
        kind="quiet"
        size="small"
        icon={Plus}
        aria-label={text.t('lab.addProducer')}
        data-primary
        disabled={cursor.isPast}
        onclick={() => sandbox.addProducer()}
        >{text.t('sandbox.role.producer')}</Button
      >
      {#each MEMBER_ROLES as role (role)}
        <Button
          kind="quiet"
          size="small"
          icon={Plus}
          aria-label={text.t(`sandbox.add.${role}`)}
          disabled={cursor.isPast}
          onclick={() => (roleToAdd = role)}
          >{text.t(`sandbox.role.${role}`)}</Button
        >
      {/each}
    </div>
  {/snippet}
  {#if rows.length === 0}
    <EmptyState title={text.t('sandbox.noClients')} text={text.t('sandbox.noClients.body')} />
  {:else}
    <ul bind:this={list} class={{ dense: isDense }}>
      {#each rows as row, i (row.clientId)}
        <li>
          <button
            type="button"
            aria-pressed={i === selectedIndex}
            title="client.id={row.clientId}"
            onclick={() => sandbox.selectClient(row)}
          >
            <span class={['badge', { alive: row.isAlive }]}>{row.badge}</span>
            <span class="names truncate"
              ><b class="truncate">{row.name}</b>
              <span class="truncate">{isDense ? row.details[0] : row.details.join(' · ')}</span></span
            >
            {#if faults.value.rules.some(({ rule }) => rule.match.clientId === row.clientId)}
              <TriangleAlert
                size={14}
                color="var(--status-open)"
                role="img"
                aria-label={text.t('sandbox.hasFault')}
              />
            {/if}
            <span class="state"><Chip {...row.chip} /></span>
          </button>
        </li>
      {/each}
    </ul>
  {/if}
</Panel>
{#if roleToAdd !== null}
  <AddConsumerDialog kind={roleToAdd} onClose={() => (roleToAdd = null)} />
{/if}

<style>
  .add {
    display: flex;
    margin-inline: -14px -8px;
  }
  .add > :global(.button) {
    gap: 2px;
    padding-inline: 4px;
  }
  ul {
    max-height: max(130px, 100vh - 630px);
    overflow: auto;
  }
  .dense {
    --row-height: 29px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  button {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    height: var(--row-height, 42px);
    padding: 0 var(--pad-panel);
    outline-offset: -2px;
    text-align: left;
  }
  button:hover {
    background: var(--bg-3);
  }
  button[aria-pressed="true"] {
    background: var(--accent-tint);
    box-shadow: inset 3px 0 var(--accent);
  }
  .badge {
    display: grid;
    flex: none;
    place-items: center;
    min-width: 22px;
    height: 22px;
    border: 1px solid var(--text-2);
    border-radius: 11px;
    font: var(--fw-strong) var(--fs-dense) / 1 var(--font-mono);
  }
  /* The chip is translucent and would lose contrast on the selected row. */
  .state {
    display: flex;
    border-radius: 11px;
    background: var(--bg-2);
  }
  .alive {
    background: var(--text-1);
    color: var(--bg-1);
  }
  .names {
    display: grid;
    flex: 1;
    line-height: 1.3;
  }
  .dense .names {
    display: block;
  }
  .names span {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
