// What the labelled rows of a cover, and the lists below an item's labels, say outranks every guess.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { asAttendance, inFirstItem, reader } from './minutes-frames.ts';
import { printed } from './printed-pages.ts';
import { attachments, decisionTexts, list, names, people, statuses } from './record-summaries.ts';
import { type Case, rows, testFacts } from './table.ts';

const pages = (facts: (record: MinutesRecord) => unknown, template: (text: string) => string) => async (text: string) =>
  facts((await extractPages(printed(template(text)))).record);

/** An agenda system's cover never breaks a line after a comma. */
function wrapped(entries: string, width: number): string {
  const lines = [''];
  for (const word of entries.split(/(?<!,) /u)) {
    if (`${lines.at(-1)} ${word}`.length > width) lines.push(word);
    else lines.push(`${lines.pop()} ${word}`.trim());
  }
  return lines.join('\n@170 ');
}

const danishItem = (number: number, title: string, rest = ''): string =>
  `#Punkt ${number}: ${title}\n#Sagsfremstilling\nForvaltningen har gennemgået sagen og fremlægger den nu for udvalget.\n\n#Beslutning\nGodkendt.\n${rest}`;
const members = 'Ib Holm (A), Lis Berg (V), Per Krog (C), Ane Dahl (F), Bo Vang (O)';
const cover = ({ body = 'Teknisk Udvalg', place = 'Mødelokale 2', entries = members, below = ['', '', ''] }): string =>
  [
    `#REFERAT ${body} d. 03-05-2021\n\nMødedato|@170 Mandag d. 03. maj 2021 kl. 16:30\n\nMødested|@170 ${place}\n\nMødedeltagere|@170 ${entries}`,
    ...['Godkendelse af dagsorden', 'Ny boldbane', 'Havnen'].map((title, i) => danishItem(i + 1, title, below[i])),
  ].join('\n---\n');

const plain =
  'Ib Holm, Lis Marie Berg, Per Krog, Ane Sofie Dahl Juul, Bo H. Vang, Karen Skov-Lund, Omar Aziz Haddad, Ida Winter, Jens Ole Brandt, Mia Friis';
const lists: [kind: string, entries: string, absent: string[]][] = [
  ['bare names', plain, []],
  ['parties', `${plain.replaceAll(',', ' (A),')} (V)`, []],
  [
    'marks of absence',
    plain.replace('Krog', 'Krog (C) (Afbud)').replace('Haddad', 'Haddad (Fravær)').replace('Friis', 'Friis (Afbud)'),
    ['Per Krog excused', 'Omar Aziz Haddad absent', 'Mia Friis excused'],
  ],
  [
    'posts in brackets',
    plain.replace('Juul', 'Juul (centerchef for By og Miljø)').replace('Winter', 'Winter (Foreningen Grøn Havn)'),
    [],
  ],
  [
    'posts before names',
    plain
      .replace('Omar', 'Stabs-, IT- og Servicechef Omar')
      .replace('Ida', 'Planchef Ida')
      .replace('Mia', 'Direktør for Børne- og Kulturforvaltningen Mia'),
    [],
  ],
];
const wrappedLists = lists.flatMap(([kind, entries, absent]) => {
  const all = plain.split(', ').map((name) => absent.find((each) => each.startsWith(name)) ?? `${name} present`);
  return [52, 56, 60, 64, 68, 72].map(
    (width): Case => [
      `a list of ${kind} that wraps at ${width} letters`,
      () => pages(statuses, (text) => cover({ entries: text }))(wrapped(entries, width)),
      list(all.sort()),
    ],
  );
});

const swedish = (rows: string, business = ''): string => `#Almby kommun
#Protokoll från kommunstyrelsens sammanträde den 3 maj 2021

${rows}
---
#§ 21 Anmälan om jäv
Ordföranden frågade om någon av ledamöterna är jävig i något av ärendena.
${business}

#§ 22 Taxa för torghandel
#Beslut
Taxan antas.

#§ 23 Detaljplan för Kvarnbacken
#Beslut
Detaljplanen godkänns.`;
const roll = '#Beslutande|@200 Maja Ekdahl (C), ordförande\n@200 Nils Forsman (M)\n@200 Greta Sandell (S)';
const signed = '#Justeringens plats och tid|@200 Kommunhuset, Hamngatan 3, den 10 maj 2021 kl 16:00';
const location = ({ meeting }: MinutesRecord) => meeting.location;
const greta = ({ attendance }: MinutesRecord) => attendance.find(({ name }) => name === 'Greta Sandell')?.status;
const notPresent = ({ attendance }: MinutesRecord): string =>
  statuses({ attendance: attendance.filter(({ status }) => status !== 'present') });
const underEach = (text: string): string => cover({ below: [text, text, text] });

/** Each item has two numbered pages, and a map without a number follows it. */
function withMaps(continued: string): string {
  const sheet = (page: number, text: string): string =>
    `#Tekniska nämnden|@310 #Sammanträdesprotokoll\n${'\n'.repeat(9)}${text}${'\n'.repeat(60 - Math.round(1.4 * text.split('\n').length))}@295 ${page}`;
  const items = ['Ny brygga', 'Belysning', 'Lekplats', 'Snöröjning'].flatMap((title, i) => [
    sheet(
      2 + 2 * i,
      `#§ ${31 + i} ${title}\n#Ärendebeskrivning\nFörvaltningen har berett frågan.\n#Beslut\nFörslaget godkänns,`,
    ),
    sheet(3 + 2 * i, `${continued.replace('#', String(31 + i))}och arbetet börjar i maj.`),
    '\n\n\n#Bilaga\nKarta',
  ]);
  return [sheet(1, `Plats och tid|@200 Stadshuset, den 3 maj 2021\n${roll}`), ...items].join('\n---\n');
}

testFacts([
  ...wrappedLists,
  ...rows('rows with commas stay rows', reader('en', asAttendance, names), [
    [
      ['Present:', 'Anna Holm, Harbour Club, Chair', 'Bo Ek, Harbour Club, Member', 'Carla Dam, Harbour Club, Member'],
      'Anna Holm; Bo Ek; Carla Dam',
    ],
  ]),
  ...rows(
    'the body in the title is no clerk',
    pages(people, (body) => cover({ body })),
    ['Børn og Familieudvalget', 'Plan, By & Havneudvalget', 'Kultur-, Fritids- & Sundhedsudvalget'].map((body) => [
      body,
      'Ane Dahl present; Bo Vang present; Ib Holm present; Lis Berg present; Per Krog present',
    ]),
  ),
  ...rows('under every item', pages(notPresent, underEach), [
    ['Afbud fra Lis Berg (V).', 'Lis Berg excused'],
    ['Fraværende: Ingen\nDrøftet.', ''],
  ]),
  ...rows(
    'under one item',
    pages(notPresent, (text) => cover({ below: ['', text, ''] })),
    [
      ['Lis Berg (V) og Per Krog (C) deltog ikke under punktet.', 'Lis Berg partial; Per Krog partial'],
      ['Eva Juul (V) deltog som stedfortræder for Lis Berg (V).', 'Lis Berg partial'],
    ],
  ),
  ...rows(
    'a stand-in',
    pages(greta, (text) => swedish(...(text.split('\f') as [string, string]))),
    [
      [`${roll}, §§ 21-22\n@200 Ivar Holmlund (S), § 23\fGreta Sandell (S) ersätts av Ivar Holmlund (S).`, 'partial'],
      [`${roll}\fGreta Sandell (S) ersätts av Ivar Holmlund (S) under § 23.`, 'partial'],
      [`${roll}, §§ 21-22\n@200 Ivar Holmlund (S) för Greta Sandell (S), § 23\f`, 'partial'],
      [`${roll.replace('Greta', 'Ivar Holmlund (S) tjänstgör för Greta')}\f`, 'substituted'],
    ],
  ),
  ...rows(
    'a label is no person',
    pages(names, (text) => swedish(`${roll}\n\n#Utses att justera|@200 Nils Forsman\n${text}`)),
    [
      '#Förvaringsplats för protokollet|@230 Digitalt i kommunens diarium',
      'Justeringens|@200 Digitalt i kommunens system\n^plats och tid',
    ].map((text) => [text, 'Maja Ekdahl; Nils Forsman; Greta Sandell']),
  ),
  ...rows('the venue', pages(location, swedish), [
    [`#Tid och plats|@200 Gläntan, måndagen den 3 maj 2021 kl 19:00\n\n${roll}\n\n${signed}`, 'Gläntan'],
    [`${roll}\n\n${signed}`, null],
  ]),
  ...rows(
    'a note is no venue',
    pages(location, (place) => cover({ place })),
    [
      ['Intet foretrukket mødelokale', null],
      ['Bemærk! Husk adgangskort', null],
    ],
  ),
  ...rows(
    'a running header',
    pages(
      ({ meeting }) => meeting.organization,
      (header) => `${header}\n\n\n${cover({}).replaceAll('---\n', `---\n${header}\n\n\n`)}`,
    ),
    [['Elmelund Kommune|@250 Teknisk Udvalg|@450 03-05-2021', 'Elmelund Kommune']],
  ),
  ...rows('fr, a missing comma before a form of address', reader('fr', asAttendance, names), [
    [
      ['Présents : Madame Anne ROUX, Monsieur Luc MOREL, Monsieur Paul FAURE Madame Claire NOEL, Madame Eva BRUN'],
      'Anne ROUX; Luc MOREL; Paul FAURE; Claire NOEL; Eva BRUN',
    ],
  ]),
  ...rows(
    'page numbers that annexes shift',
    pages((record) => /\d/u.test(decisionTexts(record)) || list(record.items.map(({ number }) => number)), withMaps),
    [
      ['', '31; 32; 33; 34'],
      ['§ # forts|@310 Dnr 2021/14\n\n', '31; 32; 33; 34'],
    ],
  ),
  ...rows('da, attachments', reader('da', inFirstItem, attachments), [
    [['!Bilag', '0 bilag', 'BESLUTNINGEN TRÆFFES AF', 'Teknisk Udvalg'], ''],
    [['!Bilag', '2 bilag, heraf 1 anbefales'], ''],
    [['!Bilag', '2 bilag:', '1. Kort over molen', '2. Overslag'], '1: Kort over molen; 1: Overslag'],
    [['!Bilag', '.', '', '(1.000 kr.)', '', '1.500', '3.000'], ''],
    [['UDVALGTE BILAG:', 'Offentlig', 'Kort over molen', 'Offentlig', 'Overslag'], '1: Kort over molen; 1: Overslag'],
  ]),
  ...rows('en, attachments', reader('en', inFirstItem, attachments), [[['!Attachments', '0 attachments'], '']]),
  ...rows('sv, attachments', reader('sv', inFirstItem, attachments), [
    [
      ['!Beslutsunderlag', 'Tjänsteskrivelse om hamnen', 'Karta över piren', '', '!Beslut', 'Förslaget godkänns.'],
      '1: Tjänsteskrivelse om hamnen; 1: Karta över piren',
    ],
  ]),
  [
    'a decision whose label opens several pages',
    () =>
      pages(
        decisionTexts,
        (text) => text,
      )(
        [
          cover({}).split('\n---\n')[0],
          ...['Ny boldbane', 'Havnen', 'Skolevej'].flatMap((title, i) => [
            danishItem(i + 1, title).split('\n\n')[0],
            'Udgiften kan afholdes inden for budgettet, og arbejdet kan begynde til maj.'.replace('maj', title),
            'Beslutning\nIndstillingen godkendt.',
          ]),
        ].join('\n---\n'),
      ),
    'Indstillingen godkendt.; Indstillingen godkendt.; Indstillingen godkendt.',
  ],
]);
