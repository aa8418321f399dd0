// Parses and compares `#rrggbb` colours.
import { sight } from '../thresholds.ts';

export const white = '#ffffff';
export const black = '#000000';

const hexColour = /^#[0-9a-f]{6}$/;

/** Normalises a pdf.js colour to `#rrggbb`; null for patterns and other values. */
export function colourOf(value: unknown): string | null {
  if (typeof value !== 'string') return null;
  const lower = value.toLowerCase();
  return hexColour.test(lower) ? lower : null;
}

export function isDark(colour: string | null): boolean {
  if (colour === null) return false;
  const value = Number.parseInt(colour.slice(1), 16);
  return [16, 8, 0].every((shift) => ((value >> shift) & 255) <= sight.dark);
}

export function looksSame(one: string, other: string): boolean {
  if (one === other) return true;
  const first = Number.parseInt(one.slice(1), 16);
  const second = Number.parseInt(other.slice(1), 16);
  return [16, 8, 0].every(
    (shift) => Math.abs(((first >> shift) & 255) - ((second >> shift) & 255)) <= sight.sameColour,
  );
}
