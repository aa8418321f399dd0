// Entry point of the PDF writer process.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { RemoteError } from '#pipeline/system/processes/protocol.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';
import type {
  CompareRequest,
  InkRequest,
  RenderRequest,
  SearchableRequest,
  SkewRequest,
  ViewsRequest,
} from '../messages.ts';

const methods = {
  compare: async (request: CompareRequest) => (await import('./compare.ts')).comparePdfs(request),
  render: async (request: RenderRequest) => (await import('./render.ts')).renderRedacted(request),
  skew: async (request: SkewRequest) => (await import('./measure-skew.ts')).measureSkew(request),
  views: async (request: ViewsRequest) => (await import('./model-images.ts')).renderViews(request),
  ink: async (request: InkRequest) => (await import('./model-images.ts')).findInk(request),
  searchable: async (request: SearchableRequest) => (await import('./searchable.ts')).writeSearchable(request),
};

function problemOf(error: unknown): RemoteError {
  if (error instanceof MinutebookError) return error;
  if (Object(error).code === 'ENOSPC') return { code: 'disk_full', message: 'The temporary folder is full.' };
  // The parser's message may quote closed text.
  return { code: 'malformed', message: 'The structure of the PDF is damaged.' };
}

await serveSandboxed(methods, problemOf);
