/**
 * Translatable messages, created where a problem is detected.
 *
 * A layer declares its English templates in a `*-messages.ts` file:
 *
 *     export const zipMessage = defineMessages({ 'zip.encrypted': '{name} is encrypted.' });
 *     throw new MessageError(zipMessage('zip.encrypted', { name }));
 *
 * Its Korean templates are a `Translation<typeof zipMessage>`, listed in renderer/i18n/errors/ko.ts.
 */
import { getOwn } from './get-own.ts';

/** A placeholder value. Numbers are formatted without separators. */
type MessageParam = string | number | Message;

/** A translatable message. It is plain data, so it can cross process boundaries. */
export type Message = {
  readonly key: string;
  readonly params: { readonly [name: string]: MessageParam };
  /** The English text, for display only. Branch on `key` instead. */
  readonly text: string;
};

type TemplateTable = { readonly [key: string]: string };

type Placeholder<Template> = Template extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Placeholder<Rest>
  : never;

type ParamsArgument<Template> = [Placeholder<Template>] extends [never]
  ? []
  : [params: { readonly [Name in Placeholder<Template>]: MessageParam }];

/** A function that creates the messages of one catalogue. The compiler checks the key and its parameters. */
export interface MessageFactory<Templates> {
  <Key extends keyof Templates & string>(key: Key, ...params: ParamsArgument<Templates[Key]>): Message;
  readonly templates: Templates;
}

/** A catalogue's templates in another language. Every key is required. */
export type Translation<Factory extends { readonly templates: object }> = {
  readonly [Key in keyof Factory['templates']]: string;
};

/** Declares a catalogue of English templates with `{name}` placeholders. Keys must be unique across catalogues. */
export function defineMessages<const Templates extends { readonly [Key in keyof Templates]: string }>(
  templates: Templates,
): MessageFactory<Templates> {
  const create = (key: keyof Templates & string, ...[params = {}]: Message['params'][]): Message => ({
    key,
    params,
    text: fillTemplate(templates[key], params, {}),
  });
  return Object.assign(create, { templates });
}

/** Formats a message with the given templates. Returns the English text if they do not include its key. */
export function translateMessage({ key, params, text }: Message, templates: TemplateTable): string {
  const template = getOwn(templates, key);
  return template === undefined ? text : fillTemplate(template, params, templates);
}

function fillTemplate(template: string, params: Message['params'], templates: TemplateTable): string {
  return template.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const value = params[name];
    return typeof value === 'object' ? translateMessage(value, templates) : String(value);
  });
}

/** Wraps text that is never translated: from Kafka, the operating system, a library or a stored file. */
export function verbatim(text: string): Message {
  return { key: 'verbatim', params: {}, text };
}

/** An error with a translatable description. `message` is its English text. */
export class MessageError extends Error {
  readonly description: Message;

  constructor(description: Message, options?: ErrorOptions) {
    super(description.text, options);
    this.description = description;
  }
}

/** Returns the description of a `MessageError`, or the untranslated message of any other thrown value. */
export function describeError(error: unknown): Message {
  if (error instanceof MessageError) return error.description;
  return verbatim(error instanceof Error ? error.message : String(error));
}
