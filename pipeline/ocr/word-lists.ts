// Loads the word list of a language from Tesseract's language data, which holds it as a directed acyclic word graph.
import type { WordList } from '../../extractors/spelling/dictionary.ts';
import { ocrLanguageOf } from '../config/ocr-languages.ts';
import { installedLanguages, languageData } from './engine/language-data.ts';

/** Places in the table of contents of a `.traineddata` file (`TessdataType` in Tesseract's tessdatamanager.h). */
const components = { wordGraph: 19, characters: 21 } as const;

/** The graph starts with a magic number of 2 bytes, and the numbers of characters and of edges in 4 bytes each. */
const header = { characters: 2, edges: 6, length: 10 } as const;

/** An edge has 64 bits: from the lowest, its character, these flags, and the first edge of the node that it leads to. */
const flags = { lastOfNode: 1, endsWord: 4, bits: 3 } as const;

const loaded = new Map<string, WordList | null>();

/** `code` has two letters. Null if the language's data is not installed. A list is loaded once, at its first use. */
export function wordListOf(code: string): WordList | null {
  if (!loaded.has(code)) {
    const language = ocrLanguageOf(code);
    loaded.set(code, language && installedLanguages().includes(language) ? parsed(languageData(language)) : null);
  }
  return loaded.get(code) ?? null;
}

function parsed(data: Buffer): WordList {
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
