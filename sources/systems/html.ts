// The parts of a document that is made from an agenda system's data.
import { statedMarks } from '#schemas/stated.ts';

const escaped = (text: string): string => text.trim().replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);

export const tag = (name: string, text: string): string => (text.trim() ? `<${name}>${escaped(text)}</${name}>` : '');

export const row = (label: string, text: string): string => text && `<p><b>${label}:</b> ${escaped(text)}</p>`;

/** The sandbox parses the council's HTML. Here its headings go below the item's, and what it leaves open is closed. */
export const section = (html: string): string =>
  `<section>${html.replace(/<(\/?)h[12](?=[\s>])/gi, '<$1h4')}<!-- --></table></section>`;

/** A value that is taken as it stands. */
export const stated = (role: keyof typeof statedMarks, text: string, url: URL): string =>
  `<a href="${escaped(url.href)}${statedMarks[role]}">${escaped(text)}</a>`;
