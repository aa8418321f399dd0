// Rewrites the formatted numbers of an XLSX workbook as text, because the workbook reader does not expose formats.
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { dateToSerial, format, getFormatDateInfo, getFormatFromId, getFormatInfo, isValidFormat } from 'numfmt';

/** Days from the epoch of 1900 to that of 1904, which older Macs use. */
const days1904 = 1462;

/** `<c r="B2" s="3"><f>A2+1</f><v>43599</v></c>` */
const cell =
  /<((?:\w{1,20}:)?)c( [^<>]{0,500}[^/<>])>(?:<\1f[^<>]{0,500}>(?:[^<]{0,2000}<\/\1f>)?)?<\1v>([^<]{1,40})<\/\1v>/g;

export function withNumbersAsShown(workbook: Uint8Array): Uint8Array {
  const parts = unzipSync(workbook, { filter: ({ name }) => /\.(?:xml|rels)$/.test(name) });
  const textOf = (name: string): string => strFromU8(parts[name] ?? new Uint8Array());
  const patterns = patternsOf(textOf('xl/styles.xml'));
  const epoch = / date1904="(?:1|true)"/.test(textOf('xl/workbook.xml')) ? days1904 : 0;
  const rewrite = (whole: string, prefix: string, attributes: string, value: string): string => {
    const type = attribute(attributes, 't') ?? 'n';
    const serial = type === 'd' ? dateToSerial(value.split(/\D/, 6).map(Number)) : null;
    const pattern = patterns[Number(attribute(attributes, 's') ?? 0)];
    if (!pattern || (type !== 'n' && serial === null)) return whole;
    const text = shown(pattern, serial ?? Number(value), serial === null ? epoch : 0);
    if (text === null) return whole;
    const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
    return `<${prefix}c${attributes.replace(/ [st]="[^"]{0,20}"/g, '')} t="str"><${prefix}v>${escaped}</${prefix}v>`;
  };
  for (const name of Object.keys(parts))
    if (name.startsWith('xl/worksheets/')) parts[name] = strToU8(textOf(name).replace(cell, rewrite));
  return zipSync(parts, { level: 0 });
}

/** A date in ISO form, to the day, month or year that is shown; another number as shown. Null keeps the plain number. */
function shown(pattern: string, value: number, epoch: number): string | null {
  if (!Number.isFinite(value) || !isValidFormat(pattern)) return null;
  const { type, isDate } = getFormatInfo(pattern);
  // A year with a thousands separator would no longer be read as one.
  if (!isDate) return ['general', 'text', 'grouped'].includes(type) ? null : format(pattern, value);
  const { year, month, day } = getFormatDateInfo(pattern);
  const iso = month ? (day ? 'yyyy-mm-dd' : 'yyyy-mm') : 'yyyy';
  // Excel shows a full date as "14-May" where it has chosen the format itself.
  return format(year || (month && day) ? iso : pattern, value + epoch);
}

/** The number format of each cell style. */
function patternsOf(styles: string): (string | undefined)[] {
  const own = new Map(
    tags('numFmt', styles).map((tag) => [attribute(tag, 'numFmtId'), attribute(tag, 'formatCode')] as const),
  );
  return tags('xf', styles.split('cellXfs')[1] ?? '').map((tag) => {
    const id = attribute(tag, 'numFmtId') ?? '0';
    return own.get(id) ?? getFormatFromId(Number(id)) ?? undefined;
  });
}

export function tags(name: string, xml: string): string[] {
  return xml.match(new RegExp(String.raw`<(?:\w{1,20}:)?${name} (?:[^>"]|"[^"]{0,1000}"){0,1000}>`, 'g')) ?? [];
}

const entities: Readonly<Record<string, string>> = { quot: '"', apos: "'", lt: '<', gt: '>', amp: '&' };

export function attribute(tag: string, name: string): string | undefined {
  const value = tag.split(` ${name}="`)[1]?.split('"')[0];
  return value?.replace(/&(\w{2,4});/g, (whole, entity: string) => entities[entity] ?? whole);
}
