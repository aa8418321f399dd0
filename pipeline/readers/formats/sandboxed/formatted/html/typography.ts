// The structure, emphasis and list numbers of HTML. They decide the document's id, so they must not change: they come
// from inline styles and single classes, not from the cascade.
import type { Element } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import type { Meaning } from '../blocks.ts';
import { paragraphElements } from '../css/defaults.ts';
import { numberForms } from '../css/generated.ts';
import { listNumber } from '../numbering.ts';

const roles = new Map<string, Meaning['role']>(
  Object.entries({ ol: 'list', ul: 'list', table: 'table', tr: 'row', td: 'cell', th: 'cell' } as const),
);

export function declaredFor({ attributes }: Element, classes: ReadonlyMap<string, string>): string {
  const { class: own = '', style = '' } = attributes;
  return [...own.split(' ', 20).map((each) => classes.get(each)), style].join(';').toLowerCase();
}

export function typographyOf({ name, attributes }: Element, css: string): Meaning {
  const weight = /(?<!-)font-weight: {0,3}(\w{1,9})/.exec(css)?.[1];
  const breaksPage = /break-(?:before|after): {0,3}(?:always|page)/.exec(css)?.[0];
  return {
    role: roles.get(name) ?? (paragraphElements.test(name) ? 'paragraph' : undefined),
    bold: weight ? /^(?:bold|[6-9]00)/.test(weight) : /^(?:b|strong|th|dt|h[1-6])$/.test(name) || undefined,
    italic: /^(?:i|em)$/.test(name) || /font-style: {0,3}italic/.test(css) || undefined,
    keepsSpaces: name === 'pre' || undefined,
    raised: name === 'sup' || /vertical-align: {0,3}super/.test(css),
    text:
      breaksPage?.includes('before') || (breaksPage && /^[bh]r$/.test(name)) ? '\f' : name === 'br' ? '\n' : undefined,
    columns: Number(attributes.colspan),
    rows: Number(attributes.rowspan),
  };
}

export function labelsOf(list: Element, entries: readonly Element[], css: string): [Element, string][] {
  const named = /list-style(?:-type)?: {0,3}([a-z-]{1,20})/.exec(css)?.[1] ?? '';
  const form = numberForms.get(named) ?? list.attributes.type;
  let number = Number.parseInt(list.attributes.start ?? '', 10) || 1;
  return entries.map((entry) => {
    number = Number.parseInt(entry.attributes.value ?? '', 10) || number;
    return [entry, form === '' ? '' : list.name === 'ul' ? '•' : `${listNumber(number++, form)}.`];
  });
}

/** The declarations for single classes, with which word processors export bold text. */
export function classStyles(css: string): Map<string, string> {
  const rules = css.split('}').map((rule) => /^\s{0,99}(?:span|p)?\.([\w-]{1,60}) ?\{([^{]{1,1000})$/.exec(rule));
  return new Map(rules.flatMap((rule) => (rule?.[1] && rule[2] ? [[rule[1], rule[2]] as const] : [])));
}
