// Reads the keys that come with an archive of the real minutes. Unlike the benchmark's, they hold text and names.
import fs from 'node:fs';
import path from 'node:path';
import type { ChairedMeeting } from '#evaluation/archives/chairs.ts';
import { type FileKey, textKey } from '#evaluation/archives/key.ts';

interface InFile {
  readonly file: string;
}

interface BusinessKey {
  readonly files: readonly InFile[];
  readonly optional?: readonly string[];
  readonly chairs: readonly Readonly<Record<'body' | 'member' | 'from' | 'to', string>>[];
}

interface Decided extends InFile {
  readonly decisions: readonly { readonly words: string; readonly topics?: readonly string[] | undefined }[];
}

interface RegisterKey {
  readonly files: readonly Decided[];
  readonly contested: readonly InFile[];
  /** The files whose contested decisions are all listed. */
  readonly searched: readonly string[];
}

interface MemberKey {
  readonly members: Readonly<Record<string, readonly string[]>>;
  readonly meetings: readonly Readonly<Record<'file' | 'body' | 'date', string>>[];
}

const readJson = <Content>(folder: string, name: string): Content =>
  JSON.parse(fs.readFileSync(path.join(folder, name), 'utf8'));

/** `register.json`, if there is one, repeats the decisions of `business.json` with more details. */
export function readKeys(folder: string): FileKey[] {
  const { files, optional } = readJson<BusinessKey>(folder, 'business.json');
  const register: RegisterKey = fs.existsSync(path.join(folder, 'register.json'))
    ? readJson(folder, 'register.json')
    : { files: [], contested: [], searched: [] };
  const parts = [
    ...files.map((each) => ({ ...each, optional })),
    ...register.files.map((each) => withTopics(each, folder)),
    ...register.searched.map((file) => ({ file, contested: register.contested.filter((each) => each.file === file) })),
  ];
  return Array.from(
    Map.groupBy(parts, ({ file }) => file.normalize()),
    ([file, own]) => textKey.parse(Object.assign({}, ...own, { file })),
  );
}

/** `topics.json` repeats the business of `register.json`. */
function withTopics(key: Decided, folder: string): Decided {
  if (!fs.existsSync(path.join(folder, 'topics.json'))) return key;
  const { files } = readJson<{ files: readonly Decided[] }>(folder, 'topics.json');
  const listed = files.find(({ file }) => file === key.file)?.decisions ?? [];
  const topicsOf = (words: string): readonly string[] | undefined =>
    listed.find((each) => each.words === words)?.topics;
  return { ...key, decisions: key.decisions.map((each) => ({ ...each, topics: topicsOf(each.words) })) };
}

export function readChairs(folder: string): ChairedMeeting[] {
  const { members, meetings } = readJson<MemberKey>(folder, 'key.json');
  return readJson<BusinessKey>(folder, 'business.json').chairs.flatMap(({ body, member, from, to }) =>
    meetings
      .filter((meeting) => meeting.body === body && from <= meeting.date && meeting.date <= to)
      .map(({ file, date }) => ({ file, date, spellings: members[member] ?? [] })),
  );
}

/** The files of an archive whose decisions are labelled. */
export function keyedFiles(folder: string): string[] {
  const names = new Set(readKeys(folder).flatMap(({ file, decisions }) => (decisions ? [file] : [])));
  const files = fs.globSync('files/**', { cwd: folder }).sort();
  return files.filter((file) => names.has(path.basename(file).normalize())).map((file) => path.join(folder, file));
}
