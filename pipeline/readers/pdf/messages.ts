// What a reader process is asked, and the errors that it may report.

import type { ReadLimits } from '#pipeline/system/limits.ts';
import type { Companions } from '#schemas/pages.ts';

export const documentFaults = ['not_pdf', 'encrypted', 'malformed', 'unsupported', 'limit'] as const;
export type DocumentFaultCode = (typeof documentFaults)[number];

export interface ReaderRequest {
  /** Absolute. */
  readonly path: string;
  readonly limits: ReadLimits;
  /** Those that are stored with a web page. */
  readonly companions?: Companions | undefined;
}
