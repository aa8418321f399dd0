// Finds the field results in a converted file that give the day, the time or the temporary path of the conversion.
import { attributeOf, descendantsOf, textIn, type XmlElement } from './package.ts';

const changingField = /^\s{0,99}(?:DATE|TIME|(?:CREATE|SAVE|PRINT)DATE|EDITTIME|FILENAME|TEMPLATE)\b/i;

interface Field {
  code: string;
  readonly isLocked: boolean;
  /** The `t` elements of its result. */
  readonly result: XmlElement[];
}

const isLocked = (element: XmlElement): boolean => /^(?:1|true|on)$/.test(attributeOf(element, 'fldLock') ?? '');

/** Gives `t` elements. `now` is in milliseconds. */
export function changingResults(story: XmlElement, now: number): Set<XmlElement> {
  const fields: Field[] = [];
  const open: Field[] = [];
  for (const element of descendantsOf(story)) {
    const step = element.name === 'fldChar' ? attributeOf(element, 'fldCharType') : undefined;
    if (step === 'begin') {
      const field = { code: '', isLocked: isLocked(element), result: [] };
      fields.push(field);
      open.push(field);
    }
    if (step === 'end') open.pop();
    const innermost = open.at(-1);
    if (innermost && element.name === 'instrText') innermost.code += textIn(element);
    if (element.name === 't') for (const { result } of open) result.push(element);
    if (element.name === 'fldSimple') {
      const result = descendantsOf(element).filter(({ name }) => name === 't');
      fields.push({ code: attributeOf(element, 'instr') ?? '', isLocked: isLocked(element), result });
    }
  }
  const changing = fields.filter((field) => changingField.test(field.code) && !isFixedDate(field, now));
  return new Set(changing.flatMap(({ result }) => result));
}

/** A conversion ends within this time, but may have begun on the day before. */
const conversionMilliseconds = 600_000;

/** LibreOffice also sets a locked field to now if it cannot parse the saved result. So the result has to differ. */
function isFixedDate({ code, isLocked, result }: Field, now: number): boolean {
  const picture = /\\@(.{1,200})/.exec(code)?.[1] ?? (/^\s{0,99}DATE\b/i.test(code) ? 'd' : 'h');
  if (!isLocked || /h/i.test(picture)) return false;
  const ofToday = [new Date(now), new Date(now - conversionMilliseconds)].flatMap((day) => [
    day.getUTCDate(),
    day.getUTCMonth() + 1,
    day.getUTCFullYear(),
    day.getUTCFullYear() % 100,
  ]);
  const numbers =
    result
      .map(textIn)
      .join('')
      .match(/\d{1,8}/g) ?? [];
  return numbers.some((number) => number.length <= 4 && !ofToday.includes(Number(number)));
}
