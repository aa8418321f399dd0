// Recognises printed file names and file sizes, as in `Budget 2024.pdf (217 KB)`.
import { officePrograms } from './international.ts';

const fileSize = new RegExp(
  String.raw`[\s,(–-]{0,3}(?:(?<![.\p{L}])(?:pdf|docx?|xlsx?|pptx?|${officePrograms})\s?[,-]?\s?)?\(?(?:\d{1,3}(?:,\d{3}){1,2}|\d{1,4})(?:[.,]\d{1,2})?\s?(?:kb|mb|kib|mib)\)?\s{0,2}$`,
  'iu',
);

const fileExtension =
  /\.(?:pdf|docx?|pptx?|xlsx?|xlsm|odt|ods|odp|rtf|txt|csv|msg|eml|jpe?g|png|tiff?|gif|zip|html?|mp[34]|pages|key|numbers)$/iu;

/** The name of a file where a name is one, else null. */
export function fileNameOf(name: string): string | null {
  return fileExtension.test(name) ? name : null;
}

/** The size at the end of a text; most texts end with another letter. */
function sizeIn(printed: string): RegExpExecArray | null {
  return /b\)?\s{0,2}$/iu.test(printed.slice(-4)) ? fileSize.exec(printed) : null;
}

/** `Plan.pdf (1,044 KB)`: a file and its size, as listed wherever it is printed. */
export function isSizedFile(printed: string): boolean {
  const size = sizeIn(printed);
  return size !== null && fileNameOf(printed.slice(0, size.index)) !== null;
}
