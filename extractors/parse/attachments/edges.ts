// Finds what could be a field at either end of a title.
//
//   2031-10432 - Kort over molen.pdf (217 KB)
//   ~~~~~~~~~~~~                     ~~~~~~~~

import { fileNameOf } from '#extractors/text/file-names.ts';
import { type Field, fieldOf, fieldsIn, type Setting, type Wording } from './fields.ts';

export interface Edge {
  readonly fields: readonly Field[];
  /** Its characters, with those that part it from the title. */
  readonly length: number;
}

/** A field has up to this many words: "12 March 2031 at 14:05". */
const maxWords = 5;

const signAfter = /^(?: [-–—|·/•] |[:,;|] ?| )/u;
const signBefore = /(?: [-–—|·/•] |[:,;|] | )$/u;

/** `ÅbenForslag`, `PDFKort`, `pdfKort`, `3366958Åben`: some templates print no space after a field. */
const joined = /^(?:\p{Lu}\p{Ll}{3,8}|\p{Lu}{3,4}|\p{Ll}{3,4}|[\d/]{5,12})(?=\p{Lu}\p{Ll})/u;

const settingOf = (sign: string): Setting => (sign.trim() === '' ? 'space' : 'sign');

export function leadingEdge(text: string, wording: Wording): Edge | null {
  const [brackets, inner] = /^[([]([^()[\]]{1,60})[)\]](?: [-–|] |:? )/u.exec(text) ?? [];
  const bracketed = inner && fieldsIn(inner.trim(), 'brackets', wording);
  if (brackets && bracketed) return { fields: bracketed, length: brackets.length };
  const ends = Array.from(text.slice(0, 80).matchAll(/[:,;|]? /gu), ({ index }) => index).slice(0, maxWords);
  for (const end of [...ends.reverse(), ...(joined.exec(text)?.map(({ length }) => length) ?? [])]) {
    const [sign = ''] = signAfter.exec(text.slice(end)) ?? [];
    const field = fieldOf(text.slice(0, end), sign === '' ? 'sign' : settingOf(sign), wording);
    const rest = text.slice(end + sign.length);
    if (field) return { fields: [beforeTitle(field, rest)], length: text.length - rest.length };
  }
  return null;
}

/** "Public Hearing Notice" is one title. In "Åben Kort over molen", the capital shows where the title begins. */
function beforeTitle(field: Field, title: string): Field {
  if (field.setting !== 'space') return field;
  if (field.shape === 'access' && !/^[\p{Lu}\d]/u.test(title)) return { ...field, needs: Infinity };
  if (field.shape === 'access')
    return {
      ...field,
      needs: /^\p{Ll}|^\P{Ll}\S{0,20} \S{1,40} (?:.{0,200} )?\p{Ll}{4}/u.test(`${field.value} ${title}`) ? 2 : 3,
    };
  return /^\p{Ll}/u.test(title) && field.needs > 0 ? { ...field, needs: field.needs + 1 } : field;
}

export function trailingEdge(text: string, wording: Wording): Edge | null {
  const [brackets, inner] = /(?: [-–|])? ?[([]([^()[\]]{0,60})[)\]]$/u.exec(text) ?? [];
  if (brackets !== undefined && inner !== undefined) {
    const title = text.slice(0, -brackets.length);
    // `(H)` marks the main document.
    const isMark = /^\p{Lu}{1,2}$/u.test(inner) && (title.endsWith(')') || fileNameOf(title) !== null);
    const fields = isMark ? [] : fieldsIn(inner.trim(), 'brackets', wording);
    return fields && { fields: fields.map((field) => afterTitle(field, title, wording)), length: brackets.length };
  }
  for (const { index } of [...text.matchAll(/(?<= )\S/gu)].slice(-maxWords)) {
    const [sign = ''] = signBefore.exec(text.slice(0, index)) ?? [];
    const field = fieldOf(text.slice(index), settingOf(sign), wording);
    const title = text.slice(0, index - sign.length);
    if (field) return { fields: [afterTitle(field, title, wording)], length: text.length - title.length };
  }
  // `KortPDF`
  const [type = ''] = /(?<=[\p{Ll}\d)])\p{Lu}{3,4}$/u.exec(text) ?? [];
  const field = type && fieldOf(type, 'sign', wording);
  return field && field.kind === 'file' ? { fields: [field], length: type.length } : null;
}

/** A file's name ends with its extension, but no title ends like "Letter of", "Guide to" or "Plan dated". */
function afterTitle(field: Field, title: string, { lexicon: { language } }: Wording): Field {
  if (fileNameOf(title) !== null) return { ...field, needs: 0 };
  if (field.setting !== 'space' || field.needs === 0) return field;
  const word = title.slice(title.lastIndexOf(' ') + 1);
  const isOpen =
    /^(?:\p{Ll}{1,3}|\p{L}{1,5}\.)$/u.test(word) ||
    language.attachments.dated.includes(word) ||
    language.general.functionWords.includes(word);
  if (isOpen) return { ...field, needs: Infinity };
  return field.shape === 'access' ? { ...field, needs: 3 } : field;
}
