import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { transcribedWords, withLineText, writtenWords } from '#pipeline/readers/formats/transcriptions/line-words.ts';
import { head, onScan, pageFile, region } from './page-files.ts';

const { info, pages } = await onScan(pageFile(head, region(350, 4, ['paid to Jens Hohn for [?] last week'])));
const [page = Object()] = pages;
const line = transcribedWords(page).get(3) ?? [];

it.each([
  ['paid to Jens Holm for [?] last week', ['Holm']],
  ['paid to Jens Holm for the new roof last week', ['Holm', 'the', 'new', 'roof']],
  ['Was paid to Jens Hohn for [?] last week', ['Was', 'paid']],
  ['paid to Jens Hohn for [?] last week too', ['week', 'too']],
  ['paid last week', ['last']],
  ['paid to', ['to']],
  ['Quite another line', ['Quite', 'another', 'line']],
  ['paid to ⟦Jens⟧ Hohn for [?] last week', ['Jens']],
  ['', []],
])('"%s" leaves the other words in their places', (text, changed) => {
  const corrected = withLineText(page, line, text, 2);
  const words = transcribedWords(corrected).get(3) ?? [];
  expect(writtenWords(corrected, words).join(' ')).toBe(text);
  expect(words.filter((word) => !line.includes(word)).map((word) => word.text)).toEqual(changed);
  const read = layOut({ info, pages: [corrected] }).blocks.flatMap(({ lines }) => lines.map((one) => one.text));
  expect(read.slice(3)).toEqual(text ? [text.replace('⟦Jens⟧ ', '')] : []);
});
