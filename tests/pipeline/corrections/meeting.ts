// Corrects typeset minutes in this process, without a store.
import { layOut } from '#extractors/layout/lay-out.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const lines = [
  'Minutes of the Hollowbrook Parish Council',
  'Date: 12 March 2024',
  'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
  '!1. Repair of the bench',
  'A letter had come from Dexter Oakes and Edith Pryor',
  'Resolved that the bench be repaired.',
  'The motion was carried with 2 votes for and 1 against.',
  'Appendix 1: Estimate from the joiner',
  '!2. Village pond',
  'The pond is full of weed, and the ducks have left it.',
  'Green light for the dredging on 3 April 2024.',
  'then came the footpath',
  'Resolved that the footpath be repaired.',
  '!3. Salary of the clerk',
  'Resolved that the press and public be excluded from the meeting.',
  'Resolved that the salary be raised to 900 pounds.',
];

interface Conditions {
  readonly profile?: Partial<Profile>;
  readonly misread?: (line: string) => string;
  /** Changes each page, for example into that of a scan. */
  readonly scan?: (page: PageModel) => PageModel;
}

/** A page as OCR reads it from a scan, with changes to the words that have these texts. */
export const readAs =
  (changes: Record<string, Partial<Word> | null> = {}, own: Partial<PageModel> = {}) =>
  (page: PageModel): PageModel => ({
    ...page,
    textSource: 'ocr',
    layerFinding: 'no-text',
    ocrConfidence: 0.95,
    ...own,
    words: page.words.flatMap((word) =>
      changes[word.text] === null ? [] : { ...word, confidence: 0.95, ...changes[word.text] },
    ),
  });

export const openMeeting = (initial: Conditions = {}) => openLines(lines, initial);

export async function openLines(printed: readonly string[], initial: Conditions = {}) {
  const pagesOf = ({ misread = (line) => line, scan = (page) => page }: Conditions) => {
    const { info, pages } = documentOf(printed.flatMap((line) => [misread(line), '']));
    return { info, pages: pages.map(scan) };
  };
  const inputs: DocumentInput[] = [];
  const extract = async (conditions: Conditions = initial) => {
    const { profile } = conditions;
    const offer = profile && { profiles: [{ formatVersion: '1.0.0' as const, name: 'test', ...profile }] };
    return minutesRecord.parse((await extractPages(pagesOf(conditions), undefined, undefined, offer, inputs)).record);
  };
  const original = await extract();
  const layout = layOut(pagesOf(initial));
  let record = original;
  const correct = async (...edits: Edit[]) => {
    const changes = anchorEdits({ record, layout }, edits, null);
    const data = { formatVersion: correctionVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    record = await extract();
    return record;
  };
  const textOf = (conditions: Conditions) => layOut(pagesOf(conditions)).text;
  return { original, layout, inputs, extract, correct, textOf };
}
