// Finds the cells in the hidden rows and columns of an OpenDocument table.
import { attributeOf, elementsIn, type XmlElement } from './package.ts';

const countOf = (element: XmlElement, name: string): number => Math.max(1, Number(attributeOf(element, name)) || 1);

/** The rows or columns, also those in groups, which can be collapsed as a whole. */
function linesIn(parent: XmlElement, kind: string, isInHidden = false): { line: XmlElement; isHidden: boolean }[] {
  return elementsIn(parent).flatMap((line) => {
    const isHidden =
      isInHidden ||
      attributeOf(line, 'display') === 'false' ||
      (attributeOf(line, 'visibility') ?? 'visible') !== 'visible';
    if (line.name === `table-${kind}`) return { line, isHidden };
    return line.name.includes(kind) ? linesIn(line, kind, isHidden) : [];
  });
}

/** A cell that spans several columns is hidden only if all of them are. */
export function collapsedCells(table: XmlElement): XmlElement[] {
  const hiddenColumns: { from: number; to: number }[] = [];
  let width = 0;
  for (const { line, isHidden } of linesIn(table, 'column')) {
    const [from, last] = [width, hiddenColumns.at(-1)];
    width += countOf(line, 'number-columns-repeated');
    if (isHidden && last?.to === from) last.to = width;
    else if (isHidden) hiddenColumns.push({ from, to: width });
  }
  return linesIn(table, 'row').flatMap(({ line, isHidden }) => {
    let [column, next] = [0, 0];
    return elementsIn(line).filter((cell) => {
      const start = column;
      column += countOf(cell, 'number-columns-repeated');
      const end = Math.max(column, start + countOf(cell, 'number-columns-spanned'));
      while ((hiddenColumns[next]?.to ?? Infinity) <= start) next += 1;
      const range = hiddenColumns[next];
      return isHidden || (range !== undefined && range.from <= start && end <= range.to);
    });
  });
}
