// A dense typewritten page for the OCR benchmark.
import { rawPdf } from '#fixtures/hostile/raw-pdf.ts';

/** Courier of 8 points, single-spaced on A4, which gives about 1,700 English words. Lengths are in points. */
const type = { size: 8, leading: 8.5, columns: 118, rows: 95, left: 14, top: 820 } as const;

/** A PDF of one page that is filled with `words`, which are repeated as often as needed. */
export function typewrittenPage(words: readonly string[]): Uint8Array {
  const typeable = words.filter((word) => /^[\p{Script=Latin}\d.,:;-]{1,30}$/u.test(word) && isLatin1(word));
  const lines: string[] = [];
  for (let next = 0; lines.length < type.rows;) {
    let line = '';
    for (; line.length + (typeable[next % typeable.length] ?? '').length <= type.columns; next += 1)
      line += `${typeable[next % typeable.length]} `;
    lines.push(`<${Buffer.from(line.trimEnd(), 'latin1').toString('hex')}> Tj T*`);
  }
  return rawPdf([
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>',
    { entries: '', data: `BT /F ${type.size} Tf ${type.leading} TL ${type.left} ${type.top} Td ${lines.join(' ')} ET` },
    '<< /Type /Font /Subtype /Type1 /BaseFont /Courier /Encoding /WinAnsiEncoding >>',
  ]);
}

function isLatin1(word: string): boolean {
  return Buffer.from(word, 'latin1').toString('latin1') === word;
}
