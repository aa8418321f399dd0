// Converts a document to the passages that search engines index.
import { hash } from 'node:crypto';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { Item, MinutesRecord, Section, SectionRole } from '#schemas/record.ts';
import { exportLimits } from '../limits.ts';
import { withoutDecisions } from '../search/decision-fields.ts';
import {
  type FeedMeeting,
  type FileFields,
  fileFields,
  type MeetingFields,
  meetingFields,
  type OutcomeFields,
  outcomeFields,
  searchId,
} from '../search/item-document.ts';
import { type SiteLinks, siteLinks } from '../search/site-links.ts';
import { passageSpans } from './cuts.ts';
import type { Run } from './parts.ts';
import { type Place, placeFinder } from './places.ts';
import { runsOf, type Source } from './runs.ts';

/** The fields of an item are null or empty for text outside the items. */
export interface PassageDocument extends MeetingFields, OutcomeFields, FileFields, SiteLinks, Place {
  /** `<document>_i3_p2` within an item, and `<document>_p2` outside. */
  readonly id: string;
  readonly document: string;
  readonly item: string | null;
  /** From 1, in the order of the document. */
  readonly position: number;
  /** A digest of all the exported passages of the document. Those with another one are out of date. */
  readonly revision: string;
  readonly paper: boolean;
  readonly number: string | null;
  readonly title: string | null;
  /** The titles of the parent items and of the item, and the section's heading if the passage lies in one section. */
  readonly headings: readonly string[];
  readonly roles: readonly SectionRole[];
  readonly classification: Item['classification'];
  readonly public: boolean | null;
  readonly caseNumber: string | null;
  readonly text: string;
}

/** 80 bits, so that no two revisions in an index collide. */
const revisionDigits = 20;

export function passageDocuments(source: Source, linked?: FeedMeeting): PassageDocument[] {
  const { shown: record } = source;
  const placeOf = placeFinder(source);
  const counts = new Map<string, number>();
  const passages = runsOf(source).flatMap((run) => {
    const { item } = run;
    const owner = item ? searchId(record.id, item.id) : record.id;
    return piecesOf(run, record.language).map(({ text, spans, sections }) => {
      counts.set(owner, (counts.get(owner) ?? 0) + 1);
      const heading = sections.length === 1 ? sections[0]?.heading : null;
      const place = placeOf(spans, item);
      return {
        id: `${owner}_p${counts.get(owner)}`,
        document: record.id,
        item: item?.id ?? null,
        ...meetingFields(record, linked),
        paper: isPaperKind(record.documentKind),
        number: item?.number ?? null,
        title: item ? shortened(item.title) : null,
        headings: [...titlesOf(record, item), heading ?? '']
          .filter((each) => each !== '')
          .slice(-exportLimits.passageHeadings.count)
          .map(shortened),
        roles: [...new Set(sections.map(({ role }) => role))],
        classification: item?.classification ?? null,
        public: item?.public ?? null,
        caseNumber: item?.caseNumber ?? null,
        ...(item ? outcomeFields(record, item, linked) : { outcomes: [], ...withoutDecisions, results: [] }),
        text,
        ...place,
        ...siteLinks(linked?.site, record, item?.id, place.pageStart),
        ...fileFields(record),
      };
    });
  });
  // A passage that is all masked keeps its number, so that the ids after it stay.
  const readable = passages.filter(({ text }) => /[\p{L}\p{N}]/u.test(text));
  const revision = hash('sha256', JSON.stringify(readable)).slice(0, revisionDigits);
  return readable.map((passage, index) => ({ ...passage, position: index + 1, revision }));
}

/** Cuts between words if it can. The whole heading is in the text of the passages. */
function shortened(heading: string): string {
  const { characters } = exportLimits.passageHeadings;
  if (heading.length <= characters) return heading;
  return `${heading.slice(0, characters).replace(/\s\S{0,40}$|[\uD800-\uDBFF]?[\s\S]$/, '')}…`;
}

function titlesOf(record: MinutesRecord, item: Item | null | undefined): string[] {
  if (!item) return [];
  const parent = record.items.find(({ id, order }) => id === item.parent && order < item.order);
  return [...titlesOf(record, parent), item.title];
}

interface Piece {
  readonly text: string;
  /** In the canonical text. */
  readonly spans: readonly Span[];
  readonly sections: readonly Section[];
}

function piecesOf({ parts }: Run, language: string): Piece[] {
  let text = '';
  const placed = parts.map((part) => {
    const start = text.length;
    text += part.text;
    return { part, start, end: text.length };
  });
  const sectionStarts = placed.filter(({ part }, index) => part.section !== parts[index - 1]?.section);
  return passageSpans(
    text,
    sectionStarts.map(({ start }) => start),
    language,
  ).map((span) => {
    const within = placed.filter((each) => each.end > each.start && overlaps(each, span));
    const spans = within.flatMap(({ part, start, end }) => {
      if (part.start === undefined) return [];
      const shift = part.start - start;
      return { start: Math.max(start, span.start) + shift, end: Math.min(end, span.end) + shift };
    });
    return {
      text: text.slice(span.start, span.end),
      spans,
      sections: [...new Set(within.flatMap(({ part }) => part.section ?? []))],
    };
  });
}
