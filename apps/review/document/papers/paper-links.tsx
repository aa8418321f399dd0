// Leads from a meeting, an item or an attachment to its papers, and from a paper back.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { useCan } from '#apps/review/frame/session.ts';
import { useTerm } from '#apps/review/ui/term.tsx';
import type { ListedLink } from '#catalogue/browse/papers.ts';
import type { Fact } from '../facts/facts.ts';
import { useWorkspace } from '../workspace.ts';
import { LinkButton, UnlinkButton } from './link-controls.tsx';
import { paperMessages } from './messages.ts';
import { type PaperEditor, usePaperEditor, usePapers } from './requests.ts';

const itemHeading = ({ itemNumber, itemTitle }: ListedLink): string => `${itemNumber ?? ''} ${itemTitle ?? ''}`.trim();

interface ListProps {
  readonly listed: readonly ListedLink[];
  readonly editor: PaperEditor;
  children(link: ListedLink): ReactNode;
}

function LinkList({ listed, editor, children }: ListProps): ReactNode {
  if (listed.length === 0) return null;
  return (
    <ul className="plain-list paper-links">
      {listed.map((link) => (
        <li key={`${link.paper} ${link.attachment ?? link.meeting}`}>
          <span className="paper-name">{children(link)}</span>
          <UnlinkButton link={link} editor={editor} />
        </li>
      ))}
    </ul>
  );
}

/** The tab of minutes. */
export function MeetingPapers(): ReactNode {
  const t = useMessages(paperMessages);
  const term = useTerm();
  const { record } = useWorkspace();
  const [papers, editor, canReview] = [usePapers(), usePaperEditor(), useCan('review')];
  if (papers === undefined) return null;
  return (
    <div className="document-details stack">
      {papers.links.length === 0 && <p className="muted">{t.none}</p>}
      <LinkList listed={papers.links} editor={editor}>
        {(link) => (
          <>
            <Link href={links.document(link.paper)}>{link.paperName}</Link>
            <small className="muted">{link.item ? itemHeading(link) : term('kind', link.paperKind)}</small>
          </>
        )}
      </LinkList>
      <LinkButton label={t.linkPaper} target={record.id} editor={editor} />
      {canReview && papers.links.length > 0 && <p className="muted">{t.approval}</p>}
    </div>
  );
}

/** For a selected item or attachment. */
export function FactPapers({ fact }: { readonly fact: Fact }): ReactNode {
  const t = useMessages(paperMessages);
  const { record } = useWorkspace();
  const [papers, editor] = [usePapers(), usePaperEditor()];
  const isAttachment = fact.kind === 'attachment';
  const [, position] = /\/attachments\/(\d+)$/.exec(fact.pointer) ?? [];
  const own = isAttachment ? (fact.item ?? record).attachments[Number(position)] : fact.kind === 'heading' && fact.item;
  if (!own || fact.suggestion || papers?.isPaper !== false) return null;
  const target = `${record.id}.${own.id}`;
  const listed = papers.links.filter(({ item, attachment }) => target === (isAttachment ? attachment : item));
  // Most meetings have no papers, and their items need the room.
  if (!isAttachment && papers.links.length === 0) return null;
  return (
    <section className="fact-papers" aria-label={isAttachment ? t.file : t.papers}>
      <LinkList listed={listed} editor={editor}>
        {({ paper, paperName }) => <Link href={links.document(paper)}>{paperName}</Link>}
      </LinkList>
      <LinkButton label={isAttachment ? t.linkFile : t.linkPaper} target={target} editor={editor} />
    </section>
  );
}

/** The notice on the page of a paper. */
export function PaperMeetings(): ReactNode {
  const t = useMessages(paperMessages);
  const format = useFormat();
  const [papers, editor] = [usePapers(), usePaperEditor()];
  if (!papers?.isPaper) return null;
  return (
    <div className="notice privacy">
      <p>{papers.links.length > 0 ? t.belongsTo : t.unlinked}</p>
      <LinkList listed={papers.links} editor={editor}>
        {(link) => (
          <Link href={link.item ? links.item(link.item) : links.document(link.meeting)}>
            {[format.meeting(link.body ?? link.meetingName, link.date), itemHeading(link)].filter(Boolean).join(' · ')}
          </Link>
        )}
      </LinkList>
      <LinkButton label={t.linkMeeting} editor={editor} />
    </div>
  );
}
