// The shapes in which minutes tell of other meetings, and text that only resembles them.
import { expect, it } from 'vitest';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { withSource } from '#extractors/annotators/contribution.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { resolve } from '#extractors/resolve/resolve.ts';
import { extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { inventedPages } from '#training/data/invented.ts';

/** The header with the first heading, and a second item. `|` ends a paragraph, and `!` makes it bold. */
const frames = {
  da: [
    '!Referat af møde i Byrådet|Dato: 24.06.2025|Til stede: Ann Holm, Bo Ek|!1. Ny bro',
    '!2. Eventuelt|Der var ikke noget til dette punkt.',
  ],
  no: [
    '!Møteprotokoll for Kommunestyret|Dato: 24.06.2025|Til stede: Ann Holm, Bo Ek|!1. Ny bru',
    '!2. Eventuelt|Det ble ikke tatt opp noen saker etter møtet.',
  ],
  sv: [
    '!Protokoll för Kommunstyrelsen|Datum: 2025-06-24|Närvarande: Ann Holm, Bo Ek|!§ 1 Ny bro',
    '!§ 2 Övriga frågor|Det fanns inte något att ta upp.',
  ],
  fi: [
    '!Kunnanhallitus, pöytäkirja|Aika: 24.6.2025|Läsnä: Ann Holm, Bo Ek|!§ 1 Uusi silta',
    '!§ 2 Muut asiat|Muita asioita ei ollut, ja kokous on päättynyt.',
  ],
  de: [
    '!Protokoll der Sitzung des Gemeinderats|Datum: 24.06.2025|Anwesend: Ann Holm, Bo Ek|!1. Neue Brücke',
    '!2. Verschiedenes|Es gab keine Fragen.',
  ],
  en: [
    '!Minutes of the Town Council|Date: 24 June 2025|Present: Ann Holm, Bo Ek|!1. New bridge',
    '!2. Other business|There was none.',
  ],
};

function read(language: keyof typeof frames, text: string) {
  const markup = frames[language]
    .join(`|${text}|`)
    .replaceAll('|', '\n')
    .replaceAll(/^!(.{1,200})/gmu, '**$1**');
  return extractWithCandidates(inventedPages(markup, 'regions', 0).document);
}

const postponed =
  '!Beslutning|Godkendt.|!Sagens historik|Byrådet, 27.05.2025, punkt 3|Fraværende: Bo Ek|Udsat.|Ann Holm stemte imod.';

/** The shape, the language, the item's text, its yes counts, and the days of its history. */
const shapes: [string, keyof typeof frames, string, number[], string[]][] = [
  ['the same body', 'da', postponed, [], ['05-27']],
  [
    'an unknown label',
    'da',
    '!Beslutning|Godkendt.|!Vejen hertil|!Teknisk Udvalg den 3. juni 2025|Afbud: Ulf Dam|Ida Lund blev valgt som formand med 4 stemmer mod 3.',
    [],
    ['06-03'],
  ],
  [
    'a block that holds this meeting',
    'da',
    '!Beslutningshistorik|Teknisk Udvalg, 03.06.2025, Punkt 7|Fraværende: Ulf Dam|Anbefales med 4 stemmer mod 3.|Byrådet, 24.06.2025, Punkt 1|Godkendt med 2 stemmer mod 0.',
    [2],
    ['06-03'],
  ],
  [
    'a committee on the same day',
    'da',
    '!Beslutning|Godkendt.|!Sagens forløb|24/06/2025 Økonomiudvalget|Anbefales.|Bo Ek deltog ikke i sagens behandling.',
    [],
    ['06-24'],
  ],
  [
    'heads without dates',
    'da',
    '!Beslutning|Godkendt.|!Tidligere beslutninger|Teknisk Udvalg:|Anbefales med 4 stemmer mod 3.|Fraværende: Ulf Dam',
    [],
    [],
  ],
  [
    'records of each body',
    'no',
    '!Saksprotokoll i Formannskapet 03.06.2025|!Behandling|Forslaget falt med 3 mot 4 stemmer.|!Vedtak|Saken utsettes.|!Saksprotokoll i Kommunestyret 24.06.2025|!Vedtak|Planen godkjennes.',
    [],
    ['06-03'],
  ],
  [
    'an earlier reservation',
    'sv',
    '!Beslut|Kommunstyrelsen godkänner planen.|!Tidigare behandling|Tekniska nämnden 2025-06-03, § 44|Nämnden tillstyrker planen.|!Reservation|Ulf Dam (M) reserverar sig mot beslutet.',
    [],
    ['06-03'],
  ],
  [
    'a case printed meeting by meeting',
    'fi',
    'Tekninen lautakunta 3.6.2025 § 44|!Ehdotus|Lautakunta hyväksyy suunnitelman.|!Päätös|Asia jätettiin pöydälle äänin 4-3.|Kunnanhallitus 24.6.2025 § 1|!Päätös|Suunnitelma hyväksyttiin.',
    [],
    ['06-03'],
  ],
  [
    'two histories, the last with its own decision label',
    'de',
    '!Beschlusshistorie|Bauausschuss, 27.05.2025, TOP 2|Vertagt.|!Sachverhalt|Die Brücke ist alt.|!Beratung|Der Gemeinderat beschließt den Neubau mit 2 Ja-Stimmen.|!Bisherige Beschlüsse|Hafenausschuss, 03.06.2025, TOP 7|Beschluss: Der Antrag wird abgelehnt.',
    [2],
    ['05-27', '06-03'],
  ],
  [
    'a vote in the background',
    'de',
    '!Sachverhalt|Der Bauausschuss hat den Plan am 03.06.2025 beraten. Der Antrag wurde mit 3 zu 4 Stimmen abgelehnt.|!Beschluss|Der Plan wird genehmigt.|Ja: 2 Nein: 0',
    [2],
    [],
  ],
  [
    'a quoted minute',
    'en',
    'The Clerk read out what was recorded on 3 June 2025:|"Moved by Ulf Dam, seconded by Ida Lund, to close the bridge. Motion failed 3-4."|RESOLVED that the plan be approved.',
    [],
    [],
  ],
  [
    'a vote in running text',
    'en',
    'On 3 June 2025 the Planning Committee voted 4-3 to reject the plan.|Ek moved to approve the plan. Motion carried 2-0.',
    [2],
    [],
  ],
  [
    'a motion below the history',
    'en',
    '!Previous consideration|Planning Committee, 3 June 2025|The plan was rejected by 4 votes to 3.|Ek moved to approve the plan, seconded by Holm. Motion carried 2-0.',
    [2],
    ['06-03'],
  ],
  [
    'a result in the paragraph of the next head',
    'da',
    '!Beslutningshistorik|Teknisk Udvalg, 03.06.2025, Punkt 7|Udsat. // Byrådet, 24.06.2025, Punkt 1|Godkendt med 2 stemmer mod 0.',
    [2],
    ['06-03'],
  ],
  [
    'the only decision below an earlier tally',
    'en',
    '!Previous consideration|Planning Committee, 3 June 2025|The plan was rejected by 4 votes to 3.|RESOLVED: That the plan be approved.',
    [],
    ['06-03'],
  ],
  [
    'a copied minute with a tally and a result',
    'en',
    'The Council approved the plan.|!Decision history|Planning Committee, 3 June 2025|Absent: Ulf Dam|Motion carried 4-3.|The plan was deferred.|Ida Lund voted against.',
    [],
    ['06-03'],
  ],
  [
    'a list that a committee went through',
    'da',
    '!Behandling i Teknisk Udvalg 3. juni 2025|a. Rækværk|Anbefales|b. Lys|Anbefales ikke|c. Trappe|Anbefales|d. Skilte|Anbefales|!Beslutning|Godkendt.',
    [],
    ['06-03'],
  ],
  [
    'the approval of earlier minutes',
    'en',
    'Town Council, 27 May 2025|Ek moved to approve the minutes. Motion carried 2-0.',
    [2],
    [],
  ],
];

it.each(shapes)("keeps only this meeting's facts with %s", async (_, language, text, votes, days) => {
  const { attendance, items } = (await read(language, text)).record;
  expect({
    attendance: attendance.map(({ status }) => status),
    decisions: items[0]?.decisions.map(({ outcome, dissent, elected = [] }) => [outcome, ...dissent, ...elected]),
    votes: items.flatMap((item) => item.votes.map(({ counts }) => counts.yes)),
    days: items[0]?.history.map(({ date }) => date?.slice(5)),
  }).toEqual({ attendance: ['present', 'present'], decisions: [['adopted']], votes, days });
});

it('explains the regions', async () => {
  const { found } = await read('da', postponed);
  expect(explainMeeting(found, annotateFound(found), 'a.pdf')).toContain('history     "Byrådet, 27.05.2025');
});

it('does not bind a correction, a closure or a profile that waives it', async () => {
  const { found, text } = await read('da', postponed);
  const span = { start: text.indexOf('Udsat.'), end: text.indexOf('Udsat.') + 6 };
  const corrected = withSource(annotateFound(found), 'correction', [
    { ...span, role: 'decision', source: 'correction', confidence: 1 },
  ]);
  expect(assemble(corrected).items[0]?.decisions[1]).toMatchObject({
    text: 'Udsat.',
    dissent: [{ person: 'Ann Holm' }],
  });
  const sure = { ...span, probability: 1, network: 1, touched: 1, values: {}, agreement: 0 };
  const candidates = [
    ...found.candidates.filter(({ role }) => role !== 'decision'),
    { ...sure, role: 'closed' as const },
    { ...sure, role: 'decision' as const },
  ];
  const rolesWith = (waived: string[]) =>
    resolve({ ...found, candidates, waived }).flatMap(({ role, start }) =>
      start === span.start && role !== 'not-fact' ? role : [],
    );
  expect(rolesWith([])).toEqual(['closed']);
  expect(rolesWith(['earlierMeetingIsNotThis'])).toEqual(['decision', 'closed']);
});
