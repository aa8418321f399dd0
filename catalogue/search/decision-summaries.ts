// Reads the decisions of an item for a search result, each with its own vote, dissent and amounts.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { vote, voteCounts } from '#schemas/decision.ts';
import { decidingVote, decisionSummary, type ItemSummary, otherVote } from '#schemas/decision-summary.ts';
import { isInMeeting } from '../links/people/group.ts';
import { excerpt, fullDecision } from './texts.ts';

type Row = Record<string, SQLOutputValue>;

/** Characters that tell a decision from the others of its item. */
const textLength = 120;

const nameOf = ({ name, party }: Row): string =>
  name && party && name !== party ? `${name} (${party})` : String(name ?? party);

export function summaryReader(db: DatabaseSync): (item: string, matches?: (text: string) => boolean) => ItemSummary {
  const decisions = db.prepare(`SELECT *, ${fullDecision} AS whole FROM decisions WHERE item = ? ORDER BY position`);
  const votes = db.prepare(
    `SELECT v.*, (SELECT count(attendance) > count(DISTINCT attendance) FROM ballots WHERE vote = v.id) AS twice
      FROM votes v WHERE id IN (SELECT value FROM json_each(?)) ORDER BY position, id`,
  );
  const related = db.prepare(
    `SELECT json_group_array(v.id) AS ids FROM items i CROSS JOIN meetings m ON m.id = i.meeting
      CROSS JOIN votes v ON ${isInMeeting('v')} WHERE i.id = ?1 AND (+v.item = ?1 OR instr(v.applies_to, json_quote(?1)))`,
  );
  const people = (table: string, condition: string) =>
    db.prepare(
      `SELECT b.name, coalesce(b.party, a.party) AS party, coalesce(a.id, b.name, b.party) AS who
        FROM ${table} b LEFT JOIN attendance a ON a.id = b.attendance WHERE ${condition} ORDER BY b.position`,
    );
  const opponents = people(
    'ballots',
    `b.vote = ? AND +b."option" = 'no' AND coalesce(instr(b.applies_to, json_quote(?)), true)`,
  );
  const dissenters = people('dissent', 'b.decision = ? AND coalesce(b.name, b.party) IS NOT NULL');
  const amounts = db.prepare('SELECT value, currency, kind, counted FROM amounts WHERE decision = ? ORDER BY position');
  return (item, matches) => {
    const settled = new Set<unknown>();
    const summaries = decisions.all(item).map((row) => {
      const id = String(row.id);
      const linked = votes.all(String(row.votes)).map(voteOf);
      const own = decidingVote(String(row.outcome), linked);
      if (own) for (const each of linked) settled.add(each.id);
      const against = own ? opponents.all(own.id, item) : [];
      const others = dissenters.all(id).filter(({ who }) => !against.some((voter) => voter.who === who));
      return decisionSummary.parse({
        ...row,
        uncertain: row.uncertain === 1,
        text: excerpt(String(row.operative ?? row.text), textLength),
        matched: matches?.(String(row.whole)) ?? false,
        vote: own && { ...own, ...own.counts, against: against.map(nameOf) },
        dissent: others.map(nameOf),
        amounts: amounts.all(id).map((amount) => ({ ...amount, counted: amount.counted === 1 })),
      });
    });
    const otherVotes = votes
      .all(String(related.get(item)?.ids))
      .filter(({ id }) => !settled.has(id))
      .map((row) =>
        otherVote.parse({
          ...row,
          ...voteOf(row),
          against: opponents.all(String(row.id), item).map(nameOf),
          motion: row.motion && excerpt(String(row.motion), textLength),
          consent: row.item !== item,
        }),
      );
    return { decisions: summaries, otherVotes };
  };
}

function voteOf({ id, yes, no, abstain, absent, result, majority, reconciliation, twice }: Row) {
  return {
    id: String(id),
    counts: voteCounts.parse({ yes, no, abstain, absent }),
    result: vote.shape.result.parse(result),
    unanimous: majority === 'unanimous',
    doubtful: reconciliation === 'mismatch' || twice === 1,
  };
}
