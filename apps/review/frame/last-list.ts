// Remembers the filters of the archive's list, which decide the next document to review.
import type { Parameters } from './links.ts';

export const lastList: { filters: Parameters } = { filters: {} };
