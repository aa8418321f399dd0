// The options and the report of `publish`, which the CLI and the library share.
import type { LackingDocument, LeftOutCounts } from '#pipeline/public/missing.ts';
import type { UnorderedVersions } from '#schemas/replacement.ts';

export const siteLocales = ['da', 'en'] as const;
export type SiteLocale = (typeof siteLocales)[number];

/** None of them is taken over from an earlier run. */
export interface SiteOptions {
  /** Default: the name of the organization, if there is only one. */
  readonly title?: string | undefined;
  /** Path of a PNG, JPEG or SVG file. */
  readonly logo?: string | undefined;
  /** Language of the site's own text. Default: Danish if most of the minutes are, otherwise English. */
  readonly locale?: SiteLocale | undefined;
  /** The public address of the site. Without it there is no sitemap, and the links in feeds are relative. */
  readonly baseUrl?: string | undefined;
  /** Links in the footer of every page: a web address or an e-mail address each. */
  readonly contactUrl?: string | undefined;
  readonly privacyUrl?: string | undefined;
  readonly accessibilityUrl?: string | undefined;
  /** Also publishes the documents that are not cleared for publication. */
  readonly unreviewed?: boolean | undefined;
  /** Adds a page for each member. */
  readonly people?: boolean | undefined;
  /** Default: true. */
  readonly pdf?: boolean | undefined;
  readonly body?: string | undefined;
  readonly organization?: string | undefined;
  readonly from?: string | undefined;
  readonly until?: string | undefined;
  readonly language?: string | undefined;
}

export type LeftOutReason =
  | 'not-cleared'
  | 'closed-document'
  | 'mask-unanchored'
  | 'superseded'
  | 'filtered'
  | 'no-record'
  | 'damaged'
  | 'outdated';

export interface ReportedDocument {
  readonly id: string;
  /** File name at import. */
  readonly name: string;
  /** The error, if there was one. */
  readonly message?: string;
}

export interface LeftOut {
  readonly reason: LeftOutReason;
  /** Set on a second entry for `not-cleared`: these wait for the release of pages that were not checked. */
  readonly unchecked?: true;
  /** Set on further entries for `not-cleared`: their files need approval or were taken down, even with `unreviewed`. */
  readonly needsApproval?: true;
  /** Set on a further entry for `not-cleared`: nobody has said whether the public may see their files. */
  readonly unanswered?: true;
  readonly advice: string;
  readonly count: number;
  readonly documents: readonly ReportedDocument[];
}

/** It names closed documents, so it is never written into the site. */
export interface PublishReport extends LeftOutCounts {
  /** False if there was nothing to publish and no earlier site to empty. */
  readonly written: boolean;
  readonly published: number;
  /** Published documents that are not cleared for publication. */
  readonly unreviewed: number;
  /** Closed items and attachments of the published documents. */
  readonly withheld: number;
  readonly leftOut: readonly LeftOut[];
  readonly lacking?: readonly LackingDocument[] | undefined;
  /** The paths and addresses of the imports that have not ended. */
  readonly unfinishedImports?: readonly string[];
  /** Those of the files that an import could not take in. */
  readonly rejected?: readonly string[];
  /** Meetings that are left out until a person chooses their last version. Omitted if there are none. */
  readonly unordered?: readonly UnorderedVersions[];
  /** Published with words that may be a masked name, because nobody has decided on them. */
  readonly undecided: readonly (ReportedDocument & {
    readonly date: string | null;
    readonly matches: readonly string[];
  })[];
  /** Published with garbled text on these pages, where a mask or a closure may be missed. */
  readonly garbled: readonly (ReportedDocument & { readonly pages: readonly number[] })[];
  /** Published without the items on these pages, until a person releases them. Omitted if there are none. */
  readonly unchecked?: PublishReport['garbled'];
  /** Typed names of bodies, people, offices and followed searches that are left out because they may have masked words. */
  readonly withheldTexts?: readonly string[];
  /** The check-up's open questions about names that the site shows. Omitted if there are none. */
  readonly nameQuestions?: readonly { readonly id: string; readonly text: string }[];
  /** Published without a PDF, because it could not be rebuilt. */
  readonly withoutPdf: readonly ReportedDocument[];
  readonly files: { readonly written: number; readonly unchanged: number; readonly deleted: number };
  /** Generated files that somebody had changed, and the folder that has a copy of each as it was. */
  readonly edited?: { readonly paths: readonly string[]; readonly copies: string };
  /** Options that the previous run had and this one lacks. */
  readonly droppedOptions: readonly string[];
}
