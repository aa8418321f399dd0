// One item of a meeting: its text as printed, with decisions and votes set off.
import { mainDecisions } from '#extractors/parse/decisions/main-motions.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Attachment, BallotOption, Decision, Item, Section, Vote } from '#schemas/record.ts';
import { matterLine } from '../decisions/matters.ts';
import type { Meeting } from '../documents/archive.ts';
import { isParagraph, repeatsTitle, shortTitle } from '../statements.ts';
import { type Html, html, joined, type Part } from './html.ts';
import { langOf, operativeText, outcomeBadges, sourceLabel } from './layout.ts';
import { type PaperLink, paperList } from './papers.ts';
import { paragraphs } from './paragraphs.ts';
import type { Site } from './site.ts';
import { withWholeRows } from './table-rows.ts';

export interface ItemLinks {
  readonly anchor: string;
  /** Without the number of its parent. Links to it have been published. */
  readonly ownAnchor: string;
  readonly matter: string | null;
  readonly pdf: { readonly href: string; readonly page: number } | null;
  readonly papers: readonly PaperLink[];
  /** Further links, each with its label: the extracts of the item, or the data of its own file. */
  readonly files: readonly (readonly [label: string, href: string])[];
}

/** Lines of a section, and the decisions that are printed in them. */
interface Passage {
  readonly lines: string[];
  readonly decisions: Decision[];
}

export function itemSection(
  site: Site,
  meeting: Meeting,
  item: Item,
  { anchor, ownAnchor, matter, pdf, papers, files }: ItemLinks,
): Html {
  const { text } = site;
  const lang = langOf(meeting);
  const level = item.level > 1 ? 3 : 2;
  const heading = (content: Part, attributes: Part): Html =>
    html`<h${level + 1} class="part" ${attributes}>${content}</h${level + 1}>\n`;
  const [decisions, votes] = [new Set(item.decisions), new Set(item.votes)];
  const box = ({ lines, decisions: own }: Passage, title: Part = null): Html => {
    const ownVotes = item.votes.filter((vote) => own.some((one) => one.votes.includes(vote.id)) && votes.delete(vote));
    const badges = outcomeBadges(
      site,
      mainDecisions(own, meeting.language).map(({ outcome }) => outcome),
    );
    const operatives = own.map(({ operative = [], outcome }) => {
      const points = operative.map((part) => part.text);
      const isInBox = points.every((point) => compact(lines.join('')).includes(compact(point)));
      return !isInBox && operativeText(site, meeting, points, own.length > 1 && outcomeBadges(site, [outcome]));
    });
    const matters = own.flatMap(({ id }) => site.mattersIn(meeting.id)[`${meeting.id}.${id}`] ?? []);
    const outcomes = new Map(matters.map((each) => matterLine(site, each, '../')).map((line) => [line.html, line]));
    return html`<div class="decision"><div class="label">${title || html`<strong>${text.decision}</strong>`} ${badges} ${sourceLabel(site, meeting)}</div>
${!repeatsTitle(lines.join(''), item.title) && html`<div class="text" ${lang}>${paragraphs(lines, meeting)}</div>`}${operatives}${ownVotes.map((vote) => voteBox(site, meeting, vote))}${[...outcomes.values()]}</div>\n`;
  };
  const sections = withWholeRows(sectionsOf(item).filter((section) => !isShownElsewhere(section, item))).map(
    (section) => {
      const title = section.heading !== null && heading(section.heading, lang);
      const passages = passagesOf(section, decisions, item.votes);
      const [first] = passages;
      if (section.role === 'decision' && passages.length === 1 && first && title) return box(first, title);
      const plain = ({ lines }: Passage): Html => html`<div class="text" ${lang}>${paragraphs(lines, meeting)}</div>`;
      return [title, passages.map((passage) => (passage.decisions.length > 0 ? box(passage) : plain(passage)))];
    },
  );
  const otherDecisions = [...decisions].map((decision) => box({ lines: [decision.text], decisions: [decision] }));
  const details = joined(
    [
      item.caseNumber !== null && html`<span>${text.caseNumber} ${item.caseNumber}</span>`,
      matter !== null && html`<a class="screen" href="${matter}">${text.followMatter}</a>`,
      pdf !== null && html`<a href="${pdf.href}#page=${pdf.page}">${text.pdfPage(pdf.page)}</a>`,
      ...files.map(([label, href]) => html`<a class="screen" href="${href}">${label}</a>`),
    ],
    ' ',
  );
  const unlisted = papers.filter(({ attachment }) => attachment === null);
  return html`<section class="item level-${level}" id="${anchor}">${ownAnchor !== anchor && html`<span id="${ownAnchor}"></span>`}
<h${level} ${lang}>${item.number !== null && html`<span class="number">${item.number}</span> `}<span>${shortTitle(item.title)}</span></h${level}>
${details.html !== '' && html`<p class="details">${details}</p>`}
${sections}${otherDecisions}${[...votes].map((vote) => voteBox(site, meeting, vote))}
${item.attachments.length > 0 && [heading(text.attachments, null), attachmentList(meeting, item.attachments, papers)]}${unlisted.length > 0 && [heading(text.papers, null), paperList(unlisted)]}</section>\n`;
}

/** A title that is a paragraph begins the text, so that a decision in it is set off there and not repeated. */
function sectionsOf({ title, evidence, sections }: Item): readonly Section[] {
  if (!isParagraph(title) || sections.some(({ text }) => compact(text).includes(compact(title)))) return sections;
  const end = evidence.at(-1)?.end ?? 0;
  const places = evidence.slice(0, 1).map((place) => ({ ...place, start: end - title.length, end }));
  const [first, ...rest] = sections;
  return first?.heading === null && first.role !== 'attachments'
    ? [
        { role: 'other', heading: null, text: `${title}\n${first.text}`, evidence: [...places, ...first.evidence] },
        ...rest,
      ]
    : [{ role: 'other', heading: null, text: title, evidence: places }, ...sections];
}

/** The title, the case number, and a printed list that holds little but the names of the attachments. */
function isShownElsewhere({ role, heading, text }: Section, { title, caseNumber, attachments }: Item): boolean {
  if (heading === null && (text === caseNumber || repeatsTitle(text, title))) return true;
  return role === 'attachments' && attachments.length > 0 && text.split('\n').length <= attachments.length;
}

const compact = (text: string): string => text.replaceAll(/\s/g, '');

/** Splits a section at the lines that hold decisions, and takes those decisions out of `unplaced`. */
function passagesOf(section: Section, unplaced: Set<Decision>, votes: readonly Vote[]): Passage[] {
  const lines = section.text.split('\n');
  const whole = compact(section.text);
  const isHere = (place: Evidence): boolean =>
    section.evidence.some(({ start, end }) => start < place.end && place.start < end);
  /** From the canonical text to `whole`. */
  const offsetOf = (offset: number): number =>
    compact(section.text.slice(0, Math.max(0, offset - (section.evidence[0]?.start ?? 0)))).length;
  let from = 0;
  const spans = [...unplaced].flatMap((decision) => {
    const [wanted, [place]] = [compact(decision.text), decision.evidence];
    if (wanted === '' || (place !== undefined && !isHere(place))) return [];
    // "Approved." can occur several times, so the place of the evidence comes first.
    const offset = place && offsetOf(place.start);
    const start = offset !== undefined && whole.startsWith(wanted, offset) ? offset : whole.indexOf(wanted, from);
    if (start < 0) return [];
    unplaced.delete(decision);
    from = start + wanted.length;
    return [{ decision, start, end: from }];
  });
  // A roll call that follows a decision belongs in its box.
  for (const [index, span] of spans.entries()) {
    const places = votes.filter(({ id }) => span.decision.votes.includes(id)).flatMap(({ evidence }) => evidence);
    const ends = places.filter(isHere).map(({ end }) => offsetOf(end));
    span.end = Math.max(span.end, ...ends.filter((end) => end <= (spans[index + 1]?.start ?? whole.length)));
  }
  if (section.role === 'decision' && spans.length === 1)
    return [{ lines, decisions: spans.map(({ decision }) => decision) }];
  const passages: Passage[] = [];
  let end = 0;
  for (const line of lines) {
    const start = end;
    end += compact(line).length;
    const decisions = spans.filter((span) => span.start < end && start < span.end).map(({ decision }) => decision);
    const last = passages.at(-1);
    const continues =
      decisions.length === 0 ? last?.decisions.length === 0 : decisions.some((one) => last?.decisions.includes(one));
    if (last === undefined || !continues) passages.push({ lines: [line], decisions });
    else {
      last.lines.push(line);
      last.decisions.push(...decisions.filter((one) => !last.decisions.includes(one)));
    }
  }
  return passages;
}

function voteBox(site: Site, meeting: Meeting, vote: Vote): Part {
  const { text } = site;
  const lang = langOf(meeting);
  const counts: Partial<Record<BallotOption, number | null>> = vote.counts;
  const tally = (Object.keys(text.ballots) as BallotOption[]).map((option) => {
    const ballots = vote.ballots.filter((ballot) => ballot.option === option);
    const names = ballots.map(({ name, party }) => (party === null || party === name ? name : `${name} (${party})`));
    const count = counts[option] ?? null;
    if (count === null && names.length === 0) return null;
    return html`<div><dt>${text.ballots[option]}</dt><dd>${count !== null && html`<strong>${count}</strong> `}<span ${lang}>${names.join(', ')}</span></dd></div>`;
  });
  const movers = (['mover', 'seconder'] as const).map(
    (role) => vote[role] !== null && html`<div><dt>${text[role]}</dt><dd ${lang}>${vote[role]}</dd></div>`,
  );
  const rows = joined([...movers, ...tally], '');
  const result =
    vote.result !== null && html`<span class="badge ${vote.result}">${text.voteResults[vote.result]}</span>`;
  const majority = vote.majority === 'unanimous' && html`<span class="badge">${text.unanimous}</span>`;
  if (rows.html === '' && !result && !majority) return null;
  const doubt = vote.reconciliation.status === 'mismatch' && html` <span class="badge">${text.doubtfulVote}</span>`;
  return html`<div class="vote"><p class="label"><strong>${text.vote}</strong> ${result} ${majority}${doubt} ${sourceLabel(site, meeting)}</p>
${vote.motion !== null && html`<p class="motion" ${lang}>${vote.motion}</p>`}${rows.html !== '' && html`<dl class="facts">${rows}</dl>`}</div>\n`;
}

export function attachmentList(
  meeting: Meeting,
  attachments: readonly Attachment[],
  papers: readonly PaperLink[],
): Html {
  const entries = attachments.map(({ id, name, url }) => {
    const paper = papers.find(({ attachment }) => attachment === id);
    if (paper) return html`<li><a href="../${paper.path}">${name}</a></li>`;
    const isLink = url !== null && /^https?:\/\/[^█]+$/i.test(url);
    return html`<li>${isLink ? html`<a href="${url}" rel="nofollow noreferrer">${name}</a>` : name}</li>`;
  });
  return html`<ul class="attachments" ${langOf(meeting)}>${entries}</ul>\n`;
}
