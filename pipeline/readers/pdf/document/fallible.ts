// Reads an optional part of a PDF, with a fallback if it is damaged.

/**
 * pdf.js throws on a damaged object. For metadata (font weight, outline, embedded files) reading continues
 * with `otherwise`, as if the file did not have the entry.
 */
export function readOr<Value>(get: () => Value, otherwise: Value): Value {
  try {
    return get();
  } catch {
    return otherwise;
  }
}
