// Loads the word list of a language from Tesseract's language data, which holds it as a directed acyclic word graph.
import type { WordList } from '#extractors/spelling/dictionary.ts';
import { type OcrLanguage, ocrLanguageOf } from '#pipeline/system/config/ocr-languages.ts';
import { installedLanguages, languageData } from './engine/language-data.ts';

/** Places in the table of contents of a `.traineddata` file (`TessdataType` in Tesseract's tessdatamanager.h). */
const components = { wordGraph: 19, characters: 21 } as const;

/** The graph starts with a magic number of 2 bytes, and the numbers of characters and of edges in 4 bytes each. */
const header = { characters: 2, edges: 6, length: 10 } as const;

/** An edge has 64 bits: from the lowest, its character, these flags, and the first edge of the node that it leads to. */
const flags = { lastOfNode: 1, endsWord: 4, bits: 3 } as const;

interface LanguageWords extends WordList {
  /** Whether Tesseract's model of the language can read a character. */
  hasCharacter(character: string): boolean;
}

const loaded = new Map<OcrLanguage, LanguageWords | null>();

/** `code` has two letters. Null if the language's data is not installed. */
export function wordListOf(code: string): WordList | null {
  const language = ocrLanguageOf(code);
  return language === null ? null : listOf(language);
}

/** Whether one of the languages has the word, whatever its case and the punctuation around it. */
export function isListed(text: string, languages: readonly OcrLanguage[]): boolean {
  const word = text.replace(/^[^\p{L}\p{N}]{1,8}|[^\p{L}\p{N}]{1,8}$/gu, '').toLowerCase();
  const forms = [word, word.charAt(0).toUpperCase() + word.slice(1)];
  return languages.some((language) => forms.some((form) => listOf(language)?.has(form)));
}

export function hasLetter(letter: string, languages: readonly OcrLanguage[]): boolean {
  return languages.some((language) => listOf(language)?.hasCharacter(letter));
}

/** A list is loaded once, at its first use. */
function listOf(language: OcrLanguage): LanguageWords | null {
  if (!loaded.has(language))
    loaded.set(language, installedLanguages().includes(language) ? parsed(languageData(language)) : null);
  return loaded.get(language) ?? null;
}

function parsed(data: Buffer): LanguageWords {
  const offsetOf = (component: number): number => Number(data.readBigInt64LE(4 + 8 * component));
  const graph = data.subarray(offsetOf(components.wordGraph));
  const count = graph.readInt32LE(header.characters);
  const characterBits = Math.ceil(Math.log2(count + 1));
  // The largest graph needs 31 bits, so the upper half of each edge is empty.
  const edges = Uint32Array.from({ length: graph.readInt32LE(header.edges) }, (_, at) =>
    graph.readUInt32LE(header.length + 8 * at),
  );
  const [, ...lines] = data.toString('utf8', offsetOf(components.characters)).split('\n', count + 1);
  const ids = new Map(lines.map((line, id) => [line.slice(0, line.indexOf(' ')), id]));
  const characterMask = (1 << characterBits) - 1;
  /** The edge for a character in the node that starts at `at`, or null. */
  const edgeFor = (id: number | undefined, at: number): number | null => {
    for (let edge = edges[at]; edge !== undefined; edge = edges[++at]) {
      if ((edge & characterMask) === id) return edge >>> characterBits;
      if ((edge >>> characterBits) & flags.lastOfNode) break;
    }
    return null;
  };
  return {
    hasCharacter: (character) => ids.has(character),
    has(word) {
      let edge: number | null = null;
      for (const character of word) {
        // The root is node 0, so an edge that leads there has no successors.
        if (edge !== null && edge >>> flags.bits === 0) return false;
        edge = edgeFor(ids.get(character), (edge ?? 0) >>> flags.bits);
        if (edge === null) return false;
      }
      return ((edge ?? 0) & flags.endsWord) !== 0;
    },
  };
}
