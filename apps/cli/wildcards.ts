// Expands `*` and `?` in path arguments, which the shells of Windows leave to the program.
import fs from 'node:fs';
import path from 'node:path';

/** The parser of an argument that takes several paths. A path that exists or matches nothing is kept. */
export function withWildcards(given: string, earlier: readonly string[] = []): string[] {
  const matches = matchesOf(given);
  return [...earlier, ...(matches.length > 0 ? matches : [given])];
}

function matchesOf(pattern: string): string[] {
  if (fs.existsSync(pattern)) return [pattern];
  const [parent, name] = [path.dirname(pattern), path.basename(pattern)];
  if (!/[*?]/.test(pattern) || parent === pattern) return [];
  // Brackets and braces are ordinary characters in Windows.
  const glob = name.toLowerCase().replaceAll(/[[\]{}()]/g, '?');
  const literals = name.toLowerCase().split(/[*?]/);
  const fits = (child: string): boolean =>
    path.matchesGlob(child, glob) && literals.every((literal) => child.includes(literal));
  return matchesOf(parent).flatMap((folder) =>
    namesIn(folder)
      .filter((child) => fits(child.toLowerCase()))
      .map((child) => path.join(folder, child)),
  );
}

function namesIn(folder: string): string[] {
  try {
    return fs.readdirSync(folder).sort();
  } catch {
    return [];
  }
}
