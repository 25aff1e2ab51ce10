import { SvelteSet } from 'svelte/reactivity';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { describeError, type Message, MessageError } from '#core/base/message.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { isInstanceOf } from '#core/lab-api/instances.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import {
  countSharedRecords,
  createKeyTest,
  createRecordTest,
  findContinuation,
} from '#core/lab-api/records/compare-lists.ts';
import { formatRecords } from '#core/lab-api/records/format-records.ts';
import { formatListLine, type ListSetting } from '#core/lab-api/records/list-setting.ts';
import {
  decodeRecordsFile,
  type ReadResult,
  readRecords,
  requireListSize,
} from '#core/lab-api/records/read-records.ts';
import type { ListReading, ListRecord } from '#core/lab-api/records/record-list.ts';
import { UnclearHeaderError } from '#core/lab-api/records/split-table.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { desktop } from '../../../app/connection/desktop.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { uploadFile } from '../../snapshots/file-transfer.ts';
import { parseInteger } from '../parse-fields.ts';
import { type PatternForm, parsePattern, toPatternForm } from './pattern-form.ts';
import { readStoredList, type StoredList } from './stored-list.ts';

/** The pause in typing after which an edit is read and stored. */
const TYPING_PAUSE_MS = 400;
const RECORD_COUNT_MAX = 1000;
/** A longer text, in UTF-16 code units, would make a text field slow. */
export const EDITABLE_LENGTH_MAX = 65_536;

/** The kind of records that a producer sends. */
export type RecordsMode = 'pattern' | 'list';
/** A pattern or list as it was typed. */
type RecordsDraft = Pick<RecordsEditor, 'mode' | 'pattern' | 'topic' | 'text' | 'fileName' | 'choices'> & {
  readonly rejected: readonly RecordsMode[];
};
type OwnRecords = InputOf<'producers.setRecords'>['records'];

/** The fields of the open editor of a producer's records. Every valid edit is stored in the lab, which owns the records. */
export class RecordsEditor {
  readonly processId: string;
  mode: RecordsMode;
  pattern: PatternForm;
  /** The number of records that each Send takes, as typed. */
  count: string;
  /** The topic of the records that name none, if it is not the producer's own. */
  topic: string | undefined;
  text = $state('');
  fileName = $state('');
  /** The user's choices of how `text` is read. */
  choices: Partial<ListReading> = $state.raw({});
  /** How `text` was last read. */
  reading: Omit<ReadResult, 'records'> | undefined = $state.raw();
  /** The list that the lab last accepted, without `topic`. */
  records: readonly ListRecord[] = $state.raw([]);
  /** Why the last edit was not stored, or the last file not opened. */
  problem: Message | undefined = $state.raw();
  /** Set while an edit waits for the user's answer, because it changes a record that was sent. `position` follows the sent records. */
  question: { readonly position: number; readonly count: number } | undefined = $state.raw();
  /** True until the user has chosen whether the table has a header. */
  isHeaderUnclear = $state(false);
  /** Whether the stored list has yet to arrive. */
  isLoading = $state(false);
  isSaving = $state(false);
  /** The instances whose auto-send typing has turned off, until the user turns it on again. */
  stoppedIds: readonly string[] = $state.raw([]);
  /** True once the user has typed or chosen anything. */
  isEdited = false;
  readonly #labWindow: LabWindow;
  readonly #unsaved = new Set<'records' | 'count'>();
  #queue: Promise<unknown>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of calls of `save` that have not ended. */
  #saveCount = 0;
  /** The modes whose fields have a mistake. It outlasts a switch to the other mode. */
  readonly #rejected = new SvelteSet<RecordsMode>();
  /** The position in `records`, which outlasts a switch to the pattern. */
  #position = 0;
  /** The text of `records`. */
  #storedText = '';
  /** False if the last change replaced the whole text. */
  #isTyped = true;
  /** The position at which the user has chosen to continue a text. */
  #answer: { readonly text: string; readonly position: number } | undefined;
  /** The file name of `records`. */
  #storedName = '';

  constructor(labWindow: LabWindow, { id, settings }: ProcessView) {
    this.#labWindow = labWindow;
    this.processId = id;
    this.mode = $state(settings.list ? 'list' : 'pattern');
    this.pattern = $state(toPatternForm(settings.template));
    this.count = $state(String(settings.recordsPerTransaction));
    this.topic = $state(settings.template?.topic);
    this.#queue = settings.list
      ? this.#load(settings.list, (stored) => this.#showStored(stored))
      : Promise.resolve();
  }

  /** The records that the lab does not have yet, or has rejected. */
  get draft(): RecordsDraft | undefined {
    const { pattern, topic, text, fileName, choices } = this;
    const rejected = [...this.#rejected];
    const mode = this.#unsaved.has('records') ? this.mode : rejected[0];
    return mode && { mode, pattern, topic, text, fileName, choices, rejected };
  }

  /** True while an edit waits for the pause in typing, or for the lab. */
  get isPending(): boolean {
    return this.#timer !== undefined || this.#saveCount > 0;
  }

  /** True while the lab lacks an edit because of a mistake. */
  get isRejected(): boolean {
    return (this.problem !== undefined && this.#unsaved.size > 0) || this.#rejected.size > 0;
  }

  /** Continues with the `draft` of an earlier editor. */
  resume({ fileName, rejected, ...draft }: RecordsDraft): void {
    this.fileName = fileName;
    for (const mode of rejected) this.#rejected.add(mode);
    this.choose(draft);
  }

  /** Applies typing, and stores it after a pause. */
  type(changes: Partial<Pick<RecordsEditor, 'pattern' | 'text' | 'choices' | 'count'>>): void {
    if (changes.text?.trim() === '') this.#forgetSource();
    this.#isTyped = true;
    Object.assign(this, changes);
    this.isEdited = true;
    this.#unsaved.add('count' in changes ? 'count' : 'records');
    const stopAutoSend = () => {
      if (!('count' in changes))
        this.#queue = this.#queue.then(() => this.#labWindow.attempt(() => this.#stopAutoSend()));
    };
    stopAutoSend();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      // The window may not yet have known of one that had just been turned on.
      stopAutoSend();
      void this.commit();
    }, TYPING_PAUSE_MS);
    desktop?.setEditPending(true);
  }

  /** Applies a choice, and stores it at once. */
  choose(changes: Partial<Pick<RecordsEditor, 'mode' | 'pattern' | 'text' | 'choices' | 'topic'>>): void {
    Object.assign(this, changes);
    this.isEdited = true;
    this.#unsaved.add('records');
    this.save().catch(() => undefined);
  }

  /** Replaces the list with another text. Of the earlier choices, it keeps the key if the text has it, as a corrected file does. */
  replaceText(text: string, fileName = ''): void {
    const { keyField, keySeparator } = this.choices;
    const hasHeader = fileName === this.fileName && fileName !== '' ? this.choices.hasHeader : undefined;
    const choices = { keyField, keySeparator, hasHeader };
    this.#forgetSource();
    this.#isTyped = false;
    this.fileName = fileName;
    this.choose({ mode: 'list', text, choices: hasKey(text, fileName, choices) ? choices : { hasHeader } });
  }

  /** Replaces the list with one that a producer has had. */
  openRecent(list: ListSetting): Promise<void> {
    return this.#load(list, ({ records, topic }) => {
      const { text, reading } = formatRecords(records, list.reading);
      this.fileName = list.name;
      this.choose({ mode: 'list', text, choices: reading, topic });
    });
  }

  /** Sets whether the table has a header. That renames its columns, so the key is chosen again. */
  chooseHeader(hasHeader: boolean): void {
    this.choose({ choices: { hasHeader } });
  }

  /** Answers the `question` with the position at which to continue. */
  answer(position: number): void {
    this.#answer = { text: this.text, position };
    this.choose({});
  }

  /** Replaces the list with a file's. */
  async openFile(file: File): Promise<void> {
    try {
      requireListSize(file.size);
      const text = decodeRecordsFile(new Uint8Array(await file.arrayBuffer()), file.name);
      if (text.trim() === '') throw new MessageError(recordMessage('records.none'));
      this.replaceText(text, file.name);
    } catch (error) {
      const reason = isDiskError(error) ? describeDiskError(error) : describeError(error);
      this.problem = recordMessage('records.inFile', { name: file.name, reason });
    }
  }

  /** Stores what has just been typed. A failure appears in `problem`. */
  async commit(): Promise<void> {
    if (this.#timer !== undefined) await this.save().catch(() => undefined);
  }

  /** Resolves when the lab has every edit. @throws {LabError} If one is invalid. The lab then keeps the records that it had. */
  save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#countSaves(1);
    const saved = this.#queue.then(() => this.#store()).finally(() => this.#countSaves(-1));
    this.#queue = saved.catch(() => undefined);
    return saved;
  }

  #countSaves(change: number): void {
    this.#saveCount += change;
    desktop?.setEditPending(this.isPending);
  }

  /** An auto-send would send half a word, or the record that is being overtyped, also after a resume or a restart. */
  async #stopAutoSend(): Promise<void> {
    const { session, labStore } = this.#labWindow;
    const ids = this.#listInstances().flatMap(({ id, settings }) =>
      settings.transactionsPerSecond > 0 ? id : [],
    );
    if (ids.length === 0) return;
    await Promise.all(ids.map((id) => session.call('producers.stopAuto', { process: id })));
    await labStore.reloadClients();
    this.stoppedIds = [...new Set([...this.stoppedIds, ...ids])];
  }

  #listInstances(): readonly ProcessView[] {
    const { labStore } = this.#labWindow;
    const own = labStore.findProcess(this.processId);
    return labStore.sandboxProcesses.filter((each) => own && isInstanceOf(own, each));
  }

  #forgetSource(): void {
    this.fileName = '';
    this.choices = {};
    this.reading = undefined;
  }

  async #load(list: ListSetting, use: (stored: StoredList) => void): Promise<void> {
    this.isLoading = true;
    try {
      use(await readStoredList(this.#labWindow.session, list));
    } catch (error) {
      this.problem = describeError(error);
    } finally {
      this.isLoading = false;
    }
  }

  #showStored({ records, topic, name, reading: original }: StoredList): void {
    Object.assign(this, { records, topic });
    this.#storedName = name;
    if (this.text !== '') return;
    const { text, reading, keyFields } = formatRecords(records, original);
    this.#storedText = text;
    Object.assign(this, { text, fileName: name, choices: reading, reading: { reading, keyFields } });
  }

  async #store(): Promise<void> {
    const parts = [...this.#unsaved];
    if (parts.length === 0) return;
    const { session, labStore } = this.#labWindow;
    this.#unsaved.clear();
    this.isSaving = true;
    this.question = undefined;
    this.isHeaderUnclear = false;
    const instances = this.#listInstances();
    // A zombie can be further on, but its successor sends those records again anyway.
    const current = instances.filter(({ fencing }) => !fencing);
    const positions = (current.length > 0 ? current : instances).flatMap(({ list }) => list?.position ?? []);
    if (positions.length > 0) this.#position = Math.max(...positions);
    const count = parts.includes('count') ? parseInteger(this.count, 1, RECORD_COUNT_MAX) : undefined;
    const set = (records?: OwnRecords) =>
      session.call('producers.setRecords', { process: this.processId, records, count: count ?? undefined });
    try {
      if (parts.includes('records')) await this.#storeRecords(set);
      else if (count !== null) await set();
      await labStore.reloadClients();
      if (count === null)
        throw new MessageError(recordMessage('records.field.count', { max: RECORD_COUNT_MAX }));
      this.problem = undefined;
    } catch (error) {
      for (const part of parts) this.#unsaved.add(part);
      this.problem = describeError(error);
      this.isHeaderUnclear = error instanceof UnclearHeaderError;
      throw labError('WINDOW', this.problem);
    } finally {
      this.isSaving = false;
    }
  }

  async #storeRecords(set: (records?: OwnRecords) => Promise<unknown>): Promise<void> {
    const { mode } = this;
    try {
      if (mode === 'pattern') await set(this.#readPattern());
      else if (this.text.trim() === '') await set();
      else {
        await this.#storeList(set);
        // The pattern is out of use, and could be corrected only by replacing the list.
        this.#rejected.delete('pattern');
      }
      this.#rejected.delete(mode);
    } catch (error) {
      this.#rejected.add(mode);
      throw error;
    }
  }

  #readPattern(): OwnRecords {
    const template = parsePattern(this.pattern);
    if (typeof template === 'string') throw new MessageError(recordMessage(`records.field.${template}`));
    return { template: { ...template, topic: this.topic } };
  }

  async #storeList(set: (records: OwnRecords) => Promise<unknown>): Promise<void> {
    const { text, fileName: name, topic } = this;
    const { records, ...read } = readRecords(text, { ...this.choices, fileName: name });
    const { reading } = read;
    this.reading = read;
    const position = this.#findPosition(records);
    const lines = records.map((record) => formatListLine({ ...record, topic: record.topic ?? topic }));
    const upload = await uploadFile(
      this.#labWindow.session,
      new File(lines, 'records.ndjson'),
      () => undefined,
    );
    await set({ upload, name, reading, position });
    this.records = records;
    this.#storedText = text;
    this.#storedName = name;
    this.#answer = undefined;
  }

  /**
   * Returns where an edited list continues: after the sent records if it still starts with them, and at its top if it is another list.
   * @throws {MessageError} Otherwise, until the user has answered the `question`.
   */
  #findPosition(records: readonly ListRecord[]): number {
    const sent = this.records.slice(0, this.#position);
    const sharedCount = countSharedRecords(sent, records);
    if (sharedCount === sent.length) return sharedCount;
    if (this.#answer?.text === this.text) return Math.min(this.#answer.position, records.length);
    const isVersion =
      (this.fileName !== '' && this.fileName === this.#storedName) ||
      this.text === this.#storedText ||
      // Only keys can show that a list is another one.
      [sent, records].some((list) => list.every(({ key }) => key === null)) ||
      records.some(createKeyTest(sent)) ||
      // Typing can be undone, and a list that had gone back to its top would then send the record again.
      records.some(createRecordTest(this.#isTyped ? this.records : sent));
    // A single record is changed in order to send it again.
    if (!isVersion || Math.max(records.length, this.records.length) === 1) return 0;
    this.question = { position: findContinuation(this.records, sent.length, records), count: records.length };
    throw new MessageError(recordMessage('records.sentChanged', { number: sharedCount + 1 }));
  }
}

/** Returns true if a text can be read with the key of an earlier one. */
function hasKey(
  text: string,
  fileName: string,
  { keyField, keySeparator, hasHeader }: Partial<ListReading>,
): boolean {
  try {
    if (keyField === undefined && !keySeparator) return false;
    const { reading, keyFields } = readRecords(text, { fileName, hasHeader });
    if (keyField !== undefined) return keyFields.includes(keyField);
    return reading.form === 'lines' && readRecords(text, { keySeparator }).records.length > 0;
  } catch (error) {
    if (error instanceof MessageError) return false;
    throw error;
  }
}
