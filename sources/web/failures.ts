// The reasons for which a page or a document cannot be downloaded.
import type { DownloadCode, FailedDownload } from '#schemas/web.ts';

const saveThem = 'Save the documents with a browser, and import their folder.';

const advice: Readonly<Record<DownloadCode, string>> = {
  not_found: 'Check the address in a browser. If the link is dead, tell the owner of the site.',
  unavailable: 'Try again later. Only what is missing will be downloaded.',
  sign_in: saveThem,
  needs_javascript: `Look for a plain list of the minutes on the site. ${saveThem}`,
  no_documents: 'Give the address of the page that lists the minutes, or raise --depth.',
  no_minutes: 'Check the portal in a browser. With --papers, its agendas are taken too.',
  unexpected_reply: `The agenda system may have changed, or be out of order. If it lasts, report it with this address. ${saveThem}`,
  not_a_document: 'Open the address in a browser. If it shows the document, save it and import the file.',
  forbidden_by_robots:
    "Ask the publisher to allow minutebook, or save the documents with a browser and import their folder. If you run the site or have its owner's permission, give --with-permission, or tick that in the app.",
  private_address:
    'Import this address itself with the command line, or let the administrator allow private addresses.',
  too_large: 'For a document, raise the limit, as in --limit fileBytes=2GB.',
  vanished:
    'If the site has moved, import its new address. To withdraw a file, run `minutebook publication --id ID --needs-approval`.',
  incomplete: 'Import the pages of single bodies or years, or raise --max-documents.',
};

interface Details extends ErrorOptions {
  readonly status?: number;
  /** Of the server that failed, after any redirects. */
  readonly host?: string | undefined;
  readonly pauseMinutes?: number;
  /** Replaces the usual advice for the code. */
  readonly advice?: string;
}

export class DownloadError extends Error {
  readonly code: DownloadCode;
  /** The HTTP status, if the server has answered with an error. */
  readonly status: number | undefined;
  readonly details: Details;

  constructor(code: DownloadCode, message: string, details: Details = {}) {
    super(message, details);
    this.code = code;
    this.status = details.status;
    this.details = details;
  }
}

/** Rethrows any other error. */
export function failureAt(address: string, error: unknown): FailedDownload {
  if (!(error instanceof DownloadError)) throw error;
  return { address, code: error.code, message: error.message, advice: error.details.advice ?? advice[error.code] };
}

/**
 * Replaces all that robots.txt forbids with one failure of the source, which is a gap if the source gives anything else.
 * Those that are gaps themselves, or of the source's own address, are pages, and hide an unknown number of documents.
 */
export function withOneBan(source: string, failures: readonly FailedDownload[], state: BanState): FailedDownload[] {
  const { bans = [], others = [] } = Object.groupBy(failures, ({ code }) =>
    code === 'forbidden_by_robots' ? 'bans' : 'others',
  );
  const [first] = bans;
  if (!first) return others;
  const count = bans.filter(({ isGap, address }) => !isGap && address !== source).length;
  const documents = `${count.toLocaleString('en')} ${count === 1 ? 'document' : 'documents'}`;
  const subject = count === 0 ? 'reading the minutes' : count < bans.length ? `${documents} and more` : documents;
  const example = first.address === source ? '' : `, as at ${first.address}`;
  const message = first.message.replace('this address', () => subject + example);
  const own = state.withPermission && {
    advice: `Your permission covers only the hosts of this source. If you have it for that site too, import its own address. ${saveThem}`,
  };
  return [
    ...others,
    {
      code: first.code,
      advice: first.advice,
      address: source,
      message,
      ...own,
      ...(state.hasOthers && { isGap: true }),
    },
  ];
}

interface BanState {
  readonly hasOthers: boolean;
  readonly withPermission?: boolean | undefined;
}

export function statusError({ status, url }: { readonly status: number; readonly url: string }): DownloadError {
  const details = { status, host: URL.parse(url)?.host };
  if (status === 401 || status === 403)
    return new DownloadError('sign_in', `The site wants a sign-in, or refuses programs (HTTP ${status}).`, details);
  if (status >= 500 || status === 429 || status === 408 || status === 407)
    return new DownloadError('unavailable', `The site is busy or out of order (HTTP ${status}).`, details);
  return new DownloadError('not_found', `The site has nothing at this address (HTTP ${status}).`, details);
}
