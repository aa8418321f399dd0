import { describe, expect, it } from 'vitest';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { faultsOf } from './language-faults.ts';

describe('the check of a language', () => {
  it.each(lexicons.map(({ language }) => [language.name, language] as const))('finds no fault in %s', (_, language) =>
    expect(faultsOf(language)).toEqual([]),
  );

  it('tells what is missing, said twice, ambiguous or can never match', () => {
    const danish = lexiconFor('da').language;
    const decisions = {
      ...danish.decisions,
      outcomes: [
        ['adopted', ['Godkendt', 'vedtaget', 'vedtaget', 'udsat']],
        ['postponed', ['udsat', '(tages op']],
      ],
    } as const;
    const faults = faultsOf({ ...danish, decisions });
    expect(faults).toContain('no phrase for the outcome "rejected"');
    expect(faults).toContain('decisions.outcomes: "Godkendt" is not folded and never matches');
    expect(faults).toContain('outcome adopted: "vedtaget" is there twice');
    expect(faults).toContain('outcome: "udsat" means adopted and postponed');
    expect(faults).toContain('decisions.outcomes: brackets of the phrase do not match: (tages op');
  });
});
