// Canonical text → personal numbers with a valid checksum, which should not be published.
//
//   070761-4285   (a Danish CPR number made up to fit its checksum)

import { issueOf } from '#extractors/assemble/issues.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Issue } from '#schemas/codes.ts';
import { personalNumbersIn } from './personal-number-forms.ts';

/** Points out personal numbers without repeating them; those that only look like one are masked in public exports. */
export function personalNumberIssues({ layout, language }: Segmented): Issue[] {
  const numbers = personalNumbersIn(layout.text, language).filter(({ certain }) => certain);
  return numbers
    .filter(({ start }, index) => numbers[index - 1]?.start !== start)
    .map((span) =>
      issueOf(
        'PERSONAL_NUMBER',
        'warning',
        '',
        'A personal number is printed here.',
        evidenceOf(layout, span, 'personal-number'),
      ),
    );
}
