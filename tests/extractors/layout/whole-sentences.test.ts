import { describe, expect, it } from 'vitest';
import { anchorOf, resolveAnchor } from '#extractors/annotations/anchor.ts';
import { placeBlocks, pointersInto } from '#extractors/annotators/model/pointers.ts';
import { bodyOf, full, type Lines, layoutOf, prose } from './placed.ts';

const belowProse = (lines: Lines): string[] => bodyOf([...prose, ...lines]).slice(1);
const motion = 'Motion by Holm, seconded by Ek, to approve Resolution No.';

describe.each([
  [motion, '31-2044. The motion carried.'],
  ['The council heard the tenants and gave the contract to Mr.', 'B. Lund for one year.'],
  ['Bestyrelsen vedtog at købe en ny bænk til havnen for kr.', '900. Kassereren betaler.'],
  ['Bestyrelsen vedtog at hæve kontingentet for alle både pr.', '1. januar 2031.'],
  ['Styret vedtok å selge den gamle tomten ved havnen, gnr.', '14. Saken er avsluttet.'],
  ['Styrelsen beslutade att hamnen ska stängas varje dag kl.', '22.00. Beslutet gäller.'],
  ['Der Rat genehmigt ohne Aussprache die Niederschrift vom', '3. Mai 2031.'],
  ['De raad besluit zonder stemming conform het voorstel nr.', '12. Aldus besloten.'],
  ['Le conseil décide de confier les travaux de la jetée à M.', 'B. Lund pour un an.'],
  ['El pleno acuerda aprobar sin debate el expediente núm.', '31-204. Queda aprobado.'],
  ['A câmara deliberou aprovar a proposta nos termos do art.', '33. Nada mais houve.'],
  ['Hallitus päätti hyväksyä sataman korjauksen tarjouksen nro', '12. Asia päättyi.'],
])('%s / %s', (above, below) => {
  it('is one paragraph', () => {
    expect(belowProse([above, below])).toEqual([`${above} ${below}`]);
  });

  it('is one paragraph over a page break', () => {
    expect(bodyOf([...prose, above], [below])).toContain(`${above} ${below}`);
  });
});

it.each([
  ['a sum', ['Bestyrelsen vedtog at købe en ny bænk til havnen for 900 kr.', '4. Eventuelt']],
  ['a sum in millions', ['Bestyrelsen vedtog at købe en ny kran til havnen for 2 mio. kr.', '4. Eventuelt']],
  ['a ballot', ['The roll was called. Holm: Yes. Lund: Yes. Berg: Yes. Ek: No.', '4. Ferry']],
  ['the introduction of a list', ['The clerk reported that letters had been received from', '1. The county']],
  ['another entry', ['a) The letters that the clerk has not yet had time to deal with', 'b) Ferry']],
])('starts an entry after %s', (_, lines) => {
  expect(belowProse(lines)).toEqual(lines);
});

it('joins prose that is narrower than the other text of its page', () => {
  const wide = { text: 'Minutes of the harbour board, which met in the old custom house on the northern quay.', x: 40 };
  const above = full('The members then agreed to give the whole contract to Carl');
  expect(bodyOf([wide, '', ...prose, above, 'Lund Marine.'])).toContain(`${above.text} Lund Marine.`);
});

describe('initials in the margin', () => {
  const lines = [
    'The council agreed to ask three firms for their estimates',
    'and to accept the lowest of them, provided that it is not',
    'above the budget.',
  ];
  const sentence = lines.join(' ');
  const page = (x: number, row: number): Lines => [
    ...lines.map((text, i) => ({ text, x: 100, y: 300 + 12 * i })),
    { text: 'AH/BE', x, y: 300 + 12 * row },
  ];

  it.each([
    [450, 0],
    [450, 1],
    [450, 2],
    [40, 1],
    [40, 2],
  ])('follow the whole paragraph, from x = %i beside line %i', (x, row) => {
    expect(bodyOf(page(x, row))).toEqual([sentence, 'AH/BE']);
  });

  it('remain a cell below the header of a table', () => {
    const header = [
      { text: 'Task', x: 100, y: 285 },
      { text: 'Who', x: 450, y: 285 },
    ];
    expect(layoutOf([...header, ...page(450, 0)]).text).toContain('\tAH/BE');
  });

  describe('that were a cell when an input was stored', () => {
    const layout = layoutOf(page(450, 1));
    const spanOf = (text: string) => ({
      start: layout.text.indexOf(text),
      end: layout.text.indexOf(text) + text.length,
    });

    it('leave a correction its text', () => {
      const anchor = anchorOf(layout, spanOf(sentence));
      const quote = `${lines[0]}\n${lines[1]}\tAH/BE\n${lines[2]}`;
      expect(anchor && resolveAnchor(layout, { ...anchor, quote })).toEqual(spanOf(sentence));
    });

    it("leave a model's pointer its text", () => {
      const stored = lines.toSpliced(2, 0, 'AH/BE').map((text) => anchorOf(layout, spanOf(text)));
      const pointers = pointersInto(layout, placeBlocks(layout, [stored]), { anchored: 0, dropped: 0 });
      expect(pointers.resolve('1-4')).toEqual(spanOf(sentence));
    });
  });
});
