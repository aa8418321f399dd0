// Writes attendance lists in each language and in varied layouts, and reads them back through the whole product.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { extractPages, extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { installedNetwork, type Network } from '#pipeline/stages/tagger/network.ts';
import { asAttendance, type FrameName, typesetIn } from './minutes-frames.ts';
import { statuses } from './record-summaries.ts';

/** Labels for present and absent; heads for surname and given name; parties; given names; surnames. */
const languages = {
  da: 'Til stede,Fraværende|Efternavn,Fornavn|Venstre,Dansk Folkeparti|Ida,Ole,Eva,Jens,Gitte,Rasmus|Brix,Friis,Munk,Toft,Kofod,Aagaard',
  en: 'Present,Absent|Surname,First name|Labour,Green Party|Ida,Owen,Eva,Paul,Grace,Henry|Brook,Frost,Monk,Tate,Vance,Ashdown',
  de: 'Anwesend,Abwesend|Name,Vorname|CDU,Freie Wähler|Ida,Otto,Eva,Paul,Gerda,Jörg|Bruck,Frisch,Mönch,Taut,Vogel,Amsel',
  no: 'Til stede,Fraværende|Etternavn,Fornavn|Høyre,Kristelig Folkeparti|Ida,Ola,Eva,Pål,Gro,Terje|Berg,Foss,Moen,Tangen,Dale,Aune',
  sv: 'Närvarande,Frånvarande|Efternamn,Förnamn|Centerpartiet,Moderaterna|Ida,Olle,Eva,Pär,Gunnel,Sven|Borg,Fors,Malm,Thor,Vik,Ahl',
  fr: 'Présents,Absents|Nom,Prénom|PS,Les Républicains|Ida,Yves,Eva,Paul,Odile,Luc|Brun,Faure,Marty,Tessier,Vidal,Aubry',
  nl: 'Aanwezig,Afwezig|Achternaam,Voornaam|VVD,Lokaal Belang|Ida,Otto,Eva,Paul,Griet,Joost|Brouwer,Faber,Mol,Tol,Vos,Aarts',
  es: 'Asistentes,Ausentes|Apellidos,Nombre|PSOE,Partido Popular|Ida,Óscar,Eva,Pablo,Gema,Luis|Bravo Ruiz,Ferrer Gil,Mora Sanz,Toro Vega,Vidal Paz,Arce Rey',
  pt: 'Presentes,Ausentes|Apelido,Nome próprio|PSD,Partido Socialista|Ida,Óscar,Eva,Paulo,Graça,Rui|Braga,Faria,Mota,Tavares,Vaz,Abreu',
  fi: 'Läsnä,Poissa|Sukunimi,Etunimi|Kokoomus,SDP|Iida,Olli,Eeva,Pauli,Sari,Juha|Aho,Harju,Mäki,Tuomi,Virta,Kallio',
};

interface Person {
  readonly given: string;
  readonly surname: string;
  readonly party: string;
}

interface List {
  readonly label: string;
  readonly people: readonly Person[];
}

const whole = ({ given, surname }: Person) => `${given} ${surname}`;
const inverted = ({ given, surname }: Person) => `${surname}, ${given}`;
const cells = (...texts: string[]) => texts.map((text) => text.padEnd(28)).join('');
const below = (row: (person: Person) => string) => (lists: readonly List[]) =>
  lists.flatMap(({ label, people }) => [`!${label}:`, ...people.map(row), '']);

const layouts: Record<string, (lists: readonly List[], heads: readonly string[]) => string[]> = {
  'in a line': (lists) => lists.flatMap(({ label, people }) => [`${label}: ${people.map(whole).join(', ')}`, '']),
  'surname first in a line': (lists) =>
    lists.flatMap(({ label, people }) => [`${label}: ${people.map(inverted).join('; ')}`, '']),
  'a name per line': below(whole),
  'surname first': below(inverted),
  'with degrees': below((person) => `${whole(person)}, ${person.given.length % 2 ? 'BSc' : 'BA MPA'}`),
  'party after a comma': below((person) => `${whole(person)}, ${person.party}`),
  'party in a column': below((person) => cells(inverted(person), person.party)),
  'party first': below((person) => cells(person.party, whole(person))),
  'beside the label': (lists) =>
    lists.flatMap(({ label, people }) => people.map((person, i) => cells(i ? '' : `${label}:`, whole(person)))),
  'a column for each status': ([present, absent]) => [
    `!${cells(present?.label ?? '', absent?.label ?? '')}`,
    ...(present?.people ?? []).map((person, i) => cells(whole(person), absent?.people.map(whole)[i] ?? '')),
  ],
  'names in two cells': (lists, heads) =>
    lists.flatMap(({ label, people }) => [
      `!${label}:`,
      `!${cells(...heads)}`,
      ...people.map(({ surname, given }) => cells(surname, given)),
      '',
    ]),
};

function minutesIn(language: string, words: string) {
  const [labels = [], heads = [], parties = [], given = [], surnames = []] = words
    .split('|')
    .map((part) => part.split(','));
  const shuffled = (names: string[]) => fc.shuffledSubarray(names, { minLength: names.length });
  return (layout: keyof typeof layouts) =>
    fc
      .tuple(shuffled(given), shuffled(surnames), fc.integer({ min: 3, max: 4 }), fc.integer({ min: 1, max: 2 }))
      .map(([first, last, there, away]) => {
        const people = first.map((name, i) => ({ given: name, surname: last[i] ?? '', party: parties[i % 2] ?? '' }));
        const [present, absent] = [people.slice(0, there), people.slice(there, there + away)];
        const lists = [present, absent].map((own, i) => ({ label: labels[i] ?? '', people: own }));
        const text = layouts[layout]?.(lists, heads).join('\n') ?? '';
        const expected = [
          ...present.map((each) => `${whole(each)} present`),
          ...absent.map((each) => `${whole(each)} absent`),
        ];
        return { text, language: language as FrameName, expected: expected.sort().join('; ') };
      });
}

/** The shipped network with every score made negative, so that it finds nobody. */
const contrary: Network = {
  async run(window) {
    const scored = await (await installedNetwork()).run(window);
    return { ...scored, scores: scored.scores.map((score) => -Math.abs(score)) };
  },
};

describe.each(Object.entries(languages))('attendance lists in %s', { timeout: 120_000 }, (language, words) => {
  const minutes = minutesIn(language, words);
  const seed = language.charCodeAt(0) * 256 + language.charCodeAt(1);

  it.each(Object.keys(layouts))('%s', async (layout) => {
    const property = fc.property(minutes(layout), async ({ text, language: frame, expected }) => {
      const document = typesetIn(frame, asAttendance(text));
      expect(statuses((await extractPages(document)).record)).toBe(expected);
    });
    await fc.assert(property, { seed: seed + layout.length, numRuns: 1, endOnFailure: true });
  });

  it('reads a regular list that the network does not see', async () => {
    const property = fc.property(minutes('surname first'), async ({ text, language: frame, expected }) => {
      const { record } = await extractWithCandidates(typesetIn(frame, asAttendance(text)), contrary);
      expect(statuses(record)).toBe(expected);
    });
    await fc.assert(property, { seed, numRuns: 1, endOnFailure: true });
  });
});

describe('a printed total', { timeout: 120_000 }, () => {
  const read = async (text: string) => (await extractPages(typesetIn('en', asAttendance(text)))).record;
  const names = 'Ida Brook, Owen Frost and Eva Monk';

  it.each([`Present: # - ${names}`, `Present (#): ${names}`, `Present: ${names} (#)`, `Present: ${names} - #`])(
    'that differs gives a warning and lowers the confidence: %s',
    async (text) => {
      const [right, wrong] = [await read(text.replace('#', '3')), await read(text.replace('#', '5'))];
      const warnings = ({ issues }: typeof right) => issues.filter(({ code }) => code === 'ATTENDANCE_CONTRADICTION');
      expect(warnings(right)).toEqual([]);
      expect(warnings(wrong)).toMatchObject([{ severity: 'warning' }]);
      expect(statuses(wrong)).toBe(statuses(right));
      expect(wrong.attendance[0]?.confidence).toBeLessThan(right.attendance[0]?.confidence ?? 0);
      expect(wrong.extraction.quality).toBeLessThan(right.extraction.quality ?? 0);
      expect(wrong.extraction.grade).not.toBe('excellent');
    },
  );
});
