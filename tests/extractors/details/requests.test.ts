import { expect, it } from 'vitest';
import { extractPages } from '../../../pipeline/run/extract-pages.ts';
import { documentOf } from '../typeset.ts';

const prose = 'Formanden fortalte om arbejdet på havnen, og at der ikke blev brugt noget af det.';

async function kindsIn(body: string, recommendation: readonly string[]) {
  const lines = [
    ...[`!Referat af møde i ${body} 2021-03-09`, 'Til stede: Ann Ek, Bo Holm', '!1. Havnen', prose, prose],
    ...['!2. Ny bro', prose, '!Indstilling', ...recommendation, '!Beslutning', 'Indstillingen godkendt.'],
  ];
  const { record } = await extractPages(documentOf(lines.flatMap((line) => [line, ''])));
  return record.items.flatMap(({ decisions }) => decisions).flatMap(({ amounts }) => amounts.map(({ kind }) => kind));
}

const passedOn = ['At en bevilling på 90.000 kr. fremlægges for Økonomiudvalget og Byrådet.'];
const list = ['Det indstilles til Byrådet,', 'at der gives en bevilling på 90.000 kr. til broen.'];

it.each([
  ['Teknikudvalget', passedOn, 'other'],
  ['Økonomiudvalget', passedOn, 'other'],
  ['Teknikudvalget', list, 'other'],
  ['Byrådet', list, 'expenditure'],
  ['Teknikudvalget', ['At Byrådet godkender en bevilling på 90.000 kr. til broen.'], 'other'],
  ['Økonomiudvalget', ['Det indstilles til Økonomiudvalget, at der bevilges 90.000 kr.'], 'expenditure'],
  ['Teknikudvalget', ['At der bevilges 90.000 kr. af den pulje, som Byrådet har afsat.'], 'expenditure'],
])('a sum that %s approves in %j is %s', async (body, recommendation, kind) =>
  expect(await kindsIn(body, recommendation)).toEqual([kind]),
);
