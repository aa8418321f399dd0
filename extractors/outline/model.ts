// The segmented document: head, chain of items with their sections, tail, over the laid-out text.
import type { DocumentKind, SectionRole } from '#schemas/record.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import type { Block, Layout } from '../layout/model.ts';
import type { Span } from '../text/span.ts';

export interface SectionSegment {
  readonly role: SectionRole;
  /** The printed label, null for text before the first label. */
  readonly heading: Span | null;
  /** The text under the label (may be empty). Starts behind a run-in label: "Beslutning: Godkendt." */
  readonly body: Span;
  /** Its label is known only because the template repeats it. Nothing in it is part of the decision above. */
  readonly isRepeated?: boolean;
}

export interface ItemSegment {
  /** `i1`… in printed order. */
  readonly id: string;
  readonly number: string | null;
  /** The number as printed, if any. */
  readonly numberSpan: Span | null;
  readonly title: Span;
  /** The whole heading with item word, number and title. */
  readonly heading: Span;
  readonly level: number;
  readonly parent: string | null;
  /** From the end of the heading to the next heading (a sub-item's heading included): own text only. */
  readonly body: Span;
  readonly sections: SectionSegment[];
  readonly confidence: number;
  /** It is an entry of the document's table of contents or bookmarks. */
  readonly isListed?: boolean | undefined;
}

export interface Segmented {
  readonly layout: Layout;
  /** The canonical text folded and with OCR errors corrected; it has the same offsets. */
  readonly folded: string;
  /** The knowledge used: of the document's language, or a stand-in where that is `und`. */
  readonly lexicon: Lexicon;
  /** BCP 47, `und` where the text is of no language we know. */
  readonly language: string;
  readonly kind: DocumentKind;
  /** From the start to the first item: title, header block, attendance. */
  readonly head: Span;
  /** Blocks of contents lists and of an agenda printed before the minutes: not the meeting's text. */
  readonly announced: readonly Block[];
  readonly items: readonly ItemSegment[];
  /** 0..1: the lead of the chosen outline; 0 if the runner-up is as good. Absent if the rules did not choose it. */
  readonly outlineMargin?: number;
  /** Titles of further meetings in the same document; the record's meeting is the first. */
  readonly furtherHeads: readonly Block[];
  /** The offset at which other documents are appended to the minutes, or else the end of the body. */
  readonly appendedFrom?: number;
  /** Behind the last item: closing sentence, signatures, certificates. */
  readonly tail: Span;
  /** Set by the rules if the document has one item, and that is decided. */
  readonly extract?: Extract;
  /** Set by the rules if its items are the entries of a list without titles. Words such as "Resolved:" may introduce them all. */
  readonly bareList?: { readonly isIntroduced: boolean; readonly date: Span | undefined };
  /** A person has said that the document is minutes, whatever it calls itself. */
  readonly isSaidMinutes?: boolean;
}

interface Extract {
  /** The paragraph that opens its decision. */
  readonly label: Span;
  /** The meeting that this label names, if it does. */
  readonly head: (Span & { readonly body: Span | null }) | undefined;
  /** The offset from which the rest of the text is a page footer or stands in the margins. */
  readonly footer: number;
}

/** What the segmentation rules read. */
export type SourceText = Pick<Segmented, 'layout' | 'folded' | 'lexicon'>;
