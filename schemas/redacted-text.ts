// Apart from the page schema, because reader processes do not load zod.

/** The text of a `redacted` word, so that no cache keeps the real one. */
export const redactedText = '█';

/** Stands for any masked name in the public view. Entries with this name are not the same person. */
export const maskedName = '█████';
