// Collects the lines around the minutes that may mark them as confidential or as a draft.
import { blocksOf, type Meaning } from '../blocks.ts';
import { type Marking, paragraphsIn, plainText } from '../model.ts';
import { withoutClosedDays } from '../opening-hours.ts';
import { isCookieNotice, isNavigation, isRunning } from './parts.ts';
import type { Rendering } from './rendering.ts';
import { closest, type HtmlElement } from './tree.ts';
import { typographyOf } from './typography.ts';

/** Word saves its watermark as a drawing within a comment. */
const wordWatermark = /<v:textpath\b[^<>]{0,500}\bstring="([^"<>]{1,200})"/g;
/** Characters of a banner. More is the site's own content. */
const bannerLength = 600;

export function markingsOf(source: string, { boxes, stamps }: Rendering, outside: ReadonlySet<HtmlElement>): Marking[] {
  const drawn = [...stamps, ...Array.from(source.matchAll(wordWatermark), ([, text = '']) => text)];
  const markings = drawn.map((text): Marking => ({ text, kind: 'watermark' }));
  const isSkipped = (element: HtmlElement): boolean =>
    isNavigation(element) ||
    isCookieNotice(element) ||
    /^(?:button|select)$/.test(element.name) ||
    'href' in element.attributes;
  const done = new Set<HtmlElement>();
  for (const [root, { isStamp }] of boxes) {
    const isAround = outside.has(root) && (root.length < bannerLength || root.name === 'header');
    const isExported = root.attributes.title === 'header' || root.attributes.class === 'MsoHeader';
    const isHeader = isRunning(root, 'header') && (isExported || closest(root, (each) => outside.has(each)));
    if (!(isStamp || isAround || isHeader || root.name === 'svg' || isRunning(root, 'footer'))) continue;
    if (closest(root, (each) => isSkipped(each) || (!isStamp && done.has(each)))) continue;
    done.add(root);
    const blocks = blocksOf([root], (node): Meaning | null => {
      const element = node as HtmlElement;
      const box = boxes.get(element);
      if (isSkipped(element) || (!isStamp && (!box || (box.hidden ?? 'unknown') !== 'unknown'))) return null;
      const { role, text } = typographyOf(element, '');
      const content = [box?.before ?? '', ...element.children, box?.after ?? ''];
      const hidden = !isStamp && box?.paint.textHidden === 'invisible' && 'invisible';
      return { role: role && 'paragraph', text, content, hidden };
    });
    const lines = paragraphsIn(blocks).flatMap((paragraph) => plainText(paragraph).trim().split('\n'));
    for (const text of withoutClosedDays(lines)) markings.push({ text, kind: isStamp ? 'watermark' : 'running-line' });
  }
  return markings.filter(({ text }) => text.trim() !== '');
}
