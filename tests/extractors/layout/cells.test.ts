// Lines of a table's cells: which belong to one cell, which are read as columns, which are rows of their own.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { ReadDocument, Word } from '#schemas/pages.ts';
import { documentOf } from '../typeset.ts';

const bodyOf = (document: ReadDocument): string => {
  const { text, bodyEnd } = layOut(document);
  return text.slice(0, bodyEnd);
};

/** Each cell in bold or plain, at places counted in characters of six points. */
function styledRows(...rows: readonly (readonly (readonly [at: number, text: string, bold: boolean])[])[]) {
  const words = rows.flatMap((cells, row) =>
    cells.flatMap(([at, text, bold]) =>
      Array.from(
        text.matchAll(/\S+/gu),
        (match): Word => ({
          text: match[0],
          box: [50 + (at + match.index) * 6, 52 + row * 12, match[0].length * 6, 10],
          baseline: 60 + row * 12,
          style: bold ? 1 : 0,
        }),
      ),
    ),
  );
  const blank = documentOf(['x']);
  return { ...blank, pages: blank.pages.map((page) => ({ ...page, words })) };
}

describe('a cell that begins with a number', () => {
  it('goes on in the lines set close below it', () => {
    expect(
      bodyOf(
        documentOf([
          '5. Report of the             Two offers were told of',
          'caretakers on the mower      and the lower one taken.',
          '',
          '6. Lease of the shed         The lease was signed',
          'behind the old hall          by the chair at once.',
        ]),
      ),
    ).toBe(
      '5. Report of the caretakers on the mower\tTwo offers were told of and the lower one taken.\n' +
        '6. Lease of the shed behind the old hall\tThe lease was signed by the chair at once.',
    );
  });
});

describe('a label in bold', () => {
  it('goes on in small letters beside no value of its own', () => {
    expect(
      bodyOf(
        styledRows(
          [
            [0, 'Present', true],
            [24, 'Ann Holm', false],
          ],
          [
            [0, 'Absent with', true],
            [24, 'Bo Ek', false],
          ],
          [[0, 'apologies', true]],
          [
            [0, 'Clerk', true],
            [24, 'Dan Friis', false],
          ],
        ),
      ),
    ).toBe('Present\tAnn Holm\nAbsent with apologies\tBo Ek\nClerk\tDan Friis');
  });
});

describe('two columns with a colon in the second', () => {
  it('are read row by row where the first has no head of its own', () => {
    expect(
      bodyOf(
        documentOf([
          'Proposal                    The director Ann Holm:',
          '                            The plan of the yard is approved.',
          '',
          'Decision                    The board approved the plan.',
        ]),
      ),
    ).toMatch(/^Proposal\tThe director Ann Holm:[\s\S]*Decision\tThe board approved the plan\.$/u);
  });
});

describe('lists of people below bold heads', () => {
  it('are read one after the other where their entries go on over lines', () => {
    expect(
      bodyOf(
        styledRows(
          [
            [0, 'Management', true],
            [34, 'Staff', true],
          ],
          [
            [0, 'Ann Holm, director,', false],
            [34, 'Bo Ek, Union of', false],
          ],
          [
            [0, 'chair', false],
            [34, 'nurses (absent)', false],
          ],
          [
            [0, 'Carla Dam, deputy,', false],
            [34, 'Eva Lind, Union of', false],
          ],
          [
            [0, 'finance', false],
            [34, 'porters', false],
          ],
        ),
      ),
    ).toBe(
      'Management\nAnn Holm, director, chair\nCarla Dam, deputy, finance\nStaff\nBo Ek, Union of nurses (absent)\nEva Lind, Union of porters',
    );
  });
});

describe('a number far larger than what stands beside it', () => {
  it('has two rows of small type at its right', () => {
    const blank = documentOf(['x']);
    const word = (text: string, x: number, baseline: number, style: number, size: number): Word => ({
      text,
      box: [x, baseline - 0.8 * size, text.length * 0.6 * size, size],
      baseline,
      style,
    });
    const words = [
      word('2', 50, 100, 2, 30),
      word('Lease', 90, 92, 0, 10),
      word('of', 126, 92, 0, 10),
      word('the', 144, 92, 0, 10),
      word('shed', 168, 92, 0, 10),
      word('Told', 90, 104, 0, 10),
      word('by', 120, 104, 0, 10),
      word('the', 138, 104, 0, 10),
      word('clerk', 162, 104, 0, 10),
    ];
    const document = {
      ...blank,
      pages: blank.pages.map((page) => ({
        ...page,
        styles: [...page.styles, { font: 'Test', size: 30, bold: false, italic: false, colour: '#000000' }],
        words,
      })),
    };
    expect(bodyOf(document)).toMatch(/2\s+Lease of the shed\s+Told by the clerk/u);
  });
});
