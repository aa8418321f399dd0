// Small files as people save them, by name.
const line = 'Mødet på Ærø: ”ja” – 5 €, Prüfung, Maße, déjà à l’été';
const windows = (text: string) =>
  Buffer.from(text.replaceAll('”', '\x94').replace('–', '\x96').replace('€', '\x80').replace('’', '\x92'), 'latin1');

const texts = {
  txt: `Referat\r\n\r\n${line}\r\n`,
  md: `# Referat\n\n${line}\n`,
  html: `<!doctype html><meta charset="utf-8"><h1>Referat</h1><p>${line}`,
  htm: `<html><meta http-equiv="Content-Type" content="text/html; charset=iso-8859-1"><p>${line}`,
};

const encodings: Record<string, (text: string) => Buffer> = {
  'utf-8': (text) => Buffer.from(text),
  'utf-8-marked': (text) => Buffer.from(`\uFEFF${text}`),
  'utf-16le': (text) => Buffer.from(text, 'utf16le'),
  'utf-16le-marked': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'utf-16be-marked': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'windows-1252': windows,
};

export const savedFiles = Object.fromEntries(
  Object.entries(texts).flatMap(([extension, text]) =>
    Object.entries(encodings).map(([name, encode]) => [`${name}.${extension}`, encode(text)]),
  ),
);
