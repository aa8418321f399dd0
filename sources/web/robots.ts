// Reads a robots.txt as RFC 9309 says.
import robotsParser from 'robots-parser';

export interface Robots {
  forbids(url: URL): boolean;
  readonly delaySeconds: number;
}

/** `%7E` and `~` are the same, but `%2F` and `/` are not. */
const normalised = (text: string): string =>
  text.replace(/%[2-7][\da-f]/gi, (code) => {
    const character = decodeURIComponent(code);
    return /[\w.~-]/.test(character) ? character : code;
  });

export function parseRobots(url: URL, text: string, agent: string): Robots {
  // The parser would end a group at any other line, such as a Sitemap between two user agents.
  const lines = text.split(/[\r\n]/).filter((line) => /^(?:user-agent|(?:dis)?allow|crawl-delay)\b/i.test(line.trim()));
  const rules = robotsParser(url.href, normalised(lines.join('\n')));
  return {
    forbids: ({ href }) => rules.isAllowed(normalised(href), agent) === false,
    delaySeconds: rules.getCrawlDelay(agent) ?? 0,
  };
}
