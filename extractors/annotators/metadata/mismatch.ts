// The message of a METADATA_MISMATCH. It is all that a record keeps of the printed value.

export const mismatchText = (role: string, supplied: string, printed: string): string =>
  `The supplied ${role} is "${supplied}", but the document says "${printed}".`;

export const printedIn = (message: string): string | undefined =>
  /, but the document says "(.*)"\.$/s.exec(message)?.[1];
