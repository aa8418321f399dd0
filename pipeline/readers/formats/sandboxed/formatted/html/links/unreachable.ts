// Finds the signs that a list has more than its links lead to: controls that need a script, and a count of its rows.
import { dateInLabel, isMoreLabel, kindOfLabel } from '#extractors/assemble/kind/link-labels.ts';
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import { type Line, tidy, year } from './line.ts';

/** Scripts are written in English, whatever the language of the button: `data-offset="10"`, `onclick="loadMore()"`. */
function isPaging(attributes: Readonly<Record<string, string | undefined>>): boolean {
  const { onclick = '', href = '', 'data-action': action = '' } = attributes;
  const code = `${onclick} ${href} ${action}`.slice(0, 500);
  return (
    /(?:load|fetch|get)[-_]?(?:more|next|older)|(?:next|go_?to|change|load)[-_]?page|Page\$(?:\d|Next)/i.test(code) ||
    Object.entries(attributes).some(
      ([key, value = '']) =>
        /^data-(?:(?:next|current|max|total|per)-?)?(?:page[ds]?|offset|skip)$|^data-load-?more$/.test(key) &&
        /^\d{0,5}$/.test(value),
    )
  );
}

/** The years, further pages and minutes that only a script or a posted form can show. */
export function controlsOf(lines: readonly Line[]): string[] {
  // A year that heads links, as in "May 2017", is only folded away.
  const headings = lines.filter(
    ({ links, isNavigation }, at) =>
      !isNavigation && links.length === 0 && lines[at + 1]?.links.some(({ via }) => via === 'link'),
  );
  const shown = new Set(headings.flatMap(({ text }) => (text.trim().length < 30 && text.match(/\d{4}/g)) || []));
  const found = lines.flatMap((line) =>
    line.links.flatMap(({ element: { name, attributes }, text, target, via }) => {
      // It opens or scrolls to a part that the page already has.
      const opens = Object.keys(attributes).some((key) =>
        /^(?:aria-(?:controls|expanded)|data-(?:bs-)?toggle)$/.test(key),
      );
      if (target !== undefined || (opens && via !== 'option') || /^#./.test(attributes.href ?? '')) return [];
      if (year.test(text)) return shown.has(text) ? [] : text;
      const names = `${attributes.id} ${attributes.class}`;
      if (via === 'option' || /carousel|slide|swiper|slick/i.test(names)) return [];
      if (/^[2-9]$/.test(text) || /(?:load|show)[-_]?more|pager|paginat/i.test(names)) return text;
      if (line.isNavigation) return [];
      if (isPaging(attributes)) return text || name;
      const isOfRow = name === 'a' || dateInLabel(`${tidy(line.text)} ${text}`);
      return isMoreLabel(text) || (isOfRow && kindOfLabel(text) === 'minutes') ? text : [];
    }),
  );
  return [...new Set(found)].filter(Boolean);
}

/** "1–10 of 34", "10 ud af 34", "1 / 4" */
const shownOfTotal =
  /(?<![\d/.:-])(?:(\d{1,4})(?: ?[-–] ?| \p{L}{1,3} ))?(\d{1,4})(?: ?\/ ?| (?:\p{L}{2,9} )?(?:of|af|av|von|van|de|sur) )(\d{1,3}(?:[,.]?\d{3})?)(?![\d/]|[.:-]\d)/iu;
const pageWord = /(?<!\p{L})(?:page|side|sida|seite|sivu|p[aá]gina) $/iu;
/** Characters. */
const maxCountLength = 60;

/** A count is that of the list only if it fits its rows, unlike "Slide 1 of 5". */
export function countOf(lines: readonly Line[]): LinkedPage['count'] {
  const rows = lines.filter(
    ({ text, links, isNavigation }) =>
      !isNavigation &&
      links.some(({ target }) => target !== undefined) &&
      [text, ...links.map((link) => link.text)].some((each) => dateInLabel(tidy(each)) ?? kindOfLabel(tidy(each))),
  ).length;
  for (const line of rows > 0 ? lines : []) {
    const text = tidy(line.text);
    const match =
      text.length <= maxCountLength && !line.links.some(({ via }) => via === 'link') && shownOfTotal.exec(text);
    if (!match || year.test(match[3] ?? '') || dateInLabel(text)) continue;
    const [first = 1, last = 0, total = 0] = match
      .slice(1)
      .map((each) => (each && Number(each.replace(/\D/, ''))) || undefined);
    if (last >= total) continue;
    if (pageWord.test(text.slice(0, match.index))) return { text, hidden: total - last };
    // A meeting may take several lines, and one that is still to come has no link.
    const shown = last - first + 1;
    if (match[1] ? 3 * rows >= shown : 2 * shown >= rows && 3 * rows >= shown) return { text, hidden: total - last };
  }
  return null;
}
