// The order of the stages. The CLI, library, workers, golden tests and evaluation all run this one list.
//
//   per file      intake → read → judge → ocr → layout → split
//   per meeting   segment → extract → tag → resolve → annotate → amend → assemble → validate
//   per file      emit

import { transcriptionKey } from './readers/formats/transcriptions/repository.ts';
import { amend } from './stages/amend.ts';
import { annotate } from './stages/annotate.ts';
import { assemble } from './stages/assemble.ts';
import { withCorrectedLines } from './stages/corrected-lines.ts';
import { emit } from './stages/emit.ts';
import { extract } from './stages/extract.ts';
import { intake } from './stages/intake.ts';
import { judge } from './stages/judge.ts';
import { layout } from './stages/layout.ts';
import { ocr } from './stages/ocr.ts';
import { read } from './stages/read.ts';
import { resolve } from './stages/resolve.ts';
import { segment } from './stages/segment.ts';
import { eachMeeting, split } from './stages/split.ts';
import { reusedForUpdates, startWith } from './stages/stage.ts';
import { tag } from './stages/tag.ts';
import { validate } from './stages/validate.ts';
import { readInputs } from './store/edits/repository.ts';

/** From a stored PDF to its pages, each with a judgement of its text layer. */
export const reading = startWith(read).to(judge);

const recognition = startWith(withCorrectedLines(ocr));

/** From a stored PDF to its pages, with OCR where they need it. */
export const pageReading = reading.join(recognition);

const laidOut = reusedForUpdates(pageReading.to(layout), async ({ sha256 }, { store }) =>
  transcriptionKey(await readInputs(store, sha256)),
);
const rules = startWith(segment).to(extract);
const facts = rules.to(tag).to(resolve).to(annotate).to(amend).to(assemble);
const meeting = facts.to(validate);

/** From a stored PDF, taken as one meeting, to its text and outline. */
export const segmentation = pageReading.to(layout).to(segment);

/** From a stored PDF, taken as one meeting, to the facts that the rules find. */
export const ruleExtraction = pageReading.to(layout).join(rules);

/** From a stored PDF, taken as one meeting, to its facts before validation. */
export const factExtraction = pageReading.to(layout).join(facts);

/** From a stored PDF to the record and canonical text of each meeting. */
export const extraction = laidOut.to(split(meeting)).join(eachMeeting(meeting));

/** The part of `extraction` that follows `reading`. */
export const afterReading = recognition.to(layout).to(split(meeting)).join(eachMeeting(meeting));

/** From a file to its stored records. */
export const pipeline = startWith(intake).join(extraction).to(emit);
