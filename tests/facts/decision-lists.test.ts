// Minutes that are only a list of decisions, and decisions that follow each other without titles.

import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { documentOf } from '../extractors/typeset.ts';
import { rows, testFacts } from './table.ts';

/** For each language: an appendix label, the meeting, the title of its notice, an item's title, and three decisions. */
const lists = {
  en: `Appendix 1 Board decisions 2023:|Board meeting 1 dated (2023-01-24)|Agenda|Allotments
    |The Board resolved to replace the cold water pipes in Elm Row.|The Board resolved to hire Dray Ltd to inspect the roofs.
    |The Board resolved that the rent of the garages be raised to £30.`,
  da: `Bilag 1 Bestyrelsens beslutninger 2023:|Bestyrelsesmøde nr. 1 den 24. januar 2023|Dagsorden|Haverne
    |Bestyrelsen besluttede at udskifte rørene i kælderen.|Bestyrelsen besluttede, at taget skal efterses af en tømrer.
    |Bestyrelsen besluttede at hæve lejen for garagerne til 300 kr.`,
  no: `Vedlegg 1 Styrevedtak 2023:|Styremøte 1, 24.01.2023|Innkalling|Hagene
    |Styret vedtok å bytte ut rørene i kjelleren etter påske.|Styret vedtok at taket skal kontrolleres av en snekker.
    |Styret vedtok å øke leien for garasjene til 300 kroner.`,
  sv: `Bilaga 1 Styrelsebeslut 2023:|Styrelsemöte 1 daterat (2023-01-24)|Kallelse|Lotterna
    |Styrelsen beslutade att byta ut rören i källaren.|Styrelsen beslutade att anlita en snickare för att se över taket.
    |Styrelsen beslutade att höja hyran för garagen till 300 kr.`,
  fi: `Liite 1 Hallituksen päätökset 2023:|Hallituksen kokous 1, 24.1.2023|Esityslista|Palstat
    |Hallitus päätti, että kellarin putket vaihdetaan.|Hallitus päätti, että katto tarkastetaan ja korjataan.
    |Hallitus päätti, että autotallien vuokra on 30 euroa.`,
  de: `Anlage 1 Beschlüsse des Vorstands 2023:|Vorstandssitzung 1 am 24.01.2023|Einladung|Gärten
    |Der Vorstand beschließt, die Rohre im Keller zu ersetzen.|Der Vorstand beschließt, das Dach von einer Firma prüfen zu lassen.
    |Der Vorstand beschließt, die Miete für die Garagen auf 30 € zu erhöhen.`,
  nl: `Bijlage 1 Bestuursbesluiten 2023:|Bestuursvergadering 1 van 24 januari 2023|Agenda|Tuinen
    |Het bestuur besluit de leidingen in de kelder te vervangen.|Het bestuur besluit het dak door een vakman te laten nakijken.
    |Het bestuur besluit de huur van de garages te verhogen naar € 30.`,
  fr: `Annexe 1 Décisions du conseil 2023 :|Réunion du conseil du 24 janvier 2023|Convocation|Jardins
    |Le conseil décide de remplacer les tuyaux dans la cave.|Le conseil décide de faire vérifier le toit par une entreprise.
    |Le conseil décide de porter le loyer des garages à 30 €.`,
  es: `Anexo 1 Acuerdos de la junta 2023:|Reunión de la junta del 24 de enero de 2023|Convocatoria|Huertos
    |La junta acuerda cambiar las tuberías del sótano.|La junta acuerda contratar a una empresa para revisar el tejado.
    |La junta acuerda subir el alquiler de los garajes a 30 €.`,
  pt: `Anexo 1 Deliberações da direção 2023:|Reunião da direção de 24 de janeiro de 2023|Convocatória|Hortas
    |A direção deliberou substituir os canos da cave.|A direção deliberou contratar uma empresa para rever o telhado.
    |A direção deliberou aumentar a renda das garagens para 30 €.`,
};

async function summary(lines: readonly string[], inputs?: readonly DocumentInput[]) {
  const { record } = await extractPages(documentOf(lines), undefined, undefined, undefined, inputs);
  if (record.documentKind === 'agenda' || record.documentKind === 'other') return 'paper';
  return [record.meeting.date, ...record.items.flatMap(({ decisions }) => decisions.map(({ text }) => text))];
}

/** Resolutions in one paragraph may be one decision. */
const joined = async (lines: readonly string[]) => [await summary(lines)].flat().join(' ');

const input = nextInput([], { fromPath: {}, values: { documentKind: 'minutes' } });
const saidMinutes = (lines: readonly string[]) => summary(lines, input ? [{ ...input, number: 1 }] : []);
const bulleted = (mark: string, entries: readonly string[]) => entries.map((entry) => `  ${mark}  ${entry}`);
const day = '2023-01-24';

testFacts(
  Object.entries(lists).flatMap(([code, text]) => {
    const [label = '', meeting = '', notice = '', title = '', ...entries] = text.split('|').map((part) => part.trim());
    const all = [day, ...entries];
    return [
      ...rows(code, summary, [
        [[meeting, ...bulleted('o', entries)], all],
        [[`!${label}`, '', meeting, ...bulleted('•', entries)], all],
        [
          [`!${label.split(' ', 2).join(' ')}`, '', `!${meeting}`, '', ...bulleted('-', entries.slice(0, 1))],
          all.slice(0, 2),
        ],
        [[`!${meeting}`, '', ...entries.map((entry, i) => `${i + 1}. ${entry}`)], all],
        [[`!${label}`, '', meeting, ...entries.flatMap((entry) => ['', entry])], all],
      ]),
      ...rows(`${code}, said to be minutes`, saidMinutes, [
        [[`!${notice}`, '', meeting, ...bulleted('•', entries)], all],
      ]),
      ...rows(`${code}, an extract`, joined, [[[`!${meeting}`, '', `!9. ${title}`, ...entries], all.join(' ')]]),
    ];
  }),
);

const meeting = 'Board meeting 1 dated (2023-01-24)';
const [pipes, roofs] = ['replace the cold water pipes in Elm Row.', 'hire Dray Ltd to inspect the roofs.'];
const resolved = (what: string) => `The Board resolved to ${what}`;
const resolutions = ['the hedge be cut in March.', 'the rent be raised to £30.', 'the gate be painted.'].map(
  (what) => `RESOLVED that ${what}`,
);

testFacts([
  ...rows('only an entry that decides', summary, [
    [
      [meeting, ...bulleted('o', [resolved(pipes), 'The parking in the yard was discussed.', resolved(roofs)])],
      [day, resolved(pipes), resolved(roofs)],
    ],
    [
      [meeting, '', 'The Board resolved:', ...bulleted('•', [`to ${pipes}`, `to ${roofs}`])],
      [day, `to ${pipes}`, `to ${roofs}`],
    ],
    [
      [
        meeting,
        ...bulleted('o', ['The Board resolved to replace the cold water']),
        '     pipes in Elm Row.',
        ...bulleted('o', [resolved(roofs)]),
      ],
      [day, resolved(pipes), resolved(roofs)],
    ],
  ]),
  ...rows(
    'an entry is no title and no summons',
    summary,
    [
      ['Approved the budget for 2024.', 'Agreed to hire Dray Ltd for the roofs.'],
      [resolved(pipes), 'The Board resolved that the annual meeting will be held in the hall.'],
    ].map((entries) => [
      ['!Appendix 1', meeting, ...bulleted('o', entries)],
      [day, ...entries],
    ]),
  ),
  ...rows(
    'an appendix with the decisions of several meetings is not the minutes of the first',
    summary,
    ['', '!'].map((bold) => [
      [
        '!Appendix 1 Board decisions 2023:',
        ...[meeting, 'Board meeting 2 dated (2023-02-21)', 'Board meeting 3 dated (2023-03-21)'].flatMap((heading) => [
          '',
          `${bold}${heading}`,
          ...bulleted('o', [resolved(pipes), resolved(roofs)]),
        ]),
      ],
      'paper',
    ]),
  ),
  ...rows('letters', summary, [
    [
      [meeting, `a) ${resolved(pipes)}`, `b) ${resolved(roofs)}`],
      [day, resolved(pipes), resolved(roofs)],
    ],
  ]),
  ...rows('proposals are no decisions', summary, [
    [['!Appendix 1 Proposed decisions', '', meeting, ...bulleted('•', [resolved(pipes), resolved(roofs)])], 'paper'],
    [['!Annual report 2023', '', meeting, ...bulleted('•', [resolved(pipes), resolved(roofs)])], 'paper'],
    [[meeting, ...bulleted('•', [`To ${pipes}`, `To ${roofs}`, 'To approve the accounts.'])], 'paper'],
  ]),
  ...rows('resolutions directly below a heading', joined, [
    [
      [
        '!Wrenfield Town Council',
        '!Minutes of the meeting held on 24 January 2023',
        '',
        '!9. Allotments',
        ...resolutions,
      ],
      [day, ...resolutions].join(' '),
    ],
    [
      [
        '!Town Council, meeting of 24 January 2023',
        '',
        '!9. Allotments',
        'The Finance Committee resolved on 3 January 2023 to raise the rent.',
        resolutions[0] ?? '',
      ],
      `${day} ${resolutions[0]}`,
    ],
  ]),
]);
