// Formats the result of the vocabulary ablation.
import type { LeftOut } from './house-styles.ts';

const percent = (share: number | null): string => (share === null ? '–' : (100 * share).toFixed(1)).padStart(7);

/** How many of the words taken out are named in a line. */
const named = 8;

export function houseStyleLines({ styles, whole, without }: LeftOut): string[] {
  const longest = Math.max(12, ...styles.map(({ template }) => template.length));
  const head = `${'template'.padEnd(longest)} docs    removed    all  without`;
  return [
    'F1 in points, with all phrases and without those unique to the template.',
    head,
    ...styles.map(
      ({ template, documents, dropped, whole: all, without: less }) =>
        `${template.padEnd(longest)} ${String(documents).padStart(4)} ${String(dropped.length).padStart(10)} ${percent(all)} ${percent(less)}  ${dropped.slice(0, named).join(' · ')}`,
    ),
    `${'all'.padEnd(longest)} ${String(styles.reduce((total, { documents }) => total + documents, 0)).padStart(4)} ${''.padStart(10)} ${percent(whole)} ${percent(without)}`,
  ];
}
