// Causes of a failed file that are narrower than its code. They go by the message, since a rejected file keeps no more.

const causes = [
  [/The file is empty/, 'empty'],
  [/a saved e-mail/, 'mail'],
  [/needs LibreOffice/, 'libreoffice'],
  [/LibreOffice (?:cannot open|failed|needed)|does not convert/, 'word'],
  [/The file is .{1,60}, not a PDF/, 'format'],
] as const;

export function causeOf(message: string): string | undefined {
  return causes.find(([pattern]) => pattern.test(message))?.[1];
}
