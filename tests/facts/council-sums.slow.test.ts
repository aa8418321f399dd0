// What a council grants, and to whom: sums in recommendations and decisions, and tables of grants.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes, type Setting } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

async function counted(code: Code, text: string, setting: Setting = {}) {
  const { record } = await extractPages(itemMinutes(code, text, setting));
  return record.items
    .flatMap(({ decisions }) => decisions)
    .flatMap(({ outcome, amounts }) => (outcome.startsWith('adopted') ? amounts : []))
    .filter(({ kind }) => kind === 'expenditure')
    .map(({ value, payee }) => [value, payee?.name].filter(Boolean).join(' '))
    .join('; ');
}

const decided = ([recommendation, decision = 'Godkendt.', report = '']: readonly string[]) =>
  counted('da', `${report}!Indstilling\nForvaltningen indstiller,\n${recommendation}\n!Beslutning\n${decision}`, {
    metBy: 'Byrådet',
  });

const table = (lines: string) =>
  lines
    .split('\n')
    .map((line) => line.replaceAll(/([^|]*)\|/gu, (_, cell) => cell.padEnd(24)))
    .join('\n');
const shared = ([
  lines = '',
  decision = 'Godkendt.',
  recommendation = 'at puljen fordeles som vist.',
]: readonly string[]) => decided([recommendation, decision, `!Sagsfremstilling\n${table(lines)}\n`]);
const applications =
  'Ansøger|Søgt|Indstillet\nKlitby Roklub|90.000 kr.|75.000 kr.\nKlitby Skakklub|40.000 kr.|32.000 kr.';

const moved = (what: string) => counted('en', `Motion by Lund, seconded by Berg, to ${what}. Motion carried 4-0.`);

testFacts([
  ...rows('an appropriation', decided, [
    [['at der frigives 1,2 mio. kr. til et nyt tag på svømmehallen.'], '1200000'],
    [['at udgiften på 140.000 kr. til en ny bådebro finansieres af havnens pulje.'], '140000'],
    [['1. at der disponeres 350.000 kr. til en sti.\n2. at der disponeres 90.000 kr. til skilte.'], '350000; 90000'],
    [
      ['at der gives en anlægsbevilling på 900.000 kr. til en bro, finansieret med 600.000 kr. fra vejpuljen.'],
      '900000',
    ],
    [
      ['1. at der gives en anlægsbevilling på 700.000 kr. til molen.\n2. at rådighedsbeløbet på 700.000 kr. frigives.'],
      '700000',
    ],
    [['at der afsættes 40.000 kr. i 2022, 40.000 kr. i 2023 og 7.000 kr. i 2024 til træer.'], '40000; 40000; 7000'],
  ]),
  ...rows('no spending', decided, [
    [['at der godkendes en låneramme på 84 mio. kr. til Klitby Varme I/S.'], ''],
    [['at der stilles kommunegaranti på 6 mio. kr. til Klitby Vandværk.'], ''],
    [['at taksten for en bådplads fastsættes til 4.200 kr. om året.'], ''],
    [['at der omplaceres 300.000 kr. fra skoleområdet til dagtilbud.'], ''],
    [['at anlægsregnskabet godkendes, og at mindreforbruget på 81.000 kr. tilføres kassen.'], ''],
  ]),
  ...rows('a grant', decided, [
    [
      ['at Klitby Sejl- og Roklub bevilges et tilskud på 25.000 kr. fra Fritidspuljen.'],
      '25000 Klitby Sejl- og Roklub',
    ],
    [['at der bevilges 60.000 kr. til Fonden for Klitby Mølle til nye vinger.'], '60000 Fonden for Klitby Mølle'],
    [['at ansøgningen fra Klitby Kor om 50.000 kr. imødekommes med 20.000 kr.'], '20000 Klitby Kor'],
    [['at der gives en anlægsbevilling på 400.000 kr. til et fortov på Karen Holms Allé.'], '400000'],
    [['at der ydes støtte til Tangvej 3A, 5672 Klitby med 37.000 kr.'], '37000'],
    [['at ansøgningen behandles.', 'Fritidsrådet imødekommer ansøgningen med 8.000 kr.'], '8000'],
    [['at der bevilges 50.000 kr. til en festival.', 'Godkendt, idet der bevilges 30.000 kr.'], '30000'],
    [
      ['at der gives tilskud på i alt 0,6 mio. kr.', 'Godkendt. Resten af puljen tildeles Klitby Frivilligcenter.'],
      '600000',
    ],
    [
      [
        'at puljen fordeles.',
        'Udvalget tildeler følgende tilskud:\nKlitby Kor: 5.000 kr.\nKlitby Roklub: 8.000 kr.\nFonden for Klitby Mølle: 4.000 kr.',
      ],
      '5000 Klitby Kor; 8000 Klitby Roklub; 4000 Fonden for Klitby Mølle',
    ],
  ]),
  ...rows('a table of grants', shared, [
    [
      [`${applications}\nKlitby Kor|12.000 kr.|0 kr.\nI alt|142.000 kr.|107.000 kr.`],
      '75000 Klitby Roklub; 32000 Klitby Skakklub',
    ],
    [
      ['Forening|Ansøgt|Bevilget\nKlitby Roklub|9.000|7.500\nKlitby Kor|4.000|Afslag\nKlitby Skakklub|3.000|3.000'],
      '7500 Klitby Roklub; 3000 Klitby Skakklub',
    ],
    [
      [applications, 'Godkendt.', 'at der fordeles 107.000 kr. i tilskud.'],
      '75000 Klitby Roklub; 32000 Klitby Skakklub',
    ],
    [
      [applications, 'Godkendt, idet Klitby Roklub dog bevilges 50.000 kr.'],
      '32000 Klitby Skakklub; 50000 Klitby Roklub',
    ],
    [['Ansøger|Bevilget 2020|Søgt\nKlitby Roklub|9.000 kr.|7.500 kr.\nKlitby Kor|4.000 kr.|5.000 kr.'], ''],
    [[applications, 'Godkendt.', 'at ansøgningsfristen flyttes til maj.'], ''],
    [[applications, 'Udsat.'], ''],
    [[`${applications}\nSamlet|130.000 kr.|107.000 kr.`], '75000 Klitby Roklub; 32000 Klitby Skakklub'],
    [[applications, 'Godkendt.', 'at der bevilges 20.000 kr. til Klitby Kor.'], '20000 Klitby Kor'],
    [[applications, 'Godkendt.', 'at der bevilges rentefrie lån som vist.'], ''],
    [[`Der er allerede bevilget:\n${applications}`], ''],
    [['Forening|Ansøgt|Tildelt\nKlitby Roklub|12|8\nKlitby Kor|6|4'], ''],
    [['Forening|Søgt (t.kr.)|Indstillet (t.kr.)\nKlitby Roklub|1.500|1.200\nKlitby Kor|60|40'], ''],
    [['Ansøger|Søgt|Indstillet\nKlitby Sejl- og|9.000|7.500\nKlitby Kor|4.000|3.000'], '7500; 3000 Klitby Kor'],
  ]),
  ...rows('a cost or total', moved, [
    ['rebuild the pier at a total project cost of $900,000 with a total City contribution of $350,000', '350000'],
    ['award the contracts to Quill Paving Inc. and Tarn Electric Ltd. for a total of $84,000', '84000'],
  ]),
]);
