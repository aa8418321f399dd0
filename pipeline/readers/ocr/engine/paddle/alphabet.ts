// The characters of the recognition model, limited to those of minutebook's languages. It reads specks as Chinese.

/** For each character that may be read, the model's classes that stand for it. The CTC blank is the empty string. */
export interface Alphabet {
  readonly classCount: number;
  readonly classes: readonly (readonly [string, readonly number[]])[];
}

const allowed = /^[!-~àáâãäåæçèéêëìíîïñòóôõöøùúûüýÿœšžß§°ªº½¼¾«»¿¡£€–—‘’‚“”„•]$/iu;

/** Full-width forms, and signs that look like Latin ones. */
function latinFormOf(character: string): string {
  if (/^[！-～]$/u.test(character)) return character.normalize('NFKC');
  return { '。': '.', '、': ',', '−': '-', '●': '•', ſ: 's', φ: 'ø', '∅': 'ø', Φ: 'Ø', β: 'ß' }[character] ?? character;
}

/** The lowercase letters without an accent for which a letter can be taken. */
export function plainLetters(letter: string): string {
  const lower = letter.toLowerCase();
  return { æ: 'aem', œ: 'aeo', ø: 'oeg0', ß: 'b' }[lower] ?? lower.normalize('NFD').charAt(0);
}

/** The model has a class for the blank before its characters, and one for the space after them. */
export function alphabetOf(characters: readonly string[]): Alphabet {
  const all = ['', ...characters.map(latinFormOf), ' '];
  const kept = [...all.entries()].filter(([at, text]) => at === 0 || at === all.length - 1 || allowed.test(text));
  const classes = [...Map.groupBy(kept, ([, text]) => text)];
  return { classCount: all.length, classes: classes.map(([text, entries]) => [text, entries.map(([at]) => at)]) };
}

/**
 *     PostProcess:
 *       character_dict:
 *       - '!'
 *       - $
 *       - ''''
 */
export function charactersInYaml(yaml: string): string[] {
  const lines = yaml.split(/\r?\n/);
  const rest = lines.slice(lines.findIndex((line) => line.trim() === 'character_dict:') + 1);
  const end = rest.findIndex((line) => !/^ *- /.test(line));
  return rest
    .slice(0, end === -1 ? undefined : end)
    .map((line) => line.replace(/^ *- /, ''))
    .map((item) => /^'(.{1,4})'$/su.exec(item)?.[1]?.replaceAll("''", "'") ?? item);
}

/** The entry `character` ends the file. In Protocol Buffers, its key is followed by the value's tag and length. */
export function charactersInModel(model: Buffer): string[] {
  const key = '\n\tcharacter\x12';
  let at = model.lastIndexOf(key) + key.length;
  while ((model[at] ?? 0) >= 0x80) at += 1;
  return model.toString('utf8', at + 1).split('\n');
}
