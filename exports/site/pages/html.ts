// HTML templates in which text can never become markup.

export interface Html {
  readonly html: string;
}

/** Null, undefined and false are nothing. */
export type Part = Html | string | number | null | undefined | false | readonly Part[];

/** Escapes every string that is put in. Attribute values must be in double quotes. */
export function html(markup: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return { html: markup.reduce((result, piece, index) => result + render(parts[index - 1]) + piece) };
}

/** The parts that are not empty, with a separator between them. */
export function joined(parts: readonly Part[], separator = ' · '): Html {
  return { html: parts.map(render).filter(Boolean).join(separator) };
}

function render(part: Part): string {
  if (part === null || part === undefined || part === false) return '';
  if (typeof part === 'object') return 'html' in part ? part.html : part.map(render).join('');
  return printable(String(part)).replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Without control characters and overrides of the text's direction. */
export const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\t\n]|[\u202A-\u202E\u2066-\u2069]/gu, '');
