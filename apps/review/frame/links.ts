// Builds the URLs of pages and API requests.

export type Parameters = Readonly<Record<string, string | null | undefined>>;

/** Leaves out empty parameters. */
export function withQuery(path: string, parameters: Parameters): string {
  const query = new URLSearchParams(
    Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, value]] : [])),
  );
  return query.size === 0 ? path : `${path}?${query}`;
}

export const links = {
  document: (id: string, fact?: string): string => withQuery(`/documents/${id}`, { fact }),
  /** Takes a catalogue id: `<document>.i3`. */
  item: (id: string): string => `/documents/${id.replace('.', '?item=')}`,
  /** The summary, also for the id of an item. A fact opens on its page. */
  meeting: (id: string, fact?: string): string =>
    `/meetings/${fact ? withQuery(id, { fact }) : id.replace('.', '?item=')}`,
  person: (id: string): string => withQuery('/person', { id }),
  decisions: (filters: Parameters): string => withQuery('/decisions', filters),
  case: (id: string): string => withQuery('/case', { id }),
};
