// Gives what a request needs of a stored meeting, without extracting it again if its record is up to date.
import { hash } from 'node:crypto';
import type { Segmented } from '#extractors/outline/model.ts';
import { withUnheadedDecisions } from '#extractors/rules/decisions/unheaded-decisions.ts';
import { headerOf } from '#extractors/rules/meeting/meeting.ts';
import { extractPages, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { StoredMeeting } from '#pipeline/public/meeting-pages.ts';
import { optionsOfVersion } from '#pipeline/stages/edits/stored-options.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** With the items that the rules add, because long minutes are divided at those too. */
export async function outlineNow({ pages }: StoredMeeting): Promise<Segmented> {
  const segmented = await segmentPages(pages);
  return withUnheadedDecisions(segmented, headerOf(segmented).context);
}

/** A stored record may lack a closure that was just added or that only the tagger finds, or have other offsets. */
export async function recordNow(
  store: Store,
  id: string,
  meeting: StoredMeeting,
  text: string,
): Promise<MinutesRecord> {
  const file = await documentState(store, meeting.fileId);
  const { record: ref, records } = id === file.id ? file : await documentState(store, id);
  const record = (await readRecord(store, ref))?.record;
  const configuration = await optionsOfVersion(store, ref?.version);
  const { version } = describeBuild(stageLabels, configuration);
  const isCurrent = file.records.has(version) && records.get(version)?.key === ref?.key;
  if (isCurrent && configuration.tagger !== false && record?.extraction.textSha256 === hash('sha256', text))
    return record;
  const name = record?.extraction.profile?.name;
  const profiles = (await currentProfiles(store)).profiles.filter((profile) => profile.name === name);
  const offer = { profiles, force: profiles.length > 0 };
  return (await extractPages(meeting.pages, undefined, undefined, offer, meeting.inputs)).record;
}
