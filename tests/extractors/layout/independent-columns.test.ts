// Two columns of short paragraphs, which have too few full lines to look like newsprint.
import { describe, expect, it } from 'vitest';
import { bodyOf, type Placed } from './placed.ts';

function column(first: number, x: number, top: number): Placed[] {
  return [0, 1, 2, 3, 4].flatMap((i) => {
    const [n, y] = [first + i, top + 80 * i];
    return [
      { text: `${n} Seat ${n}`, x, y, bold: true },
      { text: `Member ${n} stands.`, x, y: y + 20 },
      { text: `Member ${n} is elected to the seat by acclamation.`, x, y: y + 40, to: x + 245 },
    ];
  });
}

const texts = (lines: readonly Placed[]): string[] => lines.map(({ text }) => text);
const byRow = (lines: readonly Placed[]): Placed[] => lines.toSorted((a, b) => (a.y ?? 0) - (b.y ?? 0));

describe('two columns of short paragraphs', () => {
  it.each([3, 7, 11])('are read in turn if their baselines differ by %s points', (offset) => {
    const lines = [...column(1, 45, 150), ...column(6, 303, 150 + offset)];
    expect(bodyOf(byRow(lines))).toEqual(texts(lines));
  });

  it('are read in turn on common baselines if they are painted in turn', () => {
    const lines = [...column(1, 45, 150), ...column(6, 303, 150)];
    expect(bodyOf(lines)).toEqual(texts(lines));
  });

  it('are a table if they share baselines and are painted row by row', () => {
    expect(bodyOf(byRow([...column(1, 45, 150), ...column(6, 303, 150)]))[0]).toBe('1 Seat 1\t6 Seat 6');
  });

  it('are not names and ballots that are painted in turn', () => {
    const cells = (x: number, text: (i: number) => string) =>
      Array.from({ length: 12 }, (_, i) => ({ text: text(i), x, y: 150 + 14 * i }));
    const body = bodyOf([
      ...cells(45, (i) => `Member ${i} of the Harbour and Ferry Committee`),
      ...cells(303, () => 'In favour'),
    ]);
    expect(body[0]).toBe('Member 0 of the Harbour and Ferry Committee\tIn favour');
  });
});
