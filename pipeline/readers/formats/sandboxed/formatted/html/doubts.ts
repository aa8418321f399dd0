// Finds text that a missing style sheet, a script or a picture could hide.
import { textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { coverOf, isPositioned } from '../css/geometry.ts';
import { isRunning } from './parts.ts';
import type { Box } from './rendering.ts';
import { closest, type HtmlElement, lengthOf, wordsOf } from './tree.ts';

/** Class names and ids that consist of these words describe layout or the parts of minutes. */
const layoutWords = new Set(
  wordsOf(`accordion active agenda align article attendance attendees block body bold border bordered bottom btn button
    caption card cell center centre clearfix col collapse collapsed column columns container content date decision
    default document entry even field figure file first flex fluid font footer full govuk grid group has header heading
    headline inner intro italic item items justify label large last lead left link list main medium meeting meta minute
    minutes mso node normal number odd outer page panel paragraph post primary resolution responsive rich right row
    section show site small striped style sub subtitle summary table text title top txt type wide wrap wrapper
    beslutning dagsorden indhold overskrift punkt referat tekst titel
    is wp mg sm md lg xl xs mb mt ms me mx my pb pt px py fw`),
);

/** Word, LibreOffice and Drupal give these to ordinary text. */
const generatedName = /^(?:MsoList|WordSection|SpellE$|GramE$|western$|field--(?:type-|name-(?:body|title)$))/;

function isLayoutName(name: string): boolean {
  if (generatedName.test(name)) return true;
  const words = name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .match(/\p{L}{2,99}/gu);
  return words?.every((word) => layoutWords.has(word)) ?? /^(?:[mpw]-|h)\d/.test(name);
}

const namesOf = ({ attributes }: HtmlElement): string[] => [...wordsOf(attributes.class), ...wordsOf(attributes.id)];

/**
 * Given the elements whose text is read and their characters, returns why some may be hidden. A rule needs a class or an
 * id to single out a passage, and one that hid most of the text would leave no minutes.
 */
export function doubtAbout(
  read: ReadonlyMap<HtmlElement, number>,
  elements: readonly HtmlElement[],
  lacksSheet: boolean,
): string | undefined {
  const lengths = new Map<string, number>();
  const [total = 0] = read.values();
  for (const [element, length] of read) {
    // The id of a heading is the target of links.
    const names = /^h[1-6]$/.test(element.name) ? wordsOf(element.attributes.class) : namesOf(element);
    if (length > 0) for (const name of new Set(names)) lengths.set(name, (lengths.get(name) ?? 0) + length);
  }
  const singled = [...lengths].flatMap(([name, length]) => (length <= total / 2 && !isLayoutName(name) ? name : []));
  if (lacksSheet && singled.length > 0) return missingSheet;
  const scripts = elements.map((element) =>
    element.name === 'script' ? textOf(element) : (element.attributes.onload ?? ''),
  );
  const hiding = scripts.filter((code) =>
    /\.(?:style|hidden|hide|remove|css|classList|className|addClass)\b/.test(code),
  );
  const named = new Set(
    hiding.flatMap((code) => code.match(/(?<=["'`](?:[a-z]{0,9}[.#])?)[\w-]{1,99}(?=["'`])/g) ?? []),
  );
  return singled.some((name) => named.has(name)) ? 'a script of the web page may hide some of its text' : undefined;
}

/** True for a picture that is positioned in front of text, unless it is a logo or an icon. */
export function isPictureOverText(element: HtmlElement, boxes: ReadonlyMap<HtmlElement, Box>): boolean {
  const cssOf = (each: HtmlElement): Box['style']['values'] => boxes.get(each)?.style.values ?? {};
  const { width = '', height = '', alt, src = '', class: classes } = element.attributes;
  const box = boxes.get(element);
  const isPicture = /^(?:img|svg)$/.test(element.name) || cssOf(element)['background-image']?.includes('url(');
  if (!isPicture || !box || box.hidden === 'invisible') return false;
  if (/logo|icon/i.test(`${alt} ${classes} ${src.startsWith('data:') ? '' : src.split('/').at(-1)}`)) return false;
  const holder = closest(element, (each) => each.length > 0 || cssOf(each).position === 'absolute');
  if (!holder || holder.length > 0) return false;
  if (!coverOf({ width, height, ...cssOf(element), ...cssOf(holder) }, box.paint.font)) return false;
  // Positioned text is painted over an earlier picture, as in pages that were converted from PDF.
  const isBackdrop =
    !holder.previous &&
    !Number(cssOf(holder)['z-index']) &&
    holder.parent?.length &&
    holder.parent.children.every((each) => !lengthOf(each) || (typeof each !== 'string' && isPositioned(cssOf(each))));
  const block = closest(holder.parent, (each) => isPositioned(cssOf(each)) && cssOf(each).display !== 'inline');
  return !isBackdrop && block?.length !== 0 && !closest(holder, (each) => isRunning(each, 'header'));
}

export const missingSheet =
  'the web page uses a style sheet that was not saved with it, and that may hide some of its text. Save the page as "Web page, complete", and import it with its folder';
