// Invented minutes, as OCR reads them from clean and from worn type.
import { withSpellingChecked } from '#extractors/spelling/spelling.ts';
import { wordListOf } from '#pipeline/readers/ocr/word-lists.ts';
import type { PageModel } from '#schemas/pages.ts';
import { recognised } from '../recognised.ts';
import { documentOf } from '../typeset.ts';

export const minutes = {
  en: [
    'The meeting of the harbour committee was held in the library.',
    'The president welcomed the members who were present and read the report of the secretary.',
    'The report was approved, and the secretary was asked to send a letter to the owners.',
    'Several members wanted a general review of the expenses before the next meeting.',
    'The president answered that the expenses were lower than the committee had expected.',
    'It was agreed that the letter should be sent to all members before the winter.',
  ],
  da: [
    'Bestyrelsen holdt møde på skolen, hvor formanden bød velkommen til medlemmerne.',
    'Formanden forelagde regnskabet, og det blev godkendt af bestyrelsen uden bemærkninger.',
    'Kassereren meddelte, at foreningen havde modtaget et brev fra kommunen om vejene.',
    'Det blev vedtaget, at sekretæren sender et svar til kommunen inden næste møde.',
    'Flere af medlemmerne ønskede, at regnskabet bliver sendt ud før generalforsamlingen.',
    'Kassereren lovede, at foreningen får det nye budget inden generalforsamlingen.',
  ],
  de: [
    'Der Vorsitzende eröffnet die Sitzung und begrüßt die Mitglieder der Gemeinde.',
    'Der Bericht über die Rechnung wird verlesen und von den Mitgliedern genehmigt.',
    'Der Vorsitzende teilt mit, daß die Gemeinde einen neuen Lehrer einstellen will.',
    'Mehrere Mitglieder wünschen, daß der Bericht vor der nächsten Sitzung verteilt wird.',
    'Es wird beschlossen, die Rechnung für den Lehrer aus den Einnahmen zu bezahlen.',
    'Die nächste Versammlung findet im September statt, und die Versammlung ist öffentlich.',
  ],
};

/** The lines, and then the same with an `o` for one `e` in every `nth` word. */
export function clogged(lines: readonly string[], nth = 3): string[] {
  let count = 0;
  const worn = (word: string): string => (count++ % nth === 0 ? word.replace('e', 'o') : word);
  return [...lines, ...lines.map((line) => line.replace(/\p{L}+/gu, worn))];
}

/** Words that are not in the clean minutes have the confidence that OCR gives to worn type. */
export function scans(...pages: readonly (readonly string[])[]): PageModel[] {
  const clean = new Set(Object.values(minutes).flatMap((lines) => lines.join(' ').split(' ')));
  return recognised(documentOf(...pages)).pages.map((page) => ({
    ...page,
    words: page.words.map((word) => ({ ...word, confidence: clean.has(word.text) ? 0.96 : 0.82 })),
  }));
}

/** Scans with another program's OCR layer. */
export function layers(...pages: readonly (readonly string[])[]): PageModel[] {
  return documentOf(...pages).pages.map((page) => ({
    ...page,
    layerFinding: 'hidden-layer',
    images: [{ box: [0, 0, page.width, page.height], pixelWidth: 2480, pixelHeight: 3508 }],
    words: page.words.map((word) => ({ ...word, hidden: 'invisible' })),
  }));
}

export const checked = (pages: readonly PageModel[]): PageModel[] => withSpellingChecked(pages, wordListOf);

export function linesOf(page: PageModel | undefined): string[] {
  const lines = Map.groupBy(page?.words ?? [], ({ baseline }) => baseline);
  return Array.from(lines.values(), (words) => words.map(({ text }) => text).join(' '));
}
