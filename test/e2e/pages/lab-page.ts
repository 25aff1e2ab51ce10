import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';

/** The labels of the demo's primary button, in order, and then of the button that inspects the result. */
export const DEMO_BUTTONS = [
  'Start producer A',
  'Pause A',
  'Start producer B',
  'Let B write and commit',
  'Resume A',
  'Let A send',
  'Inspect the rejection',
] as const;

const INSPECT_TABS = ['Logs', 'Transactions', 'Groups', 'Requests', 'Doctor', 'Replay'];

/** Values for the producer dialog and for the card's record. Omitted fields keep their defaults. */
export interface ProducerFormValues {
  /** Defaults to `Transactional`. */
  readonly guarantee?: 'At most once' | 'At least once' | 'Idempotent' | 'Transactional';
  readonly name?: string;
  readonly acks?: string;
  readonly transactionalId?: string;
  readonly topic?: string;
  /** The default key is numbered, so it spreads records over the partitions. */
  readonly key?: string;
  readonly recordCount?: number;
  readonly timeoutMs?: number;
  readonly requestTimeoutMs?: number;
  /** Lines of `key=value`. */
  readonly properties?: string;
}

const CLIENT_NAME = /^(?:Producer|Consumer|Processor) ([A-Z]+),/;

/** Page object for a lab process's card. In the sandbox, only the selected card is sure to have all its buttons. */
export class ProcessCard {
  /** The producer's label, such as `A` or `B`. */
  readonly id: string;
  readonly #page: Page;

  constructor(page: Page, id: string) {
    this.#page = page;
    this.id = id;
  }

  get region(): Locator {
    return this.#page.getByRole('region', { name: new RegExp(`^(Producer|Consumer|Processor) ${this.id},`) });
  }

  button(name: string): Locator {
    return this.region.getByRole('button', { name, exact: true });
  }

  /** Presses a button and waits until the command has been carried out. */
  async press(name: string): Promise<void> {
    await expect(this.button(name)).toBeEnabled();
    await this.button(name).click();
    await expect(this.region.locator('[aria-busy]')).toHaveCount(0);
  }

  /** The button that names the next record, and opens the editor. */
  get nextRecord(): Locator {
    return this.region.getByTitle('Edit the records');
  }

  get editor(): Locator {
    return this.#page.getByRole('dialog', { name: `Records of Producer ${this.id}` });
  }

  /** Fills in a field of the editor, and closes it again. */
  async editRecord(field: 'Key' | 'Value' | 'Records per Send', text: string): Promise<void> {
    await this.nextRecord.click();
    await this.editor.getByLabel(field, { exact: true }).fill(text);
    await this.nextRecord.click();
  }

  async expectState(state: string): Promise<void> {
    await expect(this.region).toHaveAccessibleName(new RegExp(`, ${state}`));
  }
}

/** Page object for the window's frame, the demo and the sandbox. Locates elements by ARIA role and accessible name. */
export class LabPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Loads the window. On a first launch, continues from the start screen to the demo. */
  async open(url: string): Promise<void> {
    await this.page.goto(url);
    await this.passStartScreen();
  }

  /** Waits for the first screen, in either language, and opens the demo if it is the start screen. */
  async passStartScreen(): Promise<void> {
    const main = this.page.getByRole('main');
    const entry = main.getByRole('button', { name: /^(Watch the fencing demo|펜싱 데모 보기)/ });
    await expect(main.getByRole('heading', { level: 1 })).toBeAttached();
    if (await entry.isVisible()) await entry.click();
  }

  /** Locates an entry of the navigation rail. */
  area(name: string): Locator {
    return this.page.getByRole('navigation', { name: 'Application areas' }).getByRole('button', { name });
  }

  /** Opens an entry of the navigation rail, a tab of Inspect, or Settings. */
  async goTo(name: string): Promise<void> {
    if (name === 'Settings') return this.page.getByRole('banner').getByRole('button', { name }).click();
    if (!INSPECT_TABS.includes(name)) return this.area(name).click();
    const tab = this.page.getByRole('tablist', { name: 'Inspect' }).getByRole('tab', { name });
    if (!(await tab.isVisible())) await this.area('Inspect').click();
    await tab.click();
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Locates a partition in the list of Logs, such as `orders-0`. */
  partition(name: string): Locator {
    return this.page
      .getByRole('toolbar', { name: 'Partitions' })
      .getByRole('button', { name: new RegExp(`^${RegExp.escape(name)},`) });
  }

  /** Locates a demo step button. Its accessible name may include the shortcut ("Pause A Space"). */
  step(name: string): Locator {
    return this.page
      .getByRole('group', { name: 'Next step' })
      .getByRole('button', { name: new RegExp(`^${name}( Space)?$`) });
  }

  /** Presses one of the demo's buttons in "More actions". */
  async improvise(name: string): Promise<void> {
    await this.button('More actions').click();
    await this.page.getByLabel('More actions').getByRole('button', { name }).click();
  }

  lane(partition: string): Locator {
    return this.page.getByRole('grid', { name: partition });
  }

  /** Locates the cell for a rejected write, shown to the right of the log end. */
  rejectedCell(partition: string): Locator {
    return this.lane(partition).getByRole('gridcell', { name: /rejected with 47, not appended/ });
  }

  /** Selects the broker's transaction version. In the demo, this restarts the demo. */
  async chooseTransactionVersion(version: 1 | 2): Promise<void> {
    const choice = this.page.getByRole('radio', { name: `TV${version}` });
    await expect(choice).toBeEnabled();
    await choice.click();
    await expect(choice).toBeChecked();
  }

  async openSandbox(): Promise<void> {
    await this.goTo('Sandbox');
    await expect(this.button('Add producer')).toBeVisible();
  }

  /** Writes a note in the dialog that a button opens. */
  async addNote(button: string, text: string): Promise<void> {
    await this.button(button).click();
    const field = this.page.getByRole('dialog', { name: 'Note' }).getByRole('textbox');
    await field.fill(text);
    await field.press('Escape');
    await expect(field).toHaveCount(0);
  }

  /** Returns the broker address in the title bar. */
  async readBootstrap(): Promise<string> {
    const address = this.page.getByRole('banner').getByText(/^127\.0\.0\.1:\d+$/);
    return (await address.getAttribute('title')) ?? '';
  }

  /** Locates a broker's row in the replica diagram. */
  broker(nodeId: number): Locator {
    return this.page
      .getByRole('figure', { name: 'Replica diagram' })
      .getByRole('listitem')
      .filter({ has: this.page.getByText(`Broker ${nodeId}`, { exact: true }) });
  }

  /** The sandbox's state sentence. */
  get status(): Locator {
    return this.page.getByRole('status', { name: 'Sandbox state' });
  }

  get stepSwitch(): Locator {
    return this.page.getByRole('main').getByRole('switch', { name: 'Step by step' }).last();
  }

  /** Locates the card of a waiting message. */
  message(name: string): Locator {
    return this.page.getByRole('article', { name });
  }

  /** The sandbox's client cards, on any of its tabs. */
  get clients(): Locator {
    return this.page.locator('[data-node^="client:"]');
  }

  /** The card whose header is pressed. */
  get selectedClient(): Locator {
    return this.clients.filter({ has: this.page.locator('> [aria-pressed="true"]') });
  }

  /** Locates the card of a client by its label. */
  client(label: string): Locator {
    const name = new RegExp(`^((Producer|Consumer|Processor) )?${label},`);
    return this.clients.and(this.page.getByRole('region', { name }));
  }

  /** Selects a client, and moves the pointer away so that the card that was open closes. */
  async selectClient(label: string): Promise<void> {
    await this.client(label).getByRole('button').first().click();
    await this.page.mouse.move(0, 0);
  }

  /** Expands "More" on the selected card. */
  async showOptions(): Promise<void> {
    const more = this.selectedClient.getByRole('button', { name: 'More', exact: true });
    if ((await more.getAttribute('aria-expanded')) === 'false') await more.click();
  }

  /** Presses a button under "More" on the selected card. */
  async pressOption(name: string): Promise<void> {
    await this.showOptions();
    await this.selectedClient.getByRole('button', { name, exact: true }).click();
  }

  /** Opens the dialog that adds a client with custom settings. */
  async openClientDialog(role: 'producer' | 'consumer' | 'processor'): Promise<Locator> {
    await this.button(role === 'consumer' ? 'Other consumers' : 'Other producers').click();
    await this.button(role === 'processor' ? 'Processor…' : 'Custom settings…').click();
    return this.page.getByRole('dialog', { name: `Add a ${role}` });
  }

  /** Adds a producer, through the dialog if it has custom settings, and waits until it is running. */
  async addProducer({ key, recordCount, ...settings }: ProducerFormValues = {}): Promise<ProcessCard> {
    if (Object.keys(settings).length > 0) await this.#submitProducerDialog(settings);
    else {
      await this.button('Add producer').click();
      await expect(this.button('Add producer')).not.toHaveAttribute('aria-busy');
    }
    const card = await this.#waitUntilRunning(this.selectedClient);
    if (key !== undefined) await card.editRecord('Key', key);
    if (recordCount !== undefined) await card.editRecord('Records per Send', String(recordCount));
    return card;
  }

  async #submitProducerDialog(values: ProducerFormValues): Promise<void> {
    const form = await this.openClientDialog('producer');
    await form.getByRole('radio', { name: values.guarantee ?? 'Transactional' }).click();
    if (values.acks !== undefined)
      await form.getByRole('radiogroup', { name: 'acks' }).getByRole('radio', { name: values.acks }).click();
    if (values.name !== undefined) await form.getByLabel('name', { exact: true }).fill(values.name);
    if (values.transactionalId !== undefined) {
      await form.getByLabel('transactional.id', { exact: true }).fill(values.transactionalId);
    }
    if (values.topic !== undefined) await form.getByLabel('topic', { exact: true }).fill(values.topic);
    if (values.timeoutMs !== undefined)
      await form.getByLabel('transaction.timeout.ms').fill(String(values.timeoutMs));
    if (values.requestTimeoutMs !== undefined)
      await form.getByLabel('request.timeout.ms').fill(String(values.requestTimeoutMs));
    if (values.properties !== undefined)
      await form.getByLabel('additional producer.properties').fill(values.properties);
    await form.getByRole('button', { name: 'Start the producer' }).click();
    await expect(form).toBeHidden();
  }

  async #waitUntilRunning(region: Locator): Promise<ProcessCard> {
    const name = (await region.getAttribute('aria-label')) ?? '';
    const card = new ProcessCard(this.page, CLIENT_NAME.exec(name)?.[1] ?? '');
    await card.expectState('running');
    return card;
  }

  /** Starts a second instance with the same transactional.id and selects it. */
  async startSecondInstance(card: ProcessCard): Promise<ProcessCard> {
    const before = await this.clients.count();
    await card.button('Second instance').click();
    await expect(this.clients).toHaveCount(before + 1);
    const instances = this.page.getByRole('list').filter({ has: card.region });
    const second = await this.#waitUntilRunning(instances.getByRole('region', { name: CLIENT_NAME }).last());
    await this.selectClient(second.id);
    return second;
  }

  /** Chooses what Logs shows below the segment map. */
  async showInLogs(name: 'Records' | 'Batches' | 'Hex view'): Promise<void> {
    await this.page.getByRole('main').getByRole('radio', { name }).click();
  }

  get hexView(): Locator {
    return this.page.getByRole('region', { name: 'Hex view' });
  }

  get inspector(): Locator {
    return this.page.getByRole('complementary', { name: 'Inspector' });
  }

  /** Checks that one click in the inspector of a selected aborted record shows the states of its transaction. */
  async expectTransactionOneClickAway(): Promise<void> {
    await this.inspector.getByRole('button', { name: 'Show transaction details' }).click();
    const records = this.page.getByRole('grid', { name: /^__transaction_state-\d+$/ });
    await expect(records.getByRole('row', { name: /PrepareAbort/ })).toBeInViewport();
    await expect(records).toContainText('Ongoing');
    await expect(records).not.toContainText('Commit');
    await expect(this.inspector).toContainText('This record was aborted');
  }

  get timeline(): Locator {
    return this.page.getByRole('region', { name: 'Timeline' });
  }

  get slider(): Locator {
    return this.page.getByRole('slider', { name: 'Position in the history' });
  }

  /** Returns the slider's description of the position on screen. */
  async readPosition(): Promise<string> {
    return (await this.slider.getAttribute('aria-valuetext')) ?? '';
  }

  /** Moves the slider to an event and waits until the window shows that position. */
  async rewindTo(seq: number): Promise<void> {
    await this.slider.fill(String(seq));
    await expect(this.timeline.locator('[aria-busy="true"]')).toHaveCount(0);
    await expect(this.slider).toHaveValue(String(seq));
  }

  /** Plays the demo by clicking each step button once it is enabled. */
  async playDemo(onStep?: (step: number) => Promise<void>): Promise<void> {
    for (const [i, name] of DEMO_BUTTONS.entries()) {
      await expect(this.step(name)).toBeEnabled();
      await this.step(name).click();
      if (i + 1 < DEMO_BUTTONS.length) {
        await expect(this.step(DEMO_BUTTONS[i + 1] as string)).toBeEnabled();
      }
      await onStep?.(i + 1);
    }
  }
}
