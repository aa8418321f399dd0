import { describe, expect, it } from 'vitest';
import { type Code, decided, told } from '../decided.ts';

/** Without a label: language, the whole text, outcome. */
const sentences: readonly (readonly [Code, string, string])[] = [
  ['da', 'Referatet fra sidste møde godkendt uden bemærkninger.', 'adopted'],
  ['da', 'Generalforsamlingen meddelte bestyrelsen decharge.', 'adopted'],
  ['da', 'Der var ikke opbakning til forslaget.', 'rejected'],
  ['da', 'Trukket af forslagsstilleren, da Ek oplyste, at hegnet er bestilt og allerede er med i planen.', 'withdrawn'],
  ['da', 'Punktet tages op på næste møde.', 'postponed'],
  ['da', 'Der foreligger også en enighed om at male bænkene.', 'adopted'],
  ['da', 'Bo Ek påtog sig hvervet som dirigent.', 'elected'],
  ['no', 'Forslaget ble vedtatt med 23 mot 4 stemmer.', 'adopted'],
  ['no', 'Forslaget fikk ikke flertall.', 'rejected'],
  ['no', 'Kontingenten settes til 400 kr.', 'adopted'],
  ['sv', 'Motionen drogs tillbaka.', 'withdrawn'],
  ['sv', 'Förslaget röstades ned.', 'rejected'],
  ['sv', 'Interpellationen besvaras vid nästa sammanträde.', 'postponed'],
  ['sv', 'Ledamöterna beviljades ansvarsfrihet för 1996 års förvaltning.', 'adopted'],
  ['sv', 'Att justera dagens protokoll utsågs Bo Ek.', 'elected'],
  ['de', 'Die Jahresrechnung 2018 wird einstimmig abgenommen.', 'adopted'],
  ['de', 'Frau Lund wird mit Applaus zum Ehrenmitglied ernannt.', 'elected'],
  ['nl', 'Het voorstel haalt geen meerderheid.', 'rejected'],
  ['nl', 'De indiener trekt het voorstel in.', 'withdrawn'],
];

describe('sentences that decide, in northern languages', () => {
  it.each(sentences)('%s: %s', (code, text, outcome) => {
    expect(told(decided(code, text))).toEqual([`${outcome}: ${text}`]);
  });

  it('is no decision that the rent rises', () => {
    expect(told(decided('da', 'Huslejen stiger med 2,9 % fra 1. januar.'))).toEqual([]);
  });
});

describe('the line below the numbers of a vote', () => {
  it('decides: it is no voter', () => {
    const { decisions, votes } = decided(
      'da',
      'For: 41',
      'Imod: 41',
      'Undlader at stemme: 6',
      'Stemmelighed, forslaget bortfalder.',
    );
    expect(decisions.map(({ text, outcome }) => [text, outcome])).toEqual([
      ['Stemmelighed, forslaget bortfalder.', 'rejected'],
    ]);
    expect(votes.map(({ result, counts, ballots }) => [result, counts.yes, counts.no, ballots.length])).toEqual([
      ['tied', 41, 41, 0],
    ]);
  });

  it('tells who won a written ballot', () => {
    const { decisions, votes } = decided('da', 'Der var skriftlig afstemning.', 'Bo og Lis er valgt.');
    expect(decisions.map(({ outcome }) => outcome)).toEqual(['elected']);
    expect(votes.map(({ result, method }) => [result, method])).toEqual([['pass', 'written']]);
  });
});

describe('what a board says that it does', () => {
  it.each([
    ['da', 'Vi køber den fra Holm Maskiner til 32.000 kr.'],
    ['da', 'Bestyrelsen afsætter 8.000 kr. til festen.'],
    ['da', 'Enighed om at klubben betaler kursus for alle trænere.'],
    ['no', 'Styret velger tilbudet fra Holm Maskin.'],
    ['sv', 'Vi köper en ny gräsklippare.'],
    ['nl', 'De leden kiezen voor de offerte van Schilder Holm.'],
  ] as const)('%s: %s', (code, text) => {
    expect(told(decided(code, text))).toEqual([`adopted: ${text}`]);
  });

  it('decides nothing with a condition', () => {
    expect(told(decided('da', 'Det bliver dyrt, hvis vi vælger en ny.'))).toEqual([]);
  });
});

describe('lists of those elected', () => {
  it('go on where the first entry stands on the line of the sentence', () => {
    const lines = ['Følgende ble valgt: Leder: Lis Holm (ny)', 'Nestleder: Kaj Lund', 'Styremedlem: Ida Dam'];
    expect(told(decided('no', ...lines))).toEqual([`elected: ${lines.join(' ')}`]);
  });
});

it('German: a sentence that only says "dem" is told with the proposal before it', () => {
  const printed = 'Frau Ek beantragt, Punkt 9 abzusetzen. Dem wird mit Mehrheit nicht gefolgt.';
  expect(decided('de', printed).decisions.map(({ text }) => text)).toEqual([printed]);
});

it('German: a proposal is told with what became of it, also where it opens the item', () => {
  const printed = 'Herr Ek stellt einen Antrag auf Entlastung des Vorstandes. Der Antrag wird einstimmig angenommen.';
  expect(decided('de', printed).decisions.map(({ text }) => text)).toEqual([printed]);
});

it('English: a matter is postponed, however late its sentence says so', () => {
  const papers = 'the accounts of the harbour, the report of the mill and the letters of both neighbours';
  const sentence = `The board agreed that ${papers}, with all that the auditors had written on each of them in spring, be deferred.`;
  expect(told(decided('en', sentence))).toEqual([`postponed: ${sentence}`]);
});
