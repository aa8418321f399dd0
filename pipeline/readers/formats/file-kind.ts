// Detects what an input file is from its name and its first bytes. The review app uses this module too.

/** Of every format that can be imported. `xml` and `html` may be texts or transcriptions. */
export const extensions = {
  pdf: ['pdf'],
  zip: ['zip'],
  image: ['tif', 'tiff', 'jpg', 'jpeg', 'jfif', 'png'],
  jpeg2000: ['jp2', 'jpf', 'jpx', 'j2c', 'j2k'],
  text: ['txt'],
  markdown: ['md', 'markdown'],
  docx: ['docx'],
  word: ['doc', 'docm', 'rtf', 'odt'],
  html: ['html', 'htm', 'xhtml', 'xhtm'],
  tei: ['tei'],
  xml: ['xml'],
  transcription: ['alto', 'hocr'],
} as const;

type Format = keyof typeof extensions;

export const extensionOf = (...formats: Format[]): RegExp =>
  new RegExp(`\\.(?:${formats.flatMap((format) => extensions[format]).join('|')})$`, 'i');

export const hasExtension = (name: string, ...formats: Format[]): boolean => extensionOf(...formats).test(name);

export const importedExtension: RegExp = new RegExp(`\\.(?:${Object.values(extensions).flat().join('|')})$`, 'i');

/** In a folder, such a file needs the option `textFiles`. */
export const isTextName = (name: string): boolean => hasExtension(name, 'text', 'markdown', 'html', 'tei');

export const isWordName = (name: string): boolean => hasExtension(name, 'docx', 'word');

export const mayBeText = (name: string): boolean =>
  isTextName(name) || isWordName(name) || hasExtension(name, 'xml', 'transcription');

export const mailExtension: RegExp = /\.(?:eml|emlx|msg|mbox)$/i;

export const fileKinds = ['pdf', 'scan', 'zip'] as const;
export type FileKind = (typeof fileKinds)[number];

/** PDF readers accept a header anywhere in this many bytes. */
export const headBytes = 1_024;

const imageSignatures = [
  ['tif', ['49492a00', '4d4d002a']],
  ['jpg', ['ffd8ff']],
  ['png', ['89504e470d0a1a0a']],
  ['jp2', ['0000000c6a502020', 'ff4fff51']],
] as const;

export const imageExtension: RegExp = extensionOf('image', 'jpeg2000');

export const isJpeg2000 = (name: string): boolean => hasExtension(name, 'jpeg2000');

export function imageFormat(head: Buffer): (typeof imageSignatures)[number][0] | null {
  const start = head.toString('hex', 0, 8);
  return imageSignatures.find(([, signatures]) => signatures.some((one) => start.startsWith(one)))?.[0] ?? null;
}

export function kindByName(name: string): FileKind | null {
  if (hasExtension(name, 'pdf')) return 'pdf';
  if (imageExtension.test(name)) return 'scan';
  return hasExtension(name, 'zip') ? 'zip' : null;
}

/** Not among the kinds, because a folder's text files are mostly notes. */
export const isPlainText = (name: string): boolean => hasExtension(name, 'text');

/** ZIP files are known by name only, because office documents have the same signature. So do raw photos and TIFF. */
export function kindOf(name: string, head: Buffer): FileKind | null {
  if (head.toString('utf8', 0, headBytes).trimStart().startsWith('%PDF-')) return 'pdf';
  const isBare = !/\.[a-z][a-z\d]{1,3}$/i.test(name);
  return kindByName(name) ?? (isBare && imageFormat(head) !== null ? 'scan' : null);
}
