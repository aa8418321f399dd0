// What stands under a decision label: the decision without the lines of the vote, its number and what came after.
import { describe, expect, it } from 'vitest';
import { decided, told, underLabel } from '../decided.ts';

describe('under a decision label', () => {
  it('what is told behind the counted vote came after it', () => {
    const facts = underLabel(
      'en',
      'COUNCIL DECISION',
      'Res: 4184',
      'That the item lie on the table until the second quotation has come.',
      'CARRIED 4/2',
      'Cr Ek asked that his words be written down.',
    );
    expect(told(facts)).toEqual([expect.stringMatching(/: That the item lie on the table .* has come\.$/u)]);
    expect(facts.decisions[0]?.number).toBe('4184');
  });

  it('but a sentence behind the vote that decides stays', () => {
    const { decisions } = underLabel('nl', 'Besluit:', 'Voor: 7, tegen: 5.', 'Het voorstel wordt aangenomen.');
    expect(decisions.map(({ text }) => text)).toEqual(['Het voorstel wordt aangenomen.']);
  });

  it('below the heading of the vote stands the vote', () => {
    const facts = underLabel('nl', 'Besluit', 'De motie wordt aangenomen.', 'Stemuitslag', 'voor 74% ABC (5), DEF (4)');
    expect(told(facts)).toEqual(['adopted: De motie wordt aangenomen.']);
  });

  it('a line that only says by which majority is no part of the articles', () => {
    const facts = underLabel('nl', 'BESLUIT:', 'met algemene stemmen', 'Artikel 1: De raad koopt het perceel.');
    expect(told(facts)).toEqual(['adopted: Artikel 1: De raad koopt het perceel.']);
  });
});

it('numbers of paragraphs are no words of a decision', () => {
  expect(told(decided('en', '5.1 The minutes were approved.'))).toEqual(['adopted: The minutes were approved.']);
});

it('a form for signing, with dots or a line to fill in, decides nothing', () => {
  expect(decided('en', 'These minutes were confirmed at the meeting held on ____________').decisions).toEqual([]);
  expect(
    decided('de', 'Diese Niederschrift wurde in der Sitzung am .................... genehmigt.').decisions,
  ).toEqual([]);
});

it('who seconded a motion and how the roll was called is the vote', () => {
  const facts = decided(
    'en',
    'Mr. Ek moved to buy the pump for the well.',
    'Upon roll call, members voted as follows:',
    'AYES: Ek, Holm',
    'NAYS: Lund',
  );
  expect(told(facts)).toEqual(['adopted: Mr. Ek moved to buy the pump for the well.']);
});

it('an abbreviated firm does not end the decision', () => {
  const sentence = 'Der Gemeinderat beschließt einstimmig, die Arbeiten an die Fa. Holm zu vergeben.';
  expect(told(decided('de', sentence))).toEqual([`adopted: ${sentence}`]);
});
