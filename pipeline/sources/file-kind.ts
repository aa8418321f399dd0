// Detects what an input file is from its name and its first bytes.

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

export const imageExtension: RegExp = /\.(?:tiff?|jpe?g|jfif|png|jp[2fx]|j2[ck])$/i;

export const isJpeg2000 = (name: string): boolean => /\.(?:jp[2fx]|j2[ck])$/i.test(name);

export function imageFormat(head: Buffer): (typeof imageSignatures)[number][0] | null {
  const start = head.toString('hex', 0, 8);
  return imageSignatures.find(([, signatures]) => signatures.some((one) => start.startsWith(one)))?.[0] ?? null;
}

export function kindByName(name: string): FileKind | null {
  if (/\.pdf$/i.test(name)) return 'pdf';
  if (imageExtension.test(name)) return 'scan';
  return /\.zip$/i.test(name) ? 'zip' : null;
}

/** Not among the kinds, because a folder's text files are mostly notes. */
export const isPlainText = (name: string): boolean => /\.txt$/i.test(name);

/** ZIP files are known by name only, because office documents have the same signature. So do raw photos and TIFF. */
export function kindOf(name: string, head: Buffer): FileKind | null {
  if (head.toString('utf8', 0, headBytes).trimStart().startsWith('%PDF-')) return 'pdf';
  const hasExtension = /\.[a-z][a-z\d]{1,3}$/i.test(name);
  return kindByName(name) ?? (!hasExtension && imageFormat(head) !== null ? 'scan' : null);
}
