import { describe, expect, it } from 'vitest';
import { decided, decidedIn, told, underLabel } from '../decided.ts';

describe('Text under a decision label', () => {
  it('keeps a tally in the middle of a paragraph', () => {
    const text = 'Bo Ek begrundede sit forslag. For stemte 4, imod stemte 8. Forslaget bortfaldt.';
    expect(told(underLabel('da', 'Beslutning', text))).toEqual([`rejected: ${text}`]);
  });

  it('leaves out a tally on a line of its own', () => {
    const facts = underLabel('da', 'Beslutning', 'Forslaget blev vedtaget.', 'For stemte 8, imod stemte 4.');
    expect(told(facts)).toEqual(['adopted: Forslaget blev vedtaget.']);
  });

  it('leaves out a labelled tally that begins a line of the paragraph', () => {
    const decision = 'Es wird beschlossen, einen Zuschuss von 7 000 Euro zum Fest zu gewähren.';
    const facts = underLabel('de', 'Beschluss', `${decision} Dafür: Bo Ek, Ida Lund Dagegen: Per Holm`);
    expect(told(facts)).toEqual([`adopted: ${decision}`]);
  });

  it('is adopted where only an amendment fell', () => {
    const text =
      'Bo Ek foreslog, at skuret udgår. 5 stemte for, 10 stemte imod. Forslaget faldt. Planen blev herefter godkendt.';
    const { decisions, votes } = underLabel('da', 'Beslutning', text);
    expect(decisions.map(({ outcome }) => outcome)).toEqual(['adopted']);
    expect(votes.map(({ result }) => result)).toEqual(['fail']);
  });
});

describe('A few words that decide', () => {
  it('take the sentence before, also behind an amount', () => {
    const text = 'Der er brugt 21.380 kr. Taget til efterretning.';
    expect(told(decided('da', text))).toEqual([`noted: ${text}`]);
  });

  it('take the list below', () => {
    const lines = ['Godkendt med følgende rettelser:', '• Beløbet i punkt 9 er 4.200 kr.', '• Bo Ek er også medlem.'];
    expect(told(decided('da', ...lines))).toEqual([
      'adopted-amended: Godkendt med følgende rettelser: Beløbet i punkt 9 er 4.200 kr. Bo Ek er også medlem.',
    ]);
  });
});

describe('What stands below a decision', () => {
  it('is no part of it behind a drawn line', () => {
    const facts = underLabel('fi', 'Päätös', 'Merkittiin tiedoksi.', '_______', 'Lautakunta § 65 24.9.2013');
    expect(told(facts)).toEqual(['noted: Merkittiin tiedoksi.']);
  });

  it('is no part of it where the minutes are signed', () => {
    const facts = underLabel('no', 'Vedtak', 'Saken utsettes.', 'Nesbyen, 22. mai 2019', 'Hanna Moe, styreleder');
    expect(told(facts)).toEqual(['postponed: Saken utsettes.']);
  });

  it('is no part of it where the next meeting that treated the item is named, or the number of the case', () => {
    const facts = underLabel('fi', 'Päätös', 'Hyväksyttiin.', 'Kunnanvaltuusto, 25.04.2016, § 18');
    expect(told(facts)).toEqual(['adopted: Hyväksyttiin.']);
    const numbered = underLabel('da', 'Beslutning', 'Planen blev godkendt.', 'Journalnr. 1-30-72-19-07');
    expect(told(numbered)).toEqual(['adopted: Planen blev godkendt.']);
  });
});

describe('An item of several meetings', () => {
  it.each([
    ['Sivistyslautakunta 20.8.2013 § 55', 'Sivistyslautakunta 24.9.2013 § 66'],
    ['Sivistyslautakunta, § 55, 20.8.2013', 'Sivistyslautakunta, 24.9.2013, § 66'],
  ])('is decided under the line that names this one: %s', (before, now) => {
    const facts = decidedIn(
      'fi',
      [
        { role: 'other', label: null, paragraphs: [before, 'Kylä on esittänyt siirtoa.'] },
        { role: 'decision', label: 'Päätös:', paragraphs: ['Asia jätettiin pöydälle.'] },
        {
          role: 'other',
          label: null,
          paragraphs: [now, 'Koulu on selvittänyt asiaa.'],
        },
        { role: 'decision', label: 'Päätös:', paragraphs: ['Ehdotus hyväksyttiin.'] },
      ],
      { meetingDate: '2013-09-24', bodies: ['Sivistyslautakunta'] },
    );
    expect(told(facts)).toEqual(['adopted: Ehdotus hyväksyttiin.']);
  });
});
