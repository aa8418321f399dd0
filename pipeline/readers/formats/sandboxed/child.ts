// Entry point of the converter process.
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';
import type { ConverterRequest } from '../messages.ts';
import { problemOf } from './problems.ts';

/** The methods, and what their error messages call the file. */
const subjects: Readonly<Record<string, string>> = {
  list: 'ZIP file',
  unzip: 'ZIP entry',
  wrap: 'scan',
  typeset: 'text',
  revise: 'text',
  uncover: 'text',
  'typeset-converted': 'text',
  'style-sheets': 'text',
  'one-page': 'scan',
  'page-count': 'scan',
  'join-pages': 'web page',
  'holds-meeting': 'text',
  links: 'web page',
  'portal-page': 'web page',
  'xml-reply': 'reply',
  sheet: 'workbook',
  transcription: 'transcription',
} satisfies Record<ConverterRequest['kind'], string>;

async function run(request: ConverterRequest, { emit }: CallContext<null>): Promise<unknown> {
  const progress = (): void => emit(null);
  const file = Buffer.from(request.file, 'base64');
  if (request.kind === 'typeset') return (await import('./typeset.ts')).typeset(file, request, progress);
  if (request.kind === 'revise') return (await import('./revision/revise.ts')).reviseFile(file, request, progress);
  if (request.kind === 'uncover') return (await import('./office/cover.ts')).uncover(file, request.output);
  if (request.kind === 'typeset-converted')
    return (await import('./office/converted.ts')).typesetConverted(file, request);
  if (request.kind === 'style-sheets') return (await import('./saved-sheets.ts')).savedSheets(file, request);
  if (request.kind === 'wrap') return (await import('./scan.ts')).wrapScan(file, request, progress);
  if (request.kind === 'one-page') return (await import('./one-page.ts')).hasOnePage(file);
  if (request.kind === 'page-count') return (await import('./tiff.ts')).pageCount(file);
  if (request.kind === 'holds-meeting') return (await import('./notes.ts')).isMinutes(file, request.name);
  if (request.kind === 'portal-page')
    return (await import('./formatted/html/portal-page.ts')).readPortalPage(file, request.address);
  if (request.kind === 'links')
    return (await import('./formatted/html/links/links.ts')).readLinks(file, request.address, request.charset);
  if (request.kind === 'join-pages') return (await import('./formatted/html/links/join.ts')).joinPages(request.parts);
  if (request.kind === 'xml-reply') return (await import('./xml-reply.ts')).readXmlReply(file);
  if (request.kind === 'sheet') return (await import('./workbook.ts')).readWorkbook(file);
  if (request.kind === 'transcription')
    return (await import('../transcriptions/sandboxed/parse.ts')).packTranscription(file, request.withPages);
  const { listZip, unzipEntry } = await import('./zip.ts');
  return request.kind === 'unzip' ? unzipEntry(file, request) : listZip(file, progress);
}

const methods = Object.fromEntries(Object.keys(subjects).map((kind) => [kind, run]));
await serveSandboxed(methods, (error, kind) => problemOf(error, subjects[kind] ?? 'file'));
