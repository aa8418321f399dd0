// Reads a sum as people type it into a filter.

/** `$100,000`, `100.000 kr.` and `100 000` are all `100000`, and `99,50` is `99.50`. Null if it is no such sum. */
export function typedSum(text: string): string | null {
  if (text.trim() === '') return '';
  const figure = text.replaceAll(/[\s\p{Sc}'’]|kr\.?|,-$/giu, '');
  const [, whole, cents] = /^(\d{1,15}|\d{1,3}(?:[.,]\d{3}){1,4})(?:[.,](\d\d?)?)?$/.exec(figure) ?? [];
  return whole === undefined ? null : whole.replaceAll(/\D/g, '') + (cents ? `.${cents}` : '');
}
