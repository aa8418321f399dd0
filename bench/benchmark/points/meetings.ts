// Turns the councils' published JSON into minutes, as web pages. A key's offsets refer to the text of an item.
import { hash } from 'node:crypto';
import * as z from 'zod';

export interface ListedItem {
  /** Its number, or the start of the SHA-256 of a loose item's key. */
  readonly id: string;
  readonly day: string;
  readonly body: string;
  readonly title: string;
  readonly html: string;
}

const scraped = z.object({
  dato: z.string(),
  udvalg: z.string(),
  titel: z.string(),
  afsnit: z.array(z.object({ titel: z.string(), tekst: z.string() })),
});
const field = z.object({ Html: z.string().nullish() });
const listedFile = z.union([
  z.object({ sager: z.record(z.string(), z.unknown()) }),
  z.object({
    Udvalg: z.object({ Navn: z.string() }),
    Moede: z.object({ Dato: z.string() }),
    Dagsordenpunkter: z.array(
      z.object({ Punktnummer: z.coerce.string(), Navn: z.string(), Felter: z.array(field).nullable() }),
    ),
  }),
]);

const tag = (name: string, text: string): string =>
  `<${name}>${text.replaceAll(/[&<>]/gu, (character) => `&#${character.charCodeAt(0)};`)}</${name}>`;

/** Scraped text keeps the line ends of its PDF. */
function paragraphsOf(text: string): string {
  const joined = text.replaceAll(/(?<=[^\n]{70})\n(?!\n|[•–-] |(?:ad|at)\b|\(?\w{1,2}[.)] )/giu, ' ');
  return joined
    .split('\n')
    .flatMap((line) => (line.trim() ? tag('p', line) : []))
    .join('');
}

/** A file is one meeting, or has the loose items of a municipality. Of those, only the keyed `ids` are taken. */
export function itemsIn(json: string, ids: readonly string[]): ListedItem[] {
  const file = listedFile.parse(JSON.parse(json));
  if ('sager' in file)
    return Object.entries(file.sager).flatMap(([key, item]) => {
      const id = hash('sha256', key).slice(0, 12);
      if (!ids.includes(id)) return [];
      const { dato, udvalg, titel, afsnit } = scraped.parse(item);
      const html = afsnit.map((each) => `${tag('h3', each.titel)}${paragraphsOf(each.tekst)}`).join('');
      return { id, day: dato, body: udvalg, title: titel, html };
    });
  return file.Dagsordenpunkter.map(({ Punktnummer, Navn, Felter }) => ({
    id: Punktnummer,
    day: file.Moede.Dato.slice(0, 10),
    body: file.Udvalg.Navn.replace(/ \d{4}(?: ?- ?\d{2,4})?$/u, ''),
    title: Navn,
    html: (Felter ?? []).map(({ Html }) => `<section>${Html ?? ''}</section>`).join(''),
  }));
}

/** The items of one meeting, numbered from 1. */
export function pageOf(items: readonly ListedItem[]): string {
  const { body = '', day = '' } = items[0] ?? {};
  return [
    `<!doctype html><html lang="da"><meta charset="utf-8">${tag('h1', `Referat | ${body}`)}`,
    `<p><b>Mødedato:</b> ${day.split('-').toReversed().join('-')}</p>`,
    ...items.map(({ title, html }, i) => `${tag('h2', `Punkt ${i + 1}: ${title}`)}${html}`),
  ].join('\n');
}

export const textOf = ({ title, html }: ListedItem): string => `${title} ${html}`;
