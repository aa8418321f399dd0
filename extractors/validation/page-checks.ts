// Pages → issues: what could not be read, what cannot be believed, what is hidden.
import type { Issue } from '#schemas/codes.ts';
import {
  type DocumentInfo,
  type HiddenReason,
  type LayerFinding,
  omissionReason,
  type PageModel,
  type UncheckedReason,
} from '#schemas/pages.ts';
import { issueOf } from '../assemble/issues.ts';
import { readWords } from '../judgement/scan-layer.ts';
import type { Layout } from '../layout/model.ts';
import { fallbackIssue, isPoor, isReadByOcr, poorPageIssue, unreadInkIssues } from './scan-checks.ts';
import { validationThresholds as t } from './thresholds.ts';

/** Checks every page and what the file carries besides its text. */
export function pageIssues(layout: Layout, info: DocumentInfo, isWebPage = false): Issue[] {
  const pages = layout.pdfPages.flatMap((page, i) => issuesOfPage(page, `/extraction/pages/${i}`, info));
  return [
    ...doubtIssues(layout, info),
    ...pages,
    ...unreadInkIssues(layout),
    ...missingPages(layout, info),
    ...hiddenIssues(layout),
    ...omissionIssues(info, isWebPage),
    ...marginIssues(info),
    ...conversionIssues(info),
    ...fileIssues(info),
  ];
}

/** One for the whole text, at its first unchecked page. */
function doubtIssues({ pdfPages }: Layout, { typeset }: DocumentInfo): Issue[] {
  const first = pdfPages.findIndex(({ unchecked }) => unchecked);
  if (!typeset?.doubt || first < 0) return [];
  const message = `The document is withheld from the public, because ${typeset.doubt}. To publish it as it is, compare it with the original and release it in the app or with \`minutebook corrections release-all\`.`;
  return [issueOf('HIDDEN_TEXT', 'warning', `/extraction/pages/${first}/unchecked`, message)];
}

function issuesOfPage(page: PageModel, path: string, { typeset }: DocumentInfo): Issue[] {
  const found = pageFinding(page);
  const issues = found ? [issueOf(found.code, found.severity, path, found.message)] : [];
  if (!typeset && hasGarbledText(page)) {
    const message = `Page ${page.number} has garbled words, because the PDF does not tell their letters. Search, masks and the check for closed items may miss them. Compare the text with the page, and correct it before you publish it.`;
    issues.push(issueOf('TEXT_LAYER_SUSPECT', 'warning', `${path}/garbled`, message));
  }
  if (page.redactionMarks) {
    const message = `Page ${page.number} has redaction marks that were never applied. The marked text is left out, but the PDF still contains it: apply the redactions before you publish the file.`;
    issues.push(issueOf('HIDDEN_TEXT', 'warning', path, message));
  }
  if (page.unchecked && !typeset?.doubt) {
    const message = `Page ${page.number} is a scan that was not checked for blacked-out words, because ${uncheckedCauses[page.unchecked]}. It is withheld from the public unless a reviewer releases it.`;
    issues.push(issueOf('HIDDEN_TEXT', 'warning', `${path}/unchecked`, message));
  }
  if (page.ignoredTranscription) {
    const { name, cause } = page.ignoredTranscription;
    const message = `The transcription ${name} does not fit page ${page.number} and was ignored: ${cause}.`;
    issues.push(issueOf('TEXT_LAYER_SUSPECT', 'warning', `${path}/transcription`, message));
  }
  if (page.handwritten) return issues;
  if (page.fallbackEngine && isReadByOcr(page)) issues.push(fallbackIssue(page, path));
  if (isPoor(page)) return [...issues, poorPageIssue(page, path)];
  if (page.ocrConfidence === null || page.ocrConfidence >= (page.fraktur ? t.lowFrakturOcr : t.lowOcr)) return issues;
  const message = `Page ${page.number}${page.fraktur ? ', in Fraktur,' : ''} was recognised with low confidence (${page.ocrConfidence.toFixed(2)}).`;
  return [...issues, issueOf('OCR_LOW_CONFIDENCE', 'warning', path, message)];
}

/** A single unknown character is most likely a bullet, and so is one at the start of a word. */
function hasGarbledText(page: PageModel): boolean {
  if (page.layerFinding === 'broken-letters' && page.textSource === 'text-layer' && !page.hasCorrectedLines)
    return true;
  return readWords(page).some(
    ({ text, garbled, corrected }) => !corrected && ((garbled && text.length > 1) || /[\p{L}\p{N}]\ufffd/u.test(text)),
  );
}

const uncheckedCauses: Readonly<Record<UncheckedReason, string>> = {
  'ocr-off': 'OCR was turned off',
  'too-large': 'its images exceed the limit ocr.imageMegapixels or ocr.pageImages',
  'not-rendered': 'its image could not be rendered',
  misaligned: 'its text layer does not line up with its image',
};

type Finding = Pick<Issue, 'code' | 'severity' | 'message'>;

/** The one thing that is wrong with how a page could be read. */
function pageFinding(page: PageModel): Finding | null {
  if (page.failed !== null) {
    return {
      code: 'PAGE_FAILED',
      severity: 'error',
      message: `Page ${page.number} could not be read (${page.failed}).`,
    };
  }
  if (page.handwritten) {
    const message = `Page ${page.number} seems to be handwritten, and OCR cannot read handwriting. Let a language model read it with --model NAME --transcribe unreadable, or import the scan with an ALTO, PAGE XML or hOCR file, for example from Transkribus or eScriptorium.`;
    return { code: 'PAGE_WITHOUT_TEXT', severity: 'error', message };
  }
  if (page.machineTranscription?.placed === false) {
    const message = `The machine-transcribed lines of page ${page.number} could not be matched with its image, so their evidence is the whole page. Compare the text with the image.`;
    return { code: 'TEXT_LAYER_SUSPECT', severity: 'warning', message };
  }
  if (page.transcription) return null;
  const recognised = page.textSource === 'ocr' || page.textSource === 'mixed';
  return recognised ? recognisedFinding(page) : layerFinding(page);
}

/** A page of which something was recognised: what was wrong with its own text, and what is still missing. */
function recognisedFinding(page: PageModel): Finding | null {
  const at = `Page ${page.number}`;
  if (page.words.length === 0) {
    if (page.layerFinding === 'blank')
      return { code: 'PAGE_WITHOUT_TEXT', severity: 'info', message: `${at} is a blank sheet.` };
    return {
      code: 'PAGE_WITHOUT_TEXT',
      severity: 'warning',
      message: `${at} is a picture in which no text was recognised.`,
    };
  }
  const wrong = wrongLayers[page.layerFinding ?? 'blank'];
  if (wrong === undefined) return null;
  return { code: 'TEXT_LAYER_SUSPECT', severity: 'info', message: `${at} ${wrong}; it was recognised anew.` };
}

/** A page that is read as its text layer says, or not at all. */
function layerFinding(page: PageModel): Finding | null {
  const at = `Page ${page.number}`;
  const finding = page.layerFinding;
  if (finding === 'typed-copy')
    return {
      code: 'TEXT_EXCLUDED',
      severity: 'info',
      message: `${at} is a typed copy of the scan before it, which is read instead.`,
    };
  if (finding === 'hidden-layer' && page.hasTypedCopy) return null;
  if (finding === 'text-picture')
    return {
      code: 'PAGE_WITHOUT_TEXT',
      severity: 'warning',
      message: `${at} has a picture of text that OCR could not read.`,
    };
  if (finding === 'hidden-layer' || wrongLayers[finding ?? 'blank'] !== undefined || page.textTrust < t.suspectTrust) {
    if (readWords(page).length > 0) return suspect(page);
  }
  if (finding === 'little-text') {
    const message = `${at} has hardly any text of its own; its picture has to be recognised (OCR) to be read.`;
    return { code: 'PAGE_WITHOUT_TEXT', severity: 'error', message };
  }
  if (page.words.length > 0) return null;
  if (finding === 'no-text' || finding === 'outlines') {
    const drawn = finding === 'no-text' ? 'a picture without text of its own' : 'text that is drawn as shapes';
    const message = `${at} is ${drawn}: it has to be recognised (OCR) to be read.`;
    return { code: 'PAGE_WITHOUT_TEXT', severity: 'error', message };
  }
  const what = page.images.length > 0 ? 'a small picture and no text' : 'no text and no picture';
  return { code: 'PAGE_WITHOUT_TEXT', severity: 'info', message: `${at} has ${what}.` };
}

function suspect(page: PageModel): Finding {
  const at = `Page ${page.number}`;
  const trust = `trust ${page.textTrust.toFixed(2)}`;
  const message =
    page.layerFinding === 'hidden-layer'
      ? `${at} is a scan; the text layer that came with it was read as it is (${trust}).`
      : `${at} ${wrongLayers[page.layerFinding ?? 'blank'] ?? 'has a text layer that looks broken'} (${trust}); it was read as it is.`;
  return { code: 'TEXT_LAYER_SUSPECT', severity: 'warning', message };
}

/** What is wrong with a text layer that is there. */
const wrongLayers: Readonly<Partial<Record<LayerFinding, string>>> = {
  'broken-letters': 'has a text layer whose letters are not those that are printed',
  'poor-layer': 'is a scan whose text layer reads badly',
};

const limitReasons: Readonly<Record<NonNullable<DocumentInfo['cutBy']> | 'pages', string>> = {
  pages: 'the document is over the page limit',
  characters: 'the document is over the limit `characters`',
  budgetSeconds: 'reading ran out of time. Run `minutebook retry`, or raise the limit `budgetSeconds`',
};

/** True if pages are missing because of a time limit, a lack of memory or a crash. The record has the cause only in words. */
export function isTransientPageFailure({ code, message }: Pick<Issue, 'code' | 'message'>): boolean {
  return code === 'PAGE_FAILED' && (message.includes('(reader_') || message.includes(limitReasons.budgetSeconds));
}

/** Pages beyond a limit are not read; the record says so. */
function missingPages(layout: Layout, info: DocumentInfo): Issue[] {
  const missing = layout.info.slice?.unreadPages ?? info.pageCount - layout.pdfPages.length;
  if (missing <= 0) return [];
  return [
    issueOf(
      'PAGE_FAILED',
      'error',
      '/extraction/pages',
      `${missing} of ${info.pageCount} pages were not read: ${limitReasons[info.cutBy ?? 'pages']}.`,
    ),
  ];
}

const reasons: Readonly<Record<HiddenReason, string>> = {
  invisible: 'drawn invisibly',
  'same-colour': 'in the colour of its background',
  covered: 'under a filled area',
  tiny: 'too small to read',
  'off-page': 'outside the page',
  redacted: 'blacked out, erased or marked for redaction',
};

function hiddenIssues(layout: Layout): Issue[] {
  const counts = new Map<string, number>();
  for (const { page, word } of layout.hidden) {
    const key = `${page} ${word.hidden ?? 'invisible'}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return [...counts].map(([key, count]) => {
    const [page = '1', reason = ''] = key.split(' ');
    const why = Object.entries(reasons).find(([name]) => name === reason)?.[1] ?? reason;
    return issueOf(
      'HIDDEN_TEXT',
      'warning',
      `/extraction/pages/${Number(page) - (layout.pdfPages[0]?.number ?? 1)}`,
      `Page ${page} holds ${count} words that a reader does not see (${why}); they are left out.`,
    );
  });
}

/** How nearly every web page hides its menus, and its labels for screen readers. */
const markupReasons: readonly string[] = ['invisible', 'off-page', 'tiny'];

function omissionIssues({ typeset }: DocumentInfo, isWebPage: boolean): Issue[] {
  const causes = {
    ...reasons,
    invisible: 'formatted as hidden',
    struck: 'struck through',
    unknown: 'formatted in a way that may hide them',
  };
  return omissionReason.options.flatMap((reason) => {
    const count = typeset?.omitted?.[reason];
    if (!count) return [];
    const message = `${count === 1 ? '1 word of the original is' : `${count} words of the original are`} left out (${causes[reason]}).`;
    return reason === 'struck'
      ? issueOf('TEXT_STRUCK', 'info', '/file', message)
      : issueOf('HIDDEN_TEXT', isWebPage && markupReasons.includes(reason) ? 'info' : 'warning', '/file', message);
  });
}

function marginIssues({ typeset }: DocumentInfo): Issue[] {
  if (!typeset?.unreadWords) return [];
  const message = `The headers and footers have ${typeset.unreadWords === 1 ? '1 word that is' : `${typeset.unreadWords} words that are`} not read. Only the first page's header and three lines of its footer are. To read all of them, save the file as PDF.`;
  return [issueOf('TEXT_EXCLUDED', 'info', '/file', message)];
}

function conversionIssues({ typeset }: DocumentInfo): Issue[] {
  if (!typeset?.lostWords) return [];
  const message = `About ${typeset.lostWords} words of the original were lost when LibreOffice converted it. Open it in Word, save it as DOCX or PDF, and import that file.`;
  return [issueOf('TEXT_LOST', 'warning', '/file', message)];
}

function fileIssues(info: DocumentInfo): Issue[] {
  const issues: Issue[] = [];
  if (info.attachmentsEmbedded.length > 0)
    issues.push(
      issueOf(
        'ATTACHMENTS_EMBEDDED',
        'info',
        '/file/attachmentsEmbedded',
        `${info.attachmentsEmbedded.length} files are embedded in the PDF; they were not opened.`,
      ),
    );
  if (info.activeContent.length > 0)
    issues.push(
      issueOf(
        'ACTIVE_CONTENT',
        'warning',
        '/file',
        `The PDF holds active content (${info.activeContent.join(', ')}); none of it was run.`,
      ),
    );
  return issues;
}
