// Reads the Retry-After header, which gives either seconds or a date.

/** Seconds from now. Undefined if the header is missing or invalid. */
export function retryAfter(header: string | null | undefined): number | undefined {
  const text = header?.trim() ?? '';
  const seconds = /^-?[\d.]{1,20}$/.test(text) ? Number(text) : (Date.parse(text) - Date.now()) / 1_000;
  return Number.isFinite(seconds) ? Math.max(0, seconds) : undefined;
}
