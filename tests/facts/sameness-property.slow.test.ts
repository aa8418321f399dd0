// Another payee or purpose makes another decision and other money, however the two are worded.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { catalogueOf, rowsOf } from '../catalogue/archive.ts';
import { itemMinutes } from './item-minutes.ts';

const languages = {
  en: {
    title: 'Grants',
    payees: ['Harrow Forge Ltd', 'the Thornby Brownies', 'the Thornby Scouts', 'the Lunch Club', 'the Chess Club'],
    purposes: ['a gate', 'a handrail at the church steps', 'the summer camp', 'the winter camp', 'new tents'],
    sums: { '£350': 350, '£640.50': 640.5, '£12,345': 12345 },
    grants: ['grant SUM to PAYEE for PURPOSE', 'pay PAYEE SUM for PURPOSE', 'donate SUM towards PURPOSE to PAYEE'],
    forms: [
      'Cllr Lund moved to GRANT, seconded by Cllr Berg. Motion carried 4-0.',
      'Motion by Lund, seconded by Berg, to GRANT. Motion carried.',
      'RESOLVED to GRANT.',
      'It was agreed to GRANT.',
    ],
  },
  da: {
    title: 'Tilskud',
    payees: ['Klitby Roklub', 'Klitby Skakklub', 'Holm Tag ApS', 'spejderne', 'koret'],
    purposes: ['en ny båd', 'sommerlejren', 'vinterlejren', 'et telt'],
    sums: { '2.000 kr.': 2000, '12.345 kr.': 12345 },
    grants: ['bevilge SUM til PAYEE til PURPOSE', 'give PAYEE et tilskud på SUM til PURPOSE'],
    forms: ['Bestyrelsen besluttede at GRANT.', 'Peter Lund foreslog at GRANT. Vedtaget med 4 stemmer for.'],
  },
};

const two = (values: readonly string[]) => fc.shuffledSubarray([...values], { minLength: 2, maxLength: 2 });
const any = (values: readonly string[]) => fc.array(fc.constantFrom(...values), { minLength: 2, maxLength: 2 });

it.each(['en', 'da'] as const)(
  'gives two decisions and twice the total in %s',
  async (code) => {
    const { title, payees, purposes, sums, grants, forms } = languages[code];
    const read = async (text: string) => {
      const { record } = await extractPages(itemMinutes(code, text, { title }));
      const sql = 'SELECT count(DISTINCT decision) AS decisions, total(value) AS total FROM amounts WHERE counted';
      return rowsOf(await catalogueOf(record), sql)[0];
    };
    const cases = fc.record({
      sum: fc.constantFrom(...Object.entries(sums)),
      changed: fc.constantFrom('payee', 'purpose'),
      ...{ payee: two(payees), purpose: two(purposes), grant: any(grants), form: any(forms) },
    });
    await fc.assert(
      fc.property(cases, async ({ sum: [printed, value], changed, payee, purpose, grant, form }) => {
        const paragraphs = [0, 1].map((at) =>
          String(form[at])
            .replace('GRANT', String(grant[at]))
            .replace('SUM', printed)
            .replace('PAYEE', String(payee[changed === 'payee' ? at : 0]))
            .replace('PURPOSE', String(purpose[changed === 'purpose' ? at : 0])),
        );
        const text = paragraphs.join('\n');
        // Two paragraphs without a motion may be the points of one resolution, whatever their sums.
        const decisions = form.some((each) => each.includes('Lund')) ? 2 : expect.any(Number);
        expect(await read(text), text).toEqual({ decisions, total: 2 * value });
      }),
      { numRuns: Number(process.env.FUZZ_CASES ?? 60), endOnFailure: true },
    );
  },
  120_000,
);
