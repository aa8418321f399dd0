// Annotates a document with a profile: first the headings, then the facts under them.

import type { AnnotationOf, Role } from '#extractors/annotations/annotation.ts';
import {
  type Annotation,
  type FactAnnotation,
  meetingFields,
  originalOf,
  rejectOthers,
  ruleOf,
} from '#extractors/annotations/annotation.ts';
import { merge, ruleAnnotations } from '#extractors/annotations/merge.ts';
import { disjoint } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { learnedIn, type Profile } from '#schemas/learning/profile.ts';
import { withSource } from '../contribution.ts';
import { reread } from '../reread.ts';
import { withTagged } from '../tagger.ts';
import { disagreement } from './disagreement.ts';
import { listedAttendees, listedFields, withLabelled, withListedHeadings, withListedOutcomes } from './edits.ts';
import { type Adapted, adaptedAnnotations } from './residual/annotate.ts';
import { keepingRoles } from './roles.ts';
import { withVocabulary } from './vocabulary.ts';

const source = 'profile';

interface Tagged {
  readonly rules: Annotated;
  readonly ownRules?: Annotated;
  readonly tagged: readonly Annotation[];
  /** The tagger's candidates under the profile's weights. */
  readonly adapted?: readonly Candidate[] | undefined;
}

/** Pure. */
export function withProfile(found: Tagged, profile: Profile): Annotated {
  const plain = assemble(withTagged(found.ownRules ?? found.rules, found.tagged));
  const rules = withVocabulary(found.rules, profile);
  const lower = rules === found.rules ? plain : keepingClosed(withTagged(rules, found.tagged), plain);
  const adapted = adaptedAnnotations(found.rules, found.adapted, profile);
  const headings = headingAnnotations(lower, profile, adapted);
  const draft = assemble(reread(lower.segmented, withSource(lower.input, source, headings)));
  // The month names of a profile give a date that the tagger may have rejected.
  const isNewDate = rules.reading.context.meetingDate !== found.rules.reading.context.meetingDate;
  const dates = isNewDate ? ruleAnnotations(rules.annotations, 'date').map(asOwn) : [];
  const annotated = withSource(draft.input, source, factAnnotations(draft, profile, adapted, dates));
  const score = learnedIn(profile)?.score ?? null;
  const notes = { ...annotated.notes, profile: { disagreement: disagreement(plain, assemble(annotated)), score } };
  return { ...annotated, notes };
}

/** What is closed without the profile's words stays closed with them. */
function keepingClosed(input: Annotated, plain: Draft): Draft {
  const { annotations, notes } = withSource(plain.input, source, []);
  const attachments = annotations.filter((each) => each.source === source && each.role === 'attachment');
  return assemble({
    ...input,
    annotations: [...input.annotations, ...attachments],
    notes: { ...input.notes, ...(notes.earlier && { earlier: { ...notes.earlier, below: 'tagger' } }) },
  });
}

function asOwn<A extends FactAnnotation>(lower: A): A {
  return { ...lower, source, rule: ruleOf(originalOf(lower)), inOrder: false };
}

function standing<R extends Role>({ annotations }: Annotated, role: R): AnnotationOf<R>[] {
  return merge(annotations, role).map(asOwn);
}

function headingAnnotations({ segmented, input }: Draft, profile: Profile, adapted: Adapted): Annotation[] {
  const found = adapted('heading') ?? standing(input, 'heading');
  return [rejectOthers('heading', source), ...withListedHeadings(found, segmented, profile)];
}

/** A group without a model keeps the facts of the draft. */
function factAnnotations(draft: Draft, profile: Profile, adapted: Adapted, dates: readonly Annotation[]): Annotation[] {
  const { segmented, input } = draft;
  const { labels = {} } = profile;
  const ruled = <R extends Role>(role: R) => ruleAnnotations(input.annotations, role).map(asOwn);
  // The resolutions that an agenda prints are drafts.
  const decided: Adapted = (role) => (draft.kind === 'agenda' ? undefined : adapted(role));
  const attendees = keepingRoles(adapted('attendee') ?? standing(input, 'attendee'), draft, profile);
  const attachments = adapted('attachment') ?? standing(input, 'attachment');
  const found = decided('decision') ?? standing(input, 'decision');
  const labelled = withLabelled(found, ruled('decision'), labels.decision, segmented);
  const decisions = withListedOutcomes(labelled, segmented, profile);
  const votes = decided('vote') ?? standing(input, 'vote');
  const stated = [...dates, ...listedFields(segmented, profile)];
  const fields = meetingFields.flatMap((role): Annotation[] => {
    const own = stated.some((each) => each.role === role) ? undefined : adapted(role);
    return own ? [rejectOthers(role, source), ...own] : [];
  });
  const listLabels = [labels.present, labels.absent, labels.excused].flatMap((list) => list ?? []);
  return [
    ...(['attendee', 'decision', 'vote', 'attachment'] as const).map((role) => rejectOthers(role, source)),
    ...fields,
    ...stated,
    ...listedAttendees(draft, profile),
    ...withLabelled(attendees, ruled('attendee'), listLabels, segmented),
    ...decisions,
    ...votes,
    ...disjoint(withLabelled(attachments, ruled('attachment'), labels.attachments, segmented)),
  ];
}
