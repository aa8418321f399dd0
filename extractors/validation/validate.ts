// Facts → the record, checked: issues, coverage, grade. It reports, it does not repair.

import { createHash } from 'node:crypto';
import type { Issue } from '#schemas/codes.ts';
import { cappedExtraction } from '#schemas/contradictory-votes.ts';
import { type Coverage, type MinutesRecord, type QualitySignals, schemaVersion } from '#schemas/record.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { type CalibrationTable, committedTable } from '../confidence/confidence.ts';
import { withClosures } from '../privacy/closures/closures.ts';
import { withInheritedClosures } from '../privacy/closures/inherited.ts';
import { withPublicSignatures } from '../privacy/closures/signatures.ts';
import { personalNumberIssues } from '../privacy/personal-numbers/personal-numbers.ts';
import { withPublicationStatus } from '../privacy/publication/status.ts';
import { withoutDrafts } from './agenda-drafts.ts';
import { coverageOf } from './coverage.ts';
import { crossCheckIssues } from './cross-checks/cross-checks.ts';
import { withMarks } from './cross-checks/marks.ts';
import { withDismissals } from './dismissals.ts';
import { disputesOf } from './disputes/disputes.ts';
import { withDoubts } from './doubts/doubts.ts';
import { evidenceIssues } from './evidence-checks.ts';
import { withEstimates } from './grade.ts';
import { unreadFactIssues } from './ink-checks.ts';
import { unsureValueIssues } from './ocr-checks.ts';
import { pageIssues } from './page-checks.ts';
import type { Build, Minutes, Original } from './record-build.ts';
import { withReview } from './review.ts';
import { senseIssues } from './sense-checks.ts';
import { validationThresholds as t } from './thresholds.ts';
import { type Unexplained, unexplainedIssues, unexplainedWording } from './unexplained.ts';
import { wordIssues } from './word-checks.ts';

/** Puts the record together and says what a person should look at. Pure: same input, same record. */
export function validate(
  facts: MinutesFacts,
  original: Original,
  build: Build,
  table: CalibrationTable = committedTable,
): Minutes {
  const estimated = estimatedRecord(facts, original, build, table);
  const { uncorrected } = facts.corrections ?? {};
  const reviewed = uncorrected
    ? withReview(estimated, facts, estimatedRecord(uncorrected, original, build, table))
    : estimated;
  const marked = withMarks(reviewed);
  const record = withPublicParts({ ...marked, extraction: cappedExtraction(marked) }, facts);
  return { record, text: facts.segmented.layout.text };
}

function estimatedRecord(
  facts: MinutesFacts,
  original: Original,
  build: Build,
  table: CalibrationTable,
): MinutesRecord {
  const { layout, language } = facts.segmented;
  const coverage = coverageOf(facts);
  const unexplained = unexplainedWording(facts);
  // What OCR makes of handwriting says nothing about the kind or language of a document.
  const isLegible = layout.pdfPages.some(({ words, handwritten }) => words.length > 0 && !handwritten);
  const issues = [
    ...pageIssues(layout, layout.info, /\.x?html?$/i.test(original.name)),
    ...wordIssues(layout),
    ...evidenceIssues(facts),
    ...senseIssues(facts, coverage.characters > 0 && isLegible),
    ...crossCheckIssues(facts),
    ...personalNumberIssues(facts.segmented),
    ...unexplainedIssues(facts, unexplained),
    ...coverageIssues(facts, coverage),
    ...(facts.issues ?? []),
  ];
  const { disputes, agreements } = disputesOf(facts);
  const record: MinutesRecord = {
    schemaVersion,
    id: build.meeting?.id ?? original.sha256,
    type: 'minutes',
    language,
    documentKind: facts.kind,
    approvalStatus: facts.approvalStatus,
    file: { ...fileFacts(facts, original), ...partOf(facts, build) },
    ...(facts.supplied && { supplied: facts.supplied }),
    extraction: extractionFacts(facts, build, coverage, unexplained),
    meeting: facts.meeting,
    attendance: facts.attendance,
    attendanceChanges: facts.changes,
    items: facts.items,
    attachments: facts.attachments,
    ...(disputes.length > 0 && { disputes }),
    issues,
  };
  if (facts.corrections?.status !== 'reviewed')
    record.issues.push(...unsureValueIssues(record, facts), ...unreadFactIssues(record, facts));
  const closed = withInheritedClosures(withClosures(record, facts), facts);
  const own = facts.kind === 'agenda' && facts.shownKind === 'agenda' ? withoutDrafts(closed) : closed;
  const undismissed = withDismissals(own, facts.corrections?.dismissals);
  return withDoubts(withEstimates(undismissed, table, facts.missed, layout, agreements), facts);
}

/** A clearance that was given while the signatures were withheld keeps them so, and does not lapse. */
function withPublicParts(record: MinutesRecord, facts: MinutesFacts): MinutesRecord {
  const signed = withPublicationStatus(withPublicSignatures(record, facts.segmented), facts);
  const unsigned = signed.review?.clearance === 'lapsed' ? withPublicationStatus(record, facts) : null;
  return unsigned && unsigned.review?.clearance !== 'lapsed' ? unsigned : signed;
}

function fileFacts(facts: MinutesFacts, original: Original): MinutesRecord['file'] {
  const { info } = facts.segmented.layout;
  return {
    name: original.name,
    ...(original.relative && { path: original.relative }),
    size: original.size,
    sha256: original.sha256,
    mediaType: 'application/pdf',
    pageCount: info.pageCount,
    title: info.title,
    author: info.author,
    creator: info.creator,
    producer: info.producer,
    createdAt: info.createdAt,
    encrypted: info.encrypted,
    attachmentsEmbedded: info.attachmentsEmbedded,
    ...(info.typeset?.revised && { revised: true }),
  };
}

function partOf({ segmented: { layout } }: MinutesFacts, { meeting }: Build): Pick<MinutesRecord['file'], 'part'> {
  if (!meeting?.range) return {};
  const { from, to } = meeting.range;
  const lastPage = to === null ? layout.info.pageCount : (layout.pdfPages.at(-1)?.number ?? to.page);
  return { part: { firstPage: layout.pdfPages[0]?.number ?? from.page, lastPage } };
}

function extractionFacts(
  facts: MinutesFacts,
  build: Build,
  coverage: Coverage,
  unexplained: readonly Unexplained[],
): MinutesRecord['extraction'] {
  const { layout } = facts.segmented;
  return {
    pipelineVersion: build.pipelineVersion,
    configHash: build.configHash,
    ...(build.profile && { profile: build.profile }),
    ...(facts.model && { model: facts.model }),
    coverage,
    pages: layout.pdfPages.map(
      ({ number, width, height, rotation, textSource, textTrust, ocrConfidence, unchecked, ...page }) => ({
        number,
        width,
        height,
        rotation,
        textSource,
        textTrust,
        ocrConfidence,
        ...(unchecked && { unchecked }),
        ...(page.transcription && { transcription: page.transcription }),
        ...(page.machineTranscription && { machineTranscription: page.machineTranscription }),
      }),
    ),
    textSha256: createHash('sha256').update(layout.text).digest('hex'),
    signals: signalsOf(facts, unexplained),
    // `withEstimates` sets these two from the finished record.
    quality: 0,
    grade: 'poor',
  };
}

function signalsOf(
  { segmented: { outlineMargin }, profile }: MinutesFacts,
  unexplained: readonly Unexplained[],
): QualitySignals {
  const rounded = (share: number): number => Number(share.toFixed(3));
  const votes = unexplained.filter(({ kind }) => kind === 'vote').length;
  return {
    unexplainedDecisions: unexplained.length - votes,
    unexplainedVotes: votes,
    ...(outlineMargin !== undefined && { outlineMargin: rounded(outlineMargin) }),
    ...(profile && { profileDisagreement: rounded(profile.disagreement) }),
    ...(typeof profile?.score === 'number' && { profileScore: rounded(profile.score) }),
  };
}

function coverageIssues(facts: MinutesFacts, coverage: Coverage): Issue[] {
  if (coverage.characters === 0 || facts.kind === 'other') return [];
  const share = coverage.charactersAssigned / coverage.characters;
  if (share >= t.assignedShare) return [];
  const percent = Math.round(100 * (1 - share));
  return [
    issueOf(
      'TEXT_UNASSIGNED',
      'warning',
      '/extraction/coverage',
      `${percent} % of the text belongs to no fact that was found.`,
    ),
  ];
}
