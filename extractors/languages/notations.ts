// How transcribers of any language mark what is not the text of their original.

const struckLabel =
  'strike|strikethrough|struck(?: out| through)?|crossed out|del|deleted|deletion|(?:durch)?gestrichen|(?:over|ud)streget|[öo]verstr(?:uket|øket)|doorgehaald|rayé|biffé|barré|tachado|riscado|cancellato|yliviivattu';
const pageLabel =
  'p|pp|pg|page|pag|pág|pagina|página|f|fol|folio|s|side|sida|seite|bl|blatt|blz|sivu|begin page|end page';

const pageWord =
  'Page|Pagina|Página|Pag|Pág|Folio|Fol|Folha|Feuillet|Hoja|Side|Sida|Sid|Seite|Blatt|Blad|Bladzijde|Blz|Sivu';
const pageCount = '(?: ?(?:/|of|af|av|von|van|de|sur) ?\\d{1,4})?';
const decorated = (core: string): string => `^[-–—=*_#/|([{< ]{0,40}${core}[-–—=*_#/|)\\]}> ]{0,40}$`;

/** A whole line that numbers a page: `Side 48`, `-- PAGE 3 of 9 --`. */
export const pageLine: RegExp = new RegExp(
  decorated(`(?:${pageWord}|${pageWord.toUpperCase()})[.:]? ?\\d{1,4} ?[rvab]?${pageCount}:?`),
  'u',
);

/** These may also be a reference, a sum or the number of an item: `p. 48`, `Seite 48.`, `- 48 -`, `48`. */
export const doubtfulPageLine: RegExp = new RegExp(
  decorated(`(?:(?:${pageWord}|${pageLabel})[.:]? ?\\d{1,4} ?[rvab]?[.:]?|\\d{1,4}[rv]?(?!\\)))`),
  'iu',
);

/** What a notation matches is removed from the body. Its first group is the text that stood on the page, if any. */
export const notations: readonly (readonly ['struck' | 'page-mark', RegExp])[] = [
  ['struck', /[⟦〚]([^⟧〛]{1,2000})[⟧〛]/dgu],
  ['struck', /<(?:s|del|strike)(?: [^<>]{0,80})?>(.{1,2000}?)<\/(?:s|del|strike)>/dgisu],
  ['struck', /(?<!~)~~(?=[^\s~])([^~]{1,2000})(?<=\S)~~(?!~)/dgu],
  ['struck', new RegExp(`\\[{1,2}(?:${struckLabel})\\]{1,2}(.{1,2000}?)\\[{1,2}/(?:${struckLabel})\\]{1,2}`, 'dgisu')],
  ['struck', new RegExp(`\\[(?:${struckLabel}):\\s?([^[\\]]{1,2000})\\]`, 'dgiu')],
  ['struck', /((?:\S\u0336){1,200})/dgu],
  ['page-mark', new RegExp(`\\[(?:${pageLabel})\\.? ?\\d{1,4} ?[rvab]?\\.?\\]|<pb\\b[^<>]{0,80}>`, 'dgiu')],
  ['page-mark', /^(?:\[\d{1,4}[rv]?\]|\{\d{1,4}[rv]?\}|\[(?:page break|new page)\])$/dgimu],
  [
    'page-mark',
    new RegExp(`^[-=]{3,40} ?(?:element|${pageLabel})\\.? \\d{1,5}(?: \\(.{1,300}\\))? ?[-=]{3,40}$`, 'dgimu'),
  ],
];

/** Tags that only style their text, remarks on a reading, and the underscores around italics. */
export const ignoredMarks =
  /<\/?(?:add|ins|unclear|supplied|sup|u)>|(?<=[\p{L}\p{N}.])\[(?:\?|!|sic!?)\]|(?<!_\s)(?<=^|[\s(])_(?=\p{L}[^_]{0,300}[^\s_]_)|(?<=(?<!_\s)(?:^|[\s(])_\p{L}[^_]{0,300}[^\s_])_/giu;

/** Letters in brackets that do not complete their word: a remark, the `@` of an address, or the part of a section. */
export const notSupplied = /\[(?:illeg|uncl|unles|ulæs|illis|at\])|\d\[\p{L}\]/iu;
