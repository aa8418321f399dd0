// Stage: splits a file into its meetings, each of which passes the following stages by itself.

import { isReadFromInk } from '#extractors/annotations/scan-places.ts';
import { lineCorrections } from '#extractors/annotators/corrections/log.ts';
import { metadataIn } from '#extractors/annotators/metadata/state.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import type { Minutes } from '#extractors/validation/record-build.ts';
import { isTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { withStoredPath } from '#pipeline/store/originals/stored-path.ts';
import { linkMeeting } from '#pipeline/store/records/history.ts';
import type { Manifest } from '#pipeline/store/records/manifest.ts';
import { discardIfRemoved } from '#pipeline/store/records/removal.ts';
import { documentState, hasRecord, meetingsOf } from '#pipeline/store/records/repository.ts';
import { type Summary, summarise } from '#pipeline/store/records/summary.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import { statusColumn } from '#schemas/edits/supplied.ts';
import type { PageModel } from '#schemas/pages.ts';
import { withSeenWords } from './earlier/clearances.ts';
import { carryOver } from './edits/carry-over.ts';
import { copyArchiveMasks } from './edits/mask-copies.ts';
import { type PlannedMeeting, planMeetings } from './edits/plan.ts';
import { type Extracted, emit, emitMeeting } from './emit.ts';
import { hasCurrentProfile } from './profiles/assignment.ts';
import { currentProfiles } from './profiles/repository.ts';
import { isWhole } from './read.ts';
import { type Carried, type Context, type Pipeline, pipelineOf, type Stage } from './stage.ts';

interface Split {
  readonly manifest: Manifest;
  /** Those to extract; at least one. */
  readonly meetings: readonly PlannedMeeting[];
  /** False if pages failed or were left out, so that another run may give other records. */
  readonly isReproducible: boolean;
  layoutOf(range: MeetingRange | null): Layout;
}

/** `stages` extract one meeting. They are tried here only if a scan with closed business is read differently. */
export const split = (stages: Pipeline<Carried<Layout>, Carried<Minutes>>): Stage<Carried<Layout>, Carried<Split>> => ({
  ...labelOf('split'),
  async run({ original, content: layout }, context) {
    const { store, configuration, changedOnly, only } = context;
    const isSplit = context.split ?? configuration.split ?? true;
    const detected = isSplit ? findBoundaries(layout) : [];
    const slices = sliceLayouts(layout);
    const plan = (all: readonly DocumentInput[]): PlannedMeeting[] =>
      planMeetings(original.sha256, isOneMeeting(all, layout) ? [] : detected, all, layout);
    const isStored = context.inputs === undefined && context.split === undefined && only === undefined;
    const mayHaveRecord = isStored && (!context.isFirstReading || (await hasRecord(store, original.sha256)));
    if (mayHaveRecord)
      await carryOver(store, original.sha256, context.build.version, {
        isSplit,
        isReflowed: layout.info.typeset?.revised === 'reflowed',
        plan,
        layoutOf: slices,
        scans: new Map(layout.pdfPages.filter(isReadFromInk).map((page) => [page.number, page])),
        async recordOf(meeting, content) {
          const trial = { ...context, meeting, onAnnotated: undefined };
          return (await stages.run({ original, content }, trial, () => undefined)).content.record;
        },
        transcriptionInput: Math.max(layout.info.transcriptionInput ?? 0, layout.info.lineInput ?? 0),
      });
    const hasMasks = isStored && (await copyArchiveMasks(store, original.sha256, original.name, layout));
    const hasNoInputs = context.isFirstReading && !mayHaveRecord && !hasMasks;
    const inputs = context.inputs ?? (hasNoInputs ? [] : asRead(await readInputs(store, original.sha256), layout));
    const planned = plan(inputs);
    const listed = planned.map(({ id, range, digest }) => ({ id, range, digest }));
    const isVolume = planned.length > 1;
    const wanted = planned.find(({ id }) => id === only);
    const content: Split = {
      manifest: { revision: inputs.at(-1)?.number ?? 0, meetings: listed },
      meetings: wanted
        ? [wanted]
        : isVolume && changedOnly
          ? await changedMeetings(original.sha256, planned, context)
          : planned,
      isReproducible: isWhole({ info: layout.info, pages: [...layout.pdfPages] }),
      layoutOf: isVolume ? slices : () => layout,
    };
    return { original: await withStoredPath(store, original, inputs), content };
  },
});

/** A text that an agenda system lists under one day. Its items may quote a calendar of meetings. */
function isOneMeeting(inputs: readonly DocumentInput[], { info }: Layout): boolean {
  const { date, extra } = metadataIn(inputs).fromPath;
  return info.typeset !== undefined && date !== undefined && extra?.[statusColumn] !== undefined;
}

/** A transcription or corrected line that arrived after the pages were read is left, with all later inputs, for the next run. */
function asRead(inputs: DocumentInput[], { info }: Layout): DocumentInput[] {
  const line = lineCorrections(inputs).numbers.find((number) => number > (info.lineInput ?? 0));
  const newer = inputs.findIndex(
    (input) => input.number === line || (isTranscription(input) && input.number > (info.transcriptionInput ?? 0)),
  );
  return newer < 0 ? inputs : inputs.slice(0, newer);
}

/** Running headers and columns are found per meeting, as in a separate file. The layout of the volume is not kept. */
function sliceLayouts({ info, pdfPages }: Layout): Split['layoutOf'] {
  // Not a copy: `sliceDocument` caches by this array, which a series of corrections reuses.
  const document = { info, pages: pdfPages as PageModel[] };
  return (range) => layOut(range === null ? document : sliceDocument(document, range));
}

async function changedMeetings(
  fileId: string,
  planned: readonly PlannedMeeting[],
  { store, build }: Context,
): Promise<PlannedMeeting[]> {
  const profiles = await currentProfiles(store);
  const finished = new Map<string, string | null>();
  for (const meeting of await meetingsOf(store, await documentState(store, fileId), build.version)) {
    const { record } = meeting;
    if (record?.version.startsWith(build.version) && (await hasCurrentProfile(store, meeting, profiles)))
      finished.set(meeting.id, inputsOfVersion(record.version));
  }
  const changed = planned.filter(({ id, digest }) => finished.get(id) !== digest);
  return changed.length > 0 ? changed : planned.slice(0, 1);
}

/**
 * Runs `stages` on one meeting after another. With `emitEarly`, all but the first are stored as they finish, unless a
 * rerun after a kill could contradict them. The first is left for `emit`, so that the file stays pending until then.
 */
export function eachMeeting(
  stages: Pipeline<Carried<Layout>, Carried<Minutes>>,
): Pipeline<Carried<Split>, Carried<Extracted>> {
  return pipelineOf(stages.stages, async ({ original, content }, context, enter) => {
    const { manifest, isReproducible } = content;
    const meetings: Minutes[] = [];
    const stored: Summary[] = [];
    for (const meeting of content.meetings) {
      if (meeting.id !== original.sha256) await linkMeeting(context.store, original.sha256, meeting.id);
      if (meeting.range !== null) enter(labelOf('lay out').name);
      const input = { original, content: content.layoutOf(meeting.range) };
      const inputs = await withSeenWords(context.store, original.sha256, meeting.inputs);
      const minutes = (await stages.run(input, { ...context, meeting: { ...meeting, inputs } }, enter)).content;
      if (context.emitEarly && isReproducible && meetings.length > 0) {
        enter(emit.name);
        stored.push(await storeEarly(minutes, manifest, context));
      } else meetings.push(minutes);
    }
    return { original, content: { manifest, meetings, ...(stored.length > 0 && { stored }) } };
  });
}

/** Stops at a removal of the file, because a job that is killed later could not discard what it has stored since. */
async function storeEarly(minutes: Minutes, manifest: Manifest, context: Context): Promise<Summary> {
  await emitMeeting(minutes, manifest, context);
  if (await discardIfRemoved(context.store, minutes.record.file.sha256))
    throw new MinutebookError('bad_args', 'The document has been removed.');
  return summarise(minutes.record);
}
