import { expect, it } from 'vitest';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { documentOf } from '../typeset.ts';

it.each([
  ['da', 'Restancer (udelades i det referat, der sendes til beboerne)'],
  ['da', 'Nabostrid – medtages ikke i referatet til opslag'],
  ['da', 'Klagesag [ikke til hjemmesiden]'],
  ['da', 'Lejemål nr. 4 (kun i bestyrelsens eksemplar)'],
  ['en', 'Arrears (to be left out of the minutes sent to residents)'],
  ['en', 'Staffing: not for the website'],
  ['no', 'Naboklage (tas ikke med i versjonen til beboerne)'],
  ['sv', 'Störningar (stryks i protokollet som anslås i porten)'],
  ['de', 'Mietsache (wird in der an die Mitglieder versandten Niederschrift weggelassen)'],
  ['nl', 'Burenruzie (niet in het verslag dat de leden krijgen)'],
  ['fi', 'Häiriöt (ei sisälly asukkaille jaettavaan versioon)'],
  ['fr', 'Loyers (à ne pas inclure dans la copie des résidents)'],
  ['es', 'Cuotas (no figura en el acta que se envía a los vecinos)'],
  ['pt', 'Quotas (não consta da ata enviada aos condóminos)'],
])('takes a note in a title for a closure: %s %s', (language, title) => {
  expect(signalOf(title, language, 'title')?.kind).toBe('mention');
});

it.each([
  ['da', 'Udelades af referatet til beboerne.', true],
  ['da', 'Punktet medtages ikke i den udgave, som hænges op.', true],
  ['en', '(Not for the noticeboard.)', true],
  ['da', 'Et beløb var ved en fejl udeladt i referatet.', false],
  ['en', 'The old photographs were removed from the website.', false],
])('takes a sentence for one only if it is about its item: %s %s', (language, text, isClosure) => {
  expect(signalOf(text, language, 'text') !== null).toBe(isClosure);
});

it.each([
  ['da', 'Godkendelse af referatet (ikke udsendt endnu)'],
  ['da', 'Ny hjemmeside (ikke til afstemning)'],
  ['en', 'Photographs removed from the website'],
  ['en', 'Website (not for decision)'],
])('leaves a title open: %s %s', (language, title) => {
  expect(signalOf(title, language, 'title')).toBeNull();
});

it('withholds the item with the note, and no other', async () => {
  const lines = [
    '!Referat af bestyrelsesmøde den 9. marts 2021',
    'Til stede: Anna Holm, Ida Berg',
    '!1. Legepladsen',
    'Det blev besluttet at købe en ny gynge til gården.',
    '!2. Lejemål (udelades i det referat, der sendes til beboerne)',
    'Der er ikke kommet svar fra Viggo Quist.',
    '!3. Sommerfest',
    'Festen holdes i juni, og der er ikke noget nyt om den.',
  ];
  const { record } = await extractPages(documentOf(lines.flatMap((line) => [line, ''])));
  const shown = publicView(record).record;
  expect(shown?.items.map(({ title }) => title)).toEqual(['Legepladsen', 'Sommerfest']);
  expect(JSON.stringify(shown)).not.toContain('Quist');
});
