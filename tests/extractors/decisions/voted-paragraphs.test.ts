import { describe, expect, it } from 'vitest';
import { lonePairIn } from '../../../extractors/parse/votes/lone-pairs.ts';
import { decided, told } from '../decided.ts';
import { factsOf, itemsOf } from '../languages/printed-minutes.ts';

const counts = ({ votes }: ReturnType<typeof decided>) =>
  votes.map(({ counts: { yes, no }, result }) => `${result} ${yes}-${no}`);

describe('a line with nothing but two numbers', () => {
  it.each([
    ['12 : 0', [12, 0]],
    ['(7:1)', [7, 1]],
    ['19:30', null],
    ['12 : 0 ja', null],
  ])('%s', (line, pair) => {
    const found = lonePairIn(line);
    expect(found && [found.yes, found.no]).toEqual(pair);
  });

  it('is the vote on the paragraph above, whatever its words', () => {
    const facts = decided(
      'de',
      'Der Verein bittet um einen Zuschuss.',
      'Die Gemeinde gewährt dem Verein 20 % der Kosten. Die Rechnungen sind vorzulegen.',
      '8 : 3',
    );
    expect(told(facts)).toEqual([
      'adopted: Die Gemeinde gewährt dem Verein 20 % der Kosten. Die Rechnungen sind vorzulegen.',
    ]);
    expect(counts(facts)).toEqual(['pass 8-3']);
  });

  it('below a line with a colon counts what is told next', () => {
    const facts = decided('de', 'Abstimmung über den Antrag von Frau Ott:', '4 : 8', 'Der Antrag ist damit abgelehnt.');
    expect(told(facts)).toEqual(['rejected: Der Antrag ist damit abgelehnt.']);
    expect(counts(facts)).toEqual(['fail 4-8']);
  });
});

describe('a line that only tells of the vote', () => {
  it('decides the sentence above, where nothing else was decided', () => {
    const facts = decided(
      'fr',
      "Le devis pour l'entretien de la forêt est présenté.",
      '11 votes pour / 1 abstention / 2 contre',
    );
    expect(told(facts)).toEqual(["adopted: Le devis pour l'entretien de la forêt est présenté."]);
    expect(counts(facts)).toEqual(['pass 11-2']);
  });

  it.each(["ADOPTÉ À L'UNANIMITÉ", 'Vote : 12 pour, 1 contre, 2 abstentions'])(
    '%s: is the vote on a decision above',
    (line) => {
      const facts = decided('fr', "Le conseil municipal décide d'acheter la parcelle AB 12.", line);
      expect(told(facts)).toEqual(["adopted: Le conseil municipal décide d'acheter la parcelle AB 12."]);
      expect(facts.votes.map(({ result }) => result)).toEqual(['pass']);
    },
  );
});

describe('a sentence with numbers of votes inside', () => {
  it.each([
    ['de', 'Der Antrag wurde mehrheitlich mit 12 Ja, 3 Nein, 2 Enthaltungen angenommen.', 'pass 12-3'],
    ['fr', "Le conseil, par 26 voix pour, 2 contre et 3 abstentions, décide d'acheter le terrain.", 'pass 26-2'],
  ] as const)('%s: decides by the words around them', (code, sentence, vote) => {
    const facts = decided(code, sentence);
    expect(told(facts)).toEqual([`adopted: ${sentence}`]);
    expect(counts(facts)).toEqual([vote]);
  });
});

describe('a verb in capitals at the end of the deciding sentence', () => {
  it('is the label of the list below', () => {
    const facts = decided(
      'fr',
      "Après en avoir délibéré, le conseil, à l'unanimité, DÉCIDE :",
      "- d'acheter le terrain ;",
      "- d'autoriser le maire à signer l'acte.",
    );
    expect(told(facts)).toEqual(["adopted: d'acheter le terrain ; d'autoriser le maire à signer l'acte."]);
  });
});

describe('an item that announces resolutions of a closed meeting', () => {
  it('decides nothing', () => {
    const facts = factsOf(
      '!Niederschrift über die Sitzung des Gemeinderates am 12. März 2019',
      '',
      '!1. Bauantrag',
      'Der Gemeinderat beschließt, dem Bauantrag für das Haus in der Gartenstraße zuzustimmen.',
      '',
      '!2. Bekanntgabe von Beschlüssen aus der nichtöffentlichen Sitzung',
      'Der Gemeinderat hat der Verlängerung des Pachtvertrages zugestimmt.',
      '',
      '!3. Anfragen',
      'Herr Ott fragt nach der Beleuchtung am Friedhof und den Kosten, die dafür angefallen sind.',
    );
    expect(itemsOf(facts)).toEqual([
      '1 Bauantrag: adopted',
      '2 Bekanntgabe von Beschlüssen aus der nichtöffentlichen Sitzung: -',
      '3 Anfragen: -',
    ]);
  });
});

it('a proposal above the numbers of its vote is decided, whatever was decided before it', () => {
  const numbers = ['◦ Ja: 11 Stimmen', '◦ Nein: 2 Stimmen', '◦ Enthaltung: 0 Stimmen'];
  const { decisions, votes } = decided(
    'de',
    'Mit Einverständnis aller übernahm Tim die Versammlungsleitung.',
    'Martin stellte den Eilantrag, die Wahl auf eine weitere Versammlung zu verschieben.',
    ...numbers,
  );
  expect(decisions.map(({ outcome }) => outcome)).toEqual(['elected', 'postponed']);
  expect(votes.map(({ counts: { yes, no }, ballots }) => [yes, no, ballots.length])).toEqual([[11, 2, 0]]);
});
