// A closure reaches what it marks, and a label the numbers that it names.
import { describe, expect, it } from 'vitest';
import { asPublished } from '#extractors/privacy/closures/published.ts';
import { labelledNumbersIn } from '#extractors/privacy/personal-numbers/labelled-numbers.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { documentOf } from '../typeset.ts';
import { type Language, page } from './closure-pages.ts';
import { published } from './published.ts';

async function recordOf(language: Language, script: string) {
  const lines = page(language, script).flatMap((line) => line.match(/\S.{0,84}(?= |$)/gu) ?? ['']);
  return (await extractPages(documentOf(lines))).record;
}
const closedIn = ({ items }: MinutesRecord) => items.flatMap((item) => (item.public === false ? item.number : []));
const cover = (venue: string) =>
  `!Referat af byrådets møde|Mødedato: 24. juni 2026 kl. 17.30|${venue}|Til stede: Ib Holm`;

describe('the venue', () => {
  it.each<[Language, string]>([
    ['da', cover('Mødested: Bemærk! Lukket møde kl. 16:30')],
    ['da', cover('Sted: Byrådssalen (lukket møde kl. 16)')],
    ['da', cover('Mødested|Lukket dagsorden kl. 16.30')],
    ['en', '!Minutes of the Council|Venue: Town Hall (closed session at 6 pm)|Present: Ann Reed'],
  ])('closes nothing in %s with the time of a closed meeting: %s', async (language, header) => {
    expect(await published(language, `${header}|1|!2. Zebra (confidential)|~|3`)).toBe('13');
  });

  it.each([
    'Sted: Byrådssalen (lukket møde)',
    'Sted: Byrådssalen|Lukket møde kl. 17.30',
    'Sted: Byrådssalen. Dørene blev lukket kl. 17.30.',
  ])('still withholds the items after "%s"', async (venue) => {
    expect((await published('da', `${cover(venue)}|1|Zebra.|2`)) ?? '').toBe('');
  });
});

describe('a word in a speech', () => {
  it.each<[Language, string]>([
    ['en', 'She added that a safe is expected of all who deal with private/confidential/sensitive information.'],
    ['en', 'The Clerk said that the new stamp, confidential, is to be used sparingly.'],
    [
      'da',
      'Byrådet holder fremover møde onsdage kl. 16.30 (lukket dagsorden) og kl. 17.30 (åben dagsorden) på rådhuset.',
    ],
    ['da', 'Næste år holdes der møde kl. 16 (lukket møde) og kl. 17 på rådhuset.'],
  ])('marks no item as closed in %s, and withholds no other: %s', async (language, sentence) => {
    expect(closedIn(await recordOf(language, `1|2|${sentence}|~|3`))).toEqual([]);
    expect(await published(language, `1|2|${sentence}|~|3`)).toMatch(/^12?3$/u);
  });

  it('still withholds the item that it may be about', async () => {
    expect(await published('en', '1|2|The board heard the report (confidential) about the debt of Zebra.|3')).toBe(
      '13',
    );
  });
});

describe('in a file that is already public', () => {
  const header = '!Minutes of the Council|Present: Ann Reed, Tom Hale';
  const opening = `${header}|!14. Closed Session|Resolved that Council proceed into closed session.|Carried.`;
  it.each<[string, string[]]>([
    ['1|2|3', []],
    ['1|!2. Lease (confidential)|~|3', ['2']],
    ['1|2|The press and public were excluded.|3', ['3']],
    ['1|The press and public were excluded.|2|The board returned to open session.|3', ['2']],
    ['1|2|The board returned to open session.|3', ['1', '2']],
  ])('a closed session before "%s" leaves %j closed', async (script, closed) => {
    const record = asPublished(await recordOf('en', `${opening}|${script}`));
    expect(closedIn(record).filter((number) => number !== '14')).toEqual(closed);
  });

  it('that session still withholds the items of any other file', async () => {
    expect((await published('en', `${opening}|1|Zebra.|2`)) ?? '').not.toMatch(/2/u);
  });

  it('the items of closed minutes stay closed', async () => {
    const script = '!Minutes of the Closed Session|The board entered executive session at 8:05 pm.|1|2';
    expect(closedIn(asPublished(await recordOf('en', script)))).toEqual(['1', '2']);
  });
});

describe('the label of an identity number', () => {
  const found = (text: string) => labelledNumbersIn(text).map(({ start, end }) => text.slice(start, end));
  const below = 'Udvalget godkendte rapporten, og bad om en ny til næste møde i udvalget.\nBilag:\n1\tRapport\t';

  it.each(['2025-418270', '25-004102', '26/123456-7', '418270/25', '00.30.10-P19-1-25', 'EMN-2025-01234', '12345678'])(
    'does not reach the document number %s',
    (number) => expect(found(`Reglerne står i CPR-loven.\n${below}${number}\n2\tNotat`)).toEqual([]),
  );

  it.each([
    ['Se CPR-loven.\nBilag:\nRapport 2025-418270', []],
    [`Cpr-nr.: 777777-7777\n${below}2025-418270`, ['777777-7777']],
    ['Hans personnummer er ifølge skemaet 77-777777.', ['77-777777']],
    [`Borgerne er nævnt med cpr-nummer i listen.\n${below}7777777777`, ['7777777777']],
    [`Sag\tCpr-nr.\n${below}25/4102\t777777-7777`, ['777777-7777']],
    ['Se CPR-loven.\nBeslutning den 30-04-2025\n1. Godkendt.', []],
    [`Se CPR-loven.\n${below}1.234\t5.678\t9.012`, []],
    [`Cpr-numre:\n${below}777777\t7777`, ['777777\t7777']],
    [`Pasnummer:\n${below}77777777`, ['77777777']],
  ])('in %j reaches %j', (text, numbers) => expect(found(text)).toEqual(numbers));
});
