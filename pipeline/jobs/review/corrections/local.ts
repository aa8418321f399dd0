// Names the author of a correction that is made with the CLI or the library.

/** The given name, otherwise that of the user. */
export function localAuthor(name: string | undefined): string {
  return name?.trim() || process.env.USER || process.env.USERNAME || 'reviewer';
}
