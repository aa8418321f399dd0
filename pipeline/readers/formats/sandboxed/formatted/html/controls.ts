// Reads form controls, and the buttons of accordions and tabs.
import { type Element, findAll, textOf } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import { type HtmlElement, wordsOf } from './tree.ts';

/** What a form control shows. Undefined for other elements. */
export function shownValue(element: Element): string | undefined {
  const { name, attributes } = element;
  if (name === 'select')
    return chosenIn(element)
      .map((option) => option.attributes.label || textOf(option).trim())
      .join(', ');
  if (/^(?:checkbox|radio|switch)$/.test(attributes.role ?? '') && name !== 'input')
    return attributes['aria-checked'] === 'true' ? '☒ ' : '☐ ';
  if (name !== 'input') return undefined;
  const type = attributes.type?.toLowerCase() ?? '';
  if (type === 'checkbox' || type === 'radio') return 'checked' in attributes ? '☒ ' : '☐ ';
  return /^(?:hidden|password|search|submit|reset|button|image|file|range|color)$/.test(type)
    ? ''
    : (attributes.value ?? '');
}

/** Whether a link or its label is a box of its own, so that its words are apart from those beside it without a space. */
export function standsApart(element: HtmlElement, display = 'inline', outerDisplay = 'block'): boolean {
  const { name, attributes, parent, previous } = element;
  if (element.length === 0) return false;
  const isButton =
    attributes.role === 'button' || /(?:^|[ _-])(?:btn|button|badge)(?:$|[ _-])/i.test(attributes.class ?? '');
  const isBox = /block|flex|grid|table/.test(display) || /flex|grid/.test(outerDisplay);
  if (isButton || (isBox && (name === 'a' || parent?.name === 'a' || previous?.name === 'a'))) return true;
  // A word processor may cut one link in two, but then both parts have the same address.
  const isNextLink = name === 'a' && previous?.name === 'a' && previous.attributes.href !== attributes.href;
  return (
    isNextLink &&
    'href' in attributes &&
    'href' in previous.attributes &&
    parent?.children[parent.children.indexOf(element) - 1] === previous
  );
}

/** In a task list, the check box takes the place of the bullet. */
export function startsWithBox({ children }: Element): boolean {
  const first = children.find((child) => typeof child !== 'string' || child.trim() !== '') ?? '';
  if (typeof first === 'string') return /^[☐-☒]/.test(first.trimStart());
  return /^[☐☒]/.test(shownValue(first) ?? '') || startsWithBox(first);
}

function chosenIn(select: Element): Element[] {
  const options = findAll(select, 'option');
  const selected = options.filter(({ attributes }) => 'selected' in attributes);
  if ('multiple' in select.attributes) return selected;
  if (selected.length > 0 || Number(select.attributes.size) > 1) return selected.slice(-1);
  return options.filter(({ attributes }) => !('disabled' in attributes)).slice(0, 1);
}

const command = /^(?:menu|search|share|show|hide|expand|read more|more|søg|del|vis|skjul|læs mere|mehr)\b/i;
const panelTitle = /accordion[-_]{0,2}(?:title|head|toggle|trigger)/i;

const isHeading = (element: Element | null): boolean =>
  /^(?:h[1-6]|dt|summary)$/.test(element?.name ?? '') || element?.attributes.role === 'heading';

function isDisclosure(element: Element): boolean {
  const { name, attributes } = element;
  const toggle = attributes['data-bs-toggle'] ?? attributes['data-toggle'];
  if (toggle) return /^(?:collapse|tab|pill)$/.test(toggle);
  if ('aria-haspopup' in attributes) return false;
  const isNamed =
    name === 'button'
      ? /accordion|collapsible/i.test(attributes.class ?? '') ||
        ('onclick' in attributes && /^\d{1,4}\. /.test(textOf(element).trim()))
      : panelTitle.test(attributes.class ?? '') &&
        findAll(element, (each) => /^(?:a|button)$/.test(each.name)).length === 0;
  return isNamed || 'aria-expanded' in attributes || attributes.role === 'tab';
}

/** `heading` if the button is all there is of a heading, `text` if it is part of one, and null if it is a command. */
export function buttonKind(button: HtmlElement): 'heading' | 'text' | null {
  const { parent, attributes } = button;
  const heading = [parent, parent?.parent ?? null].find(isHeading);
  if (heading) return button.length > heading.length / 2 ? 'text' : null;
  if (findAll(button, isHeading).length > 0 || 'aria-checked' in attributes) return 'text';
  const isTitle =
    /\d/.test(textOf(button)) || /accordion|collapsible/i.test(`${attributes.class} ${parent?.attributes.class}`);
  const isCommand =
    /menu|nav|search/i.test(`${attributes.class} ${attributes['aria-controls']}`) ||
    command.test(textOf(button).trim());
  return isDisclosure(button) && attributes.role !== 'tab' && (isTitle || !isCommand) ? 'heading' : null;
}

/** The ids of the panels that a control opens, or else the element that its panel follows. */
export function panelsOf(control: HtmlElement): (string | HtmlElement)[] {
  const { attributes, parent } = control;
  if (!isDisclosure(control) || 'disabled' in attributes || attributes['aria-disabled'] === 'true') return [];
  const target = attributes['data-bs-target'] ?? attributes['data-target'] ?? attributes.href;
  const ids = wordsOf(attributes['aria-controls'] ?? target?.split('#')[1]);
  if (ids.length > 0) return ids;
  const isTitle = isHeading(control) || isHeading(parent) || panelTitle.test(attributes.class ?? '');
  if (!isTitle && control.name !== 'button' && attributes.role !== 'button') return [];
  return [parent && parent.length === control.length ? parent : control];
}
