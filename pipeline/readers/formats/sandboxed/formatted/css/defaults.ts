// The styles that a browser gives an element because of its name and attributes.
import type { HtmlElement } from '../html/tree.ts';
import type { Declaration } from './sheets.ts';

export const paragraphElements =
  /^(?:p|div|h[1-6]|li|d[ltd]|pre|blockquote|address|center|hr|section|article|main|header|footer|aside|figure|figcaption|caption|details|summary|fieldset|legend)$/;

/** What these classes mean in the common frameworks. It stands in for a style sheet that is missing. */
export const utilityClasses = `
  .hidden, .hide, .d-none, .is-hidden, .invisible, .sr-only, .visuallyhidden, [class*="visually-hidden"],
  .screen-reader-text, .element-invisible, .show-for-sr, .offscreen, .modal { display: none }
  .d-sm-block, .d-md-block, .d-lg-block, .sm\\:block, .md\\:block, .lg\\:block { display: block }`;

export function defaultsOf(element: HtmlElement): Declaration[] {
  const { name, attributes } = element;
  const hasBackground = /^(?:body|table|t[rdh]|thead|tbody|tfoot|marquee)$/.test(name);
  const values = {
    display: displayOf(element),
    color:
      name === 'mark'
        ? 'black'
        : legacyColour(name === 'font' ? attributes.color : name === 'body' ? attributes.text : undefined),
    'background-color': name === 'mark' ? 'yellow' : hasBackground && legacyColour(attributes.bgcolor),
    'background-image': hasBackground && attributes.background && 'url()',
    'font-family': name === 'font' && attributes.face,
  };
  return Object.entries(values).flatMap(([key, value]) => (value ? { name: key, value, important: false } : []));
}

function displayOf({ name, attributes: { hidden, open, popover } }: HtmlElement): string {
  if (hidden !== undefined && hidden.toLowerCase() !== 'until-found') return 'none';
  if (name === 'dialog' ? open === undefined : popover !== undefined) return 'none';
  if (/^(?:input|select|textarea|button)$/.test(name)) return 'inline-block';
  if (/^(?:table|t[rdh]|thead|tbody|tfoot)$/.test(name)) return 'table';
  return paragraphElements.test(name) || /^(?:html|body|[ou]l|menu|form|dialog|hgroup)$/.test(name)
    ? 'block'
    : 'inline';
}

/** Attributes need no `#`, and their missing digits are zeros. */
function legacyColour(value = ''): string {
  const digits = /^(?!#...$)#?([\da-f]{1,6});?$/i.exec(value.trim())?.[1];
  return digits ? `#${digits.length > 3 ? digits.padEnd(6, '0') : '000000'}` : value.trim();
}
