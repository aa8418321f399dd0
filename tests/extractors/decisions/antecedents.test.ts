// Results that name nothing → the sentence, list or proposal above them that says what was decided.
import { describe, expect, it } from 'vitest';
import { extractPagesWithoutTagger } from '../../../pipeline/run/extract-pages.ts';
import { type Code, decided, told, underLabel } from '../decided.ts';
import { documentOf } from '../typeset.ts';

describe('A result on a line of its own', () => {
  it.each<[Code, string, string]>([
    ['da', 'På valg er Bo Ek og Ane Holm.', 'Begge genvalgt'],
    ['no', 'På valg er Bo Ek og Ane Holm.', 'Begge gjenvalgt'],
    [
      'da',
      '”Der må sættes et lavt hegn mellem planterne. Hegnet skal skjules af hækken.”',
      'Vedtaget med stort flertal',
    ],
    ['fr', 'Le foyer demande une subvention de 20 euros par an.', 'ADOPTÉ à l’unanimité.'],
  ])('takes what it decides on from the line above: %s, %s', (code, above, result) =>
    expect(decided(code, above, result).decisions.map(({ text }) => text.replaceAll('”', ''))).toEqual([
      `${above.replaceAll('”', '')} ${result}`,
    ]),
  );

  it.each<[Code, readonly string[], string]>([
    ['da', ['Kassereren gennemgik regnskabet for medlemmerne.'], 'Godkendt med stort flertal.'],
    ['da', ['Hækken er gammel og høj.', 'Den koster meget at klippe.'], 'Vedtaget med stort flertal.'],
  ])('stands for the item below talk: %s', (code, talk, result) =>
    expect(decided(code, ...talk, result).decisions.map(({ text }) => text)).toEqual([result]),
  );
});

describe('A result that speaks of a proposal', () => {
  it('is told with it, over the talk between them', () => {
    const text = 'Bænken er gammel. Ek foreslår at købe to nye. Holm synes, det er dyrt. Forslaget blev vedtaget.';
    expect(told(decided('da', text))).toEqual(['adopted: Ek foreslår at købe to nye. Forslaget blev vedtaget.']);
  });

  it('stands alone behind a rival proposal that fell', () => {
    const text = 'Bænken er gammel. Ek foreslog at vente, men forslaget fik ingen støtte. Forslaget blev vedtaget.';
    expect(told(decided('da', text))).toEqual(['adopted: Forslaget blev vedtaget.']);
  });

  it('stands alone where it names the proposal', () => {
    const text = 'Bænken er gammel. Ek foreslår at vente. Forslaget om nye bænke blev vedtaget.';
    expect(told(decided('da', text))).toEqual(['adopted: Forslaget om nye bænke blev vedtaget.']);
  });
});

describe('A motion quoted above the line that says who moved it', () => {
  it('is the decision', () => {
    const motion = '“That the fence at the harbour be mended before the winter.”';
    const result = 'The motion was seconded by Cllr. Ek and unanimously agreed.';
    expect(told(decided('en', motion, result)).join()).toMatch(/^adopted: .?That the fence .* winter\..?$/u);
  });
});

describe('Lines that open with one word', () => {
  it('are the list of the sentence above, which ends with a colon and a dash', () => {
    const letters = ['Letter from the bank on the loan.', 'Letter from Bo Ek on the fence.'];
    const lead = 'The following correspondence was noted:-';
    expect(told(decided('en', lead, ...letters))).toEqual([`noted: ${[lead, ...letters].join(' ')}`]);
  });
});

describe('The number of the next case on the last line below a decision label', () => {
  it.each<[Code, string, string, string]>([
    ['fi', 'Päätös:', 'Lautakunta päätti hyväksyä esityksen.', '141/08.00.00/2013'],
    ['no', 'VEDTAK:', 'Saken utsettes til neste møte.', 'Sak nr.: 0069/03'],
  ])('is no text of it: %s', (code, label, text, number) =>
    expect(underLabel(code, label, text, number).decisions.map((decision) => decision.text)).toEqual([text]),
  );
});

describe('Rows of people elected', () => {
  it('are one decision, with a row that ends in a sentence', () => {
    expect(
      decided('da', 'Bo Ek, A3          genvalgt', 'Ane Holm, A7       Jens Lund, F2 blev valgt ind').decisions,
    ).toHaveLength(1);
  });
});

describe('A line of absentees between a decision label and the decision', () => {
  it('is no label of its own', async () => {
    const prose = 'Klubben lejer sig ind i det gamle mejeri, hvor udlejer vil bygge et nyt bad til medlemmerne.';
    const label = ['BESLUTNING I UDVALGET DEN 14. MAJ 2019', 'Fraværende: Bo Ek, Ane Holm', ''];
    const { record } = await extractPagesWithoutTagger(
      documentOf([
        ...['Referat fra møde i udvalget den 14. maj 2019', '', '!1. Nyt bad', prose, '', ...label],
        ...['Afslag. Klubben må spare op.', '', 'KULTUR OG FRITID INDSTILLER', 'at der gives et tilskud.', ''],
        ...['!2. Nyt tag', prose, '', ...label, 'Godkendt.', '', '!3. Eventuelt', prose],
      ]),
    );
    expect(record.items.flatMap(({ decisions }) => decisions.map(({ text }) => text))).toEqual([
      'Afslag. Klubben må spare op.',
      'Godkendt.',
    ]);
  });
});

describe('A result of one word that nobody moved', () => {
  it('is a decision, and tells of no vote', () => {
    const { decisions, votes } = decided('en', 'Adopted.');
    expect([decisions.map(({ text }) => text), votes]).toEqual([['Adopted.'], []]);
  });

  it.each(['Adopted unanimously.', 'Carried.'])('is a vote where it tells of one: %s', (line) =>
    expect(decided('en', line).votes).toHaveLength(1),
  );
});
