// Chooses the next lead. Each form of address is tried a few times, and those that give documents go on.
import { type Lead, namesPapers, type Role, roles, shapeOf } from './leads.ts';

/** How many leads of one form may give nothing. A body may not meet for a year, and a list may start with future years. */
const tries: Readonly<Record<Role, number>> = {
  part: 14,
  meeting: 14,
  year: 14,
  next: 14,
  named: 25,
  plain: 25,
  menu: 25,
  abroad: 3,
};
/** Plain links further down are seldom the way to a list. */
const deepTries = 3;
/** Pages in a row that may give nothing, as in an endless calendar. */
const maxIdle = 14;
/** How many guesses in all may give nothing, once the search has documents. */
const guesses: Partial<Record<Role, number>> = { plain: 30, menu: 10, abroad: 0 };
/** More would only fill the memory. */
const maxLeads = 200_000;

interface Form {
  readonly role: Role;
  readonly rank: number;
  readonly tries: number;
  readonly leads: Lead[];
  /** Since it last gave something. */
  misses: number;
  hasGiven: boolean;
}

/** Lower is sooner. The guesses come last, and those near the given page first. */
function rankOf({ role, link, from, depth }: Lead): number {
  const isSuggestive = namesPapers(link) || link?.isArchive === true;
  const order = 2 * roles.indexOf(role) + Number(!isSuggestive);
  const isMenuOfHome = isSuggestive && from?.isOwn === false && !from.lead.link;
  return role in guesses && !isMenuOfHome
    ? 2 * roles.length * depth + order
    : order + (from?.isOwn === false ? 0.5 : 0);
}

export class Frontier {
  readonly #forms = new Map<string, Form>();
  readonly #formOf = new WeakMap<Lead, Form>();
  /** The best rank of each address. -1 once it has been tried. */
  readonly #ranks = new Map<string, number>();
  readonly #misses = new Map<Role, number>();
  #hasDocuments = false;

  /** An address that a menu has too is tried as the better lead. */
  add(lead: Lead): void {
    const { role, link, url, from, address } = lead;
    const rank = rankOf(lead);
    if (rank >= (this.#ranks.get(address) ?? Infinity) || (from?.idle ?? 0) >= maxIdle || this.#ranks.size > maxLeads)
      return;
    this.#ranks.set(address, rank);
    // The last part of `/news/road-closed` is a name, and "Previous month" goes another way than "Next month".
    const shape = shapeOf(url).replace(/(\/[^/?]{1,200}\/)[^/?]{0,300}[a-z-]{4}[^/?]{0,300}\/?$/i, '$1*');
    const way = role === 'next' && link?.via !== 'option' && !/\d/.test(link?.text ?? '') ? link?.text : '';
    const key = `${rank} ${shape} ${way}`;
    const isDeep = role === 'plain' && lead.depth > 1;
    const form = this.#forms.get(key) ?? {
      role,
      rank,
      tries: isDeep ? deepTries : tries[role],
      leads: [],
      misses: 0,
      hasGiven: false,
    };
    this.#forms.set(key, form);
    this.#formOf.set(lead, form);
    form.leads.push(lead);
  }

  /** False if the address has been tried before. */
  claim(address: string): boolean {
    const isNew = this.#ranks.get(address) !== -1;
    this.#ranks.set(address, -1);
    return isNew;
  }

  next(): Lead | undefined {
    for (;;) {
      let best: Form | undefined;
      for (const form of this.#forms.values())
        if (form.rank < (best?.rank ?? Infinity) && this.#isOpen(form)) best = form;
      const lead = best?.leads.shift();
      if (!best || !lead) return undefined;
      if (!this.claim(lead.address)) continue;
      best.misses += 1;
      this.#misses.set(best.role, (this.#misses.get(best.role) ?? 0) + 1);
      return lead;
    }
  }

  /** The lead has given a new document, and so have those that led to it. */
  reward(lead: Lead): void {
    this.#hasDocuments = true;
    for (let each: Lead | undefined = lead; each; each = each.forwardedBy ?? each.from?.lead) {
      const form = this.#formOf.get(each);
      if (!form) continue;
      Object.assign(form, { misses: 0, hasGiven: true });
      this.#misses.set(form.role, Math.max(0, (this.#misses.get(form.role) ?? 0) - 1));
      this.#formOf.delete(each);
    }
  }

  /** The untried leads that would have had their turn. Of the guesses, only those of a form that has given something. */
  waiting(): Lead[] {
    return [...this.#forms.values()]
      .filter((form) => this.#isOpen(form) && (form.hasGiven || !(form.role in guesses)))
      .flatMap(({ leads, hasGiven }) =>
        leads.filter(({ address, from }) => this.#ranks.get(address) !== -1 && (hasGiven || from?.isOwn)),
      );
  }

  #isOpen({ role, leads: [lead], misses, hasGiven, tries }: Form): boolean {
    if (!lead) return false;
    // A list that has given documents is read to its end.
    if (hasGiven) return misses < tries || (lead.from?.idle === 0 && lead.from.isOwn && /meeting|year/.test(role));
    return misses < tries && (!this.#hasDocuments || (this.#misses.get(role) ?? 0) < (guesses[role] ?? Infinity));
  }
}
