// Learns a profile from stored documents whose records are taken to be right.
import { selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import { goldOf } from '../../pipeline/corrections/gold.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import { readMeeting } from '../../pipeline/inputs/meeting-pages.ts';
import { checkProfile } from '../../pipeline/profiles/file.ts';
import { currentProfiles } from '../../pipeline/profiles/repository.ts';
import { findResult } from '../../pipeline/records/repository.ts';
import { extractRuleFacts } from '../../pipeline/run/extract-pages.ts';
import type { Store } from '../../pipeline/store/store.ts';
import { type Profile, profileLimits, profileVersion } from '../../schemas/profile.ts';
import { type Example, exampleOf, maxExamples } from '../learning/example.ts';
import { type Learned, learnProfile } from '../learning/learn.ts';

/**
 * Uses the first `maxExamples` ids, and stores nothing. If a profile of the store matches them, the result has its name
 * and lists. Takes seconds of CPU time without yielding.
 */
export async function learnFromStore(store: Store, ids: readonly string[]): Promise<Learned> {
  const examples: Example[] = [];
  for (const id of ids.slice(0, maxExamples).sort()) {
    const record = await findResult(store, id);
    if (record.type === 'minutes')
      examples.push(await exampleOf(goldOf(record), await extractRuleFacts((await readMeeting(store, id)).pages)));
  }
  if (examples.length === 0)
    throw new MinutebookError(
      'bad_args',
      'No document of this template is reviewed yet. Correct one and mark it as reviewed.',
    );
  const learned = learnProfile(examples, startingPoint(examples, (await currentProfiles(store)).profiles));
  return { ...learned, profile: checkProfile(learned.profile, 'The result') };
}

/** A profile without a template serves the whole store, so its lists are copied and it is not replaced. */
function startingPoint(examples: readonly Example[], profiles: readonly Profile[]): Profile {
  const matches = examples.flatMap(({ rules }) => selectProfile(rules.segmented.layout, profiles)?.profile ?? []);
  const own = matches.find(({ template }) => template !== undefined);
  if (own) return own;
  const { meeting, file = '' } = examples[0]?.gold ?? {};
  const title = [meeting?.organization, meeting?.body].filter(Boolean).join(', ') || file;
  const stem = title.slice(0, profileLimits.nameLength - ' (999)'.length).trim();
  let name = stem;
  for (let number = 2; profiles.some((profile) => profile.name === name); number++) name = `${stem} (${number})`;
  return { formatVersion: profileVersion, ...matches[0], name };
}
