import { describe, expect, it } from 'vitest';
import { extractPagesWithoutTagger } from '../../../pipeline/run/extract-pages.ts';
import { documentOf } from '../typeset.ts';

const prose = 'Formanden fortalte om arbejdet i året og om de planer, der er for havnen og for klubhuset.';

/** What was decided under the first item of a small paper. */
async function decidedBelow(...lines: readonly string[]) {
  const rest = ['', '!2. Havnen', prose, '', '!3. Eventuelt', prose];
  const { record } = await extractPagesWithoutTagger(
    documentOf([prose, '', '!1. Optagelse af klubben', prose, '', ...lines, ...rest]),
  );
  return record.items[0]?.decisions.map(({ text }) => text) ?? [];
}

describe('Text below a recommendation that stands beside its label', () => {
  const below = ['Indstilling: Bestyrelsen godkender optagelsen', '', 'Ek fortalte om klubben. Optagelsen godkendt.'];

  it('tells the decision', async () => {
    expect(await decidedBelow(...below)).toEqual(['Optagelsen godkendt.']);
  });

  it('tells none where decisions have a label', async () => {
    expect(await decidedBelow(...below, '', 'Beslutning: Sagen blev udsat.')).toEqual(['Sagen blev udsat.']);
  });
});
