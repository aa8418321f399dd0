// Defines annotations: spans of the canonical text with a role. Every source of facts gives these.

import type { IssueCode } from '#schemas/codes.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { AmountKind, AttendanceRole, AttendanceStatus, DecisionKind, Outcome, Vote } from '#schemas/record.ts';
import type { Topic } from '#schemas/topic.ts';
import type { NameSpan } from '../languages/names/names.ts';
import type { BallotOption } from '../languages/word-lists/vote-words.ts';
import type { Span } from '../text/span.ts';
import type { Proposal } from './proposal.ts';

/** In order of precedence. */
export const annotationSources = ['correction', 'metadata', 'model', 'profile', 'tagger', 'rules'] as const;
export type Source = (typeof annotationSources)[number];

export const meetingFields = ['organization', 'body', 'number', 'date', 'startTime', 'endTime', 'location'] as const;
export type MeetingField = (typeof meetingFields)[number];

export const countedOptions = ['yes', 'no', 'abstain'] as const;
export const voteParts = [...countedOptions, 'mover', 'seconder'] as const;
export type VotePart = (typeof voteParts)[number];

export interface SourcedSpan extends Span {
  readonly source: Source;
  /** 0..1, before calibration. */
  readonly confidence: number;
}

interface Claim extends SourcedSpan {
  /** If given, only these annotations are overruled, instead of all of lower sources that overlap. */
  readonly replaces?: readonly Annotation[] | undefined;
  /** Is listed after the annotations before it, instead of by its position in the text. */
  readonly inOrder?: boolean | undefined;
  /** The constraints that added, changed or dropped it, in the order of their application. */
  readonly constraints?: readonly string[] | undefined;
  /** The warning to give because no reading agrees with the rest of the document. */
  readonly contradiction?: { readonly code: IssueCode; readonly message: string } | undefined;
}

interface FactClaim extends Claim {
  /** The rule that its evidence names, if that says more than the source and the role. */
  readonly rule?: string | undefined;
  /** Where the fact is printed, if that is not just the span. */
  readonly passages?: readonly Span[] | undefined;
  /** Typed or supplied by a person. */
  readonly values?: FactValues | undefined;
  /** The fields that this person has given or accepted. */
  readonly confirms?: readonly string[] | undefined;
  /** The number of the correction that states it. */
  readonly correction?: number | undefined;
  /** An earlier annotation of the same fact, in which only `values` change. */
  readonly amends?: FactAnnotation | undefined;
  /** The values only confirm the fact, so it counts as corrected only if they differ. */
  readonly isReviewed?: boolean | undefined;
}

interface ItemClaim extends FactClaim {
  /** An offset in the item that the fact belongs to; null for the whole document. By default, its position decides. */
  readonly under?: number | null | undefined;
}

/** The span is the title. */
export interface HeadingAnnotation extends FactClaim {
  readonly role: 'heading';
  /** Where the heading starts, including its keyword and number. */
  readonly from: number;
  /** Where it ends, if that is not with the title. */
  readonly to?: number | undefined;
  readonly number: Span | null;
  /** The number in the sequence of the items, where OCR has misread it. */
  readonly correctedNumber?: string | undefined;
  readonly level: number;
  /** The title in the agenda, if the heading is only a number. The span is then the heading. */
  readonly title?: Span | undefined;
  /** The start of the lines above the heading that belong to it. */
  readonly lead?: number | undefined;
  /** Where its text starts, if the title is a sentence of that text. */
  readonly textStart?: number | undefined;
  /** The text of an item that only wraps a decision printed before or after the other items. */
  readonly body?: Span | undefined;
  /** It is an entry of the table of contents or the bookmarks. If no heading is printed, the span is in the contents. */
  readonly isListed?: boolean | undefined;
  /** It is an entry of a consent list, which the motion on that list decides. */
  readonly isConsentEntry?: boolean;
  /** All headings of its source before items were divided into their matters. What they close stays closed. */
  readonly undivided?: readonly HeadingAnnotation[];
}

export interface DecisionAnnotation extends ItemClaim {
  readonly role: 'decision';
  /** A language model or a reviewer states it. For any other source, only `decided` sets it, from `proposal`. */
  readonly outcome?: Outcome | undefined;
  /** A language model states it, or the order of the motions shows a step. By default, it is read from the finished item. */
  readonly kind?: DecisionKind | undefined;
  /** Only a language model states it. The record has it if the decision is business. */
  readonly topic?: Topic | undefined;
  readonly proposal?: Proposal | undefined;
  /** The other proposals of its row, which have the same outcome. */
  readonly joined?: readonly Proposal[] | undefined;
  /** The row of the outcome table that applied, which `--explain` shows. */
  readonly reason?: string | undefined;
  /** Its proposal has the votes and result words that stand, and not just those that its reader saw. */
  readonly isLinked?: boolean | undefined;
  /** For an entry of a consent list: the motion on that list, from which it has its outcome. */
  readonly motion?: Span;
  /** The words that state this outcome, and the decision's number. By default, they are looked for in its text. */
  readonly outcomeWords?: Span | undefined;
  readonly number?: Span | undefined;
  /** The recommendation or motion that it decides on, within its item. Searched for if omitted; empty if there is none. */
  readonly operative?: readonly Span[];
  /** The words of the motion whose result it gives, if it does not repeat them. */
  readonly motionWords?: Span | undefined;
  /** Its sums of money, within its item. `payee` is null if the source finds none, and omitted if it was not asked. */
  readonly amounts?: readonly (Span & { readonly kind: AmountKind; readonly payee?: Span | null })[];
  /** The vote on its own motion, and those on the other motions of its item. */
  readonly vote?: Span | undefined;
  readonly otherVotes?: readonly Span[] | undefined;
  /** Who put its motion, if its item has several. */
  readonly movers?: Movers | undefined;
  /** It is a verdict on points of a recommendation, or on one of several matters. The votes in this text are its own. */
  readonly answer?: Span | undefined;
  /** The verdicts that its row joins, each with its points. A reviewer can divide it between them. */
  readonly verdicts?: readonly (Span & { readonly points: readonly Span[] })[] | undefined;
  /** Whether the model of verdicts is unsure of it. By default, `validation/doubts` judges that. */
  readonly doubtful?: boolean | undefined;
  /** Equal to that of its vote. Without it, the nearest vote is taken. */
  readonly link?: number | undefined;
}

export interface Movers {
  readonly mover: Span;
  readonly seconder?: Span;
}

/** Whatever is omitted is parsed from the text. */
export interface VoteAnnotation extends ItemClaim {
  readonly role: 'vote';
  readonly parts?: Readonly<Partial<Record<VotePart, Span>>>;
  readonly result?: Vote['result'];
  readonly ballots?: readonly NamedVote[] | undefined;
  /** The values that the rest of the document decides, in place of the parsed ones; null where it contradicts them. */
  readonly settled?: Partial<Pick<Vote, 'counts' | 'result' | 'majority' | 'reconciliation'>> | undefined;
  /** An offset in each other item that it decides, if a language model names them. By default, the motion's words decide. */
  readonly appliesTo?: readonly number[] | undefined;
  readonly motion?: readonly Span[] | undefined;
  readonly link?: number | undefined;
}

/** The span is the name, or the whole entry. */
export interface AttendeeAnnotation extends FactClaim {
  readonly role: 'attendee';
  readonly status: AttendanceStatus;
  readonly office: AttendanceRole;
  /** The entry in its list, which may print the party or organisation far from the name. Searched for if omitted. */
  readonly entry?: NameSpan | undefined;
  /** The name of the absent person whom this one replaces. */
  readonly substituteFor?: Span | undefined;
  /** The name of the person who holds this one's proxy. Only a language model states it. */
  readonly proxyHolder?: Span | undefined;
}

/** The span is the name. */
export interface AttachmentAnnotation extends ItemClaim {
  readonly role: 'attachment';
  /** By default, its line is read by itself. */
  readonly entry?: AttachmentEntry | undefined;
}

/** A row of a list, which may have several lines, as it reads among the others. */
export interface AttachmentEntry extends Span {
  readonly number: string | null;
  /** In several parts if it wraps beside other cells. */
  readonly name: readonly Span[];
  readonly reference: string | null;
  readonly caseNumber: string | null;
  readonly public: boolean | null;
  readonly pages: number | null;
  /** The number of the item that a closing list gives. */
  readonly item: string | null;
  /** True where the entry shows by number, file name or access word that it is one. */
  readonly marked: boolean;
}

export interface FieldAnnotation extends FactClaim {
  readonly role: MeetingField;
  /** A date or time, where the whole document has settled its century, the order of day and month, or am and pm. */
  readonly settled?: { readonly value: string; readonly isAmbiguous?: boolean; readonly isYearInferred?: boolean };
}

export const closedScopes = ['item', 'following', 'document'] as const;

/** Wording that closes business to the public. No annotation opens any. */
export interface ClosedAnnotation extends Claim {
  readonly role: 'closed';
  readonly scope: (typeof closedScopes)[number];
}

export type FactAnnotation =
  HeadingAnnotation | DecisionAnnotation | VoteAnnotation | AttendeeAnnotation | AttachmentAnnotation | FieldAnnotation;

export type Role = FactAnnotation['role'];
export type AnnotationOf<R extends Role> = FactAnnotation & { readonly role: R };

/** Removes what lower-ranking sources found in the span in one role. */
interface Rejection extends Claim {
  readonly role: 'not-fact';
  readonly rejects: Role;
}

export type Annotation = FactAnnotation | ClosedAnnotation | Rejection;

/** States that a source's annotations in one role are all there are. */
export function rejectOthers(rejects: Role, source: Source): Annotation {
  return { role: 'not-fact', rejects, source, confidence: 1, start: 0, end: Number.MAX_SAFE_INTEGER };
}

export const isFact = (each: Annotation): each is FactAnnotation => each.role !== 'not-fact' && each.role !== 'closed';

/** Removes one annotation, and none that overlaps it. */
export function reject(annotation: FactAnnotation, source: Source): Annotation {
  return { ...rejectOthers(annotation.role, source), replaces: [annotation] };
}

/** Repeats an annotation in the name of another source. The fact stays as it is. */
export function restated<A extends FactAnnotation>(annotation: A, source: Source): A {
  return {
    ...annotation,
    source,
    amends: annotation,
    values: {},
    confirms: undefined,
    replaces: undefined,
    inOrder: false,
    isReviewed: true,
  };
}

/** The name that evidence gives as its rule, such as `profile-decision`. */
export function ruleOf({ rule, source, role }: FactAnnotation): string {
  return rule ?? `${source}-${role}`;
}

/** Where a fact is printed. */
export function passagesOf(annotation: FactAnnotation): readonly Span[] {
  return annotation.passages ?? [annotation];
}

/** The annotation that located a fact, before any values were typed. */
export function originalOf<A extends FactAnnotation>(annotation: A): A {
  const isAlike = (other: FactAnnotation | undefined): other is A => other?.role === annotation.role;
  return isAlike(annotation.amends) ? originalOf(annotation.amends) : annotation;
}

export interface Voter {
  /** The voter's name, or the letter of a whole party. */
  readonly name: Span;
  readonly party: string | null;
  /** How many people it counts as: one, an unknown number for a party, or one if the name is a person's. */
  readonly heads: 'one' | 'unknown' | 'one-if-known';
}

export interface NamedVote extends Voter {
  readonly option: BallotOption;
  /** The wording does not show that it is a voter's name, so the attendance has to confirm it. */
  readonly isDoubtful?: boolean;
  /** A language model has said where the name starts and ends. */
  readonly isWhole?: boolean;
}
