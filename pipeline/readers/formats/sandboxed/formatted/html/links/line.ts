// A line of a web page, with its links and controls.
import type { PageLink } from '#pipeline/readers/formats/messages.ts';
import type { HtmlElement } from '../tree.ts';

export interface Line {
  /** Without its links. */
  text: string;
  readonly links: Anchor[];
  readonly isNavigation: boolean;
}

export interface Anchor {
  readonly element: HtmlElement;
  readonly text: string;
  /** Undefined for a control that only a script can work. */
  readonly target: string | undefined;
  readonly via: PageLink['via'];
  /** The words between the link before and this one. */
  readonly lead: string;
}

export const year = /^(?:1[89]|20)\d\d(?:\W{1,3}\d{2,4})?$/;

export const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, 300);
