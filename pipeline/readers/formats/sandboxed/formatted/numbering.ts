// Writes the number of a list entry.

const romanDigits = {
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
};

/** `form` is how the list would write its first number: `1`, `01`, `a`, `A`, `i` or `I`. */
export function listNumber(number: number, form = '1'): string {
  if (!/^[ai]$/i.test(form) || !(number >= 1 && number < 4000))
    return String(number).padStart(form === '01' ? 2 : 1, '0');
  const text = /a/i.test(form)
    ? String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26))
    : roman(number);
  return form === form.toUpperCase() ? text.toUpperCase() : text;
}

function roman(number: number): string {
  const [letters, value] = Object.entries(romanDigits).find(([, own]) => own <= number) ?? [];
  return value ? letters + roman(number - value) : '';
}
