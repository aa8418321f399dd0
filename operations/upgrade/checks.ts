// What a user must check after an upgrade, and how a store shows that it is needed. Stores keep the names of the rows.

import { markedPlaces } from '#pipeline/public/markers.ts';
import { type extensions, hasExtension } from '#pipeline/readers/formats/file-kind.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface Surveyed extends MinutesRecord {
  /** Its file was removed and imported again. */
  readonly hasReturned: boolean;
  readonly hasAnswer: boolean;
  readonly needsApproval: boolean;
  readonly isOutdated: boolean;
  /** Its file now has another number of meetings than an earlier release found. */
  readonly isSplitAnew: boolean;
}
type Test = (document: Surveyed) => unknown;

export interface Check {
  /** The last release whose documents need it. Without one, it is about the documents as they are after the upgrade. */
  readonly upTo?: string;
  /** Without a test, it concerns the store as a whole. */
  readonly test?: Test;
  readonly text: string;
}

const named =
  (...formats: (keyof typeof extensions)[]): Test =>
  ({ file }) =>
    hasExtension(file.name, ...formats);
const isScan: Test = ({ extraction: { coverage } }) => coverage.ocrPages + coverage.mixedPages > 0;
const isTranscribed: Test = ({ extraction }) => extraction.pages.some(({ transcription }) => transcription);
const hasClosure: Test = ({ closures, items }) => closures?.length || items.some((item) => item.public === false);
const hasMask: Test = ({ review }) => review?.masks?.length;
const hasAttachment: Test = ({ attachments, items }) =>
  attachments.length > 0 || items.some((item) => item.attachments.length > 0);
const promptBelow =
  (version: number): Test =>
  ({ extraction: { model } }) =>
    model && model.promptVersion < version;
const row = (upTo: string, test: Test | null, text: string): Check => ({ upTo, ...(test && { test }), text });

/** The most urgent come first. */
// biome-ignore format: one row for each check
export const checks: Readonly<Record<string, Check>> = {
  outdated: { test: ({ isOutdated }) => isOutdated, text: 'These could not be read again, and are not public. `minutebook failures` says why.' },
  unanswered: { test: ({ hasAnswer }) => !hasAnswer, text: 'Say whether the public may see these, or they stay out of all public output: `minutebook publication FOLDER` with --already-public, --needs-approval or --by-wording (the old behaviour). MINUTEBOOK_PUBLICATION no longer answers for stored files.' },
  'waiting-sources': { text: 'A body has a stricter answer than its source, so all new files of that source wait for approval. `minutebook sources` lists them.' },
  'web-sources': { text: 'The next update withdraws the files that their publisher has taken down. To keep them public, first run `minutebook sources keep ADDRESS`.' },
  'old-site': row('0.13.0', null, 'A website of this store can show text that should be hidden. Publish again at once, or take it down. Look on the old site for closed business and attachments, words under tape or a marker, masked surnames, closed items in agendas, links on a black background, sums that you left out, and the Word originals of redacted PDFs. If you find any, ask search engines and web archives to delete their copies.'),
  'closed-attachments': row('0.15.0', (each) => hasClosure(each) || (each.needsApproval && hasAttachment(each)), 'Older public output can show attachments of these meetings that are closed or need approval, and the file names of closed extracts. If it did, ask search engines and web archives to delete their copies.'),
  'other-names': row('0.14.0', hasAttachment, 'Import your folders again before you publish, so that a closed attachment is also known by the names of its copies. Close any attachment that must stay hidden if its English title only begins with "Closed", "Exempt" or "Restricted".'),
  'hidden-word-text': row('0.14.0', named('word'), 'Import these Word files again before you publish. Older public output can show their hidden text.'),
  'covered-words': row('0.13.0', (each) => isScan(each) && each.review, 'A word under tape can be missed in these checked scans. Run `minutebook reread ID --pages all`, and approve them again.'),
  closures: row('0.13.0', hasClosure, 'Closed sessions now end elsewhere. Check which items of these meetings are public: `minutebook corrections preview ID`.'),
  agendas: row('0.13.0', ({ documentKind }) => documentKind === 'agenda', 'Agendas now have their own pages on the website. Read those that are approved.'),
  returned: row('0.11.0', ({ hasReturned }) => hasReturned, 'These files were removed and imported again. Check whether they may be public.'),
  'sent-to-model': row('0.11.0', ({ extraction }) => extraction.model, 'If the library, a server or workers used the model, it may have been sent text that was hidden in only one version of a meeting.'),
  surnames: row('0.10.0', hasMask, 'An old mask may not hide the surname alone. Look for it with `minutebook search --public`, and mask it if you find it.'),
  redactions: row('0.7.0', (each) => isTranscribed(each) || named('xml', 'transcription')(each), 'Import these transcriptions again, because their redactions may have been ignored.'),
  images: row('0.6.0', (each) => isScan(each) && !named('pdf')(each), 'Remove folders of images that were stored twice, because a mask covers only one copy. If a JPEG 2000 scan looks red, import it again and remove the old document.'),
  reviews: row('0.5.0', ({ review }) => review?.status === 'reviewed', 'A review also approved these for publication. Check that they may be public.'),
  'temporary-text': row('0.11.0', null, 'While no minutebook runs, delete the minutebook-* folders in your temporary folder. They may hold text.'),
  markers: { test: (each) => markedPlaces(each).length, text: 'Decide the words that were read through a marker: `minutebook masks markers`.' },
  'mask-doubts': { test: ({ review }) => review?.doubtfulMatches?.length, text: 'Decide the doubtful matches of masks: `minutebook masks doubts`.' },
  'lost-edits': { test: ({ review }) => review?.lostMasks?.length || review?.unanchored.length, text: 'These are withheld, or have a correction whose text is no longer found. `minutebook corrections list ID` says why.' },
  approvals: { test: ({ review }) => review?.clearance === 'lapsed', text: 'Their public words have changed. Read and approve them again: `minutebook corrections clear ID`.' },
  split: { test: ({ isSplitAnew }) => isSplitAnew, text: 'These files are now split into other meetings. Check their boundaries in the app.' },
  handwriting: { test: ({ extraction }) => extraction.coverage.handwrittenPages, text: 'Handwritten pages give no facts without a transcription or a correction. Check them in the app.' },
  restricted: row('0.17.0', ({ supplied }) => supplied?.restricted, 'A restriction now covers the other versions of a meeting. With `minutebook metadata`, give access=open to an open edition, and to minutes whose draft you restricted only to hide it.'),
  'word-files': row('0.17.0', null, 'Before you import a folder again, check it for Word files. They are now imported without --text-files, and get the answer of their delivery.'),
  totals: row('0.17.0', ({ items }) => items.some(({ decisions }) => decisions.length > 0), 'Decisions and sums are counted differently, and ids can change. Check the totals, ids and links that you have quoted or saved.'),
  papers: row('0.13.0', null, 'Reports, letters and other papers no longer count as meetings. Check in the app which documents are now papers.'),
  'counted-sums': row('0.13.0', ({ review, items }) => review && items.some(({ decisions }) => decisions.some(({ amounts }) => amounts?.length)), 'If `minutebook corrections list ID` shows `add decision` or `set` with outcome=adopted and amounts, undo that and count the sum again.'),
  corrected: row('0.11.0', ({ review }) => review && review.status !== 'unreviewed', 'Check the items that you have corrected, with their amounts. Change the role Minutes checker to Secretary for whoever wrote the minutes.'),
  'not-minutes': row('0.7.0', ({ file }) => /readme|recycle\.bin|#recycle|\.trash/i.test(file.path ?? file.name), 'Remove READMEs and files from recycle bins that were imported as meetings.'),
  'own-output': row('0.10.0', null, 'Remove any documents that were imported from your own website or exports.'),
  'web-pages': row('0.9.0', named('html'), 'Import these saved web pages again with their folders, whose style sheets can hide text.'),
  'tiff-and-sheets': row('0.3.0', (each) => /\.tiff?$/i.test(each.file.name) || each.supplied, 'Import TIFF scans again, and apply XLSX sheets again.'),
  'old-answers': row('0.17.0', promptBelow(4), "The model's answers may take a budget for spending, and lack closed items, private people and topics. Run `minutebook assist --ask-again`."),
  topics: row('0.17.0', (each) => promptBelow(6)(each) && !promptBelow(4)(each), "The model's answers have no topics. `minutebook assist --ask-again` adds them."),
  ollama: row('0.3.0', ({ extraction }) => extraction.model, 'If these answers came from Ollama, discard them with `minutebook assist --revert`, and run `assist` again.'),
  profiles: row('0.11.0', ({ extraction }) => extraction.profile, 'Review two documents and run `minutebook learn --apply` if `minutebook profiles list` warns of a profile, or if one turns guests into members or renames an organisation. Remove those of `assist --teach`.'),
};
