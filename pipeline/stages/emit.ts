// The last stage: stores the record and the canonical text of each meeting, and then the manifest.
import type { Minutes } from '../../extractors/record-build.ts';
import { type Manifest, writeManifest } from '../records/manifest.ts';
import { versionWith, withInputs } from '../records/versions.ts';
import { writeRecord } from '../records/write.ts';
import type { Extracted } from './split.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

interface EmittedMeeting extends Minutes {
  /** The record as it is written. */
  readonly json: string;
}

export interface Emitted {
  readonly manifest: Manifest;
  readonly meetings: readonly EmittedMeeting[];
}

export const emit: Stage<Carried<Extracted>, Emitted> = {
  ...labelOf('emit'),
  async run({ original, content }, { store, build }) {
    const { manifest } = content;
    const digests = new Map(manifest.meetings.map(({ id, digest }) => [id, digest]));
    const meetings: EmittedMeeting[] = [];
    for (const { record, text } of content.meetings) {
      const version = withInputs(versionWith(build.version, record.extraction.profile), digests.get(record.id));
      meetings.push({ record, text, json: await writeRecord(store, version, record, text) });
    }
    await writeManifest(store, original.sha256, build.version, manifest);
    return { manifest, meetings };
  },
};
