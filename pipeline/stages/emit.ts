// The last stage: stores the record and the canonical text of each meeting, and then the manifest.
import type { Minutes } from '#extractors/validation/record-build.ts';
import { linkMeeting } from '#pipeline/store/records/history.ts';
import { type Manifest, writeManifest } from '#pipeline/store/records/manifest.ts';
import type { Summary } from '#pipeline/store/records/summary.ts';
import { versionWith, withInputs } from '#pipeline/store/records/versions.ts';
import { writeRecord } from '#pipeline/store/records/write.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { Carried, Context, Stage } from './stage.ts';

export interface Extracted {
  readonly manifest: Manifest;
  /** At least one, in printed order. */
  readonly meetings: readonly Minutes[];
  /** Of the meetings that follow these and are stored already. */
  readonly stored?: readonly Summary[] | undefined;
}

interface EmittedMeeting extends Minutes {
  /** The record as it is written. */
  readonly json: string;
}

export interface Emitted extends Extracted {
  readonly meetings: readonly EmittedMeeting[];
}

export const emit: Stage<Carried<Extracted>, Emitted> = {
  ...labelOf('emit'),
  async run({ original, content }, context) {
    const meetings: EmittedMeeting[] = [];
    for (const minutes of content.meetings)
      meetings.push({ ...minutes, json: await emitMeeting(minutes, content.manifest, context) });
    await writeManifest(context.store, original.sha256, context.build.version, content.manifest);
    return { ...content, meetings };
  },
};

/** Stores one meeting and returns its JSON. It is not current until a stored manifest lists it. */
export async function emitMeeting(
  { record, text }: Minutes,
  manifest: Manifest,
  { store, build }: Context,
): Promise<string> {
  const { id, file, extraction } = record;
  // Removing the file during the extraction erases the link by which this record would be discarded.
  if (id !== file.sha256) await linkMeeting(store, file.sha256, id);
  const digest = manifest.meetings.find((meeting) => meeting.id === id)?.digest;
  return writeRecord(store, withInputs(versionWith(build.version, extraction.profile), digest), record, text);
}
