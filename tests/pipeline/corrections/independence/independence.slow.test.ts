// Property: one correction leaves every fact, confidence and warning that does not depend on it as it was.
// Set FUZZ_SEED for other corrections, or FUZZ_CASES=1000 for all.
import { expect, it } from 'vitest';
import { annotateFound, annotateInputs } from '#extractors/annotators/annotators.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { validate } from '#extractors/validation/validate.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { type Edit, latestCorrectionVersion } from '#schemas/edits/correction.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { correctionsOf } from './corrections.ts';
import { type Sample, samples } from './minutes.ts';
import { differences } from './statements.ts';

const [seed, cases] = [Number(process.env.FUZZ_SEED ?? 1), Number(process.env.FUZZ_CASES ?? 60)];

/** Null if it counts a sum that was not approved, which is refused. */
function changesOf(source: Parameters<typeof anchorEdits>[0], edit: Edit) {
  try {
    return anchorEdits(source, [edit], null);
  } catch (error) {
    if (edit.op === 'count' && String(error).includes('is not spent')) return null;
    throw error;
  }
}

/** Runs the tagger once, and the stages after it for each correction. */
async function open({ lines, scan = (page) => page }: Sample) {
  const { info, pages } = documentOf(lines.flatMap((line) => [line, '']));
  const { record, found } = await extractWithCandidates({ info, pages: pages.map(scan) });
  const annotated = annotateFound(found);
  const { layout } = annotated.segmented;
  const corrected = (edit: Edit) => {
    const changes = changesOf({ record, layout }, edit);
    if (changes === null) return null;
    const data = { formatVersion: latestCorrectionVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    const facts = assemble(annotateInputs(annotated, [{ number: 1, kind: 'correction', at: null, data }], null));
    const { pipelineVersion, configHash } = record.extraction;
    return validate(facts, record.file, { pipelineVersion, configHash }).record;
  };
  return { record, text: layout.text, corrected };
}

it.each(Object.entries(samples))('changes only what depends on it: %s', async (_name, sample) => {
  const { record, text, corrected } = await open(sample);
  const unexpected = chanceOf(seed)
    .take(correctionsOf(record, text), cases)
    .flatMap(({ edit, depends }) => {
      const after = corrected(edit);
      if (after === null) return [];
      // Every correction leaves a trace, so the comparison is never of a record with itself.
      expect(after).not.toEqual(record);
      return differences(record, after)
        .filter((each) => !depends.some((test) => test(each)))
        .map(({ side, fact, field, value }) => `${JSON.stringify(edit)}: ${side} ${fact} ${field} ${value}`);
    });
  expect(unexpected).toEqual([]);
});
