// Writes tallies and roll calls in each language's words and in varied layouts, and reads them back through the product.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countedAs } from '#extractors/parse/votes/options.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';

/** Labels for yes, no, abstain and the number present; a heading; a motion; carried; lost; a sentence with both counts. */
const wordings: Record<Code, string> = {
  da: 'For|Imod|Undlod|Til stede|Afstemning|Det blev foreslået at sælge færgen.|Forslaget blev vedtaget.|Forslaget blev forkastet.|Der var Y stemmer for og N stemmer imod.',
  de: 'Ja|Nein|Enthaltung|Anwesend|Abstimmungsergebnis|Es wird beantragt, die Fähre zu verkaufen.|Der Antrag ist angenommen.|Der Antrag ist abgelehnt.|Es gab Y Ja-Stimmen und N Gegenstimmen.',
  en: 'Aye|Nay|Abstain|Total|Vote|Holm moved to sell the ferry, seconded by Lund.|Motion carried.|Motion failed.|Y members voted in favour and N voted against.',
  es: 'A favor|En contra|Abstención|Presentes|Votación|Se propone vender el barco.|Queda aprobada la propuesta.|Queda rechazada la propuesta.|Hubo Y votos a favor y N votos en contra.',
  fi: 'Jaa|Ei|Tyhjä|Läsnä|Äänestys|Ehdotettiin lautan myymistä.|Ehdotus hyväksyttiin.|Ehdotus hylättiin.|Äänestyksessä annettiin Y jaa-ääntä ja N ei-ääntä.',
  fr: 'Pour|Contre|Abstention|Votants|Vote|Il est proposé de vendre le bac.|La proposition est adoptée.|La proposition est rejetée.|Le vote donne Y voix pour et N voix contre.',
  nl: 'Voor|Tegen|Onthouding|Aanwezig|Stemming|Voorgesteld wordt de veerpont te verkopen.|Het voorstel is aangenomen.|Het voorstel is verworpen.|Er zijn Y stemmen voor en N stemmen tegen.',
  no: 'For|Mot|Avholdende|Til stede|Votering|Det ble foreslått å selge ferja.|Forslaget ble vedtatt.|Forslaget falt.|Det var Y stemmer for og N stemmer mot.',
  pt: 'A favor|Contra|Abstenção|Presentes|Votação|Foi proposto vender o barco.|A proposta foi aprovada.|A proposta foi rejeitada.|Houve Y votos a favor e N votos contra.',
  sv: 'Ja|Nej|Avstår|Närvarande|Omröstning|Det föreslås att färjan säljs.|Förslaget antogs.|Förslaget avslogs.|Det avgavs Y ja-röster och N nej-röster.',
};

const given = ['Anna', 'Peter', 'Ida', 'Bruno', 'Clara', 'David', 'Erika', 'Felix', 'Greta'];
const surnames = ['Holm', 'Lund', 'Berg', 'Winter', 'Dahl', 'Krause', 'Falk', 'Sander', 'Brandt'];
const members = given.map((name, i) => `${name} ${surnames[i]}`);
const options = ['yes', 'no', 'abstain'] as const;

/** Ends a line without ending its paragraph. */
const newLine = ' \r';
const cells = (row: readonly unknown[], width: number) =>
  row
    .map((cell) => `${cell}`.padEnd(width))
    .join('')
    .trimEnd();

interface Side {
  readonly label: string;
  readonly names: readonly string[];
}

interface Printing {
  readonly sides: readonly Side[];
  /** The sides, perhaps after the number present. */
  readonly counted: readonly Side[];
  readonly separator: string;
  readonly between: string;
  readonly sentence: string;
}

type Notation = (printing: Printing) => string;

const tallies: Record<string, Notation> = {
  'labels with colons': ({ counted, separator }) =>
    counted.map(({ label, names }) => `${label}: ${names.length}`).join(separator),
  'labels first': ({ counted, separator }) =>
    counted.map(({ label, names }) => `${label} ${names.length}`).join(separator),
  'numbers first': ({ sides, separator }) =>
    sides.map(({ label, names }) => `${names.length} ${label}`).join(separator),
  'a line for each': ({ counted, between }) =>
    counted.map(({ label, names }) => `${label}: ${names.length}`).join(between),
  'a row for each': ({ counted }) => counted.map(({ label, names }) => cells([label, names.length], 20)).join(newLine),
  'a column for each': ({ counted }) =>
    [counted.map(({ label }) => label), counted.map(({ names }) => names.length)]
      .map((row) => cells(row, 16))
      .join(newLine),
  'a sentence': ({ sides: [yes, no], sentence }) =>
    sentence.replace(/\bY\b/u, `${yes?.names.length}`).replace(/\bN\b/u, `${no?.names.length}`),
};

const answers = (sides: readonly Side[]) =>
  members.flatMap((name) => sides.flatMap(({ label, names }) => (names.includes(name) ? [{ name, label }] : [])));
const inverted = (name: string) => name.split(' ').reverse().join(', ');

const rollCalls: Record<string, Notation> = {
  lists: ({ sides, between }) => sides.map(({ label, names }) => `${label}: ${names.join(', ')}`).join(between),
  'counted lists': ({ sides, between }) =>
    sides.map(({ label, names }) => `${label} (${names.length}): ${names.join(', ')}`).join(between),
  'lists that end in a count': ({ sides, between }) =>
    sides.map(({ label, names }) => `${label}: ${names.join(', ')} - ${names.length}`).join(between),
  'surnames first': ({ sides, between }) =>
    sides.map(({ label, names }) => `${label}: ${names.map(inverted).join('; ')}`).join(between),
  'a name on each line': ({ sides }) =>
    sides.map(({ label, names }) => [`${label}:`, ...names].join(newLine)).join('\n'),
  'an answer in each row': ({ sides }) =>
    answers(sides)
      .map(({ name, label }) => cells([name, label], 24))
      .join(newLine),
  'an answer before each name': ({ sides }) =>
    answers(sides)
      .map(({ name, label }) => cells([label, name], 18))
      .join(newLine),
  'answers in a running line': ({ sides }) =>
    answers(sides)
      .map(({ name, label }) => `${name} - ${label}`)
      .join(', '),
};

const sittings = fc.record({
  /** Of each member: the index of an option. */
  ballots: fc
    .array(fc.constantFrom(0, 0, 1, 1, 2), { minLength: 7, maxLength: 9 })
    .filter(
      (all) =>
        all.includes(0) && all.includes(1) && all.filter((i) => i === 0).length !== all.filter((i) => i === 1).length,
    ),
  separator: fc.constantFrom(' ', ', ', '; ', ' / ', '   '),
  between: fc.constantFrom('\n', newLine),
  hasTotal: fc.boolean(),
  heading: fc.constantFrom('', '#:\n', '!#\n'),
  result: fc.constantFrom('before', 'after'),
});

describe.each(Object.keys(wordings) as Code[])('votes in %s', (code) => {
  const [yes, no, abstain, present = '', heading = '', motion, carried, lost, sentence = ''] =
    wordings[code].split('|');
  const seed = Object.keys(wordings).indexOf(code);

  it.each(Object.entries({ ...tallies, ...rollCalls }))(
    'are read back from %s',
    async (name, notation) => {
      const readsBack = fc.property(fc.noShrink(sittings), async (sitting) => {
        const voters = members.slice(0, sitting.ballots.length);
        const sides = [yes, no, abstain]
          .map((label = '', i) => ({ label, names: voters.filter((_, k) => sitting.ballots[k] === i) }))
          .filter(({ names }, i) => names.length > 0 && (i < 2 || name !== 'a sentence'));
        const counted = sitting.hasTotal ? [{ label: present, names: voters }, ...sides] : sides;
        const [ayes = 0, noes = 0, others = null] = sides.map(({ names }) => names.length);
        const tally = sitting.heading.replace('#', heading) + notation({ ...sitting, sides, counted, sentence });
        const said = ayes > noes ? carried : lost;
        const text = [motion, ...(sitting.result === 'before' ? [said, tally] : [tally, said])].join('\n');

        const { record } = await extractPages(itemMinutes(code, text, { present: voters.join(', ') }));
        const nameOf = (id: string | null) => record.attendance.find((person) => person.id === id)?.name;
        const votes = record.items.flatMap((item) => item.votes);
        const ballots =
          name in rollCalls ? voters.map((voter, k) => `${voter} ${options[sitting.ballots[k] ?? 0]}`) : [];
        expect(
          votes.map((vote) => ({
            counts: options.map((option) => vote.counts[option]),
            result: vote.result,
            ballots: vote.ballots.map(({ person, option }) => `${nameOf(person)} ${countedAs(option)}`).sort(),
          })),
          JSON.stringify(text),
        ).toEqual([{ counts: [ayes, noes, others], result: ayes > noes ? 'pass' : 'fail', ballots: ballots.sort() }]);
      });
      await fc.assert(readsBack, { seed: seed * 100 + name.length, numRuns: 2 });
    },
    300_000,
  );
});
