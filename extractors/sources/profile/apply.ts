// Extracts a document's facts with a profile: first the headings, then the facts under them.
import type { Profile, ProfileGroup } from '../../../schemas/profile.ts';
import { type Annotation, rejectOthers } from '../../annotations/annotation.ts';
import { assembleFacts } from '../../annotations/assemble.ts';
import { confirmedFacts, confirmedHeadings, disagreement } from '../../annotations/confirmations.ts';
import { withHeadings } from '../../annotations/headings.ts';
import { disjoint, itemSpan } from '../../annotations/spans.ts';
import { extractFacts, type MinutesFacts } from '../../facts/facts.ts';
import type { Segmented } from '../../segment/model.ts';
import { annotateAttachments } from './annotators/attachments.ts';
import { annotateAttendees } from './annotators/attendees.ts';
import { annotateDecisions, withLostVotes } from './annotators/decisions.ts';
import { annotateFields } from './annotators/fields.ts';
import { annotateHeadings } from './annotators/headings.ts';
import { annotateVotes } from './annotators/votes.ts';
import { listedAttendees, listedFields, withLabelled, withListedHeadings, withListedOutcomes } from './edits.ts';
import type { Models } from './models/linear.ts';
import { withVocabulary } from './vocabulary.ts';

/** `rules` are the facts found without the profile. Pure. */
export function applyProfile(rules: MinutesFacts, profile: Profile): MinutesFacts {
  const segmented = outlineWith(withVocabulary(rules.segmented, profile), profile);
  const ruled = segmented === rules.segmented ? rules : extractFacts(segmented);
  const facts = assembleFacts(ruled, [...factAnnotations(ruled, profile), ...closedSpans(rules)]);
  return {
    ...facts,
    profile: { rules, disagreement: disagreement(rules, facts), score: profile.learned?.score ?? null },
  };
}

function modelsFor(group: ProfileGroup, { useRules, learned }: Profile): Models {
  return useRules?.includes(group) ? {} : (learned?.models ?? {});
}

function outlineWith(segmented: Segmented, profile: Profile): Segmented {
  const found = annotateHeadings(segmented, modelsFor('items', profile)) ?? confirmedHeadings(segmented, 'profile');
  return withHeadings(segmented, [
    rejectOthers('heading', 'profile'),
    ...withListedHeadings(found, segmented, profile),
  ]);
}

/** A group without a model keeps the rules' facts. */
function factAnnotations(facts: MinutesFacts, profile: Profile): Annotation[] {
  const { segmented } = facts;
  const { labels = {}, roster = [], attachmentNames = [] } = profile;
  const ruled = confirmedFacts(facts, 'profile');
  const attendees = annotateAttendees(facts, roster, modelsFor('attendance', profile)) ?? ruled.attendees;
  const attachments =
    annotateAttachments(facts, attachmentNames, modelsFor('attachments', profile)) ?? ruled.attachments;
  const found = annotateDecisions(facts, modelsFor('decisions', profile)) ?? ruled.decisions;
  const decisions = withListedOutcomes(
    withLabelled(found, ruled.decisions, labels.decision, segmented),
    segmented,
    profile,
  );
  const votes = annotateVotes(facts, decisions, modelsFor('votes', profile)) ?? ruled.votes;
  // The public view needs a closed attachment in order to withhold its name.
  const listed = [...facts.items, facts].flatMap((each) => each.attachments);
  const closed = ruled.attachments.filter((_, i) => listed[i]?.public === false);
  const listLabels = [labels.present, labels.absent, labels.excused].flatMap((list) => list ?? []);
  return [
    ...(['attendee', 'decision', 'vote', 'attachment'] as const).map((role) => rejectOthers(role, 'profile')),
    ...annotateFields(facts, profile, modelsFor('meeting', profile)),
    ...listedFields(segmented, profile),
    ...listedAttendees(facts, profile),
    ...withLabelled(attendees, ruled.attendees, listLabels, segmented),
    ...withLostVotes(decisions, votes, segmented),
    ...votes,
    ...disjoint([...closed, ...withLabelled(attachments, ruled.attachments, labels.attachments, segmented)]),
  ];
}

/** Text that the rules found closed stays closed, whichever item it ends up in. */
function closedSpans({ segmented, items }: MinutesFacts): Annotation[] {
  return segmented.items
    .filter((_, i) => items[i]?.public === false)
    .map((item) => ({ ...itemSpan(item), role: 'closed', source: 'profile', confidence: 1 }));
}
