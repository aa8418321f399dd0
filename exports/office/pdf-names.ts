// Names the PDFs of a download by date and body, in a way that is valid on Windows and macOS.
import type { MinutesRecord } from '#schemas/record.ts';
import type { OfficeLanguage } from '../format.ts';

const undated = { en: 'Undated', da: 'Uden dato' } as const;
/** Characters. At four bytes each, a name still fits the 255 bytes of most file systems. */
const maxLength = 56;

/** Give it the record as it is exported, so that a name shows nothing that is masked. */
export function pdfNamer(language: OfficeLanguage): (record: MinutesRecord) => string {
  const taken = new Set<string>();
  return ({ meeting: { date, body, organization }, file }) => {
    const subject = (body ?? organization ?? file.name.replace(/\.pdf$/i, '')).normalize('NFC');
    const words = [...subject.replaceAll(/[\p{C}\s<>:"/\\|?*.█]+/gu, ' ').trim()].slice(0, maxLength).join('');
    const stem = `${date ?? undated[language]} ${words}`.trim();
    for (let copy = 1; ; copy++) {
      const name = copy === 1 ? `${stem}.pdf` : `${stem} (${copy}).pdf`;
      if (taken.has(name.toUpperCase())) continue;
      taken.add(name.toUpperCase());
      return name;
    }
  };
}
