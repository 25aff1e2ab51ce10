<script lang="ts">
  /** A button that runs a process command and is busy until it completes. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import type { Icon } from '../../../ui/icon.ts';
  import type { ProcessAction } from '../lab-store.svelte.ts';

  interface Props {
    readonly process: ProcessView;
    readonly action: ProcessAction;
    /** Defaults to whether the process lists the command as available. */
    readonly isEnabled?: boolean | undefined;
    /** The name by which it can be highlighted. */
    readonly name?: string | undefined;
    readonly icon?: Icon;
    readonly title?: string | undefined;
    /** Called before the command is sent. */
    readonly onRun?: () => void;
  }

  const { process, action, isEnabled, name, icon, title, onRun }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  let runningAction = $state<ProcessAction | null>(null);
  /** A stepped commit or abort waits for the user, and its card names the call. */
  const isStepped = $derived(
    ['commit', 'abort'].includes(action) &&
      labWindow.labStore.system.value?.protocol?.calls.some(
        (call) => call.processId === process.id && call.status === 'pending',
      ),
  );

  async function run(): Promise<void> {
    onRun?.();
    runningAction = action;
    await labWindow.runProcessAction(process.id, action);
    runningAction = null;
  }
</script>

<Button
  size="small"
  {name}
  {icon}
  {title}
  isBusy={runningAction === action && !isStepped}
  disabled={labWindow.cursor.isPast ||
    !(isEnabled ?? process.availableCommands.some((command) => command === action))}
  onclick={run}
>
  {text.t(`process.${action}`)}
</Button>
