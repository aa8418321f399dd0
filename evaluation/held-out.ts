// Identifies the organisations of the labelled series that are only measured, never used for rules or fitting.
import { hash } from 'node:crypto';

/** The start of the SHA-256 of each folder name, because the organisations are real. */
const heldOut: ReadonlySet<string> = new Set(['008b28f3', '9b18f931', '3fb57355', 'b27b38cc', '93c68af8']);

export function isHeldOut(folder: string): boolean {
  return heldOut.has(hash('sha256', folder).slice(0, 8));
}
