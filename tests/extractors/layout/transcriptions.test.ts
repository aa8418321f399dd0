// Text that keeps the line breaks of a handwritten minute book.
import { describe, expect, it } from 'vitest';
import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';

const bodyOf = (...pages: string[][]) => {
  const { text, bodyEnd } = layOut(documentOf(...pages));
  return text.slice(0, bodyEnd).split('\n');
};

const opening = [
  'Aar 1931 den 4. Maj samledes Raadet for Nørre Ulstrup',
  'i Skolen, hvor man',
  'drøftede de Sager',
  'som staar nedenfor:',
  '',
];
const belowOpening = (...lines: string[]) => bodyOf([...opening, ...lines]).slice(1);

describe('ragged lines', () => {
  it('are one paragraph, also before a capitalised noun or a date', () => {
    expect(belowOpening('1. Brev fra', 'Skytteforeningen af', '3. April om et nyt', 'og bedre Skur.')).toEqual([
      '1. Brev fra Skytteforeningen af 3. April om et nyt og bedre Skur.',
    ]);
  });

  it('keep a bare number with its matter', () => {
    expect(belowOpening('1.', 'Broen ved Møllen', 'skal males.', '2.', 'Pumpen flyttes.')).toEqual([
      '1. Broen ved Møllen skal males.',
      '2. Pumpen flyttes.',
    ]);
  });

  it('leave matters, list entries and signatures apart', () => {
    const lines = ['1. Nye Lygter langs Gaden', '2. Indkomne Breve', 'a) Amtets Svar', 'b) Præstens Klage'];
    const signatures = ['Ole Vang Tofte', 'K. Brink', 'Ib Munk'];
    expect(belowOpening(...lines, ...signatures)).toEqual([...lines, ...signatures]);
  });

  it('run on over the end of a page, but not from a signature', () => {
    expect(bodyOf([...opening, '1. Taget over'], ['skolens Sal tættes.', 'Ib Munk'], opening).slice(1, 3)).toEqual([
      '1. Taget over skolens Sal tættes.',
      'Ib Munk',
    ]);
  });
});

describe('a word broken at the end of a line', () => {
  it.each([
    ['Sprøjte-', 'huset'],
    ['Sprøjte=', 'huset'],
    ['Sprøjte–', 'huset'],
    ['Sprøjte¬', 'huset'],
    ['Sprøjte=', '=huset'],
    ['Sprøjte-', '-huset'],
    ['Sprøjte¬', '¬huset'],
  ])('is joined: %s %s', (head, tail) => {
    expect(belowOpening(`1. Nøglen til ${head}`, `${tail} er borte.`)).toEqual([
      '1. Nøglen til Sprøjtehuset er borte.',
    ]);
  });

  it.each([
    ['1. Valg til Vej-', 'og Broudvalget.'],
    ['1. Valg til Vej=', 'eller Broudvalget.'],
    ['1. Broen er gammel –', 'den skal rives ned.'],
    ['1. Summen er 4 + 5 =', 'ni Kroner.'],
  ])('is not assumed in: %s %s', (above, below) => {
    expect(belowOpening(above, below)).toEqual([`${above} ${below}`]);
  });

  it('is joined however often its last syllable recurs', () => {
    const lines = [1, 2, 3].flatMap((n) => [`${n}. Om en Reg-`, 'ning fra Smeden.']);
    expect(belowOpening(...lines)).toEqual([1, 2, 3].map((n) => `${n}. Om en Regning fra Smeden.`));
  });
});

describe('ditto marks', () => {
  it.each(['"', '„', '〃', '-"-', '- " -', '--"--', 'do.'])('keep %s at the edge of every page', (mark) => {
    const page = (n: number) => [mark, '', ...opening, `${n}. Tilskud til Koret`, '', mark];
    const body = bodyOf(page(1), page(2), page(3));
    expect(body.filter((block) => block === mark)).toHaveLength(6);
  });

  it('begin an entry of their own', () => {
    const lines = ['Til Sangkoret gaves 5 Kr', '" Læsekredsen " 8 "', 'do. Badehuset 3 Kr'];
    expect(belowOpening(...lines)).toEqual(lines);
  });

  it('are no line fillers between long strokes', () => {
    expect(belowOpening('1. Tilskud til Koret ----"----', '----"---- til Badehuset')).toEqual([
      '1. Tilskud til Koret ----"----',
      '----"---- til Badehuset',
    ]);
  });
});

describe('matters beside their decisions', () => {
  const beside = (...rows: [string, string?][]) => rows.map(([left, right = '']) => left.padEnd(36) + right);

  it('are read in pairs, also where a decision runs down beside the next matter', () => {
    const rows = beside(
      ['1. Smeden søger om Lov til at', 'Tilladt, naar han'],
      ['flytte sin Esse.', 'selv betaler for'],
      ['2. Klage over den', 'hele Arbejdet.'],
      ['aabne Grøft ved Kirke=', 'Udsat.'],
      ['gaarden.'],
      ['3. Ny Kakkelovn.', '"'],
    );
    expect(belowOpening(...rows)).toEqual([
      '1. Smeden søger om Lov til at flytte sin Esse.',
      'Tilladt, naar han selv betaler for hele Arbejdet.',
      '2. Klage over den aabne Grøft ved Kirkegaarden.',
      'Udsat.',
      '3. Ny Kakkelovn.',
      '"',
    ]);
  });

  it('are read in pairs without numbers', () => {
    const rows = beside(
      ['Smeden søger om Lov til at', 'Tilladt for et'],
      ['flytte sin Esse.', 'halvt Aar.'],
      ['Klage over den', 'Udsat.'],
      ['aabne Grøft.'],
    );
    expect(belowOpening(...rows)).toEqual([
      'Smeden søger om Lov til at flytte sin Esse.',
      'Tilladt for et halvt Aar.',
      'Klage over den aabne Grøft.',
      'Udsat.',
    ]);
  });

  it('both go on over the end of a page', () => {
    const first = beside(['1. Smeden søger om Lov til at', 'Tilladt, naar han'], ['flytte sin', 'selv be-']);
    const second = beside(['gamle Esse.', 'taler.'], ['2. Ny Kakkelovn.', 'Udsat.']);
    expect(bodyOf([...opening, ...first], second).slice(1)).toEqual([
      '1. Smeden søger om Lov til at flytte sin gamle Esse.',
      'Tilladt, naar han selv betaler.',
      '2. Ny Kakkelovn.',
      'Udsat.',
    ]);
  });

  it('keep their order where only the matter goes on', () => {
    const first = beside(['1. Smeden søger om Lov til at', 'Tilladt for i Aar'], ['flytte sin']);
    expect(bodyOf([...opening, ...first], ['gamle Esse.']).slice(1)).toEqual([
      '1. Smeden søger om Lov til at flytte sin gamle Esse.',
      'Tilladt for i Aar',
    ]);
  });

  it('are not read as two columns of print on a full page', () => {
    const names = ['Smeden', 'Degnen', 'Mølleren', 'Væveren', 'Bageren', 'Kromanden'];
    const rows = names.flatMap((name, i) =>
      beside(
        [`${i + 1}. ${name} søger om Lov til at`, `${name} faar Lov til det mod`],
        ['grave en Brønd', 'at han selv'],
        ['ved den gamle Vej til Heden.', 'holder den lukket og hegnet.'],
      ),
    );
    expect(bodyOf(rows)).toEqual(
      names.flatMap((name, i) => [
        `${i + 1}. ${name} søger om Lov til at grave en Brønd ved den gamle Vej til Heden.`,
        `${name} faar Lov til det mod at han selv holder den lukket og hegnet.`,
      ]),
    );
  });

  it('leave a table of sums a table', () => {
    expect(belowOpening(...beside(['1. Koks til Skolen', '120 Kr.'], ['2. Grus til Vejen', '85 Kr.']))).toEqual([
      '1. Koks til Skolen\t120 Kr.',
      '2. Grus til Vejen\t85 Kr.',
    ]);
  });
});

describe('a book with one meeting on each page', () => {
  const meeting = (subject: string) => {
    const lines = [...opening, `1. ${subject} skal efterses.`];
    return [...lines, ...Array.from({ length: 56 - lines.length }, () => ''), 'Mødet sluttet.', 'Ib Munk'];
  };
  const pages = ['Broen', 'Pumpen', 'Taget', 'Diget'].map(meeting);

  it('keeps its opening and closing sentences and its signatures', () => {
    const body = bodyOf(...pages);
    for (const start of ['Aar 1931', 'Mødet sluttet.', 'Ib Munk'])
      expect(body.filter((block) => block.startsWith(start))).toHaveLength(4);
  });

  it('still loses a running header', () => {
    const headed = pages.map((lines) => ['Afskrift ved Egnsarkivet', '', '', ...lines.slice(0, 6)]);
    expect(bodyOf(...headed).join('\n')).not.toContain('Egnsarkivet');
  });

  it('keeps a financial year at the top of a page', () => {
    expect(bodyOf([...opening, '1. Budgettet for'], ['31/32', 'blev vedtaget.']).join(' ')).toContain('31/32');
  });
});

describe('a correction that was stored when each line was a block', () => {
  const layout = layOut(
    documentOf([...opening, '1.', 'Nøglen til Sprøjte=', '=huset er borte.', '', 'Ny kø-', 'bes.', '', '-"-']),
  );
  const words = layout.lines.flatMap((line) => line.words);

  it.each([
    ['1.', 'borte.', '1.\nNøglen til Sprøjte=\n=huset er borte.', '1. Nøglen til Sprøjtehuset er borte.'],
    ['Ny', 'bes.', 'Ny kø-\nbes.', 'Ny købes.'],
    ['Nøglen', 'Sprøjte=', 'Nøglen til Sprøjte=', 'Nøglen til Sprøjte'],
    ['=huset', 'borte.', '=huset er borte.', 'huset er borte.'],
    ['-"-', '-"-', '-"-', '-"-'],
  ])('resolves from %s to %s', (first, last, quote, expected) => {
    const [from, to] = [first, last].map((text) => words.find(({ word }) => word.text === text));
    if (!from || !to) throw new Error('The words are not in the layout.');
    const span = resolveAnchor(layout, { page: 1, box: from.word.box, last: { page: 1, box: to.word.box }, quote });
    expect(span && layout.text.slice(span.start, span.end)).toBe(expected);
  });
});

describe('a text file', () => {
  const textOf = (...lines: string[]) => {
    const { info, pages } = documentOf(['A letter was read about the state of the stove in the school.', ...lines]);
    const { text, bodyEnd } = layOut({ info: { ...info, typeset: {} }, pages });
    return text.slice(0, bodyEnd);
  };

  it.each([
    [['It was re-', 'fused.'], 'It was refused.'],
    [['Re=', '=fused.'], 'Refused.'],
    [['It was re-', '', '48', '', 'fused.'], 'It was refused.'],
    [['Resolved-', 'that it be sold.'], 'Resolved-\nthat'],
  ])('reads the short lines %j as %j', (lines, text) => {
    expect(textOf(...lines)).toContain(text);
  });

  it.each(['Side 48', 'Seite 48.', 'PAGE 3 of 9', '(Sivu 4)', '-- Pagina 7 --', 'fol. 12v', 'p. 48', '- 48 -', '48'])(
    'continues a sentence after the page mark %s',
    (mark) => {
      expect(textOf('It was resolved to grant', '', mark, '', 'up to £85.')).toContain('to grant up to £85.');
    },
  );

  it.each([
    ['It was resolved to grant', '', '48', '', 'kr. for it.'],
    ['It was resolved to buy', '48', 'chairs.'],
    ['The sum is given on', 'page 48', 'of the accounts.'],
    ['Refused.', '', 'P. 48', '', 'The pump was sold.'],
  ])('keeps the number after "%s"', (...lines) => {
    expect(textOf(...lines)).toContain('48');
  });
});
