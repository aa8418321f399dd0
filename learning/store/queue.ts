// Ranks templates by what a review would gain, and picks the documents to review in each.
import { fingerprintSimilarity } from '#extractors/annotators/profile/template/fingerprint.ts';
import { worthReviewing } from '#extractors/annotators/profile/template/review.ts';
import { profileHash } from '#pipeline/stages/profiles/offer.ts';
import { type Member, mostFrequent, reviewSample } from '#pipeline/stages/profiles/templates.ts';
import { hasOutdatedWeights, type Profile } from '#schemas/learning/profile.ts';
import type { QueuedDocument, QueuedTemplate } from '#schemas/learning/teaching.ts';

/** Documents listed per template and list. */
const listLength = 3;

export function rankTemplates(
  groups: readonly (readonly Member[])[],
  profiles: readonly Profile[],
  limit: number,
): QueuedTemplate[] {
  const ranked = groups.map((members) => ({ members, ...measure(members) })).sort((a, b) => b.benefit - a.benefit);
  return ranked.slice(0, limit).map(({ members, ...measures }) => {
    const reviewed = reviewedIn(members);
    const profileName = common('profile', members);
    const profile = profiles.find(({ name, template }) => template && name === profileName);
    return {
      name: templateName(members, reviewed),
      size: members.length,
      ...measures,
      next: nextToReview(members, reviewed.slice(0, reviewSample)).map(listed),
      examples: reviewed.slice(0, listLength).map(listed),
      profile: profile ? { name: profile.name, hash: profileHash(profile) } : null,
      ...(profile && hasOutdatedWeights(profile) && { weightsIgnored: true }),
    };
  });
}

const common = (field: 'organization' | 'body' | 'profile', among: readonly Member[]): string | null =>
  mostFrequent(among.flatMap((member) => member[field] ?? []));

/** The names in `trusted` records come first. */
export function templateName(members: readonly Member[], trusted: readonly Member[] = []): string {
  const names = (['organization', 'body'] as const).flatMap(
    (field) => common(field, trusted) ?? common(field, members) ?? [],
  );
  return names.join(', ') || (members[0]?.name ?? '');
}

/** Latest meeting first. */
export function reviewedIn(members: readonly Member[]): Member[] {
  return members
    .filter(({ status }) => status === 'reviewed')
    .sort((a, b) => (b.date ?? '').localeCompare(a.date ?? ''));
}

/** Each further example of a template teaches less than the one before. */
function measure(members: readonly Member[]): Pick<QueuedTemplate, 'quality' | 'benefit' | 'reviewed'> {
  const open = members.filter(({ status }) => status !== 'reviewed');
  const shortfall = open.reduce((sum, { quality }) => sum + 1 - quality, 0);
  const reviewed = members.length - open.length;
  return { quality: 1 - shortfall / Math.max(1, open.length), benefit: shortfall / (1 + reviewed), reviewed };
}

/** Unfinished work first, then the documents that are typical of what the reviewed ones do not cover. */
function nextToReview(members: readonly Member[], reviewed: readonly Member[]): Member[] {
  const candidates = coveredBy(
    reviewed,
    members.filter(({ status }) => status === 'unreviewed').slice(0, reviewSample),
  );
  return [...members.filter(({ status }) => status === 'corrected'), ...worthReviewing(candidates, listLength)].slice(
    0,
    listLength,
  );
}

export function coveredBy(examples: readonly Member[], members: readonly Member[]): Member[] {
  return members.map((member) => ({
    ...member,
    covered: Math.max(
      member.covered,
      ...examples.map(({ fingerprint }) => fingerprintSimilarity(member.fingerprint, fingerprint)),
    ),
  }));
}

function listed({ id, name, date, pages, quality, status }: Member): QueuedDocument {
  return { id, name, date, pages, quality, status };
}
