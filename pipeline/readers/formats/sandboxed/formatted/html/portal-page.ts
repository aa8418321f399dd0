// Reads a page of an agenda system: its title, frames and links, and the lists of CivicPlus's Agenda Center.
//
//   <div class="listing" id="cat2"> <h2>City Council</h2> <a href="javascript:changeYear(2021, 2, 'a1')">
//     <tr class="catAgendaRow"> <p>Regular Meeting</p> <a href="/AgendaCenter/ViewFile/Minutes/_02222022-449">
import { readFileSync } from 'node:fs';
import type { PortalPage } from '#pipeline/readers/formats/messages.ts';
import { decodePlainText } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import { type Element, findAll, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { openBudget } from '../budget.ts';
import { parseHtml, wordsOf } from './tree.ts';

const wordsIn = (element: Element | undefined): string =>
  textOf(element)
    .replace(/[\s►▼]+/g, ' ')
    .trim()
    .slice(0, 300);
const targetsIn = (element: Element): string[] => findAll(element, 'a').map(({ attributes }) => attributes.href ?? '');

export function readPortalPage(file: Buffer, address: string): PortalPage {
  const { elements } = parseHtml(decodePlainText(readFileSync(file)), openBudget());
  const resolved = (targets: readonly string[]): string[] =>
    targets.flatMap((target) => URL.parse(target, address)?.href ?? []).filter((href) => /^https?:/.test(href));
  const bodies = elements.flatMap((element) => {
    const [, id] = /^cat(\d{1,6})$/.exec(element.attributes.id ?? '') ?? [];
    if (!id) return [];
    const years = targetsIn(element).flatMap((href) => /changeYear\((\d{4})/.exec(href)?.[1] ?? []);
    const rows = findAll(element, ({ attributes }) => wordsOf(attributes.class).includes('catAgendaRow')).map(
      (row) => ({
        title: wordsIn(findAll(row, 'p')[0]),
        links: resolved(targetsIn(row)),
      }),
    );
    return { id, name: wordsIn(findAll(element, 'h2')[0]), years: [...new Set(years)].map(Number), rows };
  });
  const frames = elements.flatMap(({ name, attributes: { src, data = src } }) =>
    data && /^(?:iframe|embed|object)$/.test(name) ? data : [],
  );
  const links = elements.flatMap((element) => {
    const { href } = element.attributes;
    return element.name === 'a' && href ? resolved([href]).map((url) => ({ url, text: wordsIn(element) })) : [];
  });
  const title = wordsIn(elements.find(({ name }) => name === 'title'));
  const heading = wordsIn(elements.findLast(({ name }) => name === 'h1'));
  return { title, heading, frames: resolved(frames), links, bodies };
}
