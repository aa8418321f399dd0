// Compares the figures of a statement with those of its sources, however each of them writes a number.

/** Digits with their separators. A space separates only groups of thousands. */
const figure = /\d+(?:[.,'’]\d+|[ \u00a0\u202f]\d{3}(?!\d))*/g;
const wellFormed = /^(\d{1,3}(?:\D\d{3})+|\d+)(?:[.,](\d+))?$/;

/** Without its sign, and by default only without the error of adding fractions. */
export const rounded = (value: number, decimals = 4): number => Number(Math.abs(value).toFixed(decimals));

/** `1.250` may be a thousand and more, or one and a quarter. Empty for a date such as `4.3.2019`. */
function valuesOf(printed: string): number[] {
  const [, whole, decimals = '0'] = wellFormed.exec(printed) ?? [];
  if (whole === undefined) return [];
  const other = /^\d+[.,]\d+$/.test(printed) && !printed.endsWith('000') ? [Number(printed.replace(',', '.'))] : [];
  return [Number(`${whole.replaceAll(/\D/g, '')}.${decimals}`), ...other].map((value) => rounded(value));
}

/** The parts of a date, a time or figures that stand side by side. Those of one amount are no figures. */
const partsOf = (printed: string): string[] =>
  /\s/.test(printed)
    ? printed.split(/\s/)
    : /^\d{1,2}(?:[.,]\d{1,2})+(?:\.\d{4})?$/.test(printed) || !wellFormed.test(printed)
      ? printed.split(/\D/)
      : [];

/** Every value that the text may mean. */
export function figuresIn(text: string): Set<number> {
  return new Set((text.match(figure) ?? []).flatMap((printed) => [printed, ...partsOf(printed)].flatMap(valuesOf)));
}

/** The figures of a statement, as it writes them, that have no known value. */
export function unknownFigures(text: string, isKnown: (value: number) => boolean): string[] {
  const fits = (printed: string): boolean => valuesOf(printed).some(isKnown);
  return (text.match(figure) ?? []).filter((printed) => {
    const parts = / 000|^\d+[.,]\d+$/.test(printed.replaceAll(/\s/g, ' ')) ? [] : partsOf(printed);
    return !fits(printed) && !(parts.length > 0 && parts.every(fits));
  });
}
