// The last stage: stores the record and its canonical text.

import type { MinutesRecord } from '../../schemas/record.ts';
import { versionWith } from '../records/versions.ts';
import { writeRecord } from '../records/write.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

/** A record with its canonical text, as the extractors make them. */
export interface Extracted {
  readonly record: MinutesRecord;
  readonly text: string;
}

export interface Emitted extends Extracted {
  /** The record as it is written. */
  readonly json: string;
}

export const emit: Stage<Carried<Extracted>, Emitted> = {
  ...labelOf('emit'),
  async run({ content }, { store, build }) {
    const version = versionWith(build.version, content.record.extraction.profile);
    return { ...content, json: await writeRecord(store, version, content.record, content.text) };
  },
};
