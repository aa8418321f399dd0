// Copies one file of a store into a bag, with its meetings, inputs, failure, profiles and options.
import { slug } from '#catalogue/links/names.ts';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { readWithheldParts } from '#pipeline/public/view.ts';
import { companionsIn, entriesOf, isTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { checkBytes } from '#pipeline/store/objects/checked-pieces.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readStoredPath } from '#pipeline/store/originals/stored-path.ts';
import { documentDescriber } from '#pipeline/store/records/backlog.ts';
import { padded } from '#pipeline/store/records/history.ts';
import {
  type DocumentState,
  meetingsOf,
  readFailure,
  readRecord,
  readText,
} from '#pipeline/store/records/repository.ts';
import { baseVersion, optionsOf } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isCorruption } from '#pipeline/system/system-errors.ts';
import type { Bag } from './bag.ts';
import { type BaggedFile, type BaggedMeeting, describeMeeting } from './dublin-core.ts';

/** Characters kept of a file name, and hex digits of its id. Paths then stay well below Windows' limit of 260. */
const nameLength = 60;
const idDigits = 16;

export const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/** Returns a function that writes a file. It throws `store_corrupt` if the original, a record or a text is damaged. */
export function fileWriter(store: Store, bag: Bag): (file: DocumentState) => Promise<BaggedFile> {
  const describe = documentDescriber(store);
  const shortIds = new Set<string>();
  const copied = new Set<string>();

  /** Skips a missing object: `remove` erases profiles that other records name, and default options are not stored. */
  async function copyOnce(key: string, name: string, digest?: string): Promise<void> {
    const bytes = copied.has(key) ? null : await store.get(key);
    copied.add(key);
    if (bytes !== null) await bag.add(name, digest ? checkBytes(bytes, { algorithm: 'sha256', digest }, key) : bytes);
  }

  async function writeMeeting(state: DocumentState, name: string): Promise<BaggedMeeting> {
    const loaded = await readRecord(store, state.record);
    if (loaded === null || state.record === null)
      throw new MinutebookError('store_corrupt', `The record of meeting ${state.id} is missing.`);
    const { record } = loaded;
    const text = await readText(store, record, state.record.version);
    await bag.add(`${name}.json`, loaded.json());
    await bag.add(`${name}.txt`, text);
    const profile = record.extraction.profile?.hash;
    if (profile) await copyOnce(keys.profile(profile), `data/metadata/profiles/${profile}.json`, profile);
    const options = optionsOf(state.record.version);
    await copyOnce(keys.options(options), `data/metadata/options/${options}.json`);
    const view = await readWithheldParts(store, record, state.record.version);
    return describeMeeting(record, view);
  }

  return async (file) => {
    const { id } = file;
    const first = await readRecord(store, file.record);
    const failure = await readFailure(store, file.failure);
    const name = (first?.record ?? failure)?.file.name ?? (await describe(file)).name;
    const inputs = await readInputs(store, id);
    const supplied = suppliedBy(metadataIn(inputs));

    const shortId = id.slice(0, idDigits);
    const year = /^\d{4}/.exec(first?.record.meeting.date ?? supplied.date ?? '')?.[0] ?? 'undated';
    const [stem, extension] = portableName(name);
    const place = `${year}/${stem}-${shortIds.has(shortId) ? id : shortId}`;
    shortIds.add(shortId);
    const original = `data/objects/${place}.${failure?.code === 'not_pdf' ? extension : 'pdf'}`;
    await copyOriginal(store, bag, id, name, original);

    const folder = `data/metadata/files/${place}`;
    const states = file.record ? await meetingsOf(store, file, baseVersion(file.record.version)) : [];
    const meetings = await Array.fromAsync(states, (state, index) =>
      writeMeeting(state, `${folder}/meeting-${String(index + 1).padStart(4, '0')}`),
    );
    for (const { number, ...input } of inputs)
      await bag.add(`${folder}/input-${padded(number)}-${input.kind}.json`, json(input));
    const { conversion } = companionsIn(inputs);
    if (conversion) await bag.add(`${folder}/conversion.pdf`, Buffer.from(conversion, 'base64'));
    const transcribed = inputs.filter(isTranscription).flatMap(entriesOf);
    for (const [digest, { name: own, format }] of new Map(transcribed.map((entry) => [entry.sha256, entry]))) {
      const key = keys.transcriptionFile(id, digest);
      const bytes = await store.get(key);
      if (bytes === null) throw new MinutebookError('store_corrupt', `The transcription ${key} is missing.`);
      const target = `${portableName(own)[0]}-${digest.slice(0, idDigits)}.${format === 'hocr' ? 'hocr' : 'xml'}`;
      await bag.add(`${folder}/transcriptions/${target}`, checkBytes(bytes, { algorithm: 'sha256', digest }, key));
    }
    if (failure !== null) await bag.add(`${folder}/failure.json`, json(failure));
    return {
      id,
      name,
      path: first ? (first.record.file.path ?? name) : ((await readStoredPath(store, id)) ?? name),
      original,
      folder: meetings.length + inputs.length > 0 || failure !== null ? folder : null,
      pages: first?.record.file.pageCount ?? null,
      supplied,
      meetings,
      failure,
      isPending: file.pending !== null,
    };
  };
}

/** Lowercase ASCII, which every file system keeps as it is. Validators disagree on how a manifest escapes `%`. */
function portableName(name: string): [stem: string, extension: string] {
  const extension = /\.([a-z\d]{1,5})$/i.exec(name);
  const ascii = slug(name.slice(0, extension?.index).normalize('NFKC')).replaceAll(/[^a-z\d-]/g, '');
  const stem = ascii.slice(0, nameLength).split('-').filter(Boolean).join('-');
  return [stem || 'file', extension?.[1]?.toLowerCase() ?? 'bin'];
}

async function copyOriginal(store: Store, bag: Bag, id: string, name: string, target: string): Promise<void> {
  const key = keys.original(id);
  const damaged = (fault: string): MinutebookError =>
    new MinutebookError(
      'store_corrupt',
      `The original of ${JSON.stringify(name)} ${fault}: ${key}. No bag was written.`,
    );
  async function* pieces(): AsyncIterable<Uint8Array> {
    try {
      // Every store checks an original against its id while it is read.
      const stream = await store.open(key);
      if (stream !== null) return yield* stream;
    } catch (error) {
      throw isCorruption(error) ? damaged('does not match its SHA-256') : error;
    }
    throw damaged('is missing');
  }
  await bag.add(target, pieces());
}
