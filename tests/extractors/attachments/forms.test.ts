// Attachments as houses list them: several in a line, over lines, with numbers of more than one part.
import { describe, expect, it } from 'vitest';
import { attachmentsOf } from '../../../extractors/sources/rules/attachments/attachments.ts';
import { danishText, englishText, segmentedText } from '../segmented-text.ts';

function listedIn(...lines: readonly string[]): string[] {
  const segmented = segmentedText([
    '!Referat',
    '',
    '!1. Budget',
    ...danishText,
    '',
    ...lines,
    '',
    '!2. Eventuelt',
    ...danishText,
  ]);
  const found = attachmentsOf(segmented).items.get('i1') ?? [];
  return found.map(({ number, name }) => `${number ?? '-'}: ${name}`);
}

describe('attachments on the line of their label', () => {
  it('are parted by commas where three or more begin with a capital', () => {
    expect(listedIn('Bilag: Ansøgning af 4. maj, Kort over havnen, Fotos')).toEqual([
      '-: Ansøgning af 4. maj',
      '-: Kort over havnen',
      '-: Fotos',
    ]);
    expect(listedIn('Bilag: Brev fra Holm, Ek')).toEqual(['-: Brev fra Holm, Ek']);
  });

  it('are parted at a single comma where the label says that there are several', () => {
    const segmented = segmentedText([
      ...['!Minutes', '', '!1. Budget', ...englishText, '', '!2. Close', ...englishText, ''],
      ...['Respectfully submitted,', '', 'Attachments: Agenda, Report of the treasurer 2010'],
    ]);
    expect(attachmentsOf(segmented).document.map(({ name }) => name)).toEqual([
      'Agenda',
      'Report of the treasurer 2010',
    ]);
  });

  it('end with that line, where the next begins below the label without a mark', () => {
    expect(listedIn('Bilag: Kort over havnen', 'Havnefogeden foreslår en ny mole ved')).toEqual([
      '-: Kort over havnen',
    ]);
  });

  it('are one where the numbers do not count', () => {
    expect(listedIn('Bilag: Lokalplan 7. Udgave 3. Rettet')).toEqual(['-: Lokalplan 7. Udgave 3. Rettet']);
  });
});

describe('a register of attachments', () => {
  it('opens a list as the word for attachments does', () => {
    expect(listedIn('!BILAGSFORTEGNELSE', '1. Notat om broen', '2. Kort over havnen')).toEqual([
      '1: Notat om broen',
      '2: Kort over havnen',
    ]);
  });
});

describe('an attachment over two lines', () => {
  it('goes on where its first line is full, or in small letters', () => {
    expect(
      listedIn(
        '!Bilag',
        'Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for de unge, med tegninger af',
        'Østre Gavl og Kran',
        'Kort over havnen',
        'med stier',
        'Regnskab',
      ),
    ).toEqual([
      '-: Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for de unge, med tegninger af Østre Gavl og Kran',
      '-: Kort over havnen med stier',
      '-: Regnskab',
    ]);
  });
});

describe('the number of an attachment', () => {
  it.each([
    ['2.1.a Kort over havnen', '2.1.a: Kort over havnen'],
    ['3b) Regnskab', '3b: Regnskab'],
    ['4.2. Brev fra naboerne', '4.2: Brev fra naboerne'],
  ])('may have several parts: %s', (line, listed) => {
    expect(listedIn('!Bilag', line)).toEqual([listed]);
  });
});

describe('the papers of a case that several bodies dealt with', () => {
  it('are listed once', () => {
    expect(
      listedIn('!Bilag', 'Kort over havnen', 'Notat', '', ...danishText, '', '!Bilag', 'Kort over havnen', 'Regnskab'),
    ).toEqual(['-: Kort over havnen', '-: Notat', '-: Regnskab']);
  });
});

describe('a semicolon in an entry', () => {
  it('parts papers, and a paper from its author', () => {
    expect(listedIn('Bilag: Notat om broen; Kort')).toEqual(['-: Notat om broen', '-: Kort']);
    expect(listedIn('Bilag: Forslag om en bro; F. Holm')).toEqual(['-: Forslag om en bro; F. Holm']);
  });
});

describe('a number of several parts at the start of a line', () => {
  it('opens an entry, however full the line above is', () => {
    expect(listedIn('Bilag:    10.2.1A Vurdering af havnen', '          10.2.1B Kort over kajerne')).toEqual([
      '10.2.1A: Vurdering af havnen',
      '10.2.1B: Kort over kajerne',
    ]);
  });
});

describe('a label in capitals below the list', () => {
  it('ends it', () => {
    expect(listedIn('!Bilag', 'Kort over havnen', '', 'SAGSFREMSTILLING', '', 'Broen er gammel.')).toEqual([
      '-: Kort over havnen',
    ]);
  });
});

describe('an overview above the items', () => {
  it('gives each paper to the item whose number opens its own', () => {
    const segmented = segmentedText([
      ...['!Referat af møde i bestyrelsen', '', 'Bilagsoversigt:'],
      ...['Bilag 1.1   Kort over havnen', 'Bilag 2.1   Notat om lejen – fortroligt', ''],
      ...['!1. Havnen', ...danishText, '', '!2. Lejen', ...danishText],
    ]);
    const { items, document } = attachmentsOf(segmented);
    expect(items.get('i1')).toMatchObject([{ name: 'Kort over havnen', number: '1.1', public: null }]);
    expect(items.get('i2')).toMatchObject([{ name: 'Notat om lejen', number: '2.1', public: false }]);
    expect(document).toEqual([]);
  });
});
