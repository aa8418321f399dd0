// Asks a model about one meeting, chunk by chunk, and gives the input that holds its answers.
import { anchorOf } from '#extractors/annotations/anchor.ts';
import type { Attempt } from '#extractors/annotators/model/apply.ts';
import { promptBlocks } from '#extractors/annotators/model/blocks.ts';
import { type Chunk, chunksOf, splitChunk } from '#extractors/annotators/model/chunks.ts';
import { closesItems } from '#extractors/annotators/model/closures.ts';
import { positionAt } from '#extractors/meetings/position.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { AnsweredPart } from '#schemas/assist/model.ts';
import type { NewInput } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { type FailedReply, isTooLong, type Reply } from '../endpoint/reply.ts';
import type { RequestSettings } from '../endpoint/settings.ts';
import { disclosureOf } from './disclosure.ts';
import { promptVersion } from './prompt.ts';
import type { VersionedReply } from './repository.ts';
import { type ModelRequest, requestFor, settingsHash } from './request.ts';

/** Null if there is no reply yet. `isSmallest`: the request will not be split if it is too long. */
export type Ask = (request: ModelRequest, isSmallest: boolean) => Promise<VersionedReply | null>;

export interface Consultation {
  readonly input: NewInput;
  readonly failed: FailedReply | null;
  /** Requests that were too long, and of which no part was answered either. They are to be sent whole next time. */
  readonly splitInVain: readonly ModelRequest[];
}

/** Bounds what a model that never ends its answer can cost. */
const maxSplits = 3;
/** An answer of so many times its estimate is cut off by thinking or repetition. Its text is halved only once more. */
const runawayFactor = 5;

/** `withheld`: there is no text that may be sent. `waiting`: some requests have no reply yet. */
export async function consult(
  record: MinutesRecord,
  segmented: Segmented,
  settings: RequestSettings,
  ask: Ask,
  stored?: (request: ModelRequest) => Promise<Reply | null>,
): Promise<Consultation | 'withheld' | 'waiting'> {
  const { layout, items } = segmented;
  const blocks = promptBlocks(layout, disclosureOf(record, segmented, settings));
  const { pages, handwrittenPages = [] } = record.extraction.coverage;
  // What OCR makes of handwriting is not text.
  if (blocks.length === 0 || handwrittenPages.length >= pages) return 'withheld';
  const { textSha256: text } = record.extraction;
  let version = promptVersion;
  const asked = () =>
    ({
      formatVersion: 1,
      model: settings.model,
      promptVersion: version,
      settings: settingsHash(settings, version),
      text,
    }) as const;
  // The middle of a meeting stays inside it when a boundary moves a little.
  const inputOf = (data: Attempt): NewInput => ({ kind: 'model', at: positionAt(layout, layout.bodyEnd >> 1), data });
  const anchored = (chunk: Chunk): AnsweredPart['runs'] =>
    Array.from(Map.groupBy(chunk, ({ run }) => run).values(), (run) => run.map((block) => anchorOf(layout, block)));

  const pending = chunksOf(blocks, items, settings.chunkSize).map((chunk) => ({ chunk, splits: 0 }));
  const parts: AnsweredPart[] = [];
  const tooLong = new Map<Chunk, ModelRequest>();
  const addPart = (chunk: Chunk, request: string, answer: AnsweredPart['answer']): void => {
    parts.push({ request, runs: anchored(chunk), answer });
    for (const whole of tooLong.keys()) if (whole.some((block) => block === chunk[0])) tooLong.delete(whole);
  };
  const failure = async (failed: FailedReply): Promise<Consultation> => {
    // A batch may have answered the later chunks.
    for (const { chunk } of pending) {
      const request = requestFor(chunk, blocks, settings);
      const reply = await stored?.(request);
      if (reply && 'answer' in reply) addPart(chunk, request.hash, reply.answer);
    }
    const kept = parts.filter((part) => closesItems(part) || part.answer.privatePersons?.length);
    const splitInVain = isTooLong(failed) ? [...tooLong.values()] : [];
    const data: Attempt = { ...asked(), type: 'failure', reason: failed.failure };
    return { input: inputOf(kept.length > 0 ? { ...data, parts: kept } : data), failed, splitInVain };
  };
  let isWaiting = false;
  for (let next = pending.shift(); next; next = pending.shift()) {
    const { chunk, splits } = next;
    const request = requestFor(chunk, blocks, settings);
    const isSmallest = splits === maxSplits || chunk.length === 1;
    const reply = await ask(request, isSmallest);
    version = Math.min(version, reply?.earlier?.version ?? version);
    if (reply && isTooLong(reply)) tooLong.set(chunk, request);
    const isRunaway = (reply?.tokens?.output ?? 0) > runawayFactor * request.estimate.output;
    if (reply === null) isWaiting = true;
    else if ('answer' in reply) addPart(chunk, (reply.earlier ?? request).hash, reply.answer);
    else if (isTooLong(reply) && !isSmallest)
      pending.unshift(
        ...splitChunk(chunk, items).map((half) => ({ chunk: half, splits: isRunaway ? maxSplits : splits + 1 })),
      );
    else return failure(reply);
  }
  return isWaiting
    ? 'waiting'
    : { input: inputOf({ ...asked(), type: 'answer', parts }), failed: null, splitInVain: [] };
}
