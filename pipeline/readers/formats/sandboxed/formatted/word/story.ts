// Says what the elements of a story mean: the body of a Word document, a header or a footer.

import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { black, isDark } from '#pipeline/readers/pdf/graphics/colour.ts';
import { childrenOf, type Element, findAll, textOf } from '../../../transcriptions/sandboxed/markup.ts';
import { blocksOf, type Meaning } from '../blocks.ts';
import { type Block, type Omitted, paragraphsIn, plainText, type RevisionOptions } from '../model.ts';
import { omissionOf } from '../visibility.ts';
import { shadingOf, type Theme, themeOf, wordColour } from './colours.ts';
import { at, isOn, setting, valueAt } from './elements.ts';
import { controlBox, Fields, fieldLink, isPageField, symbolOf, withMarks } from './forms.ts';
import { numberer } from './lists.ts';
import { pageNumberMark } from './margins.ts';
import type { WordPackage } from './package.ts';
import { isBackdrop, isBlackGround, isFrameOffPage, mayBeLogo, mayCoverText, shapesIn } from './shapes.ts';
import {
  appearanceOf,
  asLink,
  hiddenPartOf,
  isCollapsed,
  isLinkStyle,
  type Styles,
  type Surroundings,
  stylesOf,
} from './styles.ts';
import { cellsOf } from './tables.ts';

const skipped = /^(?:del|moveFrom|Fallback|rt|[a-zA-Z]{1,9}Pr)$/;
const characters = new Map(Object.entries({ tab: '\t', ptab: '\t', cr: '\n', br: '\n', noBreakHyphen: '-' }));
/** Characters before a logo, or after a signature. */
const edgeLength = 100;

export interface Story {
  readonly blocks: Block[];
  readonly watermarks: string[];
  /** A shape may hide some of its text. */
  readonly isCovered: boolean;
}

interface Context extends Surroundings {
  /** Of the run. */
  readonly font?: string;
  readonly isVisible?: boolean;
  /** Of the paragraph: its text boxes, which must not interrupt it. */
  readonly boxes?: { readonly before: Element[]; readonly after: Element[]; hasText: boolean };
  /** In an empty cell beside text, a paragraph's number is all its content. */
  readonly isNumberCell?: boolean;
  /** A black shape is anchored behind the paragraph. */
  readonly isOnBlack?: boolean;
  /** Within a simple field that gives a page number. */
  readonly isPageNumber?: boolean;
  readonly isLink?: boolean;
  /** Only in the body, because a header or footer has relationships of its own. */
  readonly addresses?: WordPackage['addresses'] | undefined;
}

/** An element whose formatting is resolved. */
type Resolved = Element & { readonly meaning?: Meaning };

const noAttributes = {};
const node = (meaning: Meaning, children: Element['children'] = []): Resolved => ({
  name: '',
  attributes: noAttributes,
  children,
  meaning,
});
const meaningOf = ({ meaning = {} }: Resolved): Meaning => meaning;
const hasText = (element: Element): boolean => findAll(element, 't').some((text) => /\S/.test(textOf(text)));
const isDrawing = ({ name }: Element): boolean => name === 'drawing' || name === 'pict' || name === 'object';
const plain = (name: string, ...children: Element['children']): Element => ({ name, attributes: {}, children });

/** Read the stories in order, because their lists count on. */
export class StoryReader {
  readonly omitted: Omitted = {};
  /** A text box is anchored in a paragraph of which a part is hidden. See `hasLostAnchors`. */
  mayShowHiddenBox = false;
  readonly #styles: Styles;
  readonly #theme: Theme;
  readonly #numberOf: ReturnType<typeof numberer>;
  readonly #page: Context;
  /** A ticked box differs from a crossed one only in a document that has both. */
  readonly #tickedBox: string;
  readonly #cells = new Map<Element, Surroundings>();
  readonly #isRevision: boolean;
  readonly #hasLostAnchors: boolean;
  #marksPageNumbers = false;
  #fields = new Fields();
  #watermarks: string[] = [];
  #length = 0;
  /** A shape may hide some text if the story has at least this many characters. */
  #coveredFrom = Number.POSITIVE_INFINITY;

  constructor(parts: WordPackage, revision: RevisionOptions | undefined) {
    this.#isRevision = revision !== undefined;
    this.#hasLostAnchors = revision?.hasLostAnchors === true;
    this.#styles = stylesOf(parts.styles);
    this.#theme = themeOf(parts);
    this.#numberOf = numberer(revision?.withoutListNumbers ? undefined : parts.numbering);
    this.#tickedBox = findAll(parts.body, 'sym').some((symbol) => symbolOf(symbol, this.#isRevision) === '☒')
      ? '☑'
      : '☒';
    const isColoured = !parts.settings || isOn([parts.settings], 'displayBackgroundShape');
    this.#page = {
      paragraph: [],
      table: [],
      background: isColoured ? wordColour(parts.background, 'color', this.#theme) : undefined,
    };
  }

  read(elements: readonly Element[], marksPageNumbers = false, addresses?: Context['addresses']): Story {
    this.#marksPageNumbers = marksPageNumbers;
    [this.#fields, this.#watermarks, this.#length, this.#coveredFrom] = [new Fields(), [], 0, Number.POSITIVE_INFINITY];
    const blocks = elements.flatMap((element) =>
      blocksOf(this.#resolve(element, { ...this.#page, addresses }), meaningOf, this.omitted),
    );
    return { blocks, watermarks: this.#watermarks, isCovered: this.#length >= this.#coveredFrom };
  }

  /** Text outside `t` is indentation, field codes or the coordinates of a drawing. */
  #content(element: Element | undefined, context: Context): Element[] {
    return childrenOf(element).flatMap((child) => this.#resolve(child, context));
  }

  #resolve(element: Element, context: Context): Element[] {
    const { name, attributes } = element;
    if (skipped.test(name)) return [];
    if (isDrawing(element)) return this.#drawing(element, context);
    switch (name) {
      case 'altChunk':
        throw new Error('it embeds another document. Open it in Word and save it again');
      case 'AlternateContent': {
        const isRead = (each: Element): boolean => isDrawing(each) || /^(?:t|r|sym|br)$/.test(each.name);
        return this.#content(
          childrenOf(element).find((choice) => findAll(choice, isRead).length > 0),
          context,
        );
      }
      case 'p':
        return [this.#paragraph(element, context)];
      case 'r':
        return this.#run(element, context);
      case 't':
        return this.#typed(textOf(element), context);
      case 'instrText':
        this.#fields.noteInstruction(textOf(element));
        return [];
      case 'fldSimple': {
        const { instr = '' } = attributes;
        const link = fieldLink(instr);
        return [
          node({ link }, this.#content(element, { ...context, isPageNumber: isPageField(instr), isLink: !!link })),
        ];
      }
      case 'hyperlink':
        return [
          node(
            { link: { url: context.addresses?.get(attributes.id) ?? null } },
            this.#content(element, { ...context, isLink: true }),
          ),
        ];
      case 'sym':
        return this.#text(symbolOf(element, this.#isRevision)?.replace('☑', this.#tickedBox), context);
      case 'fldChar':
        return this.#text(
          this.#fields.step(element, context.isVisible === true),
          context,
          this.#fields.isInInstruction,
        );
      case 'sdt': {
        const box = controlBox(element);
        if (!box || !context.boxes) return this.#content(element, context);
        return this.#run(plain('r', ...childrenOf(findAll(element, 'r')[0], 'rPr'), plain('t', box)), context);
      }
      case 'tbl':
        for (const [cell, around] of cellsOf(element, context, this.#styles, this.#theme))
          this.#cells.set(cell, around);
        return [node({ role: 'table' }, this.#content(element, context))];
      case 'tr':
        return at(element, 'trPr', 'del') ? [] : [this.#row(element, context)];
      default: {
        const text = name === 'br' && attributes.type === 'page' ? '\f' : characters.get(name);
        return text ? [node({ text })] : this.#content(element, context);
      }
    }
  }

  #typed(text: string, context: Context): Element[] {
    this.#fields.noteText(text);
    const isPageNumber = this.#marksPageNumbers && (context.isPageNumber || this.#fields.isInPageNumber);
    const own = isPageNumber ? text.replace(/^[\s-]{0,3}(?:\d{1,5}|[ivxlc]{1,9})[\s-]{0,3}$/i, pageNumberMark) : text;
    const shown = withMarks(own, context.font ?? '', this.#isRevision).replace(/[\r\n]/g, ' ');
    return this.#text(shown, context, this.#fields.isInInstruction);
  }

  #text(text: string | undefined, { boxes, isVisible }: Context, isInstruction = false): Element[] {
    if (!text) return [];
    this.#length += text.replace(/[\s_.]/g, '').length;
    if (boxes && isVisible && /\S/.test(text)) boxes.hasText = true;
    return [
      node({ text, content: [], hidden: isInstruction ? 'invisible' : undefined, link: this.#fields.link }, [text]),
    ];
  }

  #run(run: Element, context: Context): Element[] {
    const { font, ...own } = appearanceOf(run, context, this.#styles, this.#theme);
    const chain = [run, ...this.#styles.chain(valueAt(run, 'rPr', 'rStyle'))];
    const isLink = context.isLink || this.#fields.link !== undefined || chain.some(isLinkStyle);
    const appearance = this.#isRevision && isLink ? asLink(own) : own;
    const raised = setting(chain, 'rPr', 'vertAlign')?.attributes.val === 'superscript';
    if (context.isOnBlack && hasText(run) && isDark(appearance.colour ?? black)) this.#coveredFrom = 0;
    // A collapsed line does not hide the shapes that are anchored in it.
    const hidden = appearance.hidden !== 'tiny' && appearance.hidden;
    const content = this.#content(run, { ...context, font, hidden, isVisible: omissionOf(appearance) === null });
    return [node({ ...appearance, raised, bold: isOn(chain, 'rPr', 'b'), italic: isOn(chain, 'rPr', 'i') }, content)];
  }

  #paragraph(element: Element, outer: Context): Element {
    const styles = this.#styles.chain(valueAt(element, 'pPr', 'pStyle'));
    const chain = [element, ...styles];
    const boxes: Context['boxes'] = { before: [], after: [], hasText: false };
    const context = { ...this.#withAnchors(element, this.#within(element, outer)), boxes };
    const isDeleted = ['del', 'moveFrom'].some((change) => at(element, 'pPr', 'rPr', change));
    // A cell that continues the one above repeats its paragraph properties.
    const isCounted = !isDeleted && !(outer.isNumberCell && outer.hidden);
    const { label, ...level } = isCounted ? this.#numberOf(chain) : {};
    const content = this.#content(element, context);
    const shown =
      label && !omissionOf(appearanceOf(at(element, 'pPr'), context, this.#styles, this.#theme)) ? label : undefined;
    const isBlackedOut = (): boolean => content.some((run) => omissionOf(meaningOf(run)) === 'redacted');
    const isAlone = !boxes.hasText && label !== '•' && (outer.isNumberCell || isBlackedOut());
    const isHeading = styles.some((style) => /^(?:heading \d|title)$/i.test(valueAt(style, 'name') ?? ''));
    const own: Meaning = {
      role: 'paragraph',
      bold: isHeading || isOn(styles, 'rPr', 'b') === true,
      italic: isOn(styles, 'rPr', 'i') === true,
      ...(isAlone ? { text: shown } : { label }),
    };
    const text = isOn(chain, 'pPr', 'pageBreakBefore') ? '\f' : undefined;
    return node({ ...level, role: 'paragraph', text }, [...boxes.before, node(own, content), ...boxes.after]);
  }

  #within(element: Element, outer: Context): Context {
    const paragraph = this.#styles.chain(valueAt(element, 'pPr', 'pStyle'), 'paragraph');
    const chain = [element, ...paragraph, ...outer.table, ...this.#styles.defaults];
    const spacing = chain.map((each) => at(each, 'pPr', 'spacing')?.attributes).find((each) => each?.line);
    const shapes = findAll(element, isDrawing).flatMap((drawing) => shapesIn(drawing, this.#theme));
    const ground = shapes.some((shape) => shape.layer === 'behind' && isBackdrop(shape)) ? null : outer.background;
    const isOffPage = this.#isRevision && isFrameOffPage(setting(chain, 'pPr', 'framePr'));
    return {
      ...outer,
      paragraph,
      isOnBlack: shapes.some(isBlackGround),
      background: shadingOf(setting(chain, 'pPr', 'shd'), this.#theme) ?? ground,
      hidden: outer.hidden || (isOffPage && 'off-page') || (isCollapsed(spacing?.lineRule, spacing?.line) && 'tiny'),
    };
  }

  #withAnchors(paragraph: Element, context: Context): Context {
    if (!this.#hasLostAnchors || context.hidden) return context;
    const part = hiddenPartOf(paragraph, context, this.#styles, this.#theme);
    if (part === 'some' && findAll(paragraph, 'txbxContent').some(hasText)) this.mayShowHiddenBox = true;
    return part === 'all' ? { ...context, hidden: 'invisible' } : context;
  }

  #row(row: Element, context: Context): Element {
    const isFilled = hasText(row);
    const cells = findAll(row, 'tc').map((cell) =>
      node(
        { role: 'cell', columns: Number(valueAt(cell, 'tcPr', 'gridSpan')) },
        this.#content(cell, { ...context, ...this.#cells.get(cell), isNumberCell: isFilled && !hasText(cell) }),
      ),
    );
    // A row may begin in a later column.
    const length = Math.min(Number(valueAt(row, 'trPr', 'gridBefore')) || 0, sourceLimits.tableColumns);
    return node({ role: 'row' }, [...Array.from({ length }, () => node({ role: 'cell' })), ...cells]);
  }

  #drawing(drawing: Element, { boxes, ...outer }: Context): Element[] {
    const shapes = shapesIn(drawing, this.#theme);
    const ground = shapes.some(isBackdrop) ? null : outer.background;
    const content = shapes.flatMap((shape) => {
      const { element, colour, background = ground } = shape;
      const hidden = outer.hidden || shape.hidden;
      const own = this.#content(element, { paragraph: [], table: [], colour, background, hidden });
      if (hidden) return own;
      const isLogo = mayBeLogo(shape);
      if (mayCoverText(shape) && !(isLogo && this.#length < edgeLength))
        this.#coveredFrom = Math.min(this.#coveredFrom, isLogo ? this.#length + edgeLength : 0);
      const lines = shape.isWatermark ? paragraphsIn(blocksOf(own, meaningOf)).map(plainText) : [];
      this.#watermarks.push(at(element, 'textpath')?.attributes.string ?? lines.join(' '));
      return own;
    });
    if (!boxes) return content;
    (boxes.hasText ? boxes.after : boxes.before).push(node({}, content));
    return [];
  }
}
