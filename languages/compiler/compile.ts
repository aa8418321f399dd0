// Checks the YAML files of a language against their schemas, and compiles them.
import { LineCounter, parseDocument, visit } from 'yaml';
import * as z from 'zod';
import { wordListSchemas } from '#extractors/languages/language.ts';
import { type LanguageSettings, languageSettings } from '#extractors/languages/settings.ts';
import { type CatalogueWords, catalogueWords } from '#extractors/languages/word-lists/catalogue-words.ts';

export interface CompiledLanguage {
  readonly settings: LanguageSettings;
  readonly catalogue: CatalogueWords;
  /** The JSON text of each file that extraction reads, so that only those in use are parsed. */
  readonly wordLists: Readonly<Record<string, string>>;
}

const schemas = { settings: languageSettings, catalogue: catalogueWords, ...wordListSchemas };

/** Given a folder's YAML texts by file name, returns the language. Throws one error that lists all problems. */
export function compileLanguage(code: string, files: Readonly<Record<string, string>>): CompiledLanguage {
  const problems = Object.keys(files)
    .filter((file) => !Object.hasOwn(schemas, file.replace(/\.yaml$/, '')))
    .map((file) => `languages/${code}/${file}: unknown file`);
  const read = <T>(name: string, schema: z.ZodType<T>): T | undefined =>
    readFile(files[`${name}.yaml`], schema, (problem) => problems.push(`languages/${code}/${name}.yaml: ${problem}`));
  const settings = read('settings', languageSettings);
  const catalogue = read('catalogue', catalogueWords);
  const wordLists = Object.entries(wordListSchemas).map(([name, schema]) => [
    name,
    JSON.stringify(read<unknown>(name, schema)),
  ]);
  if (problems.length > 0 || !settings || !catalogue) throw new Error(problems.join('\n'));
  return { settings, catalogue, wordLists: Object.fromEntries(wordLists) };
}

type Report = (problem: string) => void;

const fileShape = z.looseObject(
  { parts: z.record(z.string(), z.string()).default({}) },
  'must hold "key: value" pairs',
);

function readFile<T>(text: string | undefined, schema: z.ZodType<T>, report: Report): T | undefined {
  if (text === undefined) return void report('the file is missing');
  const yaml = parseYaml(text, report);
  const file = yaml === undefined ? undefined : check(yaml, fileShape, report);
  if (file === undefined) return undefined;
  const { parts, ...lists } = file;
  return check(withParts(lists, new Map(Object.entries(parts)), [], report), schema, report);
}

function parseYaml(text: string, report: Report): unknown {
  const lineCounter = new LineCounter();
  const document = parseDocument(text.normalize('NFC'), { lineCounter, prettyErrors: false });
  const lineOf = (offset: number): number => lineCounter.linePos(offset).line;
  const problems = document.errors.map(({ pos, message }) => `line ${lineOf(pos[0])}: ${message}`);
  visit(document, {
    // YAML would join two entries into one phrase that never matches.
    Scalar(_, { range, value }) {
      if (range && lineOf(range[0]) < lineOf(range[1] - 1))
        problems.push(`line ${lineOf(range[0])}: "${value}" spans two lines; is a comma missing?`);
    },
    Alias(_, { range, source }) {
      problems.push(`line ${lineOf(range?.[0] ?? 0)}: put *${source} in quotes`);
    },
  });
  // Further syntax errors mostly follow from the first.
  return problems[0] === undefined ? document.toJS() : void report(problems[0]);
}

/** Replaces each `<name>` with the part of that name. */
function withParts(value: unknown, parts: ReadonlyMap<string, string>, path: PropertyKey[], report: Report): unknown {
  if (Array.isArray(value)) return value.map((entry, i) => withParts(entry, parts, [...path, i], report));
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(
      Object.entries(value).map(([key, entry]) => [key, withParts(entry, parts, [...path, key], report)]),
    );
  if (typeof value !== 'string') return value;
  return value.replaceAll(/<([^<>\s]{1,40})>/g, (reference, name: string) => {
    if (!parts.has(name)) report(`${keyOf(path)}: ${reference} is not defined under "parts"`);
    return parts.get(name) ?? reference;
  });
}

function check<T>(value: unknown, schema: z.ZodType<T>, report: Report): T | undefined {
  const { data, error } = schema.safeParse(value, {
    error: ({ input }) => (input === undefined ? 'the key is missing' : undefined),
  });
  for (const { path, message } of error?.issues ?? []) report(path.length > 0 ? `${keyOf(path)}: ${message}` : message);
  return data;
}

/** `outcomes, entry 3`: the keys, and the position in the outermost list. */
function keyOf(path: readonly PropertyKey[]): string {
  const at = path.findIndex((step) => typeof step === 'number');
  return at < 0 ? path.join('.') : `${path.slice(0, at).join('.')}, entry ${Number(path[at]) + 1}`;
}
