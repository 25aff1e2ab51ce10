<script lang="ts">
  /**
   * Bytes on the left, their fields on the right, a sentence about the chosen one below. Hovering one side lights the other.
   * Keys among the bytes: arrows move a byte, Tab a field. Among the fields: up and down, left and right from record to record. Enter
   * goes one level deeper, from a compressed block to the records in it, from a field to its bytes; Escape one level up. In both G
   * goes to a position, C copies the field, H, J and T copy it as hex, JSON and annotated text, with Shift everything that is shown.
   */
  import { tick, untrack } from 'svelte';
  import type { ByteField, ByteView } from '#core/lab-api/views.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import { Copier } from '../../ui/copier.svelte.ts';
  import { getShortcutKey } from '../../ui/shortcuts.ts';
  import FieldList from './FieldList.svelte';
  import GoToByte from './GoToByte.svelte';
  import HexPane from './HexPane.svelte';
  import RulerSay from './RulerSay.svelte';
  import { type CopyForm, copyText } from './ruler-copy.ts';
  import {
    BYTES_A_LINE,
    byteForKey,
    fieldOfRecord,
    fieldOwners,
    fieldTints,
    hexByte,
    hexBytes,
    isPacked,
  } from './ruler-layout.ts';

  interface Props {
    readonly bytes: ByteView;
    /** Index of the chosen field; null when none. The ruler keeps its own choice when left out. */
    readonly selected?: number | null | undefined;
    readonly onSelect?: (field: number | null) => void;
    /** The sentence about a field, in the window's language. */
    readonly say: (field: ByteField) => string;
    /** Offset of the record that is looked at: what a compressed block holds is entered there. */
    readonly offset?: number | null;
    /** Escape among the fields; the ruler stands for itself when left out. */
    readonly onLeave?: () => void;
    /** Positions in the list count from the start of the file, not of the picture. */
    readonly hasFilePositions?: boolean;
  }

  const {
    bytes,
    selected,
    onSelect,
    say,
    offset = null,
    onLeave,
    hasFilePositions = false,
  }: Props = $props();
  const text = useText();
  const copier = new Copier();
  const COPY_KEYS: { readonly [letter: string]: CopyForm } = { h: 'hex', j: 'json', t: 'text' };
  /** Below this width, in px, lines of sixteen bytes leave no room for the fields. */
  const NARROW = 660;

  let ownChoice = $state<number | null>(null);
  let hovered = $state<number | null>(null);
  /** Byte under the keyboard's cursor. */
  let cursor = $state(0);
  /** What a compressed block holds is shown instead of the block. */
  let wantsInside = $state(false);
  let width = $state(0);
  let isGoing = $state(false);
  let hexPane: HexPane | undefined = $state();
  let fieldList: FieldList | undefined = $state();

  const isInside = $derived(wantsInside && bytes.inside !== undefined);
  const view = $derived(isInside && bytes.inside !== undefined ? bytes.inside : bytes);
  const data = $derived(hexBytes(view.hex));
  const owners = $derived(fieldOwners(data.length, view.fields));
  const tints = $derived(fieldTints(owners, view.fields.length));
  /** Two groups of eight; one where the room is narrow. */
  const perLine = $derived(width > 0 && width < NARROW ? BYTES_A_LINE / 2 : BYTES_A_LINE);
  const chosen = $derived(selected === undefined || isInside ? ownChoice : selected);
  const lit = $derived(hovered ?? chosen);
  const litField = $derived(lit === null ? undefined : view.fields[lit]);

  const chosenField = $derived(chosen === null ? undefined : view.fields[chosen]);

  $effect.pre(() => {
    const [index, field] = [chosen, chosenField];
    if (index === null || field === undefined) return;
    untrack(() => {
      if (owners[cursor] !== index) cursor = field.at;
      hexPane?.foresee(field.at);
      fieldList?.foresee(index);
    });
  });
  $effect(() => {
    const [index, field] = [chosen, chosenField];
    if (index === null || field === undefined) return;
    // What is said about the field takes room from the lists: they are scrolled when it stands. And only when a field was chosen: one
    // that the pointer lies on changes the room as well, and what is scrolled would bring another under the pointer.
    void tick().then(() => {
      hexPane?.reveal(field.at);
      fieldList?.reveal(index);
    });
  });

  function choose(field: number | null): void {
    // What is chosen by a key counts more than what the pointer happens to lie on.
    hovered = null;
    ownChoice = field;
    if (!isInside) onSelect?.(field);
  }

  function turnInside(): void {
    wantsInside = !isInside;
    const of = offset === null || !isInside ? undefined : fieldOfRecord(view.fields, offset);
    ownChoice = of ?? null;
    cursor = 0;
  }

  /** One level deeper. */
  function openField(): void {
    const field = chosen === null ? undefined : view.fields[chosen];
    if (field === undefined || isInside || bytes.inside === undefined || !isPacked(field)) {
      hexPane?.focus();
      return;
    }
    turnInside();
    if (ownChoice === null) choose(0);
  }

  /** One level up. */
  function leaveFields(): boolean {
    if (isInside) {
      turnInside();
      const block = bytes.fields.findIndex(isPacked);
      if (block >= 0) choose(block);
      return true;
    }
    onLeave?.();
    return onLeave !== undefined;
  }

  function chooseByte(at: number): void {
    cursor = at;
    const owner = owners[at] ?? -1;
    choose(owner >= 0 ? owner : null);
    hexPane?.reveal(at);
  }

  function stepField(by: number): boolean {
    const from = chosen ?? (by > 0 ? -1 : view.fields.length);
    const next = from + by;
    const field = view.fields[next];
    if (!field) return false;
    cursor = field.at;
    choose(next);
    return true;
  }

  /** What a key copies: C as `name = value`, H, J and T in the forms of the menu. */
  function takesCopyKey(event: KeyboardEvent): boolean {
    if (event.altKey) return false;
    const field = chosen === null ? null : (view.fields[chosen] ?? null);
    const letter = getShortcutKey(event).toLowerCase();
    const isMod = event.ctrlKey || event.metaKey;
    if (isMod && (letter !== 'c' || window.getSelection()?.isCollapsed === false)) return false;
    const form = COPY_KEYS[letter];
    const isAll = event.shiftKey && !isMod;
    if (letter !== 'c' && form === undefined) return false;
    if (field === null && !isAll) return true;
    const copied = { bytes: view, field: isAll ? null : field, say };
    const plain = field !== null && !isAll ? `${field.name} = ${field.value}` : copyText(copied, 'text');
    void copier.copy(form === undefined ? plain : copyText(copied, form), 'key');
    return true;
  }

  /** G, wherever the keyboard is. */
  function takesGoKey(event: KeyboardEvent): boolean {
    const { ctrlKey, metaKey, altKey } = event;
    if (getShortcutKey(event) !== 'g' || ctrlKey || metaKey || altKey || data.length === 0) return false;
    isGoing = true;
    return true;
  }

  async function cancelGoing(): Promise<void> {
    isGoing = false;
    await tick();
    hexPane?.focus();
  }

  async function goTo(position: number): Promise<void> {
    isGoing = false;
    chooseByte(position - view.position);
    await tick();
    hexPane?.focus();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (takesCopyKey(event) || takesGoKey(event)) {
      event.preventDefault();
      event.stopPropagation();
      return;
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = byteForKey(cursor, event.key, { size: data.length, perLine });
    if (next !== undefined) {
      chooseByte(next);
    } else if (event.key === 'Tab') {
      if (!stepField(event.shiftKey ? -1 : 1)) return;
    } else if (event.key === 'Enter' || event.key === 'Escape') {
      fieldList?.focus();
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  const cursorText = $derived(
    text.t('ruler.byteName', {
      position: view.position + cursor,
      value: hexByte(data[cursor] ?? 0),
      field: view.fields[owners[cursor] ?? -1]?.name ?? text.t('ruler.notRead'),
    }),
  );
</script>

<div class="ruler" bind:clientWidth={width}>
  <div class="panes">
    <HexPane
      bind:this={hexPane}
      {data}
      {owners}
      {tints}
      {lit}
      {litField}
      {cursor}
      {cursorText}
      position={view.position}
      stopAt={view.stop?.at ?? null}
      {perLine}
      label={text.t('ruler.bytes', { file: view.file })}
      onHover={(field) => (hovered = field)}
      onChoose={chooseByte}
      {onKeyDown}
    />
    <FieldList
      bind:this={fieldList}
      fields={view.fields}
      {tints}
      {lit}
      {chosen}
      base={hasFilePositions && !isInside ? view.position : 0}
      label={text.t('ruler.fields', { file: view.file })}
      onHover={(field) => (hovered = field)}
      onChoose={choose}
      onOpen={openField}
      onLeave={leaveFields}
      onSharedKey={(event) => takesCopyKey(event) || takesGoKey(event)}
    />
  </div>
  {#if isGoing}
    <GoToByte
      first={view.position}
      last={view.position + data.length - 1}
      onGo={(position) => void goTo(position)}
      onCancel={() => void cancelGoing()}
    />
  {/if}
  <RulerSay
    bytes={view}
    field={litField}
    chosen={chosen === null ? null : (view.fields[chosen] ?? null)}
    {say}
    {isInside}
    isCopied={copier.isCopied('key')}
    turnInside={bytes.inside === undefined ? undefined : () => turnInside()}
  />
</div>

<style>
  .ruler {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    container-type: inline-size;
  }
  .panes {
    display: grid;
    flex: 1;
    grid-template-rows: minmax(0, 1fr);
    grid-template-columns: auto minmax(0, 1fr);
    min-height: 0;
    overflow: hidden;
  }
  @container (max-width: 480px) {
    .panes {
      grid-template-rows: minmax(0, 1fr) minmax(0, 1fr);
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
