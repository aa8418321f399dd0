// How a document that is made from an agenda system's data marks the values that the system states.

/** The ends of the addresses of their links. A link is the only markup that reaches the pages with its exact words. */
export const statedMarks = { attachment: '#stated-attachment', caseNumber: '#stated-case-number' } as const;
