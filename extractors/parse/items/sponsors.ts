// Detects the fields that name who brings a matter, such as "Sponsor: Ada Quill". They never say what it is about.
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

const sponsorLabels = perLexicon(({ language }) => listMatcher(language.items.sponsorLabels));

export function namesSponsor({ start, end }: Span, { folded, lexicon }: Segmented): boolean {
  const [, label] = /^([^:]{3,30}):/u.exec(folded.slice(start, end + 1)) ?? [];
  return label !== undefined && wholeIn(sponsorLabels(lexicon), label.replace('(s)', '').trim()) !== null;
}
