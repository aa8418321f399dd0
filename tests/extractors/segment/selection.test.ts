import { describe, expect, it } from 'vitest';
import { withheldItems } from '../../../extractors/access/withheld.ts';
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { extractPages } from '../../../pipeline/run/extract-pages.ts';
import { segmentedText } from '../segmented-text.ts';
import { documentOf } from '../typeset.ts';
import { danish, english, factsOf, outline, page } from './structure-cases.ts';

const carried = 'Ek moved to approve the plan, seconded by Holm. Motion carried 5-0.';
const failed = 'Holm moved to approve the fee, seconded by Ek. Motion failed 1-4.';
const talk = 'The clerk gave a short account of the work that has been done so far.';
const things = ['Paint', 'Ropes', 'Buoys', 'Ladders', 'Lamps', 'Signs', 'Chains', 'Planks'];
const expected = ['Harbour: adopted', 'School', 'Mooring fees: rejected'];

describe('the outline that explains the decisions', () => {
  it('does not follow an indented list that continues its numbers', () => {
    const list = things.map((thing, i) => `      ${i + 1}. ${thing}`).join('\n');
    expect(
      outline(page(...english, '!1. Harbour', list, carried, '!2. School', talk, '!3. Mooring fees', failed)),
    ).toEqual(expected.map((item, i) => `${i + 1} ${item}`));
  });

  it('has a smaller margin where another outline is plausible', () => {
    const clear = page(...english, '!1. Harbour', carried, '!2. School', talk, '!3. Mooring fees', failed);
    const mixed = page(
      ...english,
      '!1. Harbour',
      carried,
      '!2. School',
      talk,
      '!Roads',
      failed,
      '!Parks',
      talk,
      '!Ferry',
      talk,
    );
    expect(segmentedText(clear).outlineMargin).toBe(1);
    expect(segmentedText(mixed).outlineMargin).toBeLessThan(0.5);
  });
});

describe('minutes without headings', () => {
  it('keep a vote with the motion above it', () => {
    const { items } = factsOf(
      page(...english, talk, 'Holm moved to approve the fee, seconded by Ek.', 'The motion failed by 1 to 4.'),
    );
    expect(items.at(-1)).toMatchObject({
      title: expect.stringContaining('Holm moved'),
      decisions: [{ outcome: 'rejected' }],
    });
  });

  it('have an item for each resolution', () => {
    const resolutions = [
      'RESOLVED, that the lease of the boathouse is approved.',
      'RESOLVED, that the treasurer may open an account.',
    ];
    expect(outline(page(...english, ...resolutions.map((text) => `!${text}`))).slice(-2)).toEqual(
      resolutions.map((text) => `${text}: adopted`),
    );
  });
});

describe('a decision outside every item', () => {
  const items = ['!1. Harbour', carried, '!2. School', talk];

  it('is reported above the first heading', () => {
    expect(
      outline(
        page(
          ...danish,
          'Dagsordenen blev enstemmigt godkendt.',
          '!1. Molen',
          'Sagen blev udsat.',
          '!2. Skolen',
          'Intet nyt.',
        ),
      ),
    ).toEqual(['Dagsordenen blev enstemmigt godkendt.: adopted', '1 Molen: postponed', '2 Skolen']);
  });

  it('keeps its vote, and is added only once', () => {
    const facts = factsOf(page(...english, failed, ...items));
    expect(facts.items[0]).toMatchObject({
      id: 'i1',
      decisions: [{ outcome: 'rejected' }],
      votes: [{ counts: { yes: 1, no: 4 } }],
    });
    expect(extractFacts(facts.segmented).items).toEqual(facts.items);
  });

  it('is reported below the signatures', () => {
    const lines = page(
      ...english,
      ...items,
      'The meeting closed at 9 pm.',
      'Respectfully submitted,',
      'RESOLVED that the gate be locked.',
    );
    expect(outline(lines).at(-1)).toBe('  RESOLVED that the gate be locked.: adopted');
  });

  it('is withheld if it follows a closed item', async () => {
    const closed = [
      '!3. Staff pay (confidential)',
      'The meeting closed at 9 pm.',
      'Signed',
      'RESOLVED that the clerk be paid.',
    ];
    const { record } = await extractPages(documentOf(page(...english, ...items, ...closed)));
    expect(record.items.at(-1)).toMatchObject({ title: 'RESOLVED that the clerk be paid.', id: 'i4' });
    expect([...withheldItems(record, record.closures ?? []).keys()]).toEqual(['i3', 'i4']);
  });

  it('stays in the last item below a ruled line', () => {
    expect(outline(page(...english, ...items, '____________', failed)).at(-1)).toBe('2 School: rejected');
  });

  it.each(['APPROVED', 'These minutes were approved on 7 June 2021.'])('is not the note "%s"', (note) => {
    expect(outline(page(...english, note, ...items))).toEqual(['1 Harbour: adopted', '2 School']);
  });
});
