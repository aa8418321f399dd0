// Gives what a request needs of a stored meeting, without extracting it again if its record is up to date.
import { hash } from 'node:crypto';
import type { Segmented } from '../../extractors/segment/model.ts';
import { withUnheadedDecisions } from '../../extractors/sources/rules/decisions/unheaded-decisions.ts';
import { headerOf } from '../../extractors/sources/rules/meeting/meeting.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { describeBuild } from '../config/build.ts';
import type { StoredMeeting } from '../inputs/meeting-pages.ts';
import { optionsOfVersion } from '../inputs/stored-options.ts';
import { currentProfiles } from '../profiles/repository.ts';
import { documentState, readRecord } from '../records/repository.ts';
import { extractPages, segmentPages } from '../run/extract-pages.ts';
import { stageLabels } from '../stages/versions.ts';
import type { Store } from '../store/store.ts';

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
