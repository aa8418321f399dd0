// Decides from its effective formatting whether a reader sees a text, with the thresholds that apply to PDFs.

import { black, isDark, looksSame, white } from '#pipeline/readers/pdf/graphics/colour.ts';
import { sight } from '#pipeline/readers/pdf/thresholds.ts';
import type { OmissionReason } from '#schemas/pages.ts';

/** Each property is inherited unless it is set. */
export interface Appearance {
  /** `#rrggbb`, or null if it is no single colour or always contrasts with the background. The default is black. */
  readonly colour?: string | null | undefined;
  /** `#rrggbb`, or null for a picture or a gradient. The default is white. */
  readonly background?: string | null | undefined;
  /** Of the font, in points. */
  readonly size?: number | undefined;
  /** Any other reason. False shows the text again, like `visibility: visible`. */
  readonly hidden?: OmissionReason | false | undefined;
}

/** Null if the text is visible. */
export function omissionOf({ colour = black, background = white, size, hidden }: Appearance): OmissionReason | null {
  if (hidden) return hidden;
  if (size !== undefined && size < sight.tinySize) return 'tiny';
  if (colour === null || background === null) return null;
  if (isDark(colour) && isDark(background)) return 'redacted';
  return looksSame(colour, background) ? 'same-colour' : null;
}

/** Text that is hidden for such a reason still separates the words around it. */
export const leavesGap = (reason: OmissionReason): boolean => reason !== 'invisible' && reason !== 'struck';
