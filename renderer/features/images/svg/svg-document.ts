/** Builds SVG markup as text. Elements created in the page would be subject to its Content Security Policy. */

/** Attribute values by name. Undefined values are omitted, and numbers are rounded. */
export type Attributes = { readonly [name: string]: string | number | undefined };

/** A rectangle in viewport pixels. */
export type Box = Pick<DOMRectReadOnly, 'x' | 'y' | 'width' | 'height'>;

/** A text and the font that it is set in. */
export interface StyledText {
  readonly text: string;
  /** A CSS font family list. */
  readonly families: string;
  readonly weight: number;
}

/** The characters that XML 1.0 cannot represent. Record contents can have any of them. */
const ILLEGAL_CHARACTERS = /[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;
/** The last bundled font of every font family list. */
const KOREAN_FAMILY = '"IBM Plex Sans KR"';
/** Common fonts with about the widths of the bundled ones, for viewers that ignore embedded fonts. */
const SUBSTITUTES = { sans: 'Arial, "Noto Sans CJK KR"', mono: 'Menlo, "DejaVu Sans Mono"' };

/** Escapes text for use as XML content or as an attribute value. */
export function escapeXml(text: string): string {
  return text
    .replace(ILLEGAL_CHARACTERS, '\ufffd')
    .replace(/[&<>"]/g, (match) => `&#${match.charCodeAt(0)};`);
}

/** Returns the markup of an element. `content` must be markup. */
export function tag(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return '';
    return ` ${key}="${typeof value === 'number' ? Number(value.toFixed(3)) : escapeXml(value)}"`;
  });
  return `<${name}${written.join('')}${content === '' ? '/>' : `>${content}</${name}>`}\n`;
}

/** Parses a computed sRGB colour. Returns undefined for any other value, such as `none`. */
export function parseColour(colour: string): { readonly hex: string; readonly alpha: number } | undefined {
  const [, notation, values] = /^(rgba?|color)\((.+)\)$/.exec(colour) ?? [];
  if (values === undefined) return undefined;
  const [red = 0, green = 0, blue = 0, alpha = 1] = (values.match(/[\d.]+(e-\d+)?/g) ?? []).map(Number);
  const channels = [red, green, blue].map((value) => Math.round(notation === 'color' ? value * 255 : value));
  return { hex: `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`, alpha };
}

/** Returns whether a computed colour paints anything. */
export function isVisibleColour(colour: string): boolean {
  return (parseColour(colour)?.alpha ?? 0) > 0;
}

/** Returns the attributes for a computed colour. The opacity is separate, because SVG 1.1 colours have no alpha. */
export function toPaint(role: 'fill' | 'stroke' | 'stop', colour: string): Attributes {
  const { hex = 'none', alpha = 1 } = parseColour(colour) ?? {};
  return { [role === 'stop' ? 'stop-color' : role]: hex, [`${role}-opacity`]: alpha < 1 ? alpha : undefined };
}

/** Collects the definitions and fonts that the shapes of one SVG file refer to. */
export class SvgDocument {
  readonly texts: StyledText[] = [];
  /** IDs by markup, so that equal definitions are written once. */
  readonly #ids = new Map<string, string>();
  #definitions = '';

  /** The content of the `defs` element. */
  get definitions(): string {
    return this.#definitions;
  }

  /** Adds a gradient, pattern or clip path, and returns the `url()` that refers to it. */
  define(name: string, attributes: Attributes, content: string): string {
    const key = tag(name, attributes, content);
    let id = this.#ids.get(key);
    if (id === undefined) {
      id = `${name}-${this.#ids.size}`;
      this.#ids.set(key, id);
      this.#definitions += tag(name, { id, ...attributes }, content);
    }
    return `url(#${id})`;
  }

  /** Returns `content` clipped to a shape. */
  clip(content: string, shape: string): string {
    return content && tag('g', { 'clip-path': this.define('clipPath', {}, shape) }, content);
  }

  /**
   * Returns one line of text in the font of `style`.
   * @param width The width on screen in pixels, to which a viewer with a substitute font fits the text.
   */
  drawText(text: string, style: CSSStyleDeclaration, width: number, attributes: Attributes): string {
    this.texts.push({ text, families: style.fontFamily, weight: Number(style.fontWeight) });
    const substitutes = SUBSTITUTES[style.fontFamily.endsWith('monospace') ? 'mono' : 'sans'];
    const font = {
      'font-family': style.fontFamily.replace(KOREAN_FAMILY, `$&, ${substitutes}`).replaceAll('"', "'"),
      'font-size': Number.parseFloat(style.fontSize),
      'font-weight': style.fontWeight,
      'font-style': style.fontStyle === 'normal' ? undefined : style.fontStyle,
    };
    const fit = { textLength: width, lengthAdjust: 'spacingAndGlyphs', 'xml:space': 'preserve' };
    return tag('text', { ...attributes, ...font, ...fit }, escapeXml(text));
  }
}
