// A read document into one judgement a page: whether its text layer can be read, or the page must be recognised.
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import { detectLanguage } from '../languages/detection.ts';
import { lexicons } from '../languages/languages.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { fold } from '../text/folding.ts';
import { memoised } from '../text/memoised.ts';
import { withGarbledFonts } from './garbled-fonts.ts';
import { mayBeStampedScan } from './inspection.ts';
import { isMostlySound, judgePage, type PageJudgement } from './page-judgement.ts';
import { scanLayer } from './scan-layer.ts';
import { judgementThresholds as t } from './thresholds.ts';
import { withoutTypedCopies } from './typed-copies.ts';
import { gibberishShare } from './wording.ts';

export type { PageJudgement } from './page-judgement.ts';

export interface JudgedDocument {
  /** The pages with their trust and finding. */
  readonly document: ReadDocument;
  /** One a page, in the order of the pages. */
  readonly judgements: readonly PageJudgement[];
  /** Two letters, guessed from the layers that can be read; null where there are none. */
  readonly language: string | null;
}

/** Judges every page. Pure: the same pages give the same judgements. */
export function judgePages(read: ReadDocument): JudgedDocument {
  const checked = read.info.typeset ? read.pages : read.pages.map(withGarbledFonts);
  const document = { ...read, pages: withoutTypedCopies(checked) };
  const languageOfAll = memoised(languageOf);
  const judgements = document.pages.map((page): PageJudgement => {
    const lexicon = scanLayer(page).length > 0 ? (languageOf([page]) ?? languageOfAll(document.pages)) : null;
    const judgement = judgePage(page, lexicon);
    // However odd a typeset text looks, its characters are the right ones.
    return read.info.typeset && judgement.regions.length > 0
      ? { ...judgement, layer: 'true', reason: null, regions: [] }
      : judgement;
  });
  const pages = document.pages.map((page, index) => marked(page, judgements[index]));
  return { document: { ...document, pages }, judgements, language: languageToRecognise(document, judgements) };
}

/** Of the pages that can be read as they are; where there are none, of those whose layer reads badly, but reads. */
function languageToRecognise({ pages }: ReadDocument, judgements: readonly PageJudgement[]): string | null {
  const sound = pages.filter((page, index) => isMostlySound(judgements[index]) && !mayBeStampedScan(page));
  const poor = pages.filter((page, index) => judgements[index]?.layer === 'false' && hasWords(page));
  return (languageOf(sound) ?? languageOf(poor))?.language.code ?? null;
}

/** Gibberish has short words of some language by chance. */
function hasWords({ words }: PageModel): boolean {
  const texts = words.filter(({ garbled }) => !garbled).map(({ text }) => text);
  return 2 * texts.length > words.length && (gibberishShare(texts) ?? 1) < t.unlikelyShare;
}

/** Words looked at in all, and of one page, so that long documents are quick and an appendix does not outweigh the rest. */
const sample = { words: 4000, ofPage: 400 } as const;

export function languageOf(pages: readonly PageModel[]): Lexicon | null {
  const texts: string[] = [];
  for (const { words } of pages) {
    if (texts.length >= sample.words) break;
    for (const { text, garbled } of words.slice(0, sample.ofPage)) if (!garbled) texts.push(text);
  }
  return detectLanguage(fold(texts.join(' ')), lexicons)?.lexicon ?? null;
}

function marked(page: PageModel, judgement: PageJudgement | undefined): PageModel {
  if (judgement === undefined) return page;
  const { trust: textTrust, reason } = judgement;
  return { ...page, textTrust, ...(reason === null ? {} : { layerFinding: reason }) };
}
