import { expect, it } from 'vitest';
import { exposedPeople } from '#extractors/privacy/masks/subjects.ts';
import { peopleToProtect } from '#pipeline/jobs/review/corrections/people.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { Code } from '#tests/extractors/lexicons.ts';
import { minutesWith } from '#tests/extractors/recorded.ts';
import { openLines } from './meeting.ts';

async function found(code: Code, sentence: string) {
  const { record, text } = await minutesWith(code, 'Anna Holm, Ida Berg', sentence);
  return exposedPeople(record, text).flatMap(({ matters }) =>
    matters.map(({ start, end, cue }) => `${text.slice(start, end)}: ${cue?.meaning}`),
  );
}

it.each<[Code, string, string]>([
  ['da', 'Viggo Quist er tre måneder i restance med huslejen.', 'Viggo Quist: arrears'],
  ['da', 'Viceværten Viggo Quist er sygemeldt, så ring ikke til Viggo Quist.', 'Viggo Quist: health'],
  ['da', 'Det vedtoges at yde fru Quist 20 Kr. i Fattighjælp.', 'Quist: relief'],
  ['da', 'Der betales plejeløn til V. Quist for drengen.', 'V. Quist: children'],
  ['da', 'Denne Quist er i Restance.', 'Denne Quist: arrears'],
  ['da', 'Else Henning er i Restance.', 'Else Henning: arrears'],
  ['da', 'August Hvilsom er i Restance.', 'August Hvilsom: arrears'],
  ['da', 'August Hering er i Restance for August Maaned.', 'August Hering: arrears'],
  ['de', 'Ernst Neuer erhält eine Abmahnung.', 'Ernst Neuer: discipline'],
  ['de', 'Dieser Hartung erhält eine Abmahnung.', 'Dieser Hartung: discipline'],
  ['en', 'Said Oakes is on sick leave.', 'Said Oakes: health'],
  ['en', 'Dexter Oakes was rude again. He will get a written warning.', 'Dexter Oakes: discipline'],
  ['en', 'It was agreed to dismiss Mr Oakes from the end of June.', 'Oakes: employment'],
  ['en', 'Site Manager Dexter Oakes is on sick leave.', 'Dexter Oakes: health'],
  ['no', 'Viggo Quist har fått varsel om inkasso.', 'Viggo Quist: arrears'],
  ['sv', 'Viggo Quist är sjukskriven till maj.', 'Viggo Quist: health'],
  ['de', 'Herr Quist erhält eine Abmahnung.', 'Quist: discipline'],
  ['nl', 'Viggo van der Quist heeft een huurachterstand.', 'Viggo van der Quist: arrears'],
  ['fi', 'Viggo Quist on sairauslomalla toukokuuhun asti.', 'Viggo Quist: health'],
  ['fr', 'Un secours exceptionnel est accordé à Viggo Quist.', 'Viggo Quist: relief'],
  ['es', 'Se acuerda el despido de Viggo Quist.', 'Viggo Quist: employment'],
  ['pt', 'Viggo Quist tem quotas em atraso.', 'Viggo Quist: arrears'],
])('points at %s: %s', async (code, sentence, expected) => {
  expect([...new Set(await found(code, sentence))]).toEqual([expected]);
});

it.each<[Code, string]>([
  ['da', 'Ida Berg oplyste, at restancerne er faldet.'],
  ['da', 'Viggo Quist fortalte om sundhed for børn og unge.'],
  ['da', 'Denne Overenskomst kan ophøre ved Opsigelse med 3 Maaneders Varsel.'],
  ['da', 'Enhver Grusgrav er i Restance. Kommunens Tilskud bortfalder i Marts Maaned.'],
  ['da', 'Nærværende Kontrakt om Fattighjælp vedtoges.'],
  ['no', 'Samme Beløb er sendt til inkasso.'],
  ['de', 'Diese Vereinbarung wird gekündigt. Jedes Grundstück ist betroffen.'],
  ['en', 'Such Premises are in arrears.'],
  ['en', 'The policy on sick leave was adopted.'],
  ['en', 'The Finance Committee will report on arrears.'],
])('points at no attendee, institution, policy or noun: %s %s', async (code, sentence) => {
  expect(await found(code, sentence)).toEqual([]);
});

const lines = [
  'Minutes of the Hollowbrook Housing Association',
  'Date: 12 March 2024',
  'Present: Alma Quill (Chair), Bruno Marlow',
  '!1. Rent arrears',
  'The board has written twice this winter, and it has called at the flat on three days.',
  'Nobody came to the door on any of those days, and there was no answer on the phone.',
  'A last letter will go to Dexter Oakes, and Dexter Oakes may then ask for a meeting.',
  '!2. Village pond',
  'Edith Pryor will clear the pond.',
];

it('names a person once for the subject of the title, and withholds nothing', async () => {
  const { original, layout } = await openLines(lines);
  expect(peopleToProtect({ record: original, layout }).sensitiveNames).toMatchObject([
    { text: 'Dexter Oakes', subject: 'arrears', cue: 'arrears', item: 'i1', evidence: [{ page: 1 }] },
  ]);
  expect(JSON.stringify(publicView(original).record)).toContain('Dexter Oakes');
});

it.each<[Edit, number]>([
  [{ op: 'mask', selection: { quote: 'Dexter Oakes' }, everywhere: true }, 0],
  [{ op: 'mask', selection: { quote: 'Dexter Oakes', occurrence: 1 } }, 1],
  [{ op: 'dismiss-mask', selection: { quote: 'Dexter Oakes', occurrence: 1 } }, 0],
  [{ op: 'close', fact: 'i1' }, 0],
  [{ op: 'clear' }, 1],
])('after %j, %i remain', async (edit, count) => {
  const { correct, layout } = await openLines(lines);
  expect(peopleToProtect({ record: await correct(edit), layout }).sensitiveNames).toHaveLength(count);
});
