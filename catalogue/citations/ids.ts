// Shortens the ids that a model is shown, and restores those that it gives back.
import type { DatabaseSync } from 'node:sqlite';

export const documentOf = (id: string): string => id.replace(/\..{0,100}/, '');

/** As many digits as the command line shows. */
export const withShortIds = (text: string): string => text.replaceAll(/\b([0-9a-f]{12})[0-9a-f]{52}\b/g, '$1');

/**
 * Restores the ids of documents, also those that begin the id of an item or a decision, or end that of a case. The id of
 * a body without an organization has a short one after a slash, which stays.
 */
export function withFullIds(db: DatabaseSync, text: string): string {
  const documents = db.prepare("SELECT id FROM documents WHERE id BETWEEN ?1 AND ?1 || 'g' LIMIT 2");
  return text.replaceAll(/(?<!\/)\b[0-9a-f]{12}\b|\b[0-9a-f]{12}(?=\.i\d)/g, (short) => {
    const [only, other] = documents.all(short);
    return only && !other ? String(only.id) : short;
  });
}
