// The way of a document: a PDF into its record, stage by stage. This is the only place where their order is written.
import { extractFacts } from '../extractors/facts/facts.ts';
import { judgePages } from '../extractors/judgement/judgement.ts';
import { layOut } from '../extractors/layout/lay-out.ts';
import { segment } from '../extractors/segment/segment.ts';
import { validate } from '../extractors/validation/validate.ts';
import { emit } from './stages/emit.ts';
import { intake } from './stages/intake.ts';
import { recognise } from './stages/ocr.ts';
import { read } from './stages/read.ts';
import { line, pure } from './stages/stage.ts';
import { labelOf } from './stages/versions.ts';

/** From an Original whose bytes are kept to its pages, each with a judgement on its text layer. */
export const reading = line(read).to(pure(labelOf('judge'), judgePages));

/** From an Original whose bytes are kept to its record and text. */
export const extraction = reading
  .to(recognise)
  .to(pure(labelOf('lay out'), layOut))
  .to(pure(labelOf('segment'), (layout) => segment(layout)))
  .to(pure(labelOf('extract'), extractFacts))
  .to(pure(labelOf('validate'), validate));

/** From an Original to its emitted record. */
export const pipeline = line(intake).join(extraction).to(emit);
