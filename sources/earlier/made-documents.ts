// Until 0.19.0, a document that is made from an agenda system's data did not mark the values that the system states.
import { hash } from 'node:crypto';
import { statedMarks } from '#schemas/stated.ts';

const statedValue = new RegExp(
  `<a href="[^"]{1,2000}(?:${Object.values(statedMarks).join('|')})">([^<]{0,5000})</a>`,
  'g',
);

/** What those releases remembered of it. A new id would cost an unchanged document its reviews and its answer. */
export const earlierDigestOf = (text: string): string => hash('sha256', text.replace(statedValue, '$1'));
