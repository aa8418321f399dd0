// Finds the header of a mark's column, where header and marks may be aligned differently.
//
//   Present        Absent
//          x                    ← centred below a header at the left: nearer to "Absent", but left of its beginning

/** Left and right edge in points. */
export interface Extent {
  readonly from: number;
  readonly to: number;
}

/** Points by which a mark may begin before its header: the padding of a cell. */
const paddingPt = 6;

/**
 * Given the headers from left to right and the marks below them, returns a function from a mark to its header.
 * If every mark lies under a header or some lie before the first, it is the nearest; else the last that begins before it.
 */
export function headerFinder<Header extends Extent>(
  headers: readonly Header[],
  marks: readonly Extent[],
): (mark: Extent) => Header | undefined {
  const distance = (header: Extent, mark: Extent): number => Math.max(0, header.from - mark.to, mark.from - header.to);
  const nearest = (mark: Extent) => headers.toSorted((a, b) => distance(a, mark) - distance(b, mark))[0];
  const isBefore = marks.some(({ to }) => to < (headers[0]?.from ?? 0) - paddingPt);
  return (mark) => {
    const header = nearest(mark);
    if (!header || isBefore || distance(header, mark) <= paddingPt) return header;
    return headers.findLast(({ from }) => from < mark.from);
  };
}
