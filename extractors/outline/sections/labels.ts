// Detects the labels that start a section within an item.
//
//   Sagsfremstilling                          alone on its line
//   Beslutning i Direktionen den 12-10-2022   with body and date
//   RESOLVED: That …                          run in

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '#extractors/layout/model.ts';
import { hasPhrase, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import type { Span } from '#extractors/text/span.ts';
import type { SectionRole } from '#schemas/record.ts';

export interface SectionLabel {
  readonly role: SectionRole;
  readonly heading: Span;
  /** Where the section's text begins: after a run-in label, or the end of the block. */
  readonly bodyStart: number;
}

/** The phrases of all labels with their roles, each role's in the order of the language file. */
const labelsOf = perLexicon(({ language }: Lexicon) => ({
  labels: phraseMatcher(language.sections.labels),
  patterns: new Map<string, RegExp>(),
}));

/** A label's phrase; `…` at its end stands for a body, a date, an item number. */
function wholeLabel(phrase: string): string {
  const open = /\s?…$/u.test(phrase);
  return phrasePattern(phrase.replace(/\s?…$/u, '')) + (open ? String.raw`(?:[\s,].{0,90})?` : '');
}

/** Maximum label length, in characters. */
const longest = 110;

/** Cached because blocks are tested as headings, sections and column headers. */
const known = new WeakMap<Layout, { readonly lexicon: Lexicon; readonly labels: Map<Block, SectionLabel | null> }>();

/** Given a block, returns the section label it begins with, or null. */
export function sectionLabel(layout: Layout, folded: string, lexicon: Lexicon, block: Block): SectionLabel | null {
  const before = known.get(layout);
  const labels = before?.lexicon === lexicon ? before.labels : new Map<Block, SectionLabel | null>();
  if (labels !== before?.labels) known.set(layout, { lexicon, labels });
  const asked = labels.get(block);
  if (asked !== undefined) return asked;
  const label = labelOf(layout, folded, lexicon, block);
  labels.set(block, label);
  return label;
}

/**
 * Finds decision and attachment labels on inner lines of a block: `Decision: Adopted.` without space above,
 * after a line that ends a sentence or at the start of the item text (`from`).
 */
export function lineLabels(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  block: Block,
  from: number = block.start,
): SectionLabel[] {
  return block.lines.slice(1).flatMap((line, i) => {
    const start = line.words[0]?.start;
    const before = block.lines[i]?.words.at(-1)?.end;
    if (start === undefined || before === undefined || start < from) return [];
    const styled = underlinedLine(layout, folded, lexicon, block, i + 1);
    if (styled) return [styled];
    if (start !== from && !/[.!?]["”)]?$/u.test(layout.text.slice(before - 2, before))) return [];
    const text = folded.slice(start, Math.min(block.end, start + longest));
    const colon = text.search(/:(?:\s|$)/u);
    const isLabel = colon > 0 && /^\p{Lu}/u.test(layout.text.slice(start));
    const role = isLabel ? labelRole(text.slice(0, colon), lexicon) : null;
    const end = start + colon + 1;
    return role === 'decision' || role === 'attachments' ? [{ role, heading: { start, end }, bodyStart: end }] : [];
  });
}

/** An underlined label on a line of its own, set close below text that is not. */
function underlinedLine(
  { text }: Layout,
  folded: string,
  lexicon: Lexicon,
  block: Block,
  at: number,
): SectionLabel | null {
  const [above, line] = [block.lines[at - 1], block.lines[at]];
  const [start, end] = [line?.words[0]?.start, line?.words.at(-1)?.end];
  if (!above || !line || start === undefined || end === undefined || end - start > longest) return null;
  if (!line.underlined || above.underlined || !/^\p{Lu}/u.test(text.slice(start, end))) return null;
  const role = labelRole(folded.slice(start, end), lexicon);
  return role && { role, heading: { start, end }, bodyStart: end };
}

function labelOf(layout: Layout, folded: string, lexicon: Lexicon, block: Block): SectionLabel | null {
  const text = folded.slice(block.start, block.end);
  const lead = /^[\s•●▪*_-]{0,6}/u.exec(text)?.[0].length ?? 0;
  const colon = text.slice(0, longest + 2).search(/:(?:\s|$)/u);
  const whole = text.length <= longest ? labelRole(text.slice(lead), lexicon) : null;
  const isText = () => isSentence(text, block, lexicon) || reportsVote(whole, text, lexicon);
  if (whole && isStandalone(block) && !isText() && !isRest(layout, block))
    return { role: whole, heading: { start: block.start, end: block.end }, bodyStart: block.end };
  if (colon > 0) {
    const role = labelRole(text.slice(lead, colon), lexicon) ?? countedRole(text.slice(lead, colon), lexicon);
    if (role)
      return {
        role,
        heading: { start: block.start, end: block.start + colon + 1 },
        bodyStart: block.start + colon + 1,
      };
  }
  return styledLead(layout, block, folded, lexicon);
}

/** `DECISION NO. 4: The lease is signed.`: decisions numbered through the year. */
function countedRole(text: string, lexicon: Lexicon): SectionRole | null {
  const word = /^(\p{L}{3,20})\s(?:\p{L}{1,3}[.º°]{0,2}\s{0,2})?\d{1,4}(?:[/-]\d{2,4})?$/u.exec(text)?.[1];
  return word && labelRole(word, lexicon) === 'decision' ? 'decision' : null;
}

/** One short block of at most two lines. */
function isStandalone(block: Block): boolean {
  return block.lines.length <= 2;
}

function styledLead(layout: Layout, block: Block, folded: string, lexicon: Lexicon): SectionLabel | null {
  const line = firstLine(block);
  const last = line.words[Math.max(line.boldLead, line.underlinedLead) - 1];
  if (!last) return null;
  const role = labelRole(folded.slice(block.start, last.end), lexicon);
  const after = /^[\s:.–-]{0,4}/u.exec(layout.text.slice(last.end, last.end + 4))?.[0].length ?? 0;
  return role ? { role, heading: { start: block.start, end: last.end }, bodyStart: last.end + after } : null;
}

/** `… to agree with his` / `proposal`: the last word of a sentence, on a line of its own. */
function isRest({ text }: Layout, block: Block): boolean {
  const { bold, underlined } = firstLine(block);
  if (bold || underlined || block.cell || !/^\p{Ll}/u.test(text.slice(block.start, block.start + 2))) return false;
  return /[\p{Ll},]\s{1,2}$/u.test(text.slice(Math.max(0, block.start - 3), block.start));
}

/** "Bill was approved.", "The proposal fell (Lab).": several words with a full stop, set as text. */
function isSentence(text: string, block: Block, lexicon: Lexicon): boolean {
  const printed = text.slice(0, longest + 2).trim();
  // A label may end in a date. "Resolved that the rent be £30." has a clause, or ends in a sum.
  const endsSentence = /(?:\p{L}[)”"»]?|[%\p{Sc}]|\p{Sc} ?[\d,.]{1,14})\.$/u.test(printed);
  return (
    printed.includes(' ') &&
    (endsSentence || (printed.endsWith('.') && hasClause(printed, lexicon))) &&
    !firstLine(block).bold
  );
}

const hasClause = (text: string, { language }: Lexicon): boolean =>
  language.general.that.some((word) => text.includes(` ${word} `));

/** `Rådmannens innstilling enstemmig vedtatt`: a proposal followed by its result, not a label. */
function reportsVote(role: SectionRole | null, text: string, lexicon: Lexicon): boolean {
  return (role === 'recommendation' || role === 'proposal') && hasPhrase(votedOn(lexicon), text);
}

const votedOn = perLexicon(({ language }: Lexicon) => phraseMatcher(language.votes.beside));

/** The role of a folded label, null for any other text. */
export function labelRole(text: string, lexicon: Lexicon): SectionRole | null {
  const bare = collapseSpaces(
    text
      .replace(/^\(?\d{1,2}[.)]\s{1,3}/u, '')
      .replace(/[\s:.]{1,6}$/u, '')
      .trim(),
  );
  return roleOf(bare, lexicon) ?? roleOf(initials.exec(bare)?.[1] ?? '', lexicon);
}

/** `D E C I S I O N`, typed with a space after every letter, is one word. */
function collapseSpaces(label: string): string {
  return /^\p{L}(?:\s\p{L}){3,20}$/u.test(label) ? label.replace(/\s/gu, '') : label;
}

/** `FS - vedtak`, `KST-behandling`: the abbreviation of the body before the label. */
const initials = /^\p{L}{2,4}\s?[-–]\s?(\p{L}.{2,80})$/u;

function roleOf(bare: string, lexicon: Lexicon): SectionRole | null {
  if (bare.length < 3) return null;
  const { labels, patterns } = labelsOf(lexicon);
  return labels.candidatesAt(bare, 0).find(({ phrase }) => patternOf(phrase, patterns).test(bare))?.meaning ?? null;
}

/** Compiled lazily, because a document uses few of the labels. */
function patternOf(phrase: string, made: Map<string, RegExp>): RegExp {
  return made.getOrInsertComputed(phrase, () => new RegExp(`^(?:${wholeLabel(phrase)})$`, 'u'));
}
