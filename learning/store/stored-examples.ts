// Learns a profile from stored documents whose records are taken to be right.

import { hash } from 'node:crypto';
import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { firstOffset, hull, overlapIndex } from '#extractors/annotations/spans.ts';
import { changesAccess, correctionLog } from '#extractors/annotators/corrections/log.ts';
import { attemptsIn } from '#extractors/annotators/model/apply.ts';
import { selectProfile } from '#extractors/annotators/profile/template/selection.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { checkProfile } from '#pipeline/stages/profiles/file.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { findResult } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { type Profile, profileLimits, profileVersion } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { type Example, exampleOf, factsOutside, maxExamples } from '../profile/example.ts';
import { type Learned, learnProfile } from '../profile/learn.ts';

/** A reviewed document counts as so many answers. */
const reviewWeight = 3;

/**
 * Uses the first `maxExamples` ids, and stores nothing. If a profile of the store matches them, the result has its name
 * and lists. Takes seconds of CPU time without yielding.
 */
export async function learnFromStore(store: Store, ids: readonly string[]): Promise<Learned> {
  const examples = await readExamples(store, ids.slice(0, maxExamples).sort());
  const { profiles } = await currentProfiles(store);
  const own = examples
    .map(({ rules }) => selectProfile(rules.segmented.layout, profiles)?.profile)
    .find((profile) => profile?.template);
  const learned = learnProfile(examples, own ?? newProfileFor(examples, profiles));
  return { ...learned, profile: checkProfile(learned.profile, 'The result') };
}

/** Of a document that is not reviewed, only corrected look-alikes and the text that a model has read count. Throws `bad_args` if there is none. */
export async function readExamples(store: Store, ids: readonly string[], signal?: AbortSignal): Promise<Example[]> {
  const examples: Example[] = [];
  for (const id of ids) {
    signal?.throwIfAborted();
    const stored = await findResult(store, id);
    if (stored.type !== 'minutes') continue;
    const { pages, inputs } = await readMeeting(store, id);
    const rules = await extractRuleFacts(pages);
    const { layout } = rules.segmented;
    const isReviewed = stored.review?.status === 'reviewed';
    const unlabelled = isReviewed ? [] : unreadSpans(stored, layout, inputs);
    // A record of an earlier version may have other offsets.
    const isStale = unlabelled.length > 0 && stored.extraction.textSha256 !== hash('sha256', layout.text);
    const record = isStale ? (await extractPages(pages, undefined, undefined, undefined, inputs)).record : stored;
    const evidence = record.items.flatMap(({ decisions }) => decisions.map((decision) => decision.evidence));
    const example = await exampleOf(goldOf(factsOutside(unlabelled, record)), rules, evidence);
    examples.push({ ...example, record, unlabelled, weight: isReviewed ? reviewWeight : 1 });
  }
  if (examples.length === 0)
    throw new MinutebookError(
      'bad_args',
      'No document of this template is reviewed yet. Correct one and mark it as reviewed.',
    );
  return examples.some(({ weight }) => weight === 1) ? examples : examples.map((each) => ({ ...each, weight: 1 }));
}

/** Where look-alikes were added, changed or deleted. */
function lookAlikeAnchors(inputs: readonly DocumentInput[]): Anchor[] {
  return correctionLog(inputs)
    .flatMap(({ batch, undone, changes }) => (batch && !undone ? changes : []))
    .flatMap((change) => ('anchors' in change && !changesAccess(change) ? change.anchors : []));
}

/** The runs of blocks that have no corrected look-alike, and were not read by the model whose answer the record has. */
function unreadSpans({ extraction, items }: MinutesRecord, layout: Layout, inputs: readonly DocumentInput[]): Span[] {
  const answered = attemptsIn(inputs)
    .flatMap((attempt) => (attempt.type === 'answer' ? attempt.parts : []))
    .flatMap(({ request, runs }) => (extraction.model?.requests.includes(request) ? runs.flat() : []))
    .flatMap((anchor) => (anchor && resolveAnchor(layout, anchor)) ?? []);
  const corrected = lookAlikeAnchors(inputs).flatMap((anchor) => resolveAnchor(layout, anchor) ?? []);
  // A fact counts only together with the heading of its item.
  const headings = corrected.flatMap(
    ({ start }) => items.findLast(({ evidence }) => firstOffset(evidence) <= start)?.evidence ?? [],
  );
  const readAt = overlapIndex([...answered, ...corrected, ...headings]);
  let run = 0;
  const runs = Map.groupBy(layout.blocks, (block) => {
    if (readAt(block).length === 0) return run;
    run += 1;
    return null;
  });
  runs.delete(null);
  return Array.from(runs.values(), hull);
}

/** A profile without a template serves the whole store, so its lists are copied and it is not replaced. */
export function newProfileFor(examples: readonly Example[], profiles: readonly Profile[]): Profile {
  const { meeting, file = '' } = examples[0]?.gold ?? {};
  const name = unusedName([meeting?.organization, meeting?.body].filter(Boolean).join(', ') || file, profiles);
  return { formatVersion: profileVersion, ...profiles.find(({ template }) => !template), name };
}

export function unusedName(title: string, profiles: readonly Profile[]): string {
  const stem = title
    .normalize('NFC')
    .slice(0, profileLimits.nameLength - ' (999)'.length)
    .trim();
  let name = stem;
  for (let number = 2; profiles.some((profile) => profile.name === name); number++) name = `${stem} (${number})`;
  return name;
}
