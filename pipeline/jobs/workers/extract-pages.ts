// Runs the pipeline in this process on pages that are already read, without OCR or a store. For evaluation and tests.

import type { Found } from '#extractors/annotators/annotators.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import type { CalibrationTable } from '#extractors/confidence/confidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Minutes, Original } from '#extractors/validation/record-build.ts';
import { extraction, factExtraction, ruleExtraction, segmentation } from '#pipeline/pipeline.ts';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { openNullStore } from '#pipeline/store/objects/null.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';

const configuration: Configuration = { ocr: 'never', limits: {} };
const rulesAlone: Configuration = { ...configuration, tagger: false };

const unnamed: Original = { sha256: '0'.repeat(64), name: 'minutes.pdf', size: 1 };

export async function extractPages(
  document: ReadDocument,
  original: Original = unnamed,
  calibration?: CalibrationTable,
  offer?: ProfileOffer,
  inputs?: readonly DocumentInput[],
): Promise<Minutes> {
  return firstMeeting(original, { ...contextFor(document), calibration, offer, inputs });
}

/** The record of each meeting, as an import gives them. */
export async function extractMeetings(
  document: ReadDocument,
  inputs: readonly DocumentInput[] = [],
): Promise<readonly Minutes[]> {
  const context = { ...contextFor(document), inputs };
  return (await extraction.run({ ...unnamed, path: unnamed.name }, context, () => undefined)).content.meetings;
}

export function extractPagesWithoutTagger(document: ReadDocument, offer?: ProfileOffer): Promise<Minutes> {
  return firstMeeting(unnamed, {
    ...contextFor(document),
    configuration: rulesAlone,
    build: describeBuild(stageLabels, rulesAlone),
    offer,
  });
}

/** The record, and what the tagger considered for it. */
export async function extractWithCandidates(
  document: ReadDocument,
  network?: Network,
): Promise<Minutes & { found: Found }> {
  const { promise, resolve } = Promise.withResolvers<Found>();
  const minutes = await firstMeeting(unnamed, { ...contextFor(document), network, onAnnotated: resolve });
  return { ...minutes, found: await promise };
}

async function firstMeeting(original: Original, context: Context): Promise<Minutes> {
  const { content } = await extraction.run(
    { ...original, path: original.name },
    { ...context, split: false },
    () => undefined,
  );
  const [first] = content.meetings;
  if (first === undefined) throw new Error('The extraction gave no meeting.');
  return first;
}

/** The facts before validation. With `network`, that replaces the package's tagger; with null, the rules run alone. */
export async function extractDraft(document: ReadDocument, network?: Network | null): Promise<MinutesFacts> {
  const context = { ...contextFor(document), ...(network === null ? { configuration: rulesAlone } : { network }) };
  return (await factExtraction.run({ ...unnamed, path: unnamed.name }, context, () => undefined)).content.facts;
}

/** Stops before the tagger. */
export async function extractRuleFacts(document: ReadDocument): Promise<Annotated> {
  return (await ruleExtraction.run({ ...unnamed, path: unnamed.name }, contextFor(document), () => undefined)).content;
}

/** Stops before the rules. */
export async function segmentPages(document: ReadDocument): Promise<Segmented> {
  return (await segmentation.run({ ...unnamed, path: unnamed.name }, contextFor(document), () => undefined)).content;
}

function contextFor(document: ReadDocument): Context {
  return {
    store: openNullStore(),
    build: describeBuild(stageLabels, configuration),
    configuration,
    signal: new AbortController().signal,
    read: async () => document,
    isInspected: true,
    recognise: () => Promise.reject(new Error('OCR was requested although it is turned off.')),
    note: () => undefined,
  };
}
