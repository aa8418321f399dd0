// Reads the parts of a multipart request, and the metadata among them.
import type { Multipart, MultipartFile } from '@fastify/multipart';
import type { FastifyRequest } from 'fastify';
import type { MetadataPart } from '#pipeline/jobs/intake/upload-metadata.ts';
import { sheetBytes } from '#pipeline/stages/edits/metadata/sheet.ts';
import { isAccessHeader } from '#pipeline/stages/edits/metadata/vocabulary.ts';
import { decodeEditedText, parseEditedJson } from '#pipeline/system/config/edited-json.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { dateOrder, givenValues, valuesFrom } from './metadata-values.ts';
import type { UploadMonitor } from './upload-monitor.ts';

/** Stands for a part that the parser has skipped. */
interface UnreadablePart {
  readonly type: 'unreadable';
}

/** Without this, a file that has no file name would be decoded as a text field. */
const isPartAFile = (field?: string, type = '', filename?: string): boolean =>
  filename !== undefined || field === 'files' || /^(?:application\/(?:octet-stream|pdf|zip)$|image\/)/.test(type);

export async function* partsOf(
  request: FastifyRequest,
  monitor: UploadMonitor,
  maxParts: number,
): AsyncIterable<Multipart | UnreadablePart> {
  const parts = request.parts({ preservePath: true, isPartAFile, limits: { parts: maxParts, fileSize: Infinity } });
  const sent = countParts(request);
  let read = 0;
  for (let part = await monitor.wait(parts.next()); part.done !== true; part = await monitor.wait(parts.next())) {
    read += 1;
    yield part.value;
  }
  for (; read < Math.min(sent(), maxParts); read++) yield { type: 'unreadable' };
}

/** The parser skips a part with an invalid Content-Disposition without an event, so only the delimiters reveal it. */
function countParts({ raw, headers }: FastifyRequest): () => number {
  const boundary = /boundary="?([^";]{1,200})/i.exec(headers['content-type'] ?? '')?.[1];
  const delimiter = `\r\n--${boundary}\r\n`;
  let tail = Buffer.from('\r\n');
  let count = 0;
  raw.on('data', (chunk: Buffer) => {
    const bytes = Buffer.concat([tail, chunk]);
    for (let at = bytes.indexOf(delimiter); at >= 0; at = bytes.indexOf(delimiter, at + 1)) count += 1;
    tail = bytes.subarray(1 - delimiter.length);
  });
  return () => count;
}

/** Null if the part is something else. */
export async function readMetadataPart(part: Multipart, monitor: UploadMonitor): Promise<MetadataPart | null> {
  const { fieldname = '' } = part;
  const isMetadata = /^metadata(?:\[\])?$/i.test(fieldname);
  if (part.type === 'file') return isMetadata ? readMetadataFile(part, monitor) : null;
  const { value } = part;
  if (isMetadata) return valuesIn(typeof value === 'string' ? parseEditedJson(value, '"metadata"').value : value);
  if (fieldname === 'pathPattern') return { pathPattern: String(value) };
  // Ignoring a restriction would publish the files. Other fields, such as `date`, may not be about the meeting.
  if (isAccessHeader(fieldname) && !/token|key|secret/i.test(fieldname)) return valuesIn({ [fieldname]: value });
  if (fieldname !== 'dateOrder') return null;
  const { data } = dateOrder.safeParse(value);
  if (data === undefined) throw new MinutebookError('bad_args', '"dateOrder" must be dmy or mdy.');
  return { dateOrder: data };
}

async function readMetadataFile({ filename, file }: MultipartFile, monitor: UploadMonitor): Promise<MetadataPart> {
  const name = filename || 'metadata';
  const bytes = await sheetBytes({ name, open: () => monitor.chunks(file) });
  const isJson = /\.json$/i.test(name) || decodeEditedText(bytes.subarray(0, 100)).trimStart().startsWith('{');
  return isJson ? valuesIn(parseEditedJson(decodeEditedText(bytes), name).value) : { sheet: { name, bytes } };
}

function valuesIn(json: unknown): MetadataPart {
  const { data } = givenValues.safeParse(json);
  if (data === undefined)
    throw new MinutebookError('bad_args', '"metadata" must be a CSV or XLSX file, or a JSON object of values.');
  return { values: valuesFrom(data) };
}
