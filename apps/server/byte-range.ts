// Parses the Range header of a request (RFC 9110, section 14).
import type { ByteRange } from '#pipeline/store/objects/store.ts';

/** Undefined means the whole file: the RFC lets a server ignore several ranges, other units and invalid syntax. */
export function requestedRange(header: string | undefined, size: number): ByteRange | 'unsatisfiable' | undefined {
  const [, first, last] = /^bytes=(\d{0,20})-(\d{0,20})$/i.exec(header ?? '') ?? [];
  if (!first && !last) return undefined;
  const start = first ? Number(first) : Math.max(0, size - Number(last));
  const end = first && last ? Math.min(Number(last), size - 1) : size - 1;
  return start <= end ? { start, end } : 'unsatisfiable';
}
