// The pieces of text from which passages are cut.
import type { Item, Section } from '#schemas/record.ts';

export interface Part {
  readonly text: string;
  /** Its offset in the canonical text, if that is known. */
  readonly start?: number | undefined;
  readonly section?: Section | undefined;
}

export interface Run {
  readonly item: Item | null;
  /** They include the white space between them. */
  readonly parts: readonly Part[];
}
