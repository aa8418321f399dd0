// The segmented document → its attachments: by item, and those printed for the document as a whole.
import type { Attachment } from '../../../../schemas/record.ts';
import { appendicesOf, attachmentFor } from '../../../parse/attachments/appended-pages.ts';
import { type AttachmentEntry, attachmentEntry, fileNameOf } from '../../../parse/attachments/entry.ts';
import { attachmentMatchers } from '../../../parse/attachments/matchers.ts';
import { attachmentThresholds as t } from '../../../parse/attachments/thresholds.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { enclosureNumber, enclosuresOfTail } from '../../../segment/sections/enclosure-lines.ts';
import { startsWithPhrase } from '../../../text/phrases/matcher.ts';
import { evidenceOf, linesIn, type Span, sliceOf } from '../../../text/span.ts';
import { type AttachmentList, listsOfItem, listsWithin } from './lists.ts';
import { type Mention, mentionsIn } from './mentions.ts';
import { givenByNumber, givenToItems } from './numbered-papers.ts';

export interface AttachmentFacts {
  /** By item id; items without attachments are left out. */
  readonly items: ReadonlyMap<string, Attachment[]>;
  readonly document: Attachment[];
}

/** Given the document and the names of the files embedded in the PDF, returns what minutes list or name as attached. */
export function attachmentsOf(segmented: Segmented, embedded: readonly string[] = []): AttachmentFacts {
  const facts = segmented.items.map((item) => ({ item, found: ofItem(segmented, item, embedded) }));
  const own = new Map(facts.filter(({ found }) => found.length > 0).map(({ item, found }) => [item.id, found]));
  const overview = listed(segmented, listsWithin(segmented, segmented.head).map(unlabelled), 'a', embedded);
  const items = givenByNumber(segmented, own, overview);
  const appendices = appendicesOf(segmented);
  const minutesTail = { start: segmented.tail.start, end: appendices[0]?.entry.start ?? segmented.tail.end };
  const labelled = listsWithin(segmented, minutesTail);
  const tail = labelled.length > 0 ? labelled : enclosuresOfTail({ ...segmented, tail: minutesTail });
  const ofItems = [...items.values()].flat();
  const known = new Set([...titlesOf(segmented), ...ofItems.map(({ name }) => name.toLowerCase())]);
  const document = withoutKnown(listed(segmented, tail, 'a', embedded), known);
  const unlinked = [...ofItems, ...document].filter(({ evidence }) => evidence[0]?.rule !== 'attachment-pointer');
  for (const appendix of appendices) {
    const owner = attachmentFor(
      appendix,
      unlinked.filter(({ appended }) => !appended),
    );
    const list = unlabelled({ label: appendix.entry, entries: [appendix.entry] });
    if (owner) owner.appended = appendix.pages;
    else
      document.push(...listed(segmented, [list], 'a', embedded).map((own) => ({ ...own, appended: appendix.pages })));
  }
  return givenToItems(segmented, items, withoutKnown(document, new Set()));
}

/** An overview names each paper with its number: the word and number are no part of the name. */
function unlabelled({ label, entries }: AttachmentList): AttachmentList {
  return { label: { start: label.start, end: label.start }, entries };
}

function titlesOf({ items, layout }: Segmented): string[] {
  return items.map(({ title }) => sliceOf(layout.text, title).toLowerCase());
}

/** `Bilagsliste` at the end: items with their papers once more. Where it repeats some, it only adds what no item lists. */
function withoutKnown(document: readonly Attachment[], known: ReadonlySet<string>): Attachment[] {
  const fresh = document.filter(({ name }) => !known.has(name.toLowerCase()));
  return fresh.map((attachment, i) => ({ ...attachment, id: `a${i + 1}` }));
}

function ofItem(segmented: Segmented, item: ItemSegment, embedded: readonly string[]): Attachment[] {
  const prefix = `${item.id}.a`;
  const own = listsOfItem(segmented, item).filter((list) => !isOverview(segmented, item, list));
  const lists = listed(segmented, own, prefix, embedded);
  return lists.length > 0 ? lists : mentioned(segmented, mentionsIn(segmented, item), prefix, embedded);
}

/** What the lists name, once each: the history of a case repeats its papers body by body. */
function listed(
  segmented: Segmented,
  lists: readonly AttachmentList[],
  prefix: string,
  embedded: readonly string[],
): Attachment[] {
  const entries = lists.flatMap(({ label, entries: printed }) => {
    const found = withLeadingReferences(
      segmented,
      printed.flatMap((entry) => withSpan(segmented, entry)),
    );
    return label.start === label.end ? found.map((each) => unnumbered(segmented, each)) : found;
  });
  const printed = ({ entry: { name, number, reference } }: Listed) =>
    [number, ...[name, reference].map((part) => part && sliceOf(segmented.layout.text, part))].join('\t').toLowerCase();
  const keys = entries.map(printed);
  const once = entries.filter((_, i) => keys.indexOf(keys[i] ?? '') === i);
  return once.map(({ entry, span }, i) => attachmentOf(segmented, entry, span, `${prefix}${i + 1}`, embedded));
}

/** `Bilagsliste` behind the last item: it names other items, with their papers below them once more. */
function isOverview({ items, layout }: Segmented, item: ItemSegment, { entries }: AttachmentList): boolean {
  const others = items.filter((other) => other !== item).map(({ title }) => sliceOf(layout.text, title));
  const named = others.filter((title) => entries.some((entry) => sliceOf(layout.text, entry).endsWith(title)));
  return named.length >= t.overviewItems;
}

interface Listed {
  readonly entry: AttachmentEntry;
  readonly span: Span;
}

/** `Bilag 2.1: Kort`, with no label above: the word and its number are the label of the name. */
function unnumbered({ layout, folded, lexicon }: Segmented, listed: Listed): Listed {
  const { name } = listed.entry;
  const noun = startsWithPhrase(attachmentMatchers(lexicon).nouns, folded.slice(name.start, name.end));
  const number = noun ? enclosureNumber(layout.text.slice(name.start + noun.end, name.end)) : null;
  if (!noun || !number) return listed;
  const start = name.start + noun.end + number.length;
  return { ...listed, entry: { ...listed.entry, name: { start, end: name.end } } };
}

/** `612-3 Map`, `1108-17 Replies`: if every entry opens with a different number of this form, it is the document's. */
function withLeadingReferences({ layout }: Segmented, entries: readonly Listed[]): readonly Listed[] {
  const numbers = entries.map(({ entry }) =>
    entry.reference
      ? undefined
      : /^(?!(?:19|20)\d\d\D)\d{2,8}[/-]\d{1,6}(?= \p{Lu})/u.exec(sliceOf(layout.text, entry.name))?.[0],
  );
  if (numbers.includes(undefined) || new Set(numbers).size < 2) return entries;
  return entries.map(({ entry, span }, i) => {
    const reference = { start: entry.name.start, end: entry.name.start + (numbers[i]?.length ?? 0) };
    return {
      span,
      entry: { ...entry, reference, name: { start: reference.end + 1, end: entry.name.end }, marked: true },
    };
  });
}

function withSpan(segmented: Segmented, span: Span): Listed[] {
  const entry = attachmentEntry(segmented, span);
  return entry ? [{ entry, span }] : [];
}

export function attachmentOf(
  segmented: Segmented,
  entry: AttachmentEntry,
  span: Span,
  id: string,
  embedded: readonly string[],
): Attachment {
  const { layout } = segmented;
  const name = sliceOf(layout.text, entry.name);
  return {
    id,
    number: entry.number,
    name,
    reference: entry.reference ? sliceOf(layout.text, entry.reference) : null,
    caseNumber: entry.caseNumber,
    fileName: fileNameOf(name),
    public: entry.public,
    pages: entry.pages,
    url: urlAt(segmented, span),
    embeddedFile: embedded.find((file) => isSameFile(file, name)) ?? null,
    confidence: entry.marked ? t.listedWithMarks : t.listed,
    evidence: evidenceOf(layout, entry.name, 'attachment-list'),
  };
}

function mentioned(
  segmented: Segmented,
  mentions: readonly Mention[],
  prefix: string,
  embedded: readonly string[],
): Attachment[] {
  const { layout } = segmented;
  const seen = new Set<string>();
  const fresh = mentions.filter(({ name }) => {
    const key = sliceOf(layout.text, name).toLowerCase();
    const isNew = !seen.has(key);
    seen.add(key);
    return isNew;
  });
  return fresh.map(({ name, vague }, i) => {
    const printed = sliceOf(layout.text, name);
    return {
      id: `${prefix}${i + 1}`,
      number: null,
      name: printed,
      reference: null,
      caseNumber: null,
      fileName: fileNameOf(printed),
      public: null,
      pages: null,
      url: urlAt(segmented, name),
      embeddedFile: embedded.find((file) => isSameFile(file, printed)) ?? null,
      confidence: vague ? t.pointed : t.named,
      evidence: evidenceOf(layout, name, vague ? 'attachment-pointer' : 'attachment-sentence'),
    };
  });
}

function isSameFile(file: string, name: string): boolean {
  const bare = (text: string) =>
    text
      .toLowerCase()
      .replace(/\.[a-z\d]{2,5}$/u, '')
      .replaceAll(/[\s_-]{1,5}/gu, ' ')
      .trim();
  return bare(file) === bare(name);
}

/** The link annotation that lies over the printed name. */
function urlAt({ layout }: Segmented, span: Span): string | null {
  for (const line of linesIn(layout, span)) {
    const [x, y, width, height] = line.box;
    const page = layout.pages.find((candidate) => candidate.number === line.page);
    const link = page?.links.find(({ box: [left, top, wide, high] }) => {
      const across = Math.min(x + width, left + wide) - Math.max(x, left);
      const down = Math.min(y + height, top + high) - Math.max(y, top);
      return across > 0.5 * Math.min(width, wide) && down > 0.5 * Math.min(height, high);
    });
    if (link) return link.url;
  }
  return null;
}
