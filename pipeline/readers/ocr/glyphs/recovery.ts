// Recovers the glyphs of broken fonts by OCR of a few words each, and writes their text into the whole document.
//
// It always sees all pages, so the result does not depend on how later stages divide them among workers.
import { createHash } from 'node:crypto';
import { languageOf } from '#extractors/judgement/judgement.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { fallbackLanguages, type OcrLanguage, ocrLanguageOf } from '#pipeline/system/config/ocr-languages.ts';
import type { PageModel, ReadDocument, Word } from '#schemas/pages.ts';
import { cachedOrNew } from '../cache.ts';
import type { OcrContext } from '../context.ts';
import { type Occurrence, occurrencesIn, replaced } from './occurrences.ts';
import { samplesOf } from './samples.ts';
import { votedTexts } from './voting.ts';

/** Returns a document without doubtful glyphs as it is. */
export async function recoverGlyphs(
  document: ReadDocument,
  original: Original,
  context: OcrContext,
): Promise<ReadDocument> {
  const occurrences = document.glyphsRecovered ? [] : occurrencesIn(document.pages);
  if (occurrences.length === 0) return document;
  const samples = context.configuration.ocr === 'never' || document.info.typeset ? [] : samplesOf(occurrences);
  const readings = await readSamples(samples.flat(), document, original, context);
  const texts = votedTexts(samples, { byWord: Map.groupBy(occurrences, ({ word }) => word), readings });
  const byPage = Map.groupBy(occurrences, ({ page }) => page);
  const unread = document.info.typeset ? new Set<string>() : unreadGlyphs(occurrences, texts);
  const pages = document.pages.map((page) => {
    const ofPage = byPage.get(page);
    return ofPage === undefined ? page : withTexts(page, ofPage, texts, unread);
  });
  return { ...document, pages, glyphsRecovered: true };
}

/** One cached request per page. A page that fails gives no readings. */
async function readSamples(
  samples: readonly Occurrence[],
  document: ReadDocument,
  original: Original,
  context: OcrContext,
): Promise<ReadonlyMap<Word, string>> {
  if (samples.length === 0) return new Map();
  const languages = languagesFor(samples, document, context);
  const requests = [...Map.groupBy(samples, ({ page }) => page)].map(async ([page, ofPage]) => {
    const words = [...new Set(ofPage.map(({ word }) => word))];
    const boxes = words.map(({ box }) => box);
    const request = { path: original.path, page: page.number, images: 0, languages, words: boxes };
    const digest = createHash('sha256').update(JSON.stringify(boxes)).digest('hex').slice(0, 12);
    const read = await cachedOrNew(request, original, context, `-words-${digest}`);
    return words.flatMap((word) => {
      const text = read.words.find(({ box }) => box.join() === word.box.join())?.text;
      return text === undefined ? [] : [[word, text] as const];
    });
  });
  return new Map((await Promise.all(requests)).flat());
}

function languagesFor(samples: readonly Occurrence[], { pages }: ReadDocument, context: OcrContext): OcrLanguage[] {
  const detected = ocrLanguageOf(languageOf(pages)?.language.code ?? '');
  const chosen = context.configuration.ocrLanguages?.filter((language) => language !== 'frk') ?? [];
  const languages = chosen.length > 0 ? chosen : detected === null ? fallbackLanguages : [detected];
  // Only the German data has `ß`.
  const german = samples.some(({ word, at }) => word.text[at] === 'ÿ') ? (['deu'] as const) : [];
  return [...new Set([...languages, ...german])];
}

/** The glyphs that are still unknown and are part of some word or number. */
function unreadGlyphs(occurrences: readonly Occurrence[], texts: ReadonlyMap<string, string>): Set<string> {
  const unknown = occurrences.filter(
    ({ glyph, doubt }) => !texts.has(glyph) && (doubt === 'unknown' || doubt === 'blank'),
  );
  const unread = new Set<string>();
  for (const [word, ofWord] of Map.groupBy(unknown, ({ word }) => word)) {
    const glyphs = new Set(ofWord.map(({ glyph }) => glyph));
    const isText = glyphs.size > 1 || /[\p{L}\p{N}]/u.test(replaced(word, ofWord, () => ''));
    const mayBeBullet = ofWord.every(({ at }) => at === 0) && !/^[\p{L}\p{N}]/u.test(word.text);
    if (isText && !word.hidden && !mayBeBullet) for (const glyph of glyphs) unread.add(glyph);
  }
  return unread;
}

/** Recovered glyphs no longer count against the text layer, so the page is not sent to OCR for them. */
function withTexts(
  { suspectGlyphs: _, twinGlyphs = 0, ...page }: PageModel,
  occurrences: readonly Occurrence[],
  texts: ReadonlyMap<string, string>,
  unread: ReadonlySet<string>,
): PageModel {
  const byWord = Map.groupBy(occurrences, ({ word }) => word);
  const words = page.words.flatMap((word) => {
    const ofWord = byWord.get(word);
    if (ofWord === undefined) return [word];
    const isGarbled = !word.hidden && ofWord.some(({ glyph }) => unread.has(glyph));
    // An unidentified symbol that the file maps to nothing is left out, unless it is part of a word.
    const blank = isGarbled || /\p{L}/u.test(word.text) ? undefined : '';
    const textOf = ({ glyph, doubt }: Occurrence): string | undefined =>
      texts.get(glyph) ?? (doubt === 'blank' ? blank : undefined);
    const text = replaced(word, ofWord, textOf);
    if (!isGarbled) return text === '' ? [] : [{ ...word, text }];
    const gapped = replaced(word, ofWord, (each) => (unread.has(each.glyph) ? '\n'.repeat(each.length) : textOf(each)));
    const unknownAt = Array.from(gapped.matchAll(/\n/gu), ({ index }) => index);
    return [{ ...word, text, garbled: true as const, ...(!word.garbled && { unknownAt }) }];
  });
  const recovered = occurrences.filter(({ glyph, word }) => texts.has(glyph) && word.hidden === undefined);
  const hasOtherTwins = twinGlyphs > recovered.filter(({ doubt }) => doubt === 'twin').length;
  const unknown = recovered.filter(({ word, at }) => /[\ufffd\p{Co}]/u.test(word.text.charAt(at))).length;
  const characters = page.words.reduce((sum, { text, hidden }) => sum + (hidden ? 0 : text.length), 0);
  const textTrust = Math.min(1, Math.round(100 * (page.textTrust + unknown / Math.max(1, characters))) / 100);
  return { ...page, words, textTrust, ...(hasOtherTwins ? { twinGlyphs } : {}) };
}
