// Groups the current records of a store by template. It reads records and texts only, and writes nothing.
import { Readable } from 'node:stream';
import { fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { startGrouping } from '#extractors/annotators/profile/template/grouping.ts';
import { type ReviewCandidate, worthReviewing } from '#extractors/annotators/profile/template/review.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type RecordRef, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { summarise } from '#pipeline/store/records/summary.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Grade, ReviewStatus } from '#schemas/record.ts';
import { type ProfileUsage, profileUsage } from './usage.ts';

export interface ReviewDocument {
  readonly id: string;
  readonly name: string;
  readonly date: string | null;
  readonly pages: number;
  readonly quality: number;
  /** Where its PDF is stored. */
  readonly original: string;
}

export interface TemplateGroup {
  /** The most frequent in the group. */
  readonly organization: string | null;
  readonly body: string | null;
  readonly size: number;
  /** Null if no document has a date. */
  readonly years: { readonly from: number; readonly to: number } | null;
  /** Mean estimated F1, 0..1. */
  readonly quality: number;
  readonly profiles: ProfileUsage;
  readonly review: readonly ReviewDocument[];
  /** Ids of all its documents. */
  readonly documents: readonly string[];
}

export interface Templates {
  /** Largest first. */
  readonly templates: readonly TemplateGroup[];
  /** Documents that are in no group. */
  readonly withoutText: number;
  readonly damaged: number;
}

export interface Member extends ReviewCandidate, Omit<ReviewDocument, 'original'> {
  readonly fileId: string;
  readonly status: ReviewStatus;
  /** What became of a language model's answer, if there is one. */
  readonly model: 'applied' | 'rejected' | null;
  readonly hasClosedText: boolean;
  readonly organization: string | null;
  readonly body: string | null;
  readonly profile: string | null;
  readonly profileHash: string | null;
  /** Changes with its answers and corrections, but not with its profile. */
  readonly inputs: string | null;
}

/** For records of 0.1.0, which have no estimate: roughly what its grades scored on minutes of unseen organisations. */
const qualityOfGrade: Readonly<Record<Grade, number>> = { excellent: 0.75, good: 0.5, fair: 0.45, poor: 0.2 };

/** Hides the latency of S3. */
const concurrentReads = 8;

/** Ids are hashes, so the first documents of a group are a random sample. */
export const reviewSample = 100;
const reviewCount = 2;

export interface TemplateOptions {
  readonly signal?: AbortSignal;
  readonly onDocument?: () => void;
  /** From an earlier call, by record key. These records are not read again. */
  readonly known?: ReadonlyMap<string, Member>;
}

/** `records` are in id order, which makes the result deterministic. Rejects when the signal aborts. */
export async function groupByTemplate(
  store: Store,
  records: readonly RecordRef[],
  options: TemplateOptions = {},
): Promise<Templates> {
  const { groups, withoutText, damaged } = await groupMembers(store, records, options);
  const templates = groups.map((group) => describeGroup(store, group));
  return {
    templates: templates.sort((one, other) => other.size - one.size || one.quality - other.quality),
    withoutText,
    damaged,
  };
}

interface Grouped extends Omit<Templates, 'templates'> {
  readonly groups: readonly (readonly Member[])[];
  readonly known: ReadonlyMap<string, Member>;
}

export async function groupMembers(
  store: Store,
  records: readonly RecordRef[],
  { signal, onDocument, known: earlier }: TemplateOptions,
): Promise<Grouped> {
  const known = new Map<string, Member>();
  const grouping = startGrouping();
  const members: (Member & { readonly exemplar: number })[] = [];
  const skipped = { withoutText: 0, damaged: 0 };
  const reading: AsyncIterable<{ key: string; member: Member | Error | null }> = Readable.from(records).map(
    async (ref: RecordRef) => ({
      key: ref.key,
      member: earlier?.get(ref.key) ?? (await orCorruption(readMember(store, ref))),
    }),
    { concurrency: concurrentReads },
  );
  for await (const { key, member } of reading) {
    signal?.throwIfAborted();
    onDocument?.();
    if (member === null || member instanceof Error) {
      skipped.damaged += 1;
      continue;
    }
    known.set(key, member);
    if (member.fingerprint.wording.length === 0) skipped.withoutText += 1;
    else members.push({ ...member, exemplar: grouping.add(member.fingerprint, member.fileId) });
  }
  const groups = Map.groupBy(members, ({ exemplar }) => grouping.groupOf(exemplar));
  return { groups: [...groups.values()], known, ...skipped };
}

async function readMember(store: Store, ref: RecordRef): Promise<Member | null> {
  const record = (await readRecord(store, ref))?.record;
  if (record === undefined) return null;
  const { id, file, meeting, extraction, documentKind } = record;
  const text = Buffer.from(await readText(store, record, ref.version)).toString();
  return {
    id,
    fileId: file.sha256,
    status: record.review?.status ?? 'unreviewed',
    model: extraction.model
      ? 'applied'
      : record.issues.some(({ code }) => code === 'MODEL_REJECTED')
        ? 'rejected'
        : null,
    hasClosedText: Boolean(record.supplied?.restricted || record.closures?.length),
    name: file.name,
    date: meeting.date,
    organization: meeting.organization,
    body: meeting.body,
    pages: file.part ? extraction.pages.length : file.pageCount,
    quality: extraction.quality ?? qualityOfGrade[extraction.grade],
    profile: extraction.profile?.name ?? null,
    profileHash: extraction.profile?.hash ?? null,
    inputs: inputsOfVersion(ref.version),
    covered: extraction.profile?.similarity ?? 0,
    isCompleteMinutes: documentKind !== 'agenda' && documentKind !== 'other' && summarise(record).status === 'read',
    fingerprint: fingerprintOf({ text }),
  };
}

function describeGroup(store: Store, members: readonly Member[]): TemplateGroup {
  const dates = members.flatMap(({ date }) => date ?? []).sort();
  const yearAt = (at: number): number => Number(dates.at(at)?.slice(0, 4));
  return {
    organization: mostFrequent(members.flatMap(({ organization }) => organization ?? [])),
    body: mostFrequent(members.flatMap(({ body }) => body ?? [])),
    size: members.length,
    years: dates.length === 0 ? null : { from: yearAt(0), to: yearAt(-1) },
    quality: Math.round((100 * members.reduce((sum, { quality }) => sum + quality, 0)) / members.length) / 100,
    profiles: profileUsage(members.map(({ profile }) => profile)),
    review: worthReviewing(members.slice(0, reviewSample), reviewCount).map(
      ({ id, fileId, name, date, pages, quality }) => {
        const key = keys.original(fileId);
        return { id, name, date, pages, quality, original: store.filePath(key) ?? `${store.place}/${key}` };
      },
    ),
    documents: members.map(({ id }) => id),
  };
}

export function mostFrequent(values: readonly string[]): string | null {
  const groups = [...Map.groupBy(values, (value) => value.toLowerCase()).values()];
  return groups.sort((one, other) => other.length - one.length)[0]?.[0] ?? null;
}
