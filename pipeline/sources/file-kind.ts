// Detects what an input file is from its name and its first bytes.

export const fileKinds = ['pdf', 'scan', 'zip'] as const;
export type FileKind = (typeof fileKinds)[number];

/** PDF readers accept a header anywhere in this many bytes. */
export const headBytes = 1_024;

const imageSignatures = [
  ['tif', ['49492a00', '4d4d002a']],
  ['jpg', ['ffd8ff']],
  ['png', ['89504e470d0a1a0a']],
] as const;

export function imageFormat(head: Buffer): 'tif' | 'jpg' | 'png' | null {
  const start = head.toString('hex', 0, 8);
  return imageSignatures.find(([, signatures]) => signatures.some((one) => start.startsWith(one)))?.[0] ?? null;
}

export function kindByName(name: string): FileKind | null {
  if (/\.pdf$/i.test(name)) return 'pdf';
  if (/\.(?:tiff?|jpe?g|jfif|png)$/i.test(name)) return 'scan';
  return /\.zip$/i.test(name) ? 'zip' : null;
}

/** ZIP files are known by name only, because office documents have the same signature. So do raw photos and TIFF. */
export function kindOf(name: string, head: Buffer): FileKind | null {
  if (head.toString('utf8', 0, headBytes).trimStart().startsWith('%PDF-')) return 'pdf';
  const hasExtension = /\.[a-z][a-z\d]{1,3}$/i.test(name);
  return kindByName(name) ?? (!hasExtension && imageFormat(head) !== null ? 'scan' : null);
}
