// Words that are labels elsewhere, and titles that decide.
import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { extractPages } from '../../../pipeline/run/extract-pages.ts';
import { documentOf } from '../typeset.ts';

const prose = 'The council was told of the work on the harbour and of the costs of it.';

describe('the last word of a sentence on a line of its own', () => {
  const rolesBelow = (word: string) => {
    const lines = [
      '!1. Harbour',
      prose,
      '',
      'The mayor asks the members of the council to agree with his',
      '',
      word,
      '',
    ];
    const { items } = segment(layOut(documentOf([...lines, prose, '', '!2. School', prose, '', '!3. Road', prose])));
    return items[0]?.sections.map(({ role }) => role);
  };

  it('is no label of a section', () => {
    expect(rolesBelow('recommendation')).toEqual(['other']);
    expect(rolesBelow('Recommendation')).toEqual(['other', 'recommendation']);
  });
});

describe('a numbered sentence with nothing below it', () => {
  it('is the decision of its item', async () => {
    const lines = ['1. Minutes', prose, '', '2. Ann Ek was elected to chair the meeting', '', '3. Harbour', prose, ''];
    const { record } = await extractPages(documentOf([prose, '', ...lines, '4. School', prose]));
    expect(record.items[1]?.decisions.map(({ text }) => text)).toEqual(['Ann Ek was elected to chair the meeting']);
  });
});
