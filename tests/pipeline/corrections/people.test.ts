import { expect, it } from 'vitest';
import { masksFor } from '#extractors/privacy/masks/protection.ts';
import { exposedPeople } from '#extractors/privacy/masks/subjects.ts';
import { peopleToProtect } from '#pipeline/jobs/review/corrections/people.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Code } from '#tests/extractors/lexicons.ts';
import { minutesWith } from '#tests/extractors/recorded.ts';
import { openLines } from './meeting.ts';

/** Each person as "name | address | subject | the last word of each sentence". */
async function found(code: Code, ...items: string[]) {
  const { record, text } = await minutesWith(code, 'Anna Holm, Ida Berg', ...items);
  const list = (spans: { start: number; end: number }[], pick = (words: string) => words) =>
    [...new Set(spans.map(({ start, end }) => pick(text.slice(start, end))))].join(', ');
  return exposedPeople(record, text).map(({ names, addresses, matters }) => {
    const ends = list(
      matters.map(({ sentence }) => sentence),
      (words) => words.split(' ').at(-1) ?? '',
    );
    return [list(names.slice(0, 1)), list(addresses), matters[0]?.cue?.meaning, ends].join(' | ');
  });
}

it.each<[Code, string, string]>([
  ['da', 'Naboen Viggo Quist, Kirkebakken 14, lider af astma.', 'Viggo Quist | Kirkebakken 14 | health | astma.'],
  [
    'da',
    'Viggo Quist, Solsikken 4, har skrevet. Han er dømt for tyveri.',
    'Viggo Quist | Solsikken 4 | discipline | tyveri.',
  ],
  ['da', 'Beboeren på Søndre Allé 3 er på kontanthjælp.', ' | Søndre Allé 3 | relief | kontanthjælp.'],
  ['da', 'Viggo Quist oplyste, at han har diabetes.', 'Viggo Quist |  | health | diabetes.'],
  ['no', 'Viggo Quist i Furuveien 8 har klaget. Han er muslim.', 'Viggo Quist | Furuveien 8 | belief | muslim.'],
  ['sv', 'Vera Quist, Storgatan 5 B, har skrivit. Hon har skulder.', 'Vera Quist | Storgatan 5 B | arrears | skulder.'],
  [
    'de',
    'Die Mieterin Vera Quist, Lindenstraße 7, leidet an Asthma.',
    'Vera Quist | Lindenstraße 7 | health | Asthma.',
  ],
  [
    'nl',
    'Vera Quist, Dorpsstraat 12, heeft geschreven. Zij is asielzoeker.',
    'Vera Quist | Dorpsstraat 12 | private-life | asielzoeker.',
  ],
  ['fi', 'Vera Quist, Koivukuja 3, valitti. Hän sairastaa astmaa.', 'Vera Quist | Koivukuja 3 | health | astmaa.'],
  [
    'en',
    'Mrs Vera Quist of 14 Orchard Row wrote. She has cancer. It rained.',
    'Vera Quist | 14 Orchard Row | health | cancer.',
  ],
  ['en', 'Viggo Quist is ill and asked for help.', 'Viggo Quist |  | health | help.'],
  ['en', 'The tenant of flat 4 is in arrears.', ' | flat 4 | arrears | arrears.'],
  [
    'fr',
    'Mme Vera Quist, 3 rue des Lilas, a écrit. Elle souffre de diabète.',
    'Vera Quist | 3 rue des Lilas | health | diabète.',
  ],
  ['es', 'Vera Quist, de calle Mayor, 5, ha escrito. Padece asma.', 'Vera Quist | calle Mayor, 5 | health | asma.'],
  [
    'pt',
    'Vera Quist, da Rua das Flores, nº 9, escreveu. Ela sofre de asma.',
    'Vera Quist | Rua das Flores, nº 9 | health | asma.',
  ],
])('finds the person, the address and the sentence in %s: %s', async (code, text, expected) => {
  expect(await found(code, text)).toEqual([expected]);
});

it.each<[Code, string, string[]]>([
  ['en', 'Liens were filed on lots 4, 7 and 19.', ['lots 4, 7 and 19']],
  ['en', 'Lot #12 is $1,450 past due.', ['Lot #12']],
  ['en', 'The attorney will begin the forced sale of Unit B-12.', ['Unit B-12']],
  ['en', 'A letter went to flat 4B in May. The arrears are now £900.', ['flat 4B']],
  ['en', 'Delinquent accounts: Lot 12 $1,450. Lot 31 $220.', ['Lot 12', 'Lot 31']],
  ['da', 'Der er to restancer. Parcel 14 har fået brev.', ['Parcel 14']],
  ['de', 'Für Wohnung 3a ist die Zwangsversteigerung beantragt.', ['Wohnung 3a']],
  ['fr', 'La vente forcée des lots 8 et 9 est engagée.', ['lots 8 et 9']],
  ['en', 'The fence of Lot #12 was approved.', []],
  ['en', 'Arrears fell to £900 in 12 months.', []],
])('knows a debtor by the number of a home in %s: %s', async (code, text, homes) => {
  expect((await found(code, text)).map((person) => person.split(' | ')[1])).toEqual(homes);
});

it('follows a name into another item', async () => {
  expect(await found('da', 'Viggo Quist, Kirkebakken 14, ønsker en låge.', 'Quists søn er autist.')).toEqual([
    'Viggo Quist | Kirkebakken 14 | health | autist.',
  ]);
});

it.each<[Code, string]>([
  ['da', 'Viggo Quist fortalte om astma i skolerne.'],
  ['da', 'Ida Berg spurgte til demens. Hun ønsker en plan for kræft.'],
  ['da', 'Plejecentret på Kirkebakken 14 får pladser til demens.'],
  ['en', 'Councillor Viggo Quist said that he would ask about dementia.'],
  ['en', 'Viggo Quist will run the cancer awareness campaign.'],
  ['de', 'Viggo Quist berichtet über Sozialhilfe. Er erläutert das Wohngeld.'],
  ['fr', 'Viggo Quist présente le dépistage du cancer.'],
])('finds nobody in a discussion of policy in %s: %s', async (code, text) => {
  expect(await found(code, text)).toEqual([]);
});

const lines = [
  'Minutes of the Hollowbrook Housing Association',
  'Date: 12 March 2024',
  'Present: Alma Quill (Chair), Bruno Marlow',
  '!1. Bonfires',
  'A letter came from Edith Pryor of 14 Orchard Row. She suffers from asthma.',
  'Resolved that bonfires be lit on Mondays only.',
  '!2. Village pond',
  'The clerk will visit Edith about the pond behind 14 Orchard Row.',
  '!3. Gate',
  'Dexter Oakes wants a ramp. He has had the shakes since Easter.',
];

it('masks the name, the address and the sentence in one correction, and leaves the decision', async () => {
  const { original, layout, correct } = await openLines(lines);
  const record = await correct(...peopleToProtect({ record: original, layout }).people.flatMap(masksFor));
  const view = JSON.stringify(publicView(record, layout.text).record);
  expect(view).not.toMatch(/Edith|Pryor|Orchard|suffers|asthma/);
  expect(view).toContain('bonfires be lit on Mondays only');
  expect(record.review?.doubtfulMatches).toBeUndefined();
  expect(peopleToProtect({ record, layout })).toEqual({ people: [], sensitiveNames: [] });
});

it('offers the rest after a mask on the name alone, until it is dismissed', async () => {
  const { layout, correct } = await openLines(lines);
  const masked = await correct({ op: 'mask', selection: { quote: 'Edith Pryor' }, everywhere: true });
  const { people } = peopleToProtect({ record: masked, layout });
  expect(people[0]?.parts.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['14 Orchard Row', 'She suffers from asthma.']),
  );
  const record = await correct(...people.map(({ selection }) => ({ op: 'dismiss-mask', selection }) as const));
  expect(peopleToProtect({ record, layout }).people).toEqual([]);
  expect(record.review?.masks).toEqual(masked.review?.masks);
});

it('offers the sentences about someone whom a model pointed out, without a known subject', async () => {
  const { original, layout } = await openLines(lines);
  const start = layout.text.indexOf('Dexter Oakes');
  const [, person] = peopleToProtect({ record: original, layout }, [{ start, end: start + 12 }]).people;
  expect(person?.subject).toBeNull();
  expect(person?.parts.map(({ text }) => text)).toEqual([
    'Dexter Oakes',
    'Dexter Oakes wants a ramp.',
    'He has had the shakes since Easter.',
  ]);
});
