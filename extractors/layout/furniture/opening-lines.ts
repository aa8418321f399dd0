// The words with which an item opens its page. They are of all languages, since layout runs before the language is known.
import { lexicons } from '#extractors/languages/languages.ts';

const bare = (label: string): string => label.toLowerCase().replace(/^\[.{1,9}\] |[.:]{1,2}$/gu, '');

const sectionLabels = new Set(
  lexicons.flatMap(({ language }) =>
    language.sections.labels.flatMap(([role, all]) =>
      ['background', 'recommendation', 'decision'].includes(role) ? all.map(bare) : [],
    ),
  ),
);

const caseLabels = new Set(lexicons.flatMap(({ language }) => language.items.caseLabels.map(bare)));

export const isSectionLabel = (text: string): boolean => sectionLabels.has(bare(text));

/** `Case number: 31-0412` */
export const isLabelledCaseNumber = (text: string): boolean =>
  caseLabels.has(bare(/^(.{2,20}:) \S{0,12}\d\S{3,30}$/u.exec(text)?.[1] ?? ''));
